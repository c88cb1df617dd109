/** Searches CloudWatch backwards for the last login or logout on some connections of an HSM. */
import { EventReader } from '../../cluster/record/replay/eventReader';
import { changesLogin } from '../../cluster/record/replay/senderEvents';
import { groupBy } from '../../log/collections/maps';
import { connectionOfSession, sessionBits } from '../../log/event/sessionHandle';
import { type ExactNumber, formatHex } from '../../log/text/exactNumber';
import { dayMs, type MsRange } from '../../log/time/units';
import { systemClock } from '../../sources/clock';
import type { RangeRequest } from '../../sources/fetch/orderedFetch';
import type { UnreadRange } from '../../sources/fetch/rangeFetch';
import { maxLateMs } from '../../sources/fetch/refetchPlan';
import type { StreamEvent } from '../../sources/fetch/streamMerge';
import { HumanError } from '../../sources/humanError';
import type { KnownStream } from '../../sources/model/logGroup';
import {
  type FoundPage,
  lookUpStream,
  newestFirstSinceMs,
  type SearchOptions,
} from '../../sources/model/logSource';
import { compareEvents } from '../../sources/model/storedEvents';
import { Retries } from '../../sources/retries';
import { searchableRange } from '../../sources/search/logSearch';
import { indexFetchedEvents } from '../input/fetchedBatch';

/** The session handles of four neighbouring connections differ only in this many hexadecimal digits at their end. */
const sessionDigits = 4;
/** With one digit more, a connection has four prefixes of its own, which begin at these sessions. */
const firstSessions = [0x0000n, 0x1000n, 0x2000n, 0x3000n];
/** If it would take more searches than this to begin, each covers more connections. */
const maxSearches = 16;
/** Saving a request is worth downloading this many events of other connections. */
const eventsPerRequest = 50;
/** One search stops after this many events, or this many pages. Most pages of a long search are empty. */
const maxEvents = 10_000;
const maxPages = 1000;

export interface LoginSearchRequest extends RangeRequest {
  /** The start of the period that the range is a part of. No earlier event is asked for if the login is later. Unix ms. */
  readonly periodStartMs: number;
  /** The pages that earlier searches have read, by their request. Readings that begin at the same time ask the same. */
  readonly loginPages: Map<string, FoundPage>;
}

/** A boot of an HSM, as the period shows it. */
export interface BootStart {
  readonly stream: KnownStream;
  readonly rebootCounter: bigint | undefined;
  /** That of its first event in the period. */
  readonly firstSequence: number;
}

/** The last login or logout on a connection before the period. */
export interface LoginChange {
  readonly entry: StreamEvent;
  /** Undefined for a logout. */
  readonly user: string | undefined;
  /** How many events its HSM logged from then until the period. */
  readonly eventsSince: number;
}

/** One search with one pattern. */
interface Scan {
  readonly pattern: string;
  readonly connections: readonly ExactNumber[];
  /** Unix ms, exclusive. */
  readonly to: number;
  /** A page with this many events ends the search, because narrower ones cost less. */
  readonly crowdedEvents: number;
}

/** It searches by session handle, because CloudWatch would find a name in only one case, and on every connection. */
export class LoginSearch {
  /** By connection. Until a search is over, a later one may replace it. */
  readonly changes = new Map<ExactNumber, LoginChange>();
  /** The connections whose search reached a limit or failed. They have no entry in `changes`. */
  readonly givenUp = new Set<ExactNumber>();
  /** What CloudWatch failed to search. That ends all searches. */
  unread: UnreadRange | undefined;
  /** Whether a page has shown that the newest events come first. Emulators may ignore the direction. */
  private isOrderKnown = false;

  /** @param earliestMs no login before it matters. By default, the stream has no older event, or the HSM has restarted since */
  constructor(
    private readonly request: LoginSearchRequest,
    private readonly boot: BootStart,
    private earliestMs = 0,
  ) {}

  async find(connections: readonly ExactNumber[]): Promise<void> {
    if (connections.length === 0) return;
    this.earliestMs ||= await this.findStreamStartMs();
    let digits = sessionDigits;
    while (groupByPrefix(connections, digits).size > maxSearches) digits++;
    await this.searchTogether(connections, digits, this.request.range.from);
  }

