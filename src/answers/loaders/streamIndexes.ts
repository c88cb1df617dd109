import * as l10n from '@vscode/l10n';
import { dayOf, distinct } from '../../cluster/series';
import { addTo } from '../../log/collections/maps';
import { inSlices, hostSlicing } from '../../log/collections/slices';
import { AuditLog } from '../../log/table/auditLog';
import { indexClientLog } from '../../log/client/indexing/clientIndex';
import type { ClientLog } from '../../log/client/clientLog';
import { dayUsecs, type MsRange, msToUsecs } from '../../log/time/units';
import { countCharacters, joinMessages, lineTimestamps } from '../../sources/model/storedEvents';
import type { NamedClientLog } from '../explorerModel/client/clientTimeline';
import { HumanError } from '../../sources/humanError';
import type { StoredEvent } from '../../sources/model/logGroup';
import { allTime } from '../../sources/model/timeRange';
import { type LoadedLogs, type LoadedLog, isClientText } from './logLoader';
import { StreamText, type TextVersion } from './streamText';

/** An export needs a stream as one string, and V8's limit on string length is a little above this. */
const maxCharacters = 400_000_000;

/** A stream has reached the size that the explorer can hold. */
export class StreamFull extends HumanError {
  constructor() {
    super(
      l10n.t(
        'The explorer holds 400 MB of a stream at most. Reopen it for another time, or fetch the cluster into files with cloudhsm-logs fetch and explore those.',
      ),
    );
  }
}

/** Live stops once it has added this many events, which take about 1 GB of the extension host's memory. */
const maxLiveEvents = 2_000_000;

/** The fetched events of a cluster: one log per stream, sorted and deduplicated. */
export class StreamIndexes {
  private readonly streams = new Map<string, StreamText>();
  private readonly clients = new WeakMap<AuditLog, ClientLog>();
  private edition = 0;
  private liveEvents = 0;
  private indexing = Promise.resolve(false);
  /** The ARN of any of the streams, which gives the account and region. */
  arn: string | undefined;
  /** As of the last `index`. */
  indexed: Pick<LoadedLogs, 'logs' | 'edition' | 'clients'> = { logs: [], edition: 0 };

  /**
   * @param events in order
   * @returns the new events
   * @throws StreamFull if the stream would become too long
   */
  add(name: string, events: readonly StoredEvent[]): readonly StoredEvent[] {
    const stream = this.streams.get(name) ?? new StreamText();
    const fresh = stream.dropKnown(events);
    if (fresh.length === 0) return fresh;
    if (stream.length + countCharacters(fresh) > maxCharacters) throw new StreamFull();
    this.streams.set(name, stream);
    if (!stream.insert(fresh)) this.edition++;
    return fresh;
  }

  /** Adds events of any streams, and returns the new ones. */
  addMixed(events: readonly (readonly [stream: string, StoredEvent])[]): readonly StoredEvent[] {
    const byStream = new Map<string, StoredEvent[]>();
    for (const [name, event] of events) addTo(byStream, name, event);
    return [...byStream].flatMap(([name, own]) => this.add(name, own));
  }

  /**
   * Counts the events that Live has added, over all the times that it was on.
   * @throws HumanError once it must stop
   */
  countLiveEvents(added: number): void {
    this.liveEvents += added;
    if (this.liveEvents < maxLiveEvents) return;
    throw new HumanError(
      l10n.t(
        'Live has stopped, because it has added 2 million events, which is the most that the explorer holds. To go on with the newest events, close all tabs of this cluster and open it again.',
      ),
    );
  }

  get names(): Iterable<string> {
    return this.streams.keys();
  }

  /** The stream and time (Unix ms) of the oldest event. */
  get oldest(): { readonly name: string; readonly timeMs: number } | undefined {
    return Array.from(this.streams, ([name, { times }]) => ({
      name,
      timeMs: times[0] ?? 0,
    })).sort((one, other) => one.timeMs - other.timeMs)[0];
  }

  /** The time of a stream's oldest event, Unix ms; Infinity if it has none. */
  firstMs(name: string): number {
    return this.streams.get(name)?.times[0] ?? Infinity;
  }

  remove(name: string): void {
    this.streams.delete(name);
    this.edition++;
  }

  textIn(name: string, range: MsRange): string {
    return joinMessages(this.streams.get(name)?.eventsIn(range) ?? []);
  }

  charactersIn(name: string, range: MsRange): number {
    return this.streams.get(name)?.countCharacters(range) ?? 0;
  }

  /** Brings `indexed` up to date, in slices. Returns whether it has changed. */
  index(): Promise<boolean> {
    return (this.indexing = this.indexing.then(async () => {
      const { edition, indexed } = this;
      const versions = Array.from(this.streams, ([name, stream]) => ({
        name,
        version: stream.takeVersion(),
      }));
      const known = new Map(indexed.logs.map((log) => [log.origin, log]));
      const logs: LoadedLog[] = [];
      for (const { name, version } of versions) {
        const before = known.get(name);
        const loaded = version ? await this.indexStream(name, version, before?.log) : before;
        if (loaded !== undefined) logs.push({ ...loaded, arn: this.arn });
      }
      if (edition !== indexed.edition || logs.some(({ log }, at) => log !== indexed.logs[at]?.log))
        this.indexed = { logs, edition, clients: await this.indexClientLogs(logs) };
      return this.indexed !== indexed;
    }));
  }

  private async indexStream(
    name: string,
    { text, unchanged }: TextVersion,
    before: AuditLog | undefined,
  ): Promise<LoadedLog> {
    const log = await inSlices(AuditLog.inSteps(text, before, unchanged), hostSlicing);
    const times = log.length > 0 ? undefined : this.streams.get(name)?.times;
    const dayStartsUsecs = times && distinct(times.map((ms) => dayOf(msToUsecs(ms)) * dayUsecs));
    return { origin: name, name, log, dayStartsUsecs };
  }

  /** Indexes the streams without audit events as client logs if any is one, as in a Lambda function's log group. */
  private async indexClientLogs(logs: readonly LoadedLog[]): Promise<readonly NamedClientLog[]> {
    const eventless = logs.filter(({ log }) => log.length === 0);
    if (!eventless.some(({ log }) => isClientText(log))) return [];
    const clients = [];
    for (const { log, origin: name } of eventless) {
      let times: readonly number[] | undefined;
      const eventTimeMs = (line: number): number | undefined =>
        (times ??= lineTimestamps(this.streams.get(name)?.eventsIn(allTime) ?? [], 1))[line - 1];
      const client =
        this.clients.get(log) ??
        (await inSlices(indexClientLog(log.text, { eventTimeMs }), hostSlicing));
      this.clients.set(log, client);
      clients.push({ log: client, name });
    }
    return clients;
  }
}
