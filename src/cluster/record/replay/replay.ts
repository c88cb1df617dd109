import { streamsOf } from '../../../log/table/pieceTally';
import { hsmIdIn } from '../../../log/syntax/hsmId';
import { getOrAdd, groupBy } from '../../../log/collections/maps';
import type { Steps } from '../../../log/collections/slices';
import { withRepeats } from '../../../log/ordering/unnumberedRepeats';
import { isWidespread } from '../../series';
import { CommandEvents } from './commandEvents';
import { nameCopiedLogs } from './copiedLogs';
import { visitInOrder, type EventVisitor } from './eventMerge';
import { GapWitnesses } from './gapWitnesses';
import { HsmClocks } from './hsmClocks';
import { HsmEvents } from './hsmEvents';
import { HsmEntry, type HsmGap } from '../tables/hsms';
import { reserveRows } from '../tables/columns';
import {
  countRepeatsBefore,
  type EventRef,
  logOf,
  maxLateUsecs,
  type RecordLog,
} from '../recordLog';
import { SenderEvents } from './senderEvents';
import { hsmOfRow, groupEventsByBoot, bootId, type BootEvents } from './bootEvents';
import { RecordTables } from '../tables/recordTables';
import { ReplayBoot, type ReplayEvent } from './replayEvent';
import { UnnamedHsms } from './unnamedHsms';

const shortLogEvents = 1000;

/** Detects whether a row still holds the same event. */
function rowFingerprint({ table }: RecordLog, row: number): string {
  const parts = [
    table.start(row),
    table.bootKey(row),
    table.exactSequence(row),
    table.timeUsecs(row),
  ];
  return [...parts, table.opcode(row), table.outcome(row)].join(' ');
}

/** `senders` skips users, keys and the quorum, which take most of the time. */
export type ReplayScope = 'all' | 'senders';

/**
 * Replays events in time order into the record's tables, and continues when the logs grow.
 *
 * It follows these pages of the AWS CloudHSM User Guide; docs/assumptions.md has what they leave open.
 * - `interpreting-audit-logs`: every HSM records a login, but as a rule only the one that runs the
 *   client's commands records the logout. Sequence numbers start at 0 and have no gaps.
 * - `cloudhsm-audit-log-reference`: CN_CLOSE_SESSION ends one session. We take it to end the login
 *   unless another of its sessions has written an event and is still open.
 * - `understand-key-sync`: a key is persistent if it is copied, tombstoned or outlives its
 *   connection.
 * - `cloudhsm_cli-login`: user names are not case sensitive.
 */
export class Replay implements EventVisitor {
  readonly tables = new RecordTables();
  readonly names = this.tables.names;
  /** See `ClusterRecord.gaps`. */
  gaps: readonly HsmGap[] = [];
  /** Replaced whenever new events change the sender of earlier commands. */
  senderVersion = {};
  /** See `ClusterRecord.isMixed`. */
  isMixed = false;
  /** See `ClusterRecord.isOutOfOrder`. */
  isOutOfOrder = false;
  /** With generated names for unnamed HSMs that can be distinguished. */
  logs: readonly RecordLog[] = [];
  /** See `ClusterRecord.continuations`. */
  readonly continuations = new Map<EventRef, EventRef>();
  /** For each log, the number of rows read and the last row's fingerprint. */
  private progress: readonly { readonly rows: number; readonly last: string }[] = [];
  private isReading = false;
  /** By log number. */
  private readonly unnamed: UnnamedHsms[] = [];
  /** The HSMs whose names were made up for a partition. */
  guessed: ReadonlySet<string | undefined> = new Set();
  hasGuessedHsms = false;
  private readonly boots = new Map<string, ReplayBoot>();
  private readonly hsms = new Map<string, HsmEntry>();
  /** The HSMs that are known by their log stream or id, not only by the name of a file. */
  private readonly identified = new Set<string>();
  /** How many events each log has of each boot, by `partId`. */
  private readonly counts = new Map<string, number>();
  /** By `bootId`: the log that the events of a copy count for. */
  private readonly originalLogs = new Map<string, number | undefined>();
  private readonly clocks = new HsmClocks();
  private readonly gapWitnesses = new GapWitnesses(
    this.tables,
    (event) => this.logs[logOf(event)]?.isExcerpt === true,
  );
  private readonly hsmEvents = new HsmEvents(this.tables, this.gapWitnesses);
  private readonly senderEvents = new SenderEvents(this.tables);
  private readonly commandEvents: CommandEvents | undefined;
  /** The time of the last event, Unix µs. */
  private time = -Infinity;

