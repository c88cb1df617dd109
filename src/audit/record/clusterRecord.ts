import { actorOf, stayOf, type Actor } from './actors';
import type { Gap, Hsm } from './hsms';
import type { ConnectionSession, LoginStart } from './connections';
import { KeyLives } from './keyLives';
import { lastEventTime } from './lastEvent';
import type { Stay } from './loginColumns';
import { LoginList } from './loginList';
import { none } from './numberList';
import type { Change } from './presence';
import { logOf, placeOf, rowOf, type Place, type RecordLog } from './recordLog';
import { Replay, type ReplayScope } from './replay';
import { StartReader } from './startReader';
import type { RecordTables } from './tables';
import type { UserLife } from './users';
import { connectionOf } from '../event/sessionHandle';
import { atOnce } from '../slices';
import type { EventTable } from '../table/eventTable';
import type { Token } from './approvals';

/** The start is undefined where the log mixes several HSMs. */
type LogReader = StartReader<LoginStart | undefined>;

/**
 * What was, from what happened: the events of all HSMs of a cluster, read once in the order of time. It says who sent a
 * command, and which users, keys, logins and HSMs there were at any time. Logins and keys are kept in columns, as a
 * log may have millions.
 */
export class ClusterRecord {
  private readonly tables: RecordTables;
  /** Of each log. */
  private readonly readers: (LogReader | undefined)[] = [];
  /** The same for a log that has grown, unless what is newer changes answers on who sent earlier commands. */
  readonly answers: object;
  readonly logins: LoginList;
  readonly keys: KeyLives;

  /**
   * Reads all events at once.
   *
   * @param logs all logs of the cluster that there are, in any order; they may overlap
   */
  constructor(
    logs: readonly RecordLog[],
    private readonly replay = atOnce(replayOf(logs, 'all')),
  ) {
    this.tables = replay.tables;
    this.answers = replay.answers;
    const { logins, keys } = replay.tables;
    this.logins = new LoginList(logins.all);
    this.keys = new KeyLives(keys.all);
  }

  /** The logs, with names for HSMs that can be told apart. */
  get logs(): readonly RecordLog[] {
    return this.replay.logs;
  }

  /**
   * The same in steps of about a millisecond.
   *
   * @param before the record of the same logs when they were shorter, which is used up: only what is new is read
   */
  static *inSteps(
    logs: readonly RecordLog[],
    before?: ClusterRecord,
    scope: ReplayScope = 'all',
  ): Generator<undefined, ClusterRecord, undefined> {
    return new ClusterRecord(logs, yield* replayOf(logs, scope, before?.replay));
  }

  /** Whether a log holds events of several HSMs and does not say which wrote which: then few names are known. */
  get isMixed(): boolean {
    return this.replay.isMixed;
  }

  /** The time of the first event, Unix µs; Infinity where none has a time. */
  get first(): number {
    return this.hsms.reduce((least, { first }) => (first < least ? first : least), Infinity);
  }

  /** The time of the last event, Unix µs; -Infinity where none has a time. */
  get last(): number {
    return this.hsms.reduce((most, { last }) => (last > most ? last : most), -Infinity);
  }

  /** When the last event of an HSM came that was not later than a time; null where none was. */
  lastEventOf(hsm: Hsm, time: number): number | null {
    const last = lastEventTime(this.logs, hsm.name, time);
    return Number.isFinite(last) ? last : null;
  }

  /**
   * Who sent the command of an event.
   *
   * @param needsLogin false is faster, for callers that do not read `login`
   */
  by(log: number, row: number, needsLogin = true): Actor {
    const { userIds, witnesses } = this.tables;
    const { fields, start } = this.eventAt(log, row);
    const own = actorOf(fields, start, userIds, needsLogin);
    if (own.name !== undefined || witnesses.size === 0) return own;
    const witness = witnesses.get(placeOf(log, row));
    const name = witness === undefined ? undefined : this.nameOnHsm(witness);
    return name === undefined ? own : { name, sure: 'inferred', login: undefined };
  }

