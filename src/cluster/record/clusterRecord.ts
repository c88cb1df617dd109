import { findClusterId } from '../../log/syntax/streamNames';
import { hsmIdIn } from '../../log/syntax/hsmId';
import { FormerNames } from '../../log/search/formerNames';
import type { NamedListing } from '../../log/listings/listing';
import { BlindStretches, findUnnumberedStretches } from './blindStretches';
import { findLeftOutStretches, listLeftOutTimes } from './leftOutTimes';
import { ClusterNames } from './names/clusterNames';
import {
  findSender,
  findHsmLogin,
  findSenderTrace,
  printedUserId,
  type CommandSender,
} from './senders';
import { copyDelayUsecs } from './tables/copies';
import type { HsmGap, Hsm } from './tables/hsms';
import type { ConnectionSession } from './tables/connections';
import type { ReplayBoot } from './replay/replayEvent';
import type { EventLists } from './tables/eventLists';
import { KeyEntries } from './tables/keyEntries';
import type { HsmLogin } from './tables/loginColumns';
import { LoginList } from './tables/loginList';
import { none } from './tables/columns';
import type { Change } from './tables/presence';
import {
  logOf,
  toEventRef,
  rowOf,
  type EventRef,
  type LeftOutTime,
  type RecordLog,
} from './recordLog';
import type { UsecsRange } from '../../log/time/units';
import { Replay, type ReplayScope } from './replay/replay';
import { EventReader } from './replay/eventReader';
import { BootReader } from './replay/bootReader';
import type { RecordTables } from './tables/recordTables';
import type { SessionLayout } from './tables/sessionLayout';
import type { UserEntry } from './tables/users';
import { connectionOfSession } from '../../log/event/sessionHandle';
import { atOnce, type Steps } from '../../log/collections/slices';
import type { ExactNumber } from '../../log/text/exactNumber';
import type { EventTable } from '../../log/table/eventTable';
import { tallyOf } from '../../log/table/pieceTally';
import { hsmOfRow } from './replay/bootEvents';
import { once } from '../series';
import { KnownUsers } from './knownUsers';
import { HiddenNames } from '../../log/table/hiddenNames';

/** The boot is undefined if the log mixes several HSMs. */
type RecordLogReader = BootReader<ReplayBoot | undefined>;

/**
 * The history of a cluster, built by replaying the events of all its HSMs once, in time order. It
 * answers who sent a command, and which users, keys, logins and HSMs existed at any time. Each row
 * stores its start and end, so no snapshots are kept. Logins and keys are stored in columns, as a
 * log may have millions.
 */
export class ClusterRecord {
  private readonly tables: RecordTables;
  private knownFormerNames: FormerNames | undefined;
  /** By log number. */
  private readonly readers: (RecordLogReader | undefined)[] = [];
  /** A token for caches. It is replaced only when new events change the sender of earlier commands. */
  readonly senderVersion: object;
  readonly logins: LoginList;
  readonly keys: KeyEntries;
  /** The time of the first event, Unix µs; Infinity if no event has a time. */
  readonly firstUsecs: number = Infinity;
  /** The time of the last event, Unix µs; -Infinity if no event has a time. */
  readonly lastUsecs: number = -Infinity;
  private cachedNames: ClusterNames | undefined;
  private cachedBlind: BlindStretches | undefined;
  private deletions: readonly LeftOutTime[] | undefined;
  private cachedHiddenNames: HiddenNames | undefined;

  /**
   * Replays all events synchronously.
   * @param logs all available logs of the cluster, in any order; they may overlap
   */
  constructor(
    logs: readonly RecordLog[],
    private readonly replay = atOnce(replayLogs(logs, 'all')),
    private readonly listings: readonly NamedListing[] = [],
  ) {
    this.tables = replay.tables;
    this.senderVersion = replay.senderVersion;
    const { logins, keys } = replay.tables;
    this.logins = new LoginList(logins.all);
    this.keys = new KeyEntries(keys.all);
    for (const { firstUsecs, lastUsecs } of this.hsms) {
      if (firstUsecs < this.firstUsecs) this.firstUsecs = firstUsecs;
      if (lastUsecs > this.lastUsecs) this.lastUsecs = lastUsecs;
    }
  }

