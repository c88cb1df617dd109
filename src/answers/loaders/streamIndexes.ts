import * as l10n from '@vscode/l10n';
import { dayOf, distinct } from '../../cluster/series';
import { addTo } from '../../log/collections/maps';
import { partitionPoint } from '../../log/collections/binarySearch';
import { inSlices, hostSlicing } from '../../log/collections/slices';
import { AuditLog } from '../../log/table/auditLog';
import { indexClientLog } from '../../log/client/indexing/clientIndex';
import type { ClientLog } from '../../log/client/clientLog';
import { dayUsecs, type MsRange, msToUsecs } from '../../log/time/units';
import {
  countCharacters,
  joinMessages,
  lineTimestamps,
  compareEvents,
  sortStoredEvents,
} from '../../sources/model/storedEvents';
import type { NamedClientLog } from '../explorerModel/client/clientTimeline';
import { HumanError } from '../../sources/humanError';
import { createKnownEventFilter } from '../../sources/model/knownEvents';
import type { StoredEvent } from '../../sources/model/logGroup';
import { type LoadedLogs, type LoadedLog, isClientText } from './logLoader';

/** A stream is one string, and V8's limit on string length is a little above this. */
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

interface Stream {
  events: StoredEvent[];
  text: string;
}

/** The fetched events of a cluster: one log per stream, sorted and deduplicated. */
export class StreamIndexes {
  private readonly streams = new Map<string, Stream>();
  private readonly clients = new WeakMap<AuditLog, ClientLog>();
  private edition = 0;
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
    const stream = this.streams.get(name) ?? { events: [], text: '' };
    const fresh = dropKnownEvents(stream.events, events);
    const [first] = fresh;
    if (first === undefined) return fresh;
    const text = joinMessages(fresh);
    if (stream.text.length + text.length > maxCharacters) throw new StreamFull();
    this.streams.set(name, stream);
    const later = stream.events.splice(
      stream.events.findLastIndex((event) => compareEvents(event, first) <= 0) + 1,
    );
    const merged = sortStoredEvents([...later, ...fresh]);
    for (const event of merged) stream.events.push(event);
    if (later.length === 0) stream.text += text;
    else {
      stream.text = stream.text.slice(0, -joinMessages(later).length) + joinMessages(merged);
      this.edition++;
    }
    return fresh;
  }

  /** Adds events of any streams, and returns the new ones. */
  addMixed(events: readonly (readonly [stream: string, StoredEvent])[]): readonly StoredEvent[] {
    const byStream = new Map<string, StoredEvent[]>();
    for (const [name, event] of events) addTo(byStream, name, event);
    return [...byStream].flatMap(([name, own]) => this.add(name, own));
  }

  get names(): Iterable<string> {
    return this.streams.keys();
  }

  /** The stream and time (Unix ms) of the oldest event. */
  get oldest(): { readonly name: string; readonly timeMs: number } | undefined {
    return Array.from(this.streams, ([name, { events }]) => ({
      name,
      timeMs: events[0]?.timestamp ?? 0,
    })).sort((one, other) => one.timeMs - other.timeMs)[0];
  }

  remove(name: string): void {
    this.streams.delete(name);
    this.edition++;
  }

  textIn(name: string, range: MsRange): string {
    return joinMessages(eventsIn(this.streams.get(name)?.events ?? [], range));
  }

  charactersIn(name: string, range: MsRange): number {
    return countCharacters(eventsIn(this.streams.get(name)?.events ?? [], range));
  }

  /** Brings `indexed` up to date, in slices. Returns whether it has changed. */
  index(): Promise<boolean> {
    return (this.indexing = this.indexing.then(async () => {
      const { edition, indexed } = this;
      const texts = Array.from(this.streams, ([name, { text }]) => ({ name, text }));
      const logs: LoadedLog[] = [];
      for (const { name, text } of texts) {
        const before = indexed.logs[logs.length]?.log;
        const log = await inSlices(AuditLog.inSteps(text, before), hostSlicing);
        const entries = log.length > 0 ? undefined : this.streams.get(name)?.events;
        const dayStartsUsecs =
          entries && distinct(entries.map((one) => dayOf(msToUsecs(one.timestamp)) * dayUsecs));
        logs.push({ origin: name, name, arn: this.arn, log, dayStartsUsecs });
      }
      if (edition !== indexed.edition || logs.some(({ log }, at) => log !== indexed.logs[at]?.log))
        this.indexed = { logs, edition, clients: await this.indexClientLogs(logs) };
      return this.indexed !== indexed;
    }));
  }

  /** Indexes the streams without audit events as client logs if any is one, as in a Lambda function's log group. */
  private async indexClientLogs(logs: readonly LoadedLog[]): Promise<readonly NamedClientLog[]> {
    const eventless = logs.filter(({ log }) => log.length === 0);
    if (!eventless.some(({ log }) => isClientText(log))) return [];
    const clients = [];
    for (const { log, origin: name } of eventless) {
      let times: readonly number[] | undefined;
      const eventTime = (line: number): number | undefined =>
        (times ??= lineTimestamps(this.streams.get(name)?.events ?? [], 1))[line - 1];
      const client =
        this.clients.get(log) ?? (await inSlices(indexClientLog(log.text, eventTime), hostSlicing));
      this.clients.set(log, client);
      clients.push({ log: client, name });
    }
    return clients;
  }
}

/** Drops the known events. Both lists are sorted, so only those of the same times are compared. */
function dropKnownEvents(
  known: readonly StoredEvent[],
  events: readonly StoredEvent[],
): readonly StoredEvent[] {
  const from = events[0]?.timestamp ?? Infinity;
  const to = events.at(-1)?.timestamp ?? 0;
  return createKnownEventFilter(eventsIn(known, { from, to: to + 1 }))(events);
}

function eventsIn(sorted: readonly StoredEvent[], { from, to }: MsRange): readonly StoredEvent[] {
  const firstAt = (time: number): number =>
    partitionPoint(sorted.length, (at) => (sorted[at]?.timestamp ?? 0) < time);
  return sorted.slice(firstAt(from), firstAt(to));
}
