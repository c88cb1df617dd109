import { CommandEvents } from './commandEvents';
import { visitInOrder, type EventVisitor } from './eventMerge';
import { HsmEvents } from './hsmEvents';
import { HsmLife } from './hsms';
import { reserveRows } from './numberList';
import type { RecordLog } from './recordLog';
import { SenderEvents } from './senderEvents';
import { hsmOf, startEvents, startId, type StartEvents } from './startEvents';
import { RecordTables, ReplayStart, type ReadEvent } from './tables';
import { UnnamedHsms } from './unnamedHsms';

/** By how much events of one HSM may come later than those of others that are read already, in µs. */
const mostLate = 60_000_000;

/** What tells whether a row is still the same event. */
function rowWords({ table }: RecordLog, row: number): string {
  const words = [table.start(row), table.startKey(row), table.exactSequence(row), table.time(row)];
  return [...words, table.opcode(row), table.ended(row)].join(' ');
}

/** What a replay finds out. For `senders` it leaves out users, keys and the quorum, which take most of its time. */
export type ReplayScope = 'all' | 'senders';

/** Reads the events of logs in the order of time into the tables of the record, and later those that came behind. */
export class Replay implements EventVisitor {
  readonly tables = new RecordTables();
  /** Another one as soon as what was read changes answers on who sent earlier commands. */
  answers = {};
  /** With names for HSMs that can be told apart. */
  logs: readonly RecordLog[] = [];
  /** How many rows of each log are read, and the last one of them. */
  private read: readonly { readonly rows: number; readonly last: string }[] = [];
  private isReading = false;
  /** Of each log. */
  private readonly unnamed: UnnamedHsms[] = [];
  private readonly starts = new Map<string, ReplayStart>();
  private readonly lives = new Map<string, HsmLife>();
  private readonly hsmEvents = new HsmEvents(this.tables);
  private readonly senderEvents = new SenderEvents(this.tables);
  private readonly commandEvents: CommandEvents | undefined;
  /** The time of the last event, Unix µs. */
  private time = -Infinity;

  constructor(scope: ReplayScope) {
    this.commandEvents = scope === 'all' ? new CommandEvents(this.tables) : undefined;
  }

  /**
   * Reads what is new in logs, in steps of about a millisecond.
   *
   * @returns false where that does not follow on what is read: then another replay has to begin anew
   */
  *readOn(given: readonly RecordLog[]): Generator<undefined, boolean, undefined> {
    if (this.isReading || !this.isGrown(given)) return false;
    this.isReading = true; // one that is given up has read half of it
    const logs: RecordLog[] = [];
    for (const [number, log] of given.entries()) {
      logs.push(yield* (this.unnamed[number] ??= new UnnamedHsms()).named(log));
    }
    // Only now it shows that a log is of several HSMs.
    const areNamed = (one: RecordLog | undefined): boolean => one?.streamOf !== undefined;
    if (this.logs.some((log, index) => areNamed(log) !== areNamed(logs[index]))) return false;
    this.logs = logs;
    const from = logs.map((_, log) => this.read[log]?.rows ?? 0);
    const events = yield* startEvents(logs, from);
    if (this.read.length > 0 && !events.every((one) => this.follows(one))) return false;
    const { userIds, logins, witnesses } = this.tables;
    const late = userIds.learned + logins.foundLate + witnesses.size;
    const starts = events.map((one) => ({ start: this.startFor(one), rows: one.rows }));
    if (this.read.length === 0)
      this.reserve(events.reduce((sum, { rows }) => sum + rows.length, 0));
    this.time = Math.max(this.time, yield* visitInOrder(starts, logs, this.time, this));
    if (userIds.learned + logins.foundLate + witnesses.size > late) this.answers = {};
    this.read = logs.map((log) => {
      const rows = log.table.length;
      return { rows, last: rows === 0 ? '' : rowWords(log, rows - 1) };
    });
    this.isReading = false;
    return true;
  }

  /** Columns that grow are copied each time, so they begin with about the size that a busy log needs. */
  private reserve(events: number): void {
    const { logins, keys, copies } = this.tables;
    const rows = Math.ceil(events / 4);
    reserveRows(logins.stays, rows);
    reserveRows(logins.all, Math.ceil(rows / Math.max(1, this.lives.size)));
    if (this.lives.size > 1) reserveRows(copies, 2 * rows);
    if (this.commandEvents === undefined) return;
    for (const table of [keys, keys.all]) reserveRows(table, rows);
  }

  private isGrown(logs: readonly RecordLog[]): boolean {
    return this.read.every(({ rows, last }, index) => {
      const log = logs[index];
      if (log === undefined || log.name !== this.logs[index]?.name) return false;
      return log.table.length >= rows && (rows === 0 || rowWords(log, rows - 1) === last);
    });
  }

  /** Whether new events of a start come behind those that are read. */
  private follows(events: StartEvents): boolean {
    const { hsm, rebootCounter, rows, isNamed, isOneHsm } = events;
    const start = this.starts.get(startId(hsm, rebootCounter));
    const table = this.logs[rows.logs.at(0)]?.table;
    const time = table?.time(rows.firsts.at(0)) ?? NaN;
    if (time < this.time - mostLate) return false;
    // No copies are looked for while there is one HSM.
    if (start === undefined) return this.lives.size !== 1 || this.lives.has(hsm);
    // Of events that cannot be told apart nothing follows that newer ones could change.
    if (!start.isOneHsm) return true;
    const next = Number(table?.exactSequence(rows.firsts.at(0)));
    return isOneHsm && (isNamed ? next > start.sequence : next === start.sequence + 1);
  }

  visit(event: ReadEvent): void {
    this.hsmEvents.next(event);
    this.senderEvents.read(event);
    const isCopy = this.lives.size > 1 && this.senderEvents.fold(event);
    this.commandEvents?.read(event, isCopy);
    this.hsmEvents.read(event);
  }

  private startFor({ hsm, rebootCounter, isOneHsm }: StartEvents): ReplayStart {
    const id = startId(hsm, rebootCounter);
    let start = this.starts.get(id);
    if (start === undefined) {
      const life = this.lives.get(hsm) ?? new HsmLife(hsm);
      this.lives.set(hsm, life);
      start = new ReplayStart(life, rebootCounter, isOneHsm, this.tables.logins.stays);
      this.starts.set(id, start);
    }
    return start;
  }

  get isMixed(): boolean {
    return [...this.starts.values()].some(({ isOneHsm }) => !isOneHsm);
  }

  /** The start of its HSM that an event is of; undefined where the log mixes several HSMs. */
  startOf(log: RecordLog, row: number): ReplayStart | undefined {
    const start = this.starts.get(startId(hsmOf(log, row), log.table.rebootCounter(row)));
    return start?.isOneHsm === true ? start : undefined;
  }
}