  /** The labels and other facts that listings give its keys and users. */
  get names(): ClusterNames {
    return (this.cachedNames ??= new ClusterNames(
      this,
      Number.isFinite(this.lastUsecs) ? this.listings : [],
    ));
  }

  /** The ids of the cluster and its HSMs, as far as the logs name them; nearest to a time first. */
  ids(time = this.lastUsecs): readonly string[] {
    const distance = ({ firstUsecs, lastUsecs }: Hsm): number =>
      Math.max(firstUsecs - time, time - lastUsecs);
    const hsms = this.hsms.toSorted((one, other) => distance(one) - distance(other));
    const cluster = findClusterId(this.logs.find((log) => log.cluster !== undefined)?.cluster);
    return [cluster, ...hsms.map(({ name }) => hsmIdIn(name))].filter((id) => id !== undefined);
  }

  /** The same record with one more listing. */
  withListing(listing: NamedListing): ClusterRecord {
    return new ClusterRecord(this.logs, this.replay, [...this.listings, listing]);
  }

  /** The logs, with generated names for unnamed HSMs that can be distinguished. */
  get logs(): readonly RecordLog[] {
    return this.replay.logs;
  }

  /** Maps an event to the next of its HSM, if that is in another log. */
  get continuations(): ReadonlyMap<EventRef, EventRef> {
    return this.replay.continuations;
  }

  get formerNames(): FormerNames {
    return (this.knownFormerNames ??= new FormerNames(this.logs));
  }

  /**
   * Builds a record in steps of about a millisecond.
   * @param before an earlier record of the same logs, so that only new events are read; do not use
   * it afterwards
   */
  static *buildInSteps(
    logs: readonly RecordLog[],
    before?: ClusterRecord,
    scope: ReplayScope = 'all',
    listings: readonly NamedListing[] = [],
  ): Steps<ClusterRecord> {
    return new ClusterRecord(logs, yield* replayLogs(logs, scope, before?.replay), listings);
  }

  /**
   * Whether it has continued with events that precede some that it had read, because one HSM delivered later than
   * another. Copies are still paired by their times, but the first to arrive counts as the original, and users, keys
   * and logins change in the order of arrival. Only a new replay then gives the same history as the whole logs.
   */
  get isOutOfOrder(): boolean {
    return this.replay.isOutOfOrder;
  }

  /** Whether a log mixes HSMs that cannot be distinguished. If so, few senders are known. */
  get isMixed(): boolean {
    return this.replay.isMixed;
  }

  /** Where the logs are blind. Ask it before claiming an absence, a total or a rate. */
  get blind(): BlindStretches {
    return (this.cachedBlind ??= new BlindStretches(this, [
      ...this.hsms.flatMap(findUnnumberedStretches),
      ...findLeftOutStretches(this),
    ]));
  }

  /** For each deleted stream of an HSM: the time from its last cached event until the deletion was seen. */
  listStreamDeletions(hsm: string): readonly UsecsRange[] {
    this.deletions ??= listLeftOutTimes(this.logs).filter(
      ({ cause }) => cause === 'deleted-stream',
    );
    return this.deletions.filter((one) => one.hsm === hsm);
  }

  /** Whether an HSM is only guessed from the events of one file. It may be of another cluster. */
  isGuessed(hsm: string): boolean {
    return this.replay.guessed.has(hsm);
  }

  get hasGuessedHsms(): boolean {
    return this.replay.hasGuessedHsms;
  }

  /** Whether sequence numbers are skipped on an HSM that is only guessed. */
  get mayBeExcerpt(): boolean {
    return this.gaps.some(({ isBeginning, isGuessed }) => !isBeginning && isGuessed);
  }

  /** Whether the log starts at the cluster's initialisation, so that no key or user predates it. */
  get isFromStart(): boolean {
    return this.tables.keys.isFromStart;
  }

  /** The time of an HSM's last event at or before `timeUsecs`, or null. */
  lastEventUsecsOf(hsm: Hsm, timeUsecs: number): number | null {
    const last = findLastEventTime(this.logs, hsm.name, timeUsecs);
    return Number.isFinite(last) ? last : null;
  }

