// oxlint-disable typescript/require-await -- the interface is asynchronous, but the sample is in memory
import * as l10n from '@vscode/l10n';
import type { NamedListing } from '../../log/listings/listing';
import { defaultLogGroupPrefix } from '../model/connection';
import { HumanError } from '../humanError';
import type { EventPage, LogSource, StreamReadOptions } from '../model/logSource';
import type { ListPage } from '../model/listPage';
import type { Cluster, LogStream, StreamName } from '../model/logGroup';
import { allTime } from '../model/timeRange';
import {
  notInSample,
  sampleClusterName,
  readSampleListings,
  readSampleStreams,
  type SampleStream,
} from './sampleFiles';
import { SampleHealth } from './sampleHealth';
import { eventsInRange } from '../model/storedEvents';

export interface SampleOptions {
  /** Events per page. */
  readonly pageSize?: number;
}

const defaultPageSize = 160;

const cluster: Cluster = {
  logGroup: defaultLogGroupPrefix + sampleClusterName,
  name: sampleClusterName,
  arn: undefined,
};

/**
 * The bundled sample cluster, read on first use. `npm run sample` generates its files from
 * `generators/sample/`.
 */
export class SampleSource implements LogSource {
  private readonly pageSize: number;
  private loaded: readonly SampleStream[] | undefined;
  private listed: readonly NamedListing[] | undefined;
  private readonly healthSource = new SampleHealth();

  constructor({ pageSize = defaultPageSize }: SampleOptions = {}) {
    this.pageSize = pageSize;
  }

  listings(): Promise<readonly NamedListing[]> {
    return Promise.resolve((this.listed ??= readSampleListings()));
  }

  async *clusters(signal?: AbortSignal): AsyncIterable<ListPage<Cluster>> {
    signal?.throwIfAborted();
    yield { items: [cluster], hasMore: false };
  }

  async *streams(of: Cluster, signal?: AbortSignal): AsyncIterable<ListPage<LogStream>> {
    signal?.throwIfAborted();
    if (of.logGroup !== cluster.logGroup) throw notInSample(of.logGroup);
    const items = this.sampleStreams
      .map(({ name, kind, events }) => ({
        cluster,
        name,
        kind,
        arn: undefined,
        lastEventTime: events.at(-1)?.timestamp,
      }))
      .sort((one, other) => (other.lastEventTime ?? 0) - (one.lastEventTime ?? 0));
    yield { items, hasMore: false };
  }

  async *read(
    stream: StreamName,
    { direction, range = allTime, from, signal }: StreamReadOptions,
  ): AsyncIterable<EventPage> {
    const found =
      stream.cluster.logGroup === cluster.logGroup
        ? this.sampleStreams.find(({ name }) => name === stream.name)
        : undefined;
    if (!found) throw notInSample(`${stream.cluster.logGroup}/${stream.name}`);

    const events = eventsInRange(found.events, range.from, range.to);
    const older = direction === 'older';
    const step = older ? -this.pageSize : this.pageSize;
    let position = older ? events.length : 0;
    if (from !== undefined) position = parseToken(from, direction, events.length);
    for (;;) {
      signal?.throwIfAborted();
      const next = Math.min(Math.max(position + step, 0), events.length);
      const ended = next === (older ? 0 : events.length);
      yield {
        events: events.slice(Math.min(position, next), Math.max(position, next)),
        next: ended ? undefined : `${direction}:${next}`,
      };
      if (ended) return;
      position = next;
    }
  }

  health(): Promise<SampleHealth> {
    return Promise.resolve(this.healthSource);
  }

  private get sampleStreams(): readonly SampleStream[] {
    return (this.loaded ??= readSampleStreams());
  }
}

function parseToken(from: string, direction: string, count: number): number {
  const [given, digits] = from.split(':');
  const position = Number(digits);
  if (given === direction && Number.isInteger(position) && position >= 0 && position <= count)
    return position;
  throw new HumanError(
    l10n.t('This place in the log is no longer known. Open the log again.'),
    'retry',
  );
}
