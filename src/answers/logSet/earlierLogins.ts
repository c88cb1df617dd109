/** Asks CloudWatch who was logged in when a period began, on the connections that the period uses. */
import * as l10n from '@vscode/l10n';
import { bootId } from '../../cluster/record/replay/bootEvents';
import { EventReader } from '../../cluster/record/replay/eventReader';
import { getOrAdd, groupBy } from '../../log/collections/maps';
import { OutcomeCode } from '../../log/event/outcome';
import { connectionOfSession } from '../../log/event/sessionHandle';
import { type ExactNumber, formatHex } from '../../log/text/exactNumber';
import { systemClock } from '../../sources/clock';
import type { RangeRequest } from '../../sources/fetch/orderedFetch';
import type { UnreadRange } from '../../sources/fetch/rangeFetch';
import type { StreamEvent } from '../../sources/fetch/streamMerge';
import { HumanError } from '../../sources/humanError';
import type { StreamName } from '../../sources/model/logGroup';
import { searchableRange } from '../../sources/search/logSearch';
import { searchEntries } from '../../sources/search/newestSearch';
import { indexFetchedEvents } from '../input/fetchedBatch';

/** The sessions of a connection differ only in this many hexadecimal digits at the end of their handles. */
const sessionDigits = 4;
/** With more searches than this for one boot, each covers more connections. */
const maxSearches = 16;
/** About how many events a search reads first. As a rule, the login is among them. */
const firstEvents = 16;

/** What a period shows of one boot of an HSM. */
interface Boot {
  readonly stream: StreamName;
  readonly rebootCounter: bigint | undefined;
  readonly firstSequence: number;
  /** For each connection, a session handle that was used before any login, or else undefined. */
  readonly connections: Map<ExactNumber, ExactNumber | undefined>;
}

/** The last login or logout on a connection before the period. */
export interface LoginChange {
  readonly entry: StreamEvent;
  /** Undefined for a logout. */
  readonly user: string | undefined;
  /** How many events its HSM logged from then until the period. */
  readonly eventsSince: number;
}

/** It searches by session handle, because CloudWatch would find a name in only one case, and on every connection. */
export class EarlierLogins {
  readonly unread: UnreadRange[] = [];
  private readonly boots = new Map<string, Boot>();

  constructor(private readonly request: RangeRequest) {}

  /** Notes the connections that events use. Call it with the whole period, in order. */
  observe(entries: readonly StreamEvent[]): void {
    for (const [{ stream }, { table, row, facts, sequence, session }] of readEvents(entries)) {
      const rebootCounter = table.rebootCounter(row);
      const { connections } = getOrAdd(
        this.boots,
        bootId(stream.name, rebootCounter),
        (): Boot => ({
          stream,
          rebootCounter,
          firstSequence: sequence,
          connections: new Map(),
        }),
      );
      const begins = facts.command === 'login' || facts.command === 'connect';
      const isRefused = begins && facts.ended !== OutcomeCode.success;
      if (session === undefined || facts.isSentByService || isRefused) continue;
      const connection = connectionOfSession(session);
      if (!connections.has(connection)) connections.set(connection, begins ? undefined : session);
    }
  }

  async find(): Promise<readonly LoginChange[]> {
    if (this.request.range.from <= 0) return [];
    const searches = [...this.boots.values()].flatMap((boot) => {
      const sessions = [...boot.connections.values()].filter((one) => one !== undefined);
      if (boot.firstSequence === 0) return [];
      return Array.from(groupByPrefix(sessions), ([prefix, own]) => this.search(boot, prefix, own));
    });
    return (await Promise.all(searches)).flat();
  }

  /** Searches backwards, until each connection has a login or logout, or an earlier boot appears. */
  private async search(
    { stream, rebootCounter = 0n, firstSequence }: Boot,
    prefix: string,
    sessions: readonly ExactNumber[],
  ): Promise<readonly LoginChange[]> {
    const { source, range, signal, onRetry } = this.request;
    const wanted = new Set(sessions.map(connectionOfSession));
    const found: LoginChange[] = [];
    const select = (entries: readonly StreamEvent[]): readonly StreamEvent[] => {
      for (const [entry, fields] of readEvents(entries.toReversed())) {
        const { table, row, facts, sequence, session } = fields;
        if ((table.rebootCounter(row) ?? rebootCounter) < rebootCounter) wanted.clear();
        const isChange = ['login', 'logout', 'finalize'].includes(facts.command);
        if (!isChange || facts.ended !== OutcomeCode.success || session === undefined) continue;
        if (!wanted.delete(connectionOfSession(session))) continue;
        const user = facts.command === 'login' ? fields.user : undefined;
        found.push({ entry, user, eventsSince: firstSequence - sequence });
      }
      return wanted.size === 0 ? entries : [];
    };
    const { unread, failure, isCapped } = await searchEntries(
      source,
      {
        cluster: stream.cluster,
        streams: [stream.name],
        query: { pattern: `"${prefix}" "User Name"` },
        range: searchableRange({ from: 0, to: range.from }),
      },
      { clock: systemClock, random: Math.random, signal, ...(onRetry && { onRetry }) },
      { count: firstEvents, select, countOf: () => firstEvents },
    );
    const reason = isCapped
      ? new HumanError(l10n.t('It has too many logins to search. Choose an earlier start.'))
      : failure;
    this.unread.push(...unread.map((part) => ({ stream, range: part, reason })));
    return found;
  }
}

/** Groups session handles by a start that all sessions of their connection share. */
function groupByPrefix(
  sessions: readonly ExactNumber[],
): ReadonlyMap<string, readonly ExactNumber[]> {
  for (let digits = sessionDigits; ; digits++) {
    const groups = groupBy(sessions, (one) => `0x${formatHex(one).slice(2, -digits)}`);
    if (groups.size <= maxSearches) return groups;
  }
}

/** Yields each audit event with its entry. The reader is valid until the next one. */
function* readEvents(entries: readonly StreamEvent[]): Generator<[StreamEvent, EventReader]> {
  const { table, part } = indexFetchedEvents(entries);
  const fields = new EventReader();
  for (let row = 0; row < table.length; row++) {
    const entry = entries[part.locationOf(row).record ?? 0];
    fields.moveTo(table, row);
    if (entry !== undefined) yield [entry, fields];
  }
}