  /**
   * Who sent the command of one event. For a command with its copies on other HSMs, see `senderOf`.
   *
   * @param needsLogin false is faster, for callers that do not read `login`
   */
  senderAt(log: number, row: number, needsLogin = true): CommandSender {
    const { userIds, witnesses, layout } = this.tables;
    const { fields, boot } = this.eventAt(log, row);
    const own = findSender(fields, boot, userIds, needsLogin);
    if (layout.isRefuted && !fields.facts.isSentByService)
      return own.sure === 'recorded' ? { ...own, login: undefined } : unknownByLayout;
    if (own.name !== undefined || witnesses.size === 0) return own;
    const witness = witnesses.get(toEventRef(log, row));
    const name = witness === undefined ? undefined : this.nameOnHsm(witness);
    return name === undefined ? own : { name, sure: 'inferred', login: undefined };
  }

  /** Identifies an unnamed sender by its user id or its connection, if either is reliable. */
  senderTraceOf(event: EventRef): string | ConnectionSession | undefined {
    const { fields, boot } = this.eventAt(logOf(event), rowOf(event));
    const trace = findSenderTrace(fields, boot);
    return typeof trace === 'object' && this.layout.isRefuted ? undefined : trace;
  }

  /** How well the session handles fit the layout that is assumed for inferring senders. */
  get layout(): SessionLayout {
    return this.tables.layout;
  }

  /** The one spelling that the record uses for a user name, given in any case. */
  userName(name: string): string {
    return this.tables.names.canonical(name);
  }

  /** The user names that answers for others hide. */
  get hiddenNames(): HiddenNames {
    return (this.cachedHiddenNames ??= ClusterRecord.hideNames([this], this.names));
  }

  /** Hides names in several clusters. A user is real if the events show that, or if a listing has it. */
  static hideNames(records: readonly ClusterRecord[], listed?: ClusterNames): HiddenNames {
    const all = records.map(({ tables }) => tables.names);
    const tables = records.flatMap(({ logs }) => logs.map(({ table }) => table));
    // Most logs have no name that looks like a password, and are not read again.
    const findKnownUsers = once(() => new KnownUsers(tables));
    return new HiddenNames(
      () => all.flatMap((names) => names.list()),
      (name) => listed?.isListedUser(name) === true || findKnownUsers().has(name),
    );
  }

  /** The user who had an id on the HSM of an event, at its time. */
  userWithId(id: string, event: EventRef): string | undefined {
    const { fields, boot } = this.eventAt(logOf(event), rowOf(event));
    return boot && this.tables.userIds.nameOf(boot.hsmNumber, id, fields.timeUsecs);
  }

  /** Who sent a command. Unlike `senderAt`, it names the sender of a deletion that only a copy shows. */
  senderOf(command: EventRef, needsLogin = true): CommandSender {
    const own = this.senderAt(logOf(command), rowOf(command), needsLogin);
    const copy = own.name === undefined ? this.findNamingCopy(command) : undefined;
    const name = copy === undefined ? undefined : this.nameAt(copy);
    return name === undefined ? own : { name, sure: 'inferred', login: undefined };
  }

  /**
   * For a deletion without a sender, the same command on another HSM that has one. There is none if the copies
   * disagree, or may have deleted another key with the same handle. Every view takes such a name from here.
   */
  findNamingCopy(deletion: EventRef): EventRef | undefined {
    const original = this.tables.copies.originalOf(deletion) ?? deletion;
    const copies = this.tables.copies.copiesOfUnnamed(original);
    const isAlone = original === deletion && copies.length === 0;
    if (isAlone || this.nameAt(deletion) !== undefined) return undefined;
    const fields = this.fieldsOf(deletion);
    const { facts, key } = fields;
    if (facts.command !== 'destroy-key' || key === 0) return undefined;
    // If the user of this id were known, the deletion would have a sender.
    if (printedUserId(fields) !== undefined) return undefined;
    const named = [original, ...copies].filter((copy) => this.nameAt(copy) !== undefined);
    if (new Set(named.map((copy) => this.nameAt(copy))).size !== 1) return undefined;
    return named.find((copy) => !this.mayBeLocalHandle(key, this.usecsOf(original), copy));
  }