  /** The earliest time that an event of the stream can have. It can be dated before the stream was created. */
  private async findStreamStartMs(): Promise<number> {
    const { source, signal } = this.request;
    const { stream } = this.boot;
    const { creationTime = 0, firstEventTime = creationTime } =
      stream.creationTime === undefined ? await lookUpStream(source, stream, signal) : stream;
    return Math.max(0, Math.min(creationTime, firstEventTime) - maxLateMs);
  }

  /** Searches for neighbouring connections together. Where others get in the way, it goes on with longer prefixes. */
  private async searchTogether(
    all: readonly ExactNumber[],
    digits: number,
    to: number,
  ): Promise<void> {
    const searches = Array.from(groupByPrefix(all, digits), async ([prefix, connections]) => {
      const isLongest = digits === sessionDigits;
      const narrower = isLongest
        ? connections.length * firstSessions.length
        : groupByPrefix(connections, digits - 1).size;
      const pattern = `"${prefix}" "User Name"`;
      const crowdedEvents = narrower * eventsPerRequest;
      const rest = await this.scan({ pattern, connections, to, crowdedEvents });
      const open = this.findOpen(connections, rest);
      if (isLongest) await Promise.all(open.map((one) => this.searchAlone(one, rest)));
      else await this.searchTogether(open, digits - 1, rest);
    });
    await Promise.all(searches);
  }

  /**
   * A pattern cannot join alternatives with another term, and excluding the neighbours' prefixes would also exclude
   * sequence numbers. So each prefix takes a search. Usually the first has the login, which shortens the others.
   */
  private async searchAlone(connection: ExactNumber, to: number): Promise<void> {
    const connections = [connection];
    for (const session of firstSessions) {
      // Refused logins change nothing, and anyone can cause any number of them.
      const pattern = `"${prefixOf(connection, sessionDigits - 1, session)}" "User Name" -"HSM Error"`;
      const rest = await this.scan({ pattern, connections, to, crowdedEvents: Infinity });
      this.giveUp(this.findOpen(connections, rest));
    }
  }

  /** @returns the end of the time that it has not searched, Unix ms */
  private async scan({ pattern, connections, to: end, crowdedEvents }: Scan): Promise<number> {
    let to = end;
    let events = 0;
    let oldestMs = end;
    let range: MsRange = { from: end, to: end };
    let token: string | undefined;
    for (let pages = 0; events < maxEvents; pages++) {
      const open = this.findOpen(connections, to);
      if (open.length === 0) break;
      const from = open.reduce<number>(
        (least, one) => Math.min(least, this.floorOf(one)),
        Infinity,
      );
      // In an unknown order only a whole range shows which login is the last, so the range is kept short.
      if (token === undefined || (from > range.from && !this.isNewestFirst(range))) {
        const { periodStartMs } = this.request;
        const floor = to > periodStartMs ? Math.max(from, periodStartMs) : from;
        range = { from: Math.max(floor, startOfRange(to, end)), to };
        token = undefined;
      }
      // As a rule, the logins are among the first events.
      const pageEvents = Math.min(16 + 4 * open.length + 10 * events, crowdedEvents, maxEvents);
      const options = { pattern, range, pageEvents, from: token };
      const page = pages < maxPages ? await this.readPage(options) : undefined;
      if (page === undefined) {
        this.giveUp(open);
        break;
      }
      const { items, next } = page;
      this.notePage(page, new Set(open));
      events += items.length;
      oldestMs = items.at(-1)?.timestamp ?? oldestMs;
      token = next;
      if (next === undefined) to = range.from;
      // Unless this page is empty, the next may have more events of its last millisecond.
      else if (this.isNewestFirst(range)) to = Math.min(to, oldestMs + Math.sign(items.length));
      if (next !== undefined && items.length >= crowdedEvents) break;
    }
    return to;
  }

  /** Nothing before this time can change who was logged in on a connection. Unix ms. */
  private floorOf(connection: ExactNumber): number {
    return Math.max(this.earliestMs, this.changes.get(connection)?.entry.event.timestamp ?? 0);
  }