  constructor(scope: ReplayScope) {
    this.commandEvents = scope === 'all' ? new CommandEvents(this.tables) : undefined;
  }

  /**
   * Replays the new events, in steps of about a millisecond.
   * @returns false if they do not continue the earlier ones; the caller must then start a new
   * replay
   */
  *readNew(given: readonly RecordLog[]): Steps<boolean> {
    if (this.isReading || !this.haveOnlyGrown(given)) return false;
    this.isReading = true; // stays set if the generator is abandoned halfway
    const logs = yield* this.nameHsms(yield* withRepeats(given));
    const hasSameRepeats = (log: RecordLog, index: number): boolean =>
      countRepeatsBefore(log, this.progress[index]?.rows ?? 0) ===
      (this.logs[index]?.repeats?.size ?? 0);
    if (!logs.every(hasSameRepeats)) return false;
    // The HSMs of a log may get other names once it has grown, or once another log has been added.
    const firstHsm = (one: RecordLog | undefined): string | undefined => one?.streamOf?.(0);
    if (this.logs.some((log, index) => firstHsm(log) !== firstHsm(logs[index]))) return false;
    this.logs = logs;
    this.guessed = new Set(this.unnamed.flatMap(({ names }) => [...names]));
    const from = logs.map((_, log) => this.progress[log]?.rows ?? 0);
    const events = yield* groupEventsByBoot(logs, from);
    if (this.progress.length > 0 && !events.every((one) => this.follows(one))) return false;
    if (!this.senderEvents.followsSessions && events.some((one) => one.closesSessions)) {
      if (this.progress.length > 0) return false;
      this.senderEvents.followsSessions = true;
    }
    const areSeveral = this.hsms.size > 1 || events.some(({ hsm }) => hsm !== events[0]?.hsm);
    if (areSeveral && !(yield* this.clocks.read(events, logs))) return false;
    const { logins, copies } = this.tables;
    if (this.progress.length > 0 && copies.clockErrorUsecs !== this.clocks.maxError) return false;
    logins.areSlow = this.clocks.areLoginsSlow;
    copies.clockErrorUsecs = this.clocks.maxError;
    this.isOutOfOrder ||= areSeveral && this.precedesReplayed(events);
    logins.isOutOfOrder = copies.isOutOfOrder = this.isOutOfOrder;
    const lateUsecs = events
      .map((one) => this.firstUsecsOf(one))
      .reduce((least, time) => (time < least ? time : least), this.time);
    const hasLateEvents = lateUsecs < this.time;
    yield* this.replayBoots(events);
    this.gaps = this.classifyGaps();
    // Whether a gap hides a login depends on the order of the events around it. A filtered log would start anew each time.
    const gap = this.gaps.findLast(({ looksFiltered }) => !looksFiltered);
    if (hasLateEvents && gap !== undefined && lateUsecs <= gap.to + maxLateUsecs) return false;
    this.progress = logs.map((log) => {
      const rows = log.table.length;
      return { rows, last: rows === 0 ? '' : rowFingerprint(log, rows - 1) };
    });
    this.isReading = false;
    return true;
  }