  /**
   * Whether a deletion may be that of a session key, or its handle was given out while another HSM's key still had it.
   * Each HSM numbers its session keys on its own.
   */
  private mayBeLocalHandle(handle: ExactNumber, timeUsecs: number, deletion: EventRef): boolean {
    const { kind, created, marks, ended } = this.keys.withHandleAt(handle, timeUsecs) ?? {};
    if (created !== undefined && kind !== 'token') return true;
    // The copy's HSM may have given the handle to a new key in between.
    const later = this.keys.withHandleAt(handle, this.usecsOf(deletion));
    if (later?.created?.event !== created?.event) return true;
    const endUsecs = ended?.timeUsecs ?? Infinity;
    // A deletion can take two commands. A gap after the first may hide a new key.
    const hasJustEnded =
      endUsecs > Math.max(timeUsecs - copyDelayUsecs, this.findGapEndUsecs(deletion));
    const isShown = kind === 'token' && (endUsecs >= timeUsecs || hasJustEnded);
    // A key that the log does not show is older than the login, unless events are missing.
    if (!isShown && !this.isLoggedSinceLogin(deletion)) return true;
    if (created === undefined) return false;
    const earlier = this.keys.withHandleAt(handle, created.timeUsecs - 1);
    if (earlier?.ended?.event !== created.event) return false;
    return earlier.marks.every(({ hsm }) => hsm !== marks?.[0]?.hsm);
  }

  /** When the last gap before an event ended on its HSM, in Unix µs. */
  private findGapEndUsecs(event: EventRef): number {
    const { fields, boot } = this.eventAt(logOf(event), rowOf(event));
    return boot?.findGapEndUsecs(fields.sequence) ?? Infinity;
  }

  /** Whether an event's HSM has logged its login, and every event since. */
  private isLoggedSinceLogin(event: EventRef): boolean {
    const { fields, boot } = this.eventAt(logOf(event), rowOf(event));
    return boot?.isUnbrokenSince(findHsmLogin(fields, boot), fields.sequence) === true;
  }

  private nameAt(event: EventRef): string | undefined {
    return this.senderAt(logOf(event), rowOf(event), false).name;
  }

  /** The events that identify a command's sender: a login, a logout, or the same command on another HSM. */
  findSenderEvidence(event: EventRef): readonly EventRef[] {
    const onHsm = (command: EventRef): readonly EventRef[] => {
      const hsmLogin = this.hsmLoginOf(command);
      if (hsmLogin === undefined || hsmLogin.login.user !== this.nameOnHsm(command)) return [];
      return [hsmLogin.event ?? hsmLogin.login.event, hsmLogin.logout].filter(
        (one) => one !== undefined,
      );
    };
    const own = onHsm(event);
    const witness = this.tables.witnesses.get(event) ?? this.findNamingCopy(event);
    return own.length > 0 || witness === undefined ? own : [...onHsm(witness), witness];
  }

  /** The login that was active on an event's connection. */
  hsmLoginOf(event: EventRef): HsmLogin | undefined {
    const { fields, boot } = this.eventAt(logOf(event), rowOf(event));
    if (boot === undefined) return undefined;
    const hsmLogin = findHsmLogin(fields, boot);
    return hsmLogin === none ? undefined : boot.hsmLogins.view(hsmLogin);
  }

  /** The latest login on an event's connection, even if it is over. */
  lastLoginOf(event: EventRef): HsmLogin['login'] | undefined {
    const { fields, boot } = this.eventAt(logOf(event), rowOf(event));
    if (boot === undefined || fields.session === undefined) return undefined;
    const hsmLogin = boot.lastLoginAt(connectionOfSession(fields.session), fields.sequence);
    return hsmLogin === none ? undefined : boot.hsmLogins.view(hsmLogin).login;
  }

  /** The sender according to the event's own HSM only. */
  private nameOnHsm(event: EventRef): string | undefined {
    const { fields, boot } = this.eventAt(logOf(event), rowOf(event));
    return findSender(fields, boot, this.tables.userIds, false).name;
  }

  /** An event's session; undefined if it has none or the log mixes several HSMs. */
  sessionOf(log: number, row: number): ConnectionSession | undefined {
    const { fields, boot } = this.eventAt(log, row);
    const { session, sequence, timeUsecs } = fields;
    return session === undefined
      ? undefined
      : boot?.sessionAt(connectionOfSession(session), sequence, timeUsecs);
  }

  /** Valid until the next call. */
  private eventAt(log: number, row: number): RecordLogReader {
    const reader = (this.readers[log] ??= this.createReader(this.logAt(log))).moveTo(row);
    if (this.redated.size > 0) reader.fields.redated = this.redated.get(toEventRef(log, row));
    const { places } = this.tables;
    if (places.size > 0) reader.fields.place = places.get(toEventRef(log, row));
    return reader;
  }

