import type { Steps } from '../../../log/collections/slices';
import { categoryOf } from '../../../log/event/category';
import { OutcomeCode } from '../../../log/event/outcome';
import { outcomeValue } from '../../../log/search/searchText';
import type { EventColumns } from './eventColumns';
import type { EventKind } from './eventKinds';
import { EventSet } from './eventSet';
import { inBatches } from '../../../log/collections/batches';
import type { ClusterRecord } from '../../../cluster/record/clusterRecord';

export type CountedField = 'is' | 'by' | 'user' | 'what' | 'hsm' | 'opcode' | 'key';

/** Only the most frequent keys are listed. */
const maxKeys = 1000;

/** Event counts by kind and by key. */
export interface KindCounts {
  readonly kinds: Uint32Array;
  readonly keys: Uint32Array;
  /** The positions of the failed events, ascending. */
  readonly failures: Uint32Array;
}

type KindsAndKeys = Pick<KindCounts, 'kinds' | 'keys'>;

export function* countKinds(events: EventColumns): Steps<KindCounts> {
  const counts = yield* countBy(events, (sums) =>
    inBatches(0, events.length, (from, to) => {
      tallyColumn(sums.kinds, events.columns.kinds, from, to);
      tallyColumn(sums.keys, events.columns.keys, from, to);
    }),
  );
  const hasFailed = Uint8Array.from(events.kinds.all, ({ facts }) =>
    Number(facts.ended === OutcomeCode.failure),
  );
  const failed = new EventSet(0, events.length);
  yield* failed.keep(events.columns.kinds, hasFailed);
  return { ...counts, failures: yield* failed.positions() };
}

interface CountedEvents {
  readonly events: EventColumns;
  readonly counts: KindCounts;
  /** Undefined until the replay has finished. */
  readonly record: ClusterRecord | undefined;
}

/** Counts the matching events, or subtracts the others if those are fewer. */
export function* countFound(
  { events, counts: all, record }: CountedEvents,
  found: EventSet,
): Steps<KindCounts> {
  // The replay changes the kinds of events, and `all` is only recounted at its end.
  const subtracts = record !== undefined && found.count() > events.length / 2;
  const counted = subtracts ? found.complement(events.length) : found;
  const counts = yield* countBy(events, (sums) =>
    counted.visit((positions) => tallyPositions(sums, events.columns, positions)),
  );
  const of = (field: keyof KindsAndKeys): Uint32Array =>
    subtracts ? counts[field].map((count, at) => (all[field][at] ?? 0) - count) : counts[field];
  return { kinds: of('kinds'), keys: of('keys'), failures: found.filter(all.failures) };
}

function* countBy(
  events: EventColumns,
  add: (sums: KindsAndKeys) => Steps<void>,
): Steps<KindsAndKeys> {
  const kinds = new Uint32Array(events.kinds.all.length);
  const keys = new Uint32Array(events.keyHandles.length);
  yield* add({ kinds, keys });
  events.keyHandles.splitPairCounts(keys);
  return { kinds, keys };
}

export function tallyColumn(
  sums: Uint32Array,
  column: Uint32Array,
  from: number,
  to: number,
): void {
  for (let position = from; position < to; position++) {
    const number = column[position] ?? 0;
    sums[number] = (sums[number] ?? 0) + 1;
  }
}

function tallyPositions(
  { kinds, keys }: KindsAndKeys,
  columns: KindsAndKeys,
  positions: Uint32Array,
): void {
  const { kinds: kindOf, keys: keyOf } = columns;
  const { length } = positions;
  for (let at = 0; at < length; at++) {
    const position = positions[at] ?? 0;
    const kind = kindOf[position] ?? 0;
    const key = keyOf[position] ?? 0;
    kinds[kind] = (kinds[kind] ?? 0) + 1;
    keys[key] = (keys[key] ?? 0) + 1;
  }
}

function valuesIn(
  { facts, who, user, target, stream, hsm }: EventKind,
  field: Exclude<CountedField, 'key'>,
): Iterable<string | undefined> {
  switch (field) {
    case 'is':
      return [outcomeValue(facts.ended)];
    case 'by':
      return [who];
    case 'user':
      return new Set([who, user, target]);
    case 'what':
      return [facts.opcode === undefined ? undefined : categoryOf(facts.opcode)];
    case 'hsm':
      return new Set([stream, hsm]);
    case 'opcode':
      return [facts.opcode];
  }
}

/** A field's values, most frequent first. `all` also counts those not listed. */
export interface CountedValues {
  readonly values: readonly (readonly [value: string, count: number])[];
  readonly all: number;
}

export function countFieldValues(
  { kinds, keyHandles }: EventColumns,
  counts: KindCounts,
  field: CountedField,
): CountedValues {
  if (field === 'key') {
    const { numbers, all } = findMostFrequent(counts.keys);
    const values = numbers.map((number) => {
      const [handle = 0] = keyHandles.handles(number);
      return [String(handle), counts.keys[number] ?? 0] as const;
    });
    return { values, all };
  }
  const found = new Map<string, number>();
  counts.kinds.forEach((count, number) => {
    const kind = kinds.all[number];
    if (count === 0 || kind === undefined) return;
    for (const value of valuesIn(kind, field)) {
      if (value !== undefined) found.set(value, (found.get(value) ?? 0) + count);
    }
  });
  const values = [...found].sort(([, one], [, other]) => other - one);
  return { values, all: values.length };
}

/** The most frequent key numbers, and how many occur at all. Skips 0, which means no key. */
export function findMostFrequent(counts: Uint32Array): {
  readonly numbers: number[];
  readonly all: number;
} {
  let all = 0;
  let least = 1;
  let numbers: number[] = [];
  const sort = (): void => {
    numbers.sort((one, other) => (counts[other] ?? 0) - (counts[one] ?? 0) || one - other);
    numbers = numbers.slice(0, maxKeys);
  };
  for (let number = 1; number < counts.length; number++) {
    const count = counts[number] ?? 0;
    if (count > 0) all++;
    if (count < least) continue;
    numbers.push(number);
    if (numbers.length < maxKeys * 4) continue;
    sort();
    least = (counts[numbers.at(-1) ?? 0] ?? 0) + 1;
  }
  sort();
  return { numbers, all };
}
