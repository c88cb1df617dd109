import * as l10n from '@vscode/l10n';
import { formatUnnumbered } from '../../cluster/phrases';
import { restrictToCluster } from '../../cluster/record/names/keyStore';
import { ClusterRecord } from '../../cluster/record/clusterRecord';
import { ClusterRecords } from '../../cluster/record/clusterRecords';
import type { RecordLog } from '../../cluster/record/recordLog';
import { SenderLookup } from '../../cluster/record/senderLookup';
import type { NamedListing } from '../../log/listings/listing';
import { atOnce, type Steps } from '../../log/collections/slices';
import { EventTable } from '../../log/table/eventTable';
import { printable } from '../../log/text/printable';
import { HumanError } from '../../sources/humanError';
import { toRecordLog, clustersOf, isPartOfLog, type NamedLog } from '../input/namedLog';
import type { Note } from '../input/note';
import {
  findRowsByLog,
  mergeLogsByTime,
  type EventOrder,
  type TimelineOptions,
} from '../input/timeline';
import { BatchTimes } from '../input/batchTimes';
import { findIncompleteDownloads, tokenMessage } from '../input/downloads';
import type { LogTimes } from '../../log/time/timeInput';
import { findCopiedLogs, isUnnamed, type Overlap, findOverlap, withHsmNames } from './sameHsms';
import type { ClusterNames } from '../../cluster/record/names/clusterNames';
import { needsLabels, type Search } from '../../log/search/search';
import { msToUsecs } from '../../log/time/units';
import { countHsms, explainHsmLimit, type HsmCounts } from './hsmLimits';
import { withLabels } from './labelSearch';

/**
 * Logs that are read together. Every front end merges and replays logs through this class, and asks
 * the functions in `questions/` about it, so that all get the same answers. Results are computed in
 * steps and cached. When the logs grow, make a new set.
 */
export class LogSet {
  private overlap: Overlap | undefined;
  private countedHsms: HsmCounts | undefined;
  private replayed: ClusterRecord | undefined;
  private timed: ClusterRecord | undefined;
  private cachedNotes: readonly Note[] | undefined;
  private attributed: ClusterRecords | undefined;
  /** The records of an earlier set, until they are continued. */
  private before: { replayed?: ClusterRecord | undefined; attributed?: ClusterRecords | undefined };

  /** @param before the set of these logs before they grew. Its replay goes on here, so do not use it again. */
  constructor(
    readonly logs: readonly NamedLog[],
    before?: LogSet,
  ) {
    this.before = {
      replayed: before?.replayed ?? before?.before.replayed,
      attributed: before?.attributed ?? before?.before.attributed,
    };
  }

  /** Whether the logs are known to hold only some of their time. */
  get isPart(): boolean {
    return this.logs.some(isPartOfLog);
  }

  /** When the logs were fetched from AWS, Unix µs; undefined if any of them is a file. */
  get readAtUsecs(): number | undefined {
    const first = this.logs.reduce(
      (least, { readAtMs = NaN }) => Math.min(least, readAtMs),
      Infinity,
    );
    return Number.isFinite(first) ? msToUsecs(first) : undefined;
  }

  /** The lists of keys and users that came with the logs. The `names` of the record joins them to it. */
  get listings(): readonly NamedListing[] {
    return [...new Set(this.logs.flatMap(({ listings }) => listings ?? []))];
  }

  /** The listings narrowed to this cluster, because CloudTrail covers all clusters in a region. */
  private get ownListings(): readonly NamedListing[] {
    const [cluster] = clustersOf(this.logs);
    return this.listings.map((listing) => restrictToCluster(listing, cluster));
  }

  /** The earliest and the latest time of an event. */
  get times(): LogTimes {
    const times = new BatchTimes();
    for (const { log } of this.logs) times.addTable(log.table);
    return times;
  }

