/** Applies the search to users and keys. They are listed as of the end of its time range; its start is ignored. */
import { userKey } from '../../../log/table/sender';
import { type Search, type TermCondition, decideTerms, leavesOf } from '../../../log/search/search';
import {
  parseTypedNumber,
  fragmentTest,
  rawTextTest,
  userTest,
  wordValue,
} from '../../../log/search/valueMatching';
import type { Steps } from '../../../log/collections/slices';
import type { EventSet } from '../columns/eventSet';
import type { ExplorerFacts } from '../explorerFacts';
import type { Searchable } from './inventory';
import { memoize } from '../../../log/collections/maps';

export type ItemTest = (item: Searchable) => boolean;

/**
 * Tests an item by its own names and text, so that one in no event is found too.
 * @param isInEvents decides where the names do not
 */
export function createItemTest(
  { terms }: Search,
  facts: ExplorerFacts,
  isInEvents: ItemTest | undefined,
): ItemTest {
  const testOf = memoize((wanted: TermCondition) => conditionTest(wanted, facts));
  return (item) =>
    decideTerms(terms, (wanted) => testOf(wanted)?.(item)) ?? isInEvents?.(item) !== false;
}

/** Whether a search has terms that only events can match, such as `is:failed`. */
export function hasEventTerms({ terms }: Search, facts: ExplorerFacts): boolean {
  return leavesOf(terms).some(({ wanted }) => conditionTest(wanted, facts) === undefined);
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
