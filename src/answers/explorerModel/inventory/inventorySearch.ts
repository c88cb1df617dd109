/** Applies the search to users and keys. They are listed as of the end of its time range; its start is ignored. */
import { userKey } from '../../../log/table/sender';
import {
  type Search,
  type TermCondition,
  decideTerms,
  leavesOf,
  termOf,
} from '../../../log/search/search';
import {
  parseTypedNumber,
  fragmentTest,
  outcomeNamed,
  rawTextTest,
  userTest,
  wordValue,
} from '../../../log/search/valueMatching';
import type { Steps } from '../../../log/collections/slices';
import type { EventSet } from '../columns/eventSet';
import { matchKinds } from '../columns/foundEvents';
import type { ExplorerFacts } from '../explorerFacts';
import type { Searchable } from './inventory';
import { memoize } from '../../../log/collections/maps';

export type ItemTest = (item: Searchable) => boolean;

/** Applies a search to the rows and the groups of one view. */
export class ItemSearch {
  /** Undefined for a condition that only events can decide. */
  private readonly testOf: (wanted: TermCondition) => ItemTest | undefined;

  constructor(
    private readonly search: Search,
    facts: ExplorerFacts,
    all: readonly Searchable[],
  ) {
    this.testOf = memoize((wanted: TermCondition) => {
      const test = conditionTest(wanted, facts);
      if (wanted.kind !== 'word' || test === undefined) return test;
      // `failed` and `wrap` are about events. A name that has `failed` in it must not hide the failures.
      const isOwn = outcomeNamed(wanted.word) === undefined && all.some(test);
      return isOwn || !matchKinds([termOf(wanted)], facts.events).includes(1) ? test : undefined;
    });
  }

  /** Whether it has terms that only events can match, such as `is:failed`. */
  get hasEventTerms(): boolean {
    return leavesOf(this.search.terms).some(({ wanted }) => this.testOf(wanted) === undefined);
  }

  /**
   * Tests an item by its own names and text, so that one in no event is found too.
   * @param isInEvents decides where the names do not
   */
  createTest(isInEvents: ItemTest | undefined): ItemTest {
    const { terms } = this.search;
    return (item) =>
      decideTerms(terms, (wanted) => this.testOf(wanted)?.(item)) ?? isInEvents?.(item) !== false;
  }
}

/** Tests whether a user or key is on an HSM of the scope. One that no HSM is known to hold may be on any. */
export function createScopeTest({
  scope,
  events,
}: ExplorerFacts): (hsms: readonly string[]) => boolean {
  const isOwn = scope?.createHsmTest(events.kinds);
  return (hsms) => isOwn === undefined || hsms.length === 0 || hsms.some(isOwn);
}

function conditionTest(wanted: TermCondition, { events }: ExplorerFacts): ItemTest | undefined {
  switch (wanted.kind) {
    case 'word': {
      const test = fragmentTest(wordValue(wanted.word));
      const handle = parseTypedNumber(wanted.word)?.toString();
      return ({ text, keys }) =>
        test(text) || (handle !== undefined && keys.some((key) => key.handle === handle));
    }
    case 'text': {
      if (wanted.label !== undefined) return undefined;
      const test = rawTextTest({ ...wanted, text: wanted.text.toLowerCase() });
      return ({ text }) => test(text);
    }
    case 'user':
    case 'by': {
      const test = userTest(wanted.values);
      return ({ users }) => users.some(test);
    }
    case 'hsm': {
      const test = events.kinds.hsmTest(wanted.values);
      return ({ hsms }) => hsms.some(test);
    }
    case 'key': {
      const handles = new Set(wanted.numbers.map(String));
      const labels = new Set<string | null>(wanted.labelled?.map(({ label }) => label));
      return ({ keys }) =>
        keys.some(({ handle, label }) => handles.has(handle) || labels.has(label));
    }
    case 'anyKey':
      return ({ keys }) => keys.length > 0;
    default:
      return undefined;
  }
}

/** Tests whether one of the found events names a user, or a key. */
export function* createEventTest(
  { events, logs }: ExplorerFacts,
  found: EventSet,
  by: 'users' | 'keys',
): Steps<ItemTest> {
  const { kinds, keys } = events.columns;
  const column = by === 'users' ? kinds : keys;
  const seen = new Set<number>();
  const named = new Set<string>();
  yield* found.visit((positions) => {
    for (const position of positions) {
      const value = column[position] ?? 0;
      if (seen.has(value)) continue;
      seen.add(value);
      if (by === 'keys') {
        const { log, row } = events.eventAt(position);
        logs[log]?.table.visitKeys(row, (key) => named.add(String(key)));
        continue;
      }
      const { who, user, target } = events.kinds.all[kinds[position] ?? 0] ?? {};
      for (const name of [who, user, target]) if (name !== undefined) named.add(userKey(name));
    }
  });
  return by === 'users'
    ? ({ users }) => users.some((name) => named.has(userKey(name)))
    : ({ keys: own }) => own.some(({ handle }) => named.has(handle));
}
