import { OutcomeCode } from '../../../log/event/outcome';
import { connectionOfSession, partitionOf } from '../../../log/event/sessionHandle';
import { isSameUser } from '../../../log/table/sender';
import { minuteUsecs } from '../../../log/time/units';
import { isWidespread } from '../../series';
import { EventReader } from './eventReader';
import { atOnce, type Steps } from '../../../log/collections/slices';
import type { EventTable } from '../../../log/table/eventTable';
import type { ExactNumber } from '../../../log/text/exactNumber';

const loginOpcode = 'CN_LOGIN';
/** Opcodes that end a login. */
const logoutOpcodes = ['CN_LOGOUT', 'CN_APP_FINALIZE'];
/** Opens a connection. Its number may be reused, but nobody is logged in on it yet. */
const connectOpcode = 'CN_ENCRYPT_SESSION_V2';

/**
 * Whether two events are certainly from the same HSM and boot. Required before concluding anything
 * from the pair, such as that one was altered.
 * @param isOneHsm whether one HSM is known to have written both; a file name is only a guess
 */
export function areOfOneBoot(
  table: EventTable,
  one: number,
  other: number,
  isOneHsm: boolean,
): boolean {
  if (table.rebootCounter(one) !== table.rebootCounter(other)) return false;
  if (isOneHsm) return true;
  // Two HSMs do not issue the same number in the same microsecond.
  const [sequence, time] = [table.exactSequence(one), table.timeUsecs(one)];
  return (
    sequence !== undefined &&
    sequence === table.exactSequence(other) &&
    time === table.timeUsecs(other)
  );
}

/** An HSM's clock gets adjusted, but hardly ever this far back. */
export const maxClockSetbackUsecs = minuteUsecs;

/** In a shorter run, numbers from two HSMs could be consecutive by chance. */
export const minConsecutive = 20;

/**
 * Whether events without a stream appear to come from one HSM.
 * @param rows from one boot, sorted by sequence number
 */
export function areOfOneHsm(table: EventTable, rows: Uint32Array): boolean {
  return atOnce(areOfOneHsmInSteps(table, rows));
}

export function* areOfOneHsmInSteps(table: EventTable, rows: Uint32Array): Steps<boolean> {
  const numbering = new NumberingTest();
  if (!(yield* allFit(table, rows, numbering))) return false;
  const { isWhole, isOnePartition, gaps } = numbering;
  // Missing events may be logins or logouts, so only a short log is judged by their order.
  if ((isWhole || isOnePartition) && rows.length >= minConsecutive) return true;
  if (numbering.partitionsAlternate) return true;
  // A filter leaves out logins and logouts, so their order shows nothing.
  if (isOnePartition && isWidespread(gaps, rows.length)) return true;
  return (isWhole || isOnePartition) && (yield* allFit(table, rows, new LoginOrderTest(isWhole)));
}

/**
 * Whether the events fit a log name that says one HSM wrote them. Only another partition contradicts it.
 * @param rows from one boot, sorted by sequence number
 */
export function fitNamedHsm(table: EventTable, rows: Uint32Array): Steps<boolean> {
  return allFit(table, rows, new NumberingTest(true));
}

/** Tests each event against those before it. */
interface RowTest {
  fits(event: EventReader): boolean;
}

const rowsPerStep = 16_384;

function* allFit(table: EventTable, rows: Uint32Array, test: RowTest): Steps<boolean> {
  const event = new EventReader();
  const fit = (from: number, to: number): boolean => {
    for (let at = from; at < to; at++) {
      event.moveTo(table, rows[at] ?? 0);
      if (!test.fits(event)) return false;
    }
    return true;
  };
  for (let from = 0; from < rows.length; from += rowsPerStep) {
    if (!fit(from, Math.min(rows.length, from + rowsPerStep))) return false;
    yield;
  }
  return true;
}

/** Whether each sequence number identifies one event and time does not jump back. */
class NumberingTest implements RowTest {
  /** Whether no number is left out between the first and the last. */
  isWhole = true;
  /** The number of gaps, including one before the first event. */
  gaps = 0;
  private next = Infinity;
  private partition = 0;
  /** How often the partition changes, and how often it does so from one number to the next. */
  private changes = 0;
  private alternations = 0;
  /** The sequence number and time of the last event that has a time. */
  private number: ExactNumber | undefined;
  private latest = -Infinity;

  /** @param allowsDamage whether the test applies only between events of different partitions */
  constructor(private readonly allowsDamage = false) {}

  /** Whether all session handles are of one partition. */
  get isOnePartition(): boolean {
    return this.changes === 0;
  }

  /** Whether partitions share one run of numbers, so that a session handle's first byte is not the HSM. */
  get partitionsAlternate(): boolean {
    return this.alternations >= minConsecutive;
  }

  fits({ table, row, sequence, session = 0, timeUsecs }: EventReader): boolean {
    if (sequence > this.next) this.isWhole = false;
    if (sequence > (this.next === Infinity ? 0 : this.next)) this.gaps++;
    const partition = partitionOf(session) || this.partition;
    const isOther = this.partition !== 0 && partition !== this.partition;
    if (isOther) {
      this.changes++;
      if (sequence === this.next) this.alternations++;
    }
    this.next = sequence + 1;
    this.partition = partition;
    if (Number.isNaN(timeUsecs)) return true;
    const { number, latest } = this;
    this.number = sequence <= Number.MAX_SAFE_INTEGER ? sequence : table.exactSequence(row);
    this.latest = timeUsecs;
    if (this.allowsDamage && !isOther) return true;
    return (
      timeUsecs >= latest - maxClockSetbackUsecs && (this.number !== number || timeUsecs === latest)
    );
  }
}

/**
 * Whether only the last user to log in on a connection ever logs out of it. If the log has gaps,
 * logins must not overlap either, because they could be on different HSMs.
 */
class LoginOrderTest implements RowTest {
  private readonly users = new Map<
    ExactNumber,
    { readonly last: string; readonly isLoggedIn: boolean }
  >();

  constructor(private readonly isWhole: boolean) {}

  fits(event: EventReader): boolean {
    const { users, isWhole } = this;
    const { opcode, ended } = event.facts;
    const isEnd = logoutOpcodes.includes(opcode);
    if (!isEnd && opcode !== loginOpcode && opcode !== connectOpcode) return true;
    const { session, user } = event;
    if (session === undefined || ended !== OutcomeCode.success) return true;
    const connection = connectionOfSession(session);
    const before = users.get(connection);
    const isOther = user !== undefined && before !== undefined && !isSameUser(user, before.last);
    if (opcode === connectOpcode) users.delete(connection);
    else if (isOther && (isEnd || (!isWhole && before.isLoggedIn))) return false;
    else if (user !== undefined) users.set(connection, { last: user, isLoggedIn: !isEnd });
    return true;
  }
}