  actor(event: Place): Actor {
    return this.by(logOf(event), rowOf(event));
  }

  /** The events that the name of a command's sender rests on: a login, a logout, or the command on another HSM. */
  actorEvidence(event: Place): readonly Place[] {
    const onHsm = (command: Place): readonly Place[] => {
      const stay = this.stayOf(command);
      if (stay === undefined || stay.login.user !== this.nameOnHsm(command)) return [];
      return [stay.event ?? stay.login.event, stay.logout].filter((one) => one !== undefined);
    };
    const own = onHsm(event);
    const witness = this.tables.witnesses.get(event);
    return own.length > 0 || witness === undefined ? own : [...onHsm(witness), witness];
  }

  /** The login on whose connection an event came. */
  stayOf(event: Place): Stay | undefined {
    const { fields, start } = this.eventAt(logOf(event), rowOf(event));
    if (start === undefined) return undefined;
    const stay = stayOf(fields, start);
    return stay === none ? undefined : start.stays.view(stay);
  }

  /** The sender of a command, by the log of its own HSM alone. */
  private nameOnHsm(event: Place): string | undefined {
    const { fields, start } = this.eventAt(logOf(event), rowOf(event));
    return actorOf(fields, start, this.tables.userIds, false).name;
  }

  /** The session that an event belongs to; undefined where it has none, or where several HSMs cannot be told apart. */
  sessionOf(log: number, row: number): ConnectionSession | undefined {
    const { fields, start } = this.eventAt(log, row);
    const { session, sequence, time } = fields;
    return session === undefined
      ? undefined
      : start?.sessionAt(connectionOf(session), sequence, time);
  }

  /** Valid until the next call. */
  private eventAt(log: number, row: number): LogReader {
    return (this.readers[log] ??= this.readerOf(this.logAt(log))).moveTo(row);
  }

  private readerOf(log: RecordLog): LogReader {
    return new StartReader(log, (row) => this.replay.startOf(log, row));
  }

  /** The table that has an event. */
  tableOf(event: Place): EventTable {
    return this.logAt(logOf(event)).table;
  }

  private logAt(number: number): RecordLog {
    const log = this.logs[number];
    if (log === undefined) throw new RangeError(`no log ${number}`);
    return log;
  }

  /** The event of another HSM of which an event is a copy: the same command, recorded first there. */
  copyOf(log: number, row: number): Place | undefined {
    return this.tables.copies.originalOf(placeOf(log, row));
  }

  /** Calls `visit` with each event that is a copy, and the one of which it is. */
  visitCopies(visit: (copy: Place, original: Place) => void): void {
    this.tables.copies.visit(visit);
  }

  get users(): readonly UserLife[] {
    return this.tables.users.all;
  }

  /** In the order in which they came. */
  get hsms(): readonly Hsm[] {
    return this.tables.hsms;
  }

  get gaps(): readonly Gap[] {
    return this.tables.gaps;
  }

  get tokens(): readonly Token[] {
    return this.tables.approvals.tokens;
  }

  /** The commands that set how many approvals are needed. */
  get quorums(): readonly Change[] {
    return this.tables.quorums;
  }

  /** Whether the sender of a command had asked for a quorum token. */
  hadToken(command: Place): boolean {
    return this.tables.approvals.hadToken(command);
  }

  /** The events that approved a command on users or the quorum. */
  approvalsOf(command: Place): readonly Change[] {
    return this.tables.approvals.of(command);
  }

  /** Who approved a command on users or the quorum, without the one who sent it. */
  approvedBy(command: Place): readonly string[] {
    const own = this.actor(command).name;
    const names = this.approvalsOf(command).map(({ event }) => this.actor(event).name);
    return [...new Set(names)].filter((name) => name !== undefined && name !== own) as string[];
  }
}

function* replayOf(
  logs: readonly RecordLog[],
  scope: ReplayScope,
  before?: Replay,
): Generator<undefined, Replay, undefined> {
  if (before !== undefined && (yield* before.readOn(logs))) return before;
  const replay = new Replay(scope);
  yield* replay.readOn(logs);
  return replay;
}