  /** The connections whose last change may still lie before a time. */
  private findOpen(connections: readonly ExactNumber[], toMs: number): readonly ExactNumber[] {
    return connections.filter((one) => !this.givenUp.has(one) && this.floorOf(one) < toMs);
  }

  private isNewestFirst({ from }: MsRange): boolean {
    return this.isOrderKnown && from >= newestFirstSinceMs;
  }

  private giveUp(connections: readonly ExactNumber[]): void {
    for (const connection of connections) {
      this.givenUp.add(connection);
      // A later login may lie in the time that was not searched.
      this.changes.delete(connection);
    }
  }

  /** @returns undefined once a search has failed */
  private async readPage(options: SearchOptions): Promise<FoundPage | undefined> {
    const { source, signal, onRetry, loginPages } = this.request;
    const { stream } = this.boot;
    const key = JSON.stringify([stream.name, options]);
    const retries = new Retries(systemClock, Math.random, onRetry);
    const asked = { ...options, streams: [stream.name], signal };
    const read = async (): Promise<FoundPage | undefined> => {
      try {
        for await (const page of source.search?.(stream.cluster, asked) ?? []) return page;
        return undefined;
      } catch (error) {
        // If the token has expired, the retry begins at the first page.
        if (error instanceof HumanError && error.nature === 'pageTokenLost') asked.from = undefined;
        throw error;
      }
    };
    try {
      if (this.unread !== undefined) return undefined;
      const page = loginPages.get(key) ?? (await retries.run(read, signal));
      if (page !== undefined) loginPages.set(key, page);
      return page;
    } catch (error) {
      if (!(error instanceof HumanError) && !signal.aborted) throw error;
      const reason = error instanceof HumanError ? error : undefined;
      this.unread ??= { stream, range: searchableRange(options.range), reason };
      return undefined;
    }
  }

  /** Keeps the latest login or logout of each wanted connection. */
  private notePage({ items }: FoundPage, wanted: ReadonlySet<ExactNumber>): void {
    const { stream, rebootCounter = 0n, firstSequence } = this.boot;
    this.isOrderKnown ||= (items[0]?.timestamp ?? 0) > (items.at(-1)?.timestamp ?? 0);
    const entries = items.map((event) => ({ stream, event }));
    const { table, part } = indexFetchedEvents(entries);
    const fields = new EventReader();
    for (let row = 0; row < table.length; row++) {
      fields.moveTo(table, row);
      const { facts, session, sequence } = fields;
      const entry = entries[part.locationOf(row).record ?? 0];
      if (entry === undefined || session === undefined) continue;
      const connection = connectionOfSession(session);
      if ((table.rebootCounter(row) ?? rebootCounter) < rebootCounter) {
        this.earliestMs = Math.max(this.earliestMs, entry.event.timestamp);
      } else if (wanted.has(connection) && changesLogin(facts)) {
        const known = this.changes.get(connection)?.entry;
        if (known !== undefined && compareEvents(known.event, entry.event) > 0) continue;
        const user = facts.command === 'login' ? fields.user : undefined;
        this.changes.set(connection, { entry, user, eventsSince: firstSequence - sequence });
      }
    }
  }
}

/**
 * Where the next range of a search begins. Old events can only be searched oldest first, so they are taken in growing ranges.
 * @param endMs where the whole search ends
 */
function startOfRange(toMs: number, endMs: number): number {
  if (toMs > newestFirstSinceMs) return newestFirstSinceMs;
  return toMs - Math.max(dayMs, 8 * (endMs - toMs));
}

/** A session handle of a connection, without its last digits. */
function prefixOf(connection: ExactNumber, digits: number, session = 0n): string {
  const handle = (BigInt(connection) << sessionBits) + session;
  return `0x${formatHex(handle).slice(2, -digits)}`;
}

function groupByPrefix(
  connections: readonly ExactNumber[],
  digits: number,
): ReadonlyMap<string, readonly ExactNumber[]> {
  return groupBy(connections, (one) => prefixOf(one, digits));
}
