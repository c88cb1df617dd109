/** Asks CloudWatch who was logged in when a period began, on the connections whose commands a search could find. */
import { bootId } from '../../cluster/record/replay/bootEvents';
import { EventReader } from '../../cluster/record/replay/eventReader';
import { changesLogin } from '../../cluster/record/replay/senderEvents';
import { printedUserId } from '../../cluster/record/senders';
import { getOrAdd } from '../../log/collections/maps';
import { connectionOfSession } from '../../log/event/sessionHandle';
import { findMatchingRows } from '../../log/search/matchingRows';
import type { Search } from '../../log/search/search';
import { withAnySender } from '../../log/search/senderTerms';
import type { ExactNumber } from '../../log/text/exactNumber';
import type { RangeRequest } from '../../sources/fetch/orderedFetch';
import type { UnreadRange } from '../../sources/fetch/rangeFetch';
import type { StreamEvent } from '../../sources/fetch/streamMerge';
import type { EventBatch } from '../input/eventBatch';
import { searchedLogOf } from '../input/searchedNames';
import { type LoginChange, LoginSearch } from './loginSearch';

/** What the period shows of one boot of an HSM. */
interface Boot {
  readonly logins: LoginSearch;
  /** The connections on which the search could find an event that precedes any login or logout. */
  readonly wanted: Set<ExactNumber>;
  /** Those of them on which such an event prints a user id. */
  readonly withUserId: Set<ExactNumber>;
  /** The connections that have any command without a sender's name before a login or logout. */
  readonly unnamed: Set<ExactNumber>;
  /** The connections that have had a login or logout so far. */
  readonly changed: Set<ExactNumber>;
  readonly hasHistory: boolean;
  lastSequence: number;
  hasGap: boolean;
}

export class EarlierLogins {
  private readonly boots = new Map<string, Boot>();
  private readonly widened: Search;
  /** Whether the senders of some commands were not looked up, because those cannot match. */
  hasSkipped = false;

  constructor(
    private readonly request: RangeRequest,
    private readonly search: Search,
  ) {
    this.widened = withAnySender(search);
  }

  /**
   * Notes the connections that events use. Call it with the whole period, in order.
   * @param batch the same events, indexed
   */
  observe(entries: readonly StreamEvent[], batch: EventBatch): void {
    const { table, part } = batch;
    const log = searchedLogOf(batch, false);
    const found = new Set(findMatchingRows(this.search, log));
    const possible = new Set(findMatchingRows(this.widened, log));
    const fields = new EventReader();
    for (let row = 0; row < table.length; row++) {
      const entry = entries[part.locationOf(row).record ?? 0];
      if (entry === undefined) continue;
      fields.moveTo(table, row);
      const { facts, sequence, session } = fields;
      const boot = this.bootOf(entry, fields);
      boot.hasGap ||= sequence > boot.lastSequence + 1;
      if (sequence > boot.lastSequence) boot.lastSequence = sequence;
      if (session === undefined || facts.isSentByService) continue;
      const connection = connectionOfSession(session);
      if (boot.changed.has(connection)) continue;
      if (changesLogin(facts)) boot.changed.add(connection);
      if (facts.command === 'login' || facts.command === 'connect') continue;
      const isNamed = facts.namesSender && fields.user !== undefined;
      if (!isNamed) boot.unnamed.add(connection);
      // A match that names its sender is still printed with its login.
      if (!(isNamed ? found : possible).has(row)) continue;
      boot.wanted.add(connection);
      if (!isNamed && printedUserId(fields) !== undefined) boot.withUserId.add(connection);
    }
  }

  private bootOf({ stream }: StreamEvent, { table, row, sequence }: EventReader): Boot {
    const rebootCounter = table.rebootCounter(row);
    return getOrAdd(this.boots, bootId(stream.name, rebootCounter), () => ({
      logins: new LoginSearch(this.request, { stream, rebootCounter, firstSequence: sequence }),
      wanted: new Set(),
      withUserId: new Set(),
      unnamed: new Set(),
      changed: new Set(),
      hasHistory: this.request.range.from > 0 && sequence !== 0,
      lastSequence: sequence,
      hasGap: false,
    }));
  }

  async find(): Promise<readonly LoginChange[]> {
    const boots = [...this.boots.values()].filter(({ hasHistory }) => hasHistory);
    await Promise.all(boots.map(({ logins, wanted }) => logins.find([...wanted])));
    const needsOthers = boots.some((boot) => this.needsOtherLogins(boot));
    const searches = boots.map(async ({ logins, wanted, unnamed }) => {
      const others = [...unnamed].filter((one) => !wanted.has(one));
      if (needsOthers) await logins.find(others);
      else this.hasSkipped ||= others.length > 0;
    });
    await Promise.all(searches);
    return boots.flatMap(({ logins }) => [...logins.changes.values()]);
  }

  /** Only an HSM with a login can show that another's gap hides none. And any login of a user shows whose an id is. */
  private needsOtherLogins({ logins, wanted, withUserId, hasGap }: Boot): boolean {
    const needsWitness = hasGap && wanted.size > 0 && this.request.streams.length > 1;
    return needsWitness || [...withUserId].some((one) => !logins.changes.has(one));
  }

  /** What CloudWatch failed to search. */
  get unread(): readonly UnreadRange[] {
    return [...this.boots.values()].flatMap(({ logins }) => logins.unread ?? []);
  }

  /** Whether the search for a login that matters has reached a limit. */
  get hasGivenUp(): boolean {
    return [...this.boots.values()].some(
      ({ logins, wanted }) =>
        logins.unread === undefined && [...logins.givenUp].some((one) => wanted.has(one)),
    );
  }
}