  /** Why these logs have no `record`; undefined if they have one. */
  get refusal(): string | undefined {
    const [one, other] = clustersOf(this.logs).map((cluster) => printable(cluster, 64));
    if (one !== undefined && other !== undefined) {
      return l10n.t(
        'These logs come from several clusters, {0} and {1} among them. Use the logs of one cluster.',
        one,
        other,
      );
    }
    return explainHsmLimit(this.hsmCounts);
  }

  get hsmCounts(): HsmCounts {
    if (this.countedHsms !== undefined) return this.countedHsms;
    const counts = countHsms(this.logs.map(toRecordLog));
    // The objects of an archive count as one HSM each until their events are compared.
    const isFew = explainHsmLimit(counts) === undefined;
    return (this.countedHsms = isFew ? counts : countHsms(atOnce(this.recordLogs())));
  }

  /** The events in time order. */
  *timeline(options: TimelineOptions): Steps<EventOrder> {
    return yield* mergeLogsByTime(this.logs, yield* this.findRows(options), options);
  }

  /** The rows of each log that `timeline` would have, ascending. */
  *findRows(options: TimelineOptions): Steps<readonly Uint32Array[]> {
    const search = options.search && (yield* this.withLabels(options.search));
    return yield* findRowsByLog(
      this.logs,
      { ...options, search },
      search && (yield* this.senders()),
    );
  }

  /** The `names` of the record. Undefined, at no cost, without listings or without a record. */
  *names(): Steps<ClusterNames | undefined> {
    if (this.listings.length === 0 || this.refusal !== undefined) return undefined;
    return (yield* this.record()).names;
  }

  /** How the listings fit the logs, for an answer that needs no record but shows labels. */
  *listingNotes(): Steps<readonly Note[]> {
    const names = yield* this.names();
    const sentence = l10n.t('no label is applied. {0}', this.refusal ?? '');
    const notes = names?.notes ?? this.listings.map(({ file }) => ({ file, sentence }));
    return notes.map(({ file, sentence }) => ({ code: 'listing', file, sentence }));
  }

  /** A search with its labels looked up. Show its `faults` and `notes`. */
  *withLabels(search: Search): Steps<Search> {
    return needsLabels(search) ? withLabels(search, yield* this.names()) : search;
  }

  /** The number of events that the logs hold more than once. */
  *countDuplicates(): Steps<number> {
    return (this.overlap ??= yield* findOverlap(this.logs)).repeats;
  }

  /** Who sent each command. Faster than `record`, and the logs may be of several clusters. */
  *senders(): Steps<ClusterRecords> {
    if (this.attributed !== undefined) return this.attributed;
    const logs = yield* this.recordLogs();
    const { attributed } = this.before;
    this.before.attributed = undefined;
    return (this.attributed = yield* ClusterRecords.buildInSteps(logs, attributed));
  }

  /** Like `senders`, in the form that exports print. */
  *senderLookup(): Steps<SenderLookup> {
    const logs = this.logs.map(({ log, name }) => ({ table: log.table, stream: name }));
    return new SenderLookup(yield* this.senders(), logs);
  }

  /** The replay of every event, for a view that must show any logs. It may be `isOutOfOrder`, so questions use `record`. */
  *replay(): Steps<ClusterRecord> {
    if (this.replayed !== undefined) return this.replayed;
    const logs = yield* this.recordLogs();
    const { replayed } = this.before;
    this.before.replayed = undefined;
    // A listing is of one cluster, and does not say which.
    const listings = clustersOf(this.logs).length > 1 ? [] : this.ownListings;
    return (this.replayed = yield* ClusterRecord.buildInSteps(logs, replayed, 'all', listings));
  }

  /** Replays all events again if some came out of order. Later sets continue from the result. */
  private *replayInOrder(): Steps<ClusterRecord> {
    const record = yield* this.replay();
    if (!record.isOutOfOrder) return record;
    const logs = yield* this.recordLogs();
    return (this.replayed = yield* ClusterRecord.buildInSteps(
      logs,
      undefined,
      'all',
      this.ownListings,
    ));
  }