  /** Gives each log the names of its HSMs, guessing those that it lacks. */
  private *nameHsms(given: readonly RecordLog[]): Steps<readonly RecordLog[]> {
    const named: RecordLog[] = [];
    const isAlone =
      given.filter(({ isCopy, repeats, table }) => !isCopy && repeats?.size !== table.length)
        .length === 1;
    for (const [number, log] of given.entries()) {
      // An archive has 100,000 short logs, whose records mostly name their HSMs.
      const isNamed = log.table.length < shortLogEvents && !streamsOf(log.table).has(undefined);
      if (log.isCopy || isNamed || log.streamOf !== undefined) named.push(log);
      else
        named.push(yield* (this.unnamed[number] ??= new UnnamedHsms()).assignNames(log, isAlone));
    }
    return yield* nameCopiedLogs(named);
  }

  private *replayBoots(events: readonly BootEvents[]): Steps<void> {
    const late = this.lateFacts;
    const boots = events.map((one) => ({ boot: this.getOrAddBoot(one), rows: one.rows }));
    for (const one of events) this.count(one);
    for (const { boot, rows } of boots)
      if (boot.isOneHsm) rows.addContinuations(boot.previousEvent, this.continuations);
    if (this.progress.length === 0)
      this.reserve(events.reduce((sum, { rows }) => sum + rows.length, 0));
    this.time = Math.max(this.time, yield* visitInOrder(boots, this.logs, this.time, this));
    if (this.lateFacts > late) this.senderVersion = {};
  }

  private partId(log: number, { hsm, rebootCounter }: HsmGap | BootEvents): string {
    const id = bootId(hsm, rebootCounter);
    return `${this.logs[log]?.isCopy ? this.originalLogs.get(id) : log} ${id}`;
  }

  private count(events: BootEvents): void {
    this.originalLogs.set(bootId(events.hsm, events.rebootCounter), events.originalLog);
    const { logs, firsts, ends } = events.rows;
    for (let run = 0; run < logs.length; run++) {
      const id = this.partId(logs.at(run), events);
      this.counts.set(id, (this.counts.get(id) ?? 0) + ends.at(run) - firsts.at(run));
    }
  }

  /** Marks the gaps that look filtered or are guessed. If HSMs are mixed, keeps only the gaps of identified ones. */
  private classifyGaps(): readonly HsmGap[] {
    const { isMixed, identified } = this;
    const parts = [...groupBy(this.tables.gaps, (gap) => this.partId(logOf(gap.before), gap))];
    const filtered = new Set(
      parts.flatMap(([id, own]) => (isWidespread(own.length, this.counts.get(id) ?? 0) ? own : [])),
    );
    // Where one HSM's log follows another's, a gap lies between neighbouring events and is no guess.
    const interleaved = this.unnamed.filter(({ isInterleaved }) => isInterleaved);
    const isGuess = ({ hsm }: HsmGap): boolean =>
      this.guessed.has(hsm) && interleaved.some(({ names }) => names.has(hsm));
    return this.tables.gaps
      .filter((gap) => !isMixed || identified.has(gap.hsm))
      .map((gap): HsmGap => (filtered.has(gap) ? { ...gap, looksFiltered: true } : gap))
      .map((gap) => (isGuess(gap) ? { ...gap, isGuessed: true } : gap));
  }

  /** Counts the facts that also change the sender of earlier commands. */
  private get lateFacts(): number {
    const { userIds, logins, witnesses, names, layout } = this.tables;
    const ofLogins = logins.foundLate + this.gapWitnesses.clearedCount;
    return userIds.learnedCount + ofLogins + witnesses.size + names.respelled + layout.changes;
  }

  /** Preallocates the columns for a busy log, to avoid copying them as they grow. */
  private reserve(events: number): void {
    const { logins, keys, copies } = this.tables;
    const rows = Math.ceil(events / 4);
    reserveRows(logins.hsmLogins, rows);
    reserveRows(logins.all, Math.ceil(rows / Math.max(1, this.hsms.size)));
    if (this.hsms.size > 1) reserveRows(copies, 2 * rows);
    if (this.commandEvents === undefined) return;
    for (const table of [keys, keys.all]) reserveRows(table, rows);
  }

