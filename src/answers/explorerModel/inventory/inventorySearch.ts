/** Applies the search to users and keys. They are listed as of the end of its time range; its start is ignored. */
import { userKey } from '../../../log/event/who';
import type { Search, TermCondition } from '../../../log/search/search';
import {
  exactNumberOf,
  fragmentTest,
  userTest,
  wordValue,
} from '../../../log/search/valueMatching';
import type { Steps } from '../../../log/slices';
import type { EventMarks } from '../columns/eventMarks';
import type { Explored } from '../explored';
import type { Searchable } from './inventory';

export type ItemTest = (item: Searchable) => boolean;

/** Tests the terms that match an item's own names and text, so they also find an item that is in no event. */
export function nameTest({ terms }: Search, explored: Explored): ItemTest {
  const tests = terms.flatMap(({ isNot, wanted }) => {
    const test = conditionTest(wanted, explored);
    return test === undefined ? [] : (item: Searchable) => test(item) !== isNot;
  });
  return (item) => tests.every((test) => test(item));
}

/** Whether a search has terms that only events can match, such as `is:failed`. */
export function asksForEvents({ terms }: Search, explored: Explored): boolean {
  return terms.some(({ wanted }) => conditionTest(wanted, explored) === undefined);
}

function conditionTest(wanted: TermCondition, { events }: Explored): ItemTest | undefined {
  switch (wanted.kind) {
    case 'word': {
      const test = fragmentTest(wordValue(wanted.word));
      const handle = exactNumberOf(wanted.word)?.toString();
      return ({ text, keys }) =>
        test(text) || (handle !== undefined && keys.some((key) => key.handle === handle));
    }
    case 'text': {
      const lower = wanted.text.toLowerCase();
      return ({ text }) => text.includes(lower);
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
    default:
      return undefined;
  }
}

/** Tests whether one of the found events names a user, or a key. */
export function* eventTest(
  { events, logs }: Explored,
  found: EventMarks,
  by: 'users' | 'keys',
): Steps<ItemTest> {
  const { kinds, keys } = events.columns;
  const column = by === 'users' ? kinds : keys;
  const seen = new Set<number>();
  const named = new Set<string>();
  yield* found.visit((places) => {
    for (const place of places) {
      const value = column[place] ?? 0;
      if (seen.has(value)) continue;
      seen.add(value);
      if (by === 'keys') {
        const { log, row } = events.eventAt(place);
        logs[log]?.table.visitKeys(row, (key) => named.add(String(key)));
        continue;
      }
      const { who, user, target } = events.kinds.all[kinds[place] ?? 0] ?? {};
      for (const name of [who, user, target]) if (name !== undefined) named.add(userKey(name));
    }
  });
  return by === 'users'
    ? ({ users }) => users.some((name) => named.has(userKey(name)))
    : ({ keys: own }) => own.some(({ handle }) => named.has(handle));
}
