import { connectionOf, partitionOf } from '../event/sessionHandle';
import { EventReader } from '../record/eventReader';
import { atOnce } from '../slices';
import { Ended, type EventTable } from '../table/eventTable';
import type { StartOrder } from '../table/startOrder';
import type { ExactNumber } from '../text/exactNumber';

const login = 'CN_LOGIN';
/** What ends a login. */
const ends = ['CN_LOGOUT', 'CN_APP_FINALIZE'];
/** What begins a connection, under a number that others may have had: nobody is logged in on it. */
const beginning = 'CN_ENCRYPT_SESSION_V2';

/**
 * Whether two events are surely of one HSM and one start of it: what follows only from both of them together, as that
 * one of them was changed, needs it.
 *
 * @param isOneHsm whether it is known that one HSM wrote both; the name of a file is a guess
 */
export function areOfOneStart(
  table: EventTable,
  one: number,
  other: number,
  isOneHsm: boolean,
): boolean {
  if (table.rebootCounter(one) !== table.rebootCounter(other)) return false;
  if (isOneHsm) return true;
  // No two HSMs give the same number in the same microsecond.
  const [sequence, time] = [table.exactSequence(one), table.time(one)];
  return (
    sequence !== undefined && sequence === table.exactSequence(other) && time === table.time(other)
  );
}

/** The clock of an HSM is set, but hardly ever back by so much. In µs. */
const mostBack = 60_000_000;

/**
 * Tells the starts of an HSM in a log whose events may be joined: a session is one only within them. Where records
 * say their streams, each start is of one HSM. Events that do not say theirs are taken for those of one HSM as long as
 * nothing speaks against it.
 */
export class HsmStarts {
  private readonly known = new Map<string, boolean>();

  constructor(
    private readonly table: EventTable,
    private readonly order: StartOrder,
  ) {}

  /** Whether the events with the stream and the reboot counter of a row's event are of one HSM. */
  isOfOneHsm(row: number): boolean {
    if (this.table.stream(row) !== undefined) return true;
    const start = this.table.startKey(row);
    let isOne = this.known.get(start);
    if (isOne === undefined) {
      isOne = areOfOneHsm(this.table, this.order.rowsOf(row));
      this.known.set(start, isOne);
    }
    return isOne;
  }
}

/** Numbers of two HSMs may follow each other by chance where they are fewer. */
export const fewestInRow = 20;

/**
 * Whether events that do not say their stream are taken for those of one HSM.
 *
 * @param rows of one start, by sequence number
 */
export function areOfOneHsm(table: EventTable, rows: Uint32Array): boolean {
  return atOnce(areOfOneHsmInSteps(table, rows));
}

export function* areOfOneHsmInSteps(
  table: EventTable,
  rows: Uint32Array,
): Generator<undefined, boolean, undefined> {
  const numbering = new Numbering();
  if (!(yield* allFit(table, rows, numbering))) return false;
  const { isWhole, isOnePartition } = numbering;
  if (isWhole && rows.length >= fewestInRow) return true;
  return (isWhole || isOnePartition) && (yield* allFit(table, rows, new Turns(isWhole)));
}

/**
 * Whether nothing speaks against what the name of a log says: that one HSM wrote these events. Numbers may be missing.
 *
 * @param rows of one start, by sequence number
 */
export function* areAsNamed(
  table: EventTable,
  rows: Uint32Array,
): Generator<undefined, boolean, undefined> {
  const numbering = new Numbering();
  return (yield* allFit(table, rows, numbering)) && numbering.isOnePartition;
}

/** Tests each event against those before it. */
interface RowTest {
  fits(event: EventReader): boolean;
}

/** So many rows are tested between two steps. */
const rowsOfStep = 16_384;

function* allFit(
  table: EventTable,
  rows: Uint32Array,
  test: RowTest,
): Generator<undefined, boolean, undefined> {
  const event = new EventReader();
  const fit = (from: number, to: number): boolean => {
    for (let at = from; at < to; at++) {
      event.moveTo(table, rows[at] ?? 0);
      if (!test.fits(event)) return false;
    }
    return true;
  };
  for (let from = 0; from < rows.length; from += rowsOfStep) {
    if (!fit(from, Math.min(rows.length, from + rowsOfStep))) return false;
    yield;
  }
  return true;
}

/** Whether each number is of one event, and no time before that of a lower one. */
class Numbering implements RowTest {
  /** Whether no number is left out between the first and the last. */
  isWhole = true;
  /** Whether all session handles are of one partition. */
  isOnePartition = true;
  private next = Infinity;
  private partition = 0;
  /** Of the last event that has a time. */
  private number: ExactNumber | undefined;
  private latest = -Infinity;

  fits({ table, row, sequence, session = 0, time }: EventReader): boolean {
    if (sequence > this.next) this.isWhole = false;
    this.next = sequence + 1;
    const partition = partitionOf(session);
    if (this.partition === 0) this.partition = partition;
    else if (partition !== 0 && partition !== this.partition) this.isOnePartition = false;
    if (Number.isNaN(time)) return true;
    const { number, latest } = this;
    this.number = sequence <= Number.MAX_SAFE_INTEGER ? sequence : table.exactSequence(row);
    this.latest = time;
    return time >= latest - mostBack && (this.number !== number || time === latest);
  }
}

/**
 * Whether users take turns on each connection: nobody leaves but the last one who came. Of a log that lacks numbers
 * nobody may come either while another one is there: one of the two may be on another HSM.
 */
class Turns implements RowTest {
  private readonly users = new Map<
    ExactNumber,
    { readonly last: string; readonly isThere: boolean }
  >();

  constructor(private readonly isWhole: boolean) {}

  fits(event: EventReader): boolean {
    const { users, isWhole } = this;
    const { opcode, ended } = event.facts;
    const isEnd = ends.includes(opcode);
    if (!isEnd && opcode !== login && opcode !== beginning) return true;
    const { session, user } = event;
    if (session === undefined || ended !== Ended.success) return true;
    const connection = connectionOf(session);
    const before = users.get(connection);
    const isOther = user !== undefined && before !== undefined && user !== before.last;
    if (opcode === beginning) users.delete(connection);
    else if (isOther && (isEnd || (!isWhole && before.isThere))) return false;
    else if (user !== undefined) users.set(connection, { last: user, isThere: !isEnd });
    return true;
  }
}