  private haveOnlyGrown(logs: readonly RecordLog[]): boolean {
    return this.progress.every(({ rows, last }, index) => {
      const log = logs[index];
      if (log === undefined || log.name !== this.logs[index]?.name) return false;
      return log.table.length >= rows && (rows === 0 || rowFingerprint(log, rows - 1) === last);
    });
  }

  private firstUsecsOf({ rows }: BootEvents): number {
    return this.logs[rows.logs.at(0)]?.table.timeUsecs(rows.firsts.at(0)) ?? NaN;
  }

  /** Whether a new replay might read some of these events before one that this replay has read. */
  private precedesReplayed(events: readonly BootEvents[]): boolean {
    let reachedUsecs = -Infinity;
    for (const { timeUsecs, aheadUsecs } of this.boots.values())
      if (timeUsecs - aheadUsecs > reachedUsecs) reachedUsecs = timeUsecs - aheadUsecs;
    return events.some(
      (one) =>
        this.firstUsecsOf(one) - this.clocks.aheadOf(bootId(one.hsm, one.rebootCounter)) <=
        reachedUsecs,
    );
  }

  /** Whether a boot's new events come after those already replayed. */
  private follows(events: BootEvents): boolean {
    const { hsm, rebootCounter, rows, isNamed, isOneHsm, sinceUsecs } = events;
    const boot = this.boots.get(bootId(hsm, rebootCounter));
    if (sinceUsecs !== undefined || boot?.renumbered !== undefined) return false;
    const table = this.logs[rows.logs.at(0)]?.table;
    if (this.firstUsecsOf(events) < this.time - maxLateUsecs) return false;
    // Copies are not tracked for a single HSM, so a second one needs a new replay.
    if (boot === undefined) return this.hsms.size !== 1 || this.hsms.has(hsm);
    // Nothing is inferred from a mixed boot, so new events cannot invalidate it.
    if (!boot.isOneHsm) return true;
    const next = Number(table?.exactSequence(rows.firsts.at(0)));
    return isOneHsm && (isNamed ? next > boot.sequence : next === boot.sequence + 1);
  }

  visit(event: ReplayEvent): void {
    // Both scopes must choose the same spellings, and only the full one reads every name.
    if (this.commandEvents === undefined) event.fields.learnNames();
    this.hsmEvents.next(event);
    this.senderEvents.read(event);
    const isCopy = this.hsms.size > 1 && this.senderEvents.pairWithOriginal(event);
    this.commandEvents?.read(event, isCopy);
    this.hsmEvents.read(event);
  }

  private getOrAddBoot({
    hsm,
    rebootCounter,
    isOneHsm,
    isNamed,
    sinceUsecs,
  }: BootEvents): ReplayBoot {
    const id = bootId(hsm, rebootCounter);
    const create = (): ReplayBoot => {
      const entry = getOrAdd(this.hsms, hsm, () => new HsmEntry(hsm));
      const boot = new ReplayBoot(entry, rebootCounter, isOneHsm, this.tables.logins.hsmLogins);
      boot.aheadUsecs = this.clocks.aheadOf(id);
      entry.isMixed ||= !isOneHsm;
      this.hasGuessedHsms ||= this.guessed.has(hsm);
      if (hsmIdIn(hsm) === hsm || (isNamed && !this.guessed.has(hsm))) this.identified.add(hsm);
      return boot;
    };
    let boot = getOrAdd(this.boots, id, create);
    this.isMixed ||= !boot.isOneHsm;
    if (sinceUsecs === undefined) return boot;
    while (boot.renumbered !== undefined) ({ boot } = boot.renumbered);
    return (boot.renumbered = { sinceUsecs, boot: create() }).boot;
  }

  /** The HSM boot that an event belongs to; undefined if the log mixes several HSMs. */
  bootOf(log: RecordLog, row: number): ReplayBoot | undefined {
    const boot = this.boots.get(bootId(hsmOfRow(log, row), log.table.rebootCounter(row)));
    return boot?.isOneHsm === true ? boot : undefined;
  }
}