  /**
   * The history of the cluster, whatever the order in which its events arrived. It leaves out logs without times: see `recordNotes`.
   * @throws HumanError with the `refusal`
   */
  *record(): Steps<ClusterRecord> {
    const { refusal } = this;
    if (refusal !== undefined) throw new HumanError(refusal);
    if (!this.logs.some(isUntimed)) return yield* this.replayInOrder();
    const logs = (yield* this.recordLogs()).map((log, number) =>
      isUntimed(this.logs[number]) ? { ...log, table: new EventTable(), isDamaged: true } : log,
    );
    return (this.timed ??= yield* ClusterRecord.buildInSteps(
      logs,
      undefined,
      'all',
      this.ownListings,
    ));
  }

  /** What an answer from the record lacks, and how the listings fit it. */
  *recordNotes(): Steps<readonly Note[]> {
    return (this.cachedNotes ??= yield* this.findRecordNotes());
  }

  private *findRecordNotes(): Steps<readonly Note[]> {
    const record = yield* this.record();
    const notes = this.logs.filter(isUntimed).map((log): Note => {
      return { code: 'untimed', file: log.fileName ?? log.name, sentence: untimedMessage() };
    });
    notes.push(...(yield* findIncompleteDownloads(this.logs, record)));
    // CloudTrail answers with the newest events first.
    for (const { file, hasNextPage, calls: own } of this.listings)
      if (hasNextPage && !this.listings.some(({ calls }) => calls && own && calls.from < own.from))
        notes.push({ code: 'next-page', file, sentence: tokenMessage() });
    notes.push(...(yield* this.listingNotes()));
    const unnumbered = formatUnnumbered(record.blind);
    if (unnumbered !== undefined)
      notes.push({ code: 'unnumbered', file: undefined, sentence: unnumbered });
    if (!record.isMixed) return notes;
    const sentence = l10n.t(
      'a log is incomplete or mixes events of several HSMs without naming them, so missing events cannot be counted and most commands cannot be attributed to a user. Keep the log of each HSM in a separate file.',
    );
    return [...notes, { code: 'mixed', file: undefined, sentence }];
  }

  /** @throws ChangedFile unless every file still holds the events that were read */
  async assertUnchanged(): Promise<void> {
    for (const { input } of this.logs) await input?.assertUnchanged();
  }

  private *recordLogs(): Steps<readonly RecordLog[]> {
    const logs = this.logs.map(toRecordLog);
    if (logs.length < 2 || !logs.some(isUnnamed)) return logs;
    const overlap = (this.overlap ??= yield* findOverlap(this.logs));
    if (overlap.repeats === 0 || clustersOf(this.logs).length > 1)
      return yield* withHsmNames(logs, overlap);
    // A second copy must not change how the HSMs are told apart.
    const copies = yield* findCopiedLogs(this.logs);
    if (copies.size === 0) return yield* withHsmNames(logs, overlap);
    const originals = new LogSet(this.logs.filter((_, number) => !copies.has(number)));
    const named = (yield* originals.recordLogs()).values();
    return logs.map((log, number) =>
      copies.has(number) ? { ...log, isCopy: true } : (named.next().value ?? log),
    );
  }
}

/** The reasons why parts of a log are missing from the record. */
export function listUnreadReasons(log: NamedLog): readonly string[] {
  const { input, missing } = log;
  return [input?.unread ?? [], missing ?? [], isUntimed(log) ? untimedMessage() : []].flat();
}

function untimedMessage(): string {
  return l10n.t('its events have no times, so it is left out. Get it again with its Time lines.');
}

/** Whether no event has a time. A log of one event does not count, since it may just be cut. */
function isUntimed(named: NamedLog | undefined): boolean {
  return (
    named !== undefined &&
    named.log.length > 1 &&
    named.log.table.timedRow(named.log.length - 1) < 0
  );
}