  private createReader(log: RecordLog): RecordLogReader {
    return new BootReader(
      log,
      (row) => this.replay.bootOf(log, row),
      new EventReader(this.tables.names),
    );
  }

  /** Whether its logs have an event. The explorer shows new events before it has replayed them. */
  hasEvent(log: number, row: number): boolean {
    return row < (this.logs[log]?.table.length ?? 0);
  }

  tableOf(event: EventRef): EventTable {
    return this.logAt(logOf(event)).table;
  }

  /** Reads several fields of an event with one look-up. Valid until the next call on this record. */
  fieldsOf(event: EventRef): EventReader {
    return this.eventAt(logOf(event), rowOf(event)).fields;
  }

  /** The printed time of an event unless it is `redated`, Unix µs; NaN if it has none. */
  usecsOf(event: EventRef): number {
    const time = this.redated.size > 0 ? this.redated.get(event) : undefined;
    return time ?? this.tableOf(event).timeUsecs(rowOf(event));
  }

  /** The events that are dated far ahead, each with the time of the event before it. */
  get redated(): ReadonlyMap<EventRef, number> {
    return this.tables.redated;
  }

  private logAt(number: number): RecordLog {
    const log = this.logs[number];
    if (log === undefined) throw new RangeError(`no log ${number}`);
    return log;
  }

  /** If the event is a copy, its original: the same command, recorded first on another HSM. */
  originalOf(log: number, row: number): EventRef | undefined {
    return this.tables.copies.originalOf(toEventRef(log, row));
  }

  visitCopies(visit: (copy: EventRef, original: EventRef) => void): void {
    this.tables.copies.visit(visit);
  }

  /** Empty if only the senders were replayed. */
  get events(): EventLists {
    return this.tables.events;
  }

  get users(): readonly UserEntry[] {
    return this.tables.users.all;
  }

  /** In order of first appearance. */
  get hsms(): readonly Hsm[] {
    return this.tables.hsms;
  }

  /**
   * Includes the beginning of a log that has expired: see `HsmGap.isBeginning`. If the record
   * `isMixed`, only HSMs that are known by name have gaps.
   */
  get gaps(): readonly HsmGap[] {
    return this.replay.gaps;
  }

  /** The commands that set how many approvals are needed. */
  get quorums(): readonly Change[] {
    return this.tables.quorums;
  }

  /** Whether the command's login had requested a quorum token, approved or not. */
  hadToken(command: EventRef): boolean {
    return this.tables.approvals.hadToken(this.tables.copies.originalOf(command) ?? command);
  }

  /**
   * The successful CN_APPROVE_TOKEN of the command's own login that no earlier command has used.
   * Empty if there is none.
   */
  approvalsOf(command: EventRef): readonly Change[] {
    const approval = this.tables.approvals.approvalOf(
      this.tables.copies.originalOf(command) ?? command,
    );
    return approval === undefined ? [] : [approval];
  }
}

const unknownByLayout: CommandSender = { name: undefined, sure: 'unknown', why: 'layout' };

function* replayLogs(
  logs: readonly RecordLog[],
  scope: ReplayScope,
  before?: Replay,
): Steps<Replay> {
  if (before !== undefined && (yield* before.readNew(logs))) return before;
  const replay = new Replay(scope);
  yield* replay.readNew(logs);
  return replay;
}

/** The time of an HSM's last event at or before `time`, Unix µs, or -Infinity. Skips pieces by their time range. */
function findLastEventTime(logs: readonly RecordLog[], hsm: string, time: number): number {
  const pieces: { log: RecordLog; from: number; to: number; latest: number }[] = [];
  for (const log of logs) {
    for (const { piece, rows, first: from } of log.table.parts()) {
      const { first, last } = tallyOf(piece, rows).times;
      if (first <= time) pieces.push({ log, from, to: from + rows, latest: last });
    }
  }
  pieces.sort((one, other) => other.latest - one.latest);
  let found = -Infinity;
  for (const { log, from, to, latest } of pieces) {
    if (latest <= found) break;
    for (let row = to - 1; row >= from; row--) {
      const own = log.table.timeUsecs(row);
      if (own > found && own <= time && hsmOfRow(log, row) === hsm) found = own;
    }
  }
  return found;
}
