/** Fetches a period with the sender of each event, for a search by sender. CloudWatch cannot select those events. */
import { deserialize, serialize } from 'node:v8';
import * as l10n from '@vscode/l10n';
import { groupBy } from '../../log/collections/maps';
import type { Search } from '../../log/search/search';
import { secondMs, type MsRange } from '../../log/time/units';
import { systemClock } from '../../sources/clock';
import {
  type AttributedEvent,
  readNewestEvents,
  type WindowReader,
} from '../../sources/fetch/newestEvents';
import { OrderedFetch, type RangeRequest } from '../../sources/fetch/orderedFetch';
import type { UnreadRange } from '../../sources/fetch/rangeFetch';
import type { StreamEvent } from '../../sources/fetch/streamMerge';
import { ScratchFile } from '../../sources/files/scratchFile';
import { compareEvents } from '../../sources/model/storedEvents';
import type { EventBatch } from '../input/eventBatch';
import { indexFetchedEvents } from '../input/fetchedBatch';
import { buildNameTests, searchedLogOf } from '../input/searchedNames';
import { EarlierLogins } from './earlierLogins';
import type { LoginChange } from './loginSearch';
import type { SenderAttribution } from './senderAttribution';
import { UnknownSenders } from './unknownSenders';

/** Up to this many events between a login and the period are read, to see whether some are missing. They fit in a page. */
const maxEventsSince = 1000;
/** The other HSMs log their copies of a login within this time. */
const copyMarginMs = 2 * secondMs;

/** The numbers of the logs that senders are inferred from. */
const logs = { logins: 0, beforePeriod: 1, period: 2 } as const;

export interface SenderRequest extends RangeRequest {
  /** It decides whose logins are looked up. The caller applies it to the events. */
  readonly search: Search;
  readonly createAttribution: (names: readonly string[]) => SenderAttribution;
}

/** Like `OrderedFetch`, but it reads the whole range first, because later events can reveal who sent earlier ones. */
export class SenderFetch {
  unread: readonly UnreadRange[] = [];
  /** Whether the search for a login was given up, so that matches may be missing. */
  hasGivenUp = false;
  /** Whether some events that cannot match were left without their sender. */
  hasSkipped = false;
  readonly unknown: UnknownSenders;
  /** Whether a searched user's login is so old that the events since then were not read. */
  private hasOldLogin = false;

  constructor(private readonly request: SenderRequest) {
    this.unknown = new UnknownSenders(request.search);
  }

  /** What is doubtful about the senders of the events so far. */
  get notes(): readonly string[] {
    const givenUp = l10n.t(
      'Some senders are unknown, because the search for a connection’s login reached its limit. “cloudhsm-logs decode” reads the whole log.',
    );
    const unchecked = l10n.t(
      'A user’s login is much older than the events that were read. The events in between were not checked for a gap, which could hide another login. “cloudhsm-logs decode” checks that.',
    );
    return [
      ...this.unknown.notes,
      ...(this.hasGivenUp ? [givenUp] : []),
      ...(this.hasOldLogin ? [unchecked] : []),
    ];
  }

  async *events(): AsyncGenerator<readonly AttributedEvent[], void, undefined> {
    const { range, last } = this.request;
    const reader: WindowReader = {
      sample: () => Promise.resolve(undefined),
      read: (window) => this.read(window),
      hasFailed: () => this.unread.length > 0,
    };
    yield* last === undefined
      ? this.read(range)
      : await readNewestEvents(range, last, reader, systemClock.nowMs());
  }

  private async *read(range: MsRange): AsyncGenerator<readonly AttributedEvent[], void, undefined> {
    const who = this.request.createAttribution(Object.keys(logs));
    const earlier = new EarlierLogins({ ...this.request, range }, this.request.search);
    const held = new ScratchFile();
    const sizes: number[] = [];
    try {
      for await (const entries of this.fetch({ range, last: undefined })) {
        earlier.observe(entries, who.attribute(logs.period, this.index(entries)));
        const bytes = serialize(entries);
        held.append(bytes);
        sizes.push(bytes.length);
      }
      await this.addHistory(who, await earlier.find(), range.from);
      this.unread = [...earlier.unread, ...this.unread];
      this.hasGivenUp ||= earlier.hasGivenUp;
      this.hasSkipped ||= earlier.hasSkipped;
      let offset = 0;
      let firstRow = 0;
      for (const size of sizes) {
        const bytes = Buffer.alloc(size);
        offset += held.bytes.fill(bytes, offset);
        const entries = deserialize(bytes) as readonly StreamEvent[];
        const batch = who.attribute(logs.period, indexFetchedEvents(entries), firstRow);
        firstRow += batch.length;
        this.unknown.observe(searchedLogOf(batch, true));
        const rows = groupBy(
          Array(batch.length).keys(),
          (row) => batch.part.locationOf(row).record,
        );
        yield entries.map((entry, at) => ({
          ...entry,
          senders: rows.get(at)?.flatMap((row) => batch.who?.(row) ?? []) ?? [],
        }));
      }
    } finally {
      held.close();
    }
  }

  /** Indexes events, and notes the user names in them. */
  private index(entries: readonly StreamEvent[]): EventBatch {
    const batch = indexFetchedEvents(entries);
    this.unknown.names.areIn(batch.table);
    return batch;
  }

  /** Adds the logins. After a recent one of a searched user, it adds the events since, because a gap could hide another login. */
  private async addHistory(
    who: SenderAttribution,
    changes: readonly LoginChange[],
    toMs: number,
  ): Promise<void> {
    const nameTests = buildNameTests(this.request.search);
    const searched = changes.filter(
      ({ user }) => user !== undefined && nameTests.some((isMatch) => isMatch(user)),
    );
    const [first] = searched
      .filter(({ eventsSince }) => eventsSince <= maxEventsSince)
      .map(({ entry }) => entry)
      .sort(byTime);
    const recent = first === undefined ? [] : await this.fetchSince(first, toMs);
    const read = new Set(recent.map(({ event }) => event.message));
    const isOld = ({ entry }: LoginChange): boolean => !read.has(entry.event.message);
    this.hasOldLogin ||= searched.some(isOld);
    const old = changes.filter(isOld).map(({ entry }) => entry);
    who.addExcerpt(logs.logins, this.index(old.toSorted(byTime)));
    who.attribute(logs.beforePeriod, this.index(recent.toSorted(byTime)));
  }

  /** Reads the events since a recent login. Another HSM can be far busier, so only its last ones are read. */
  private async fetchSince(login: StreamEvent, toMs: number): Promise<readonly StreamEvent[]> {
    const range = { from: login.event.timestamp - copyMarginMs, to: toMs };
    const batches = [];
    for (const stream of this.request.streams) {
      const last = stream.name === login.stream.name ? undefined : { count: maxEventsSince };
      for await (const entries of this.fetch({ range, streams: [stream], last }))
        batches.push(entries);
    }
    return batches.flat();
  }

  private async *fetch(
    part: Partial<RangeRequest>,
  ): AsyncGenerator<readonly StreamEvent[], void, undefined> {
    const fetched = new OrderedFetch({ ...this.request, ...part });
    yield* fetched.events();
    this.unread = [...fetched.unread, ...this.unread];
  }
}

function byTime(one: StreamEvent, other: StreamEvent): number {
  return compareEvents(one.event, other.event);
}
