import { inParts } from '../audit/inParts';
import type { EventColumns } from './eventColumns';
import { keepMarked } from './eventMarks';

/** The matches of a term. An event matches if its kind, its keys or its row is marked. */
export interface TermMarks {
  readonly kinds?: Uint8Array;
  readonly keys?: Uint8Array;
  /** By log. */
  readonly rows?: readonly (Uint8Array | undefined)[];
}

/** Unmarks the events in [first, end) that do not match, or with `isNot` those that do. */
export function* keepMatching(
  found: Uint8Array,
  { columns, kinds: { all }, named }: EventColumns,
  { kinds = new Uint8Array(all.length), keys = new Uint8Array(named.length), rows = [] }: TermMarks,
  isNot: boolean,
  first: number,
  end: number,
): Generator<undefined, void, undefined> {
  const flip = Number(isNot);
  const hasKeys = keys.includes(1);
  if (rows.some((marks) => marks !== undefined) || (hasKeys && kinds.includes(1))) {
    const marks = { kinds, keys, rows: all.map(({ log }) => rows[log]) };
    yield* inParts(first, end, (from, to) => keepByAll(found, columns, marks, flip, from, to));
    return;
  }
  // Nearly always one column decides.
  const [numbers, marks] = hasKeys ? [columns.keys, keys] : [columns.kinds, kinds];
  const wanted = isNot ? marks.map((mark) => mark ^ 1) : marks;
  if (!wanted.includes(1)) found.fill(0);
  else yield* inParts(first, end, (from, to) => keepMarked(found, numbers, wanted, from, to));
}

/** @param marks with `rows` by kind */
function keepByAll(
  found: Uint8Array,
  { kinds: kindOf, keys: keyOf, rows: rowOf }: EventColumns['columns'],
  marks: Required<TermMarks>,
  flip: number,
  from: number,
  to: number,
): void {
  const { kinds, keys, rows } = marks;
  for (let place = from; place < to; place++) {
    const kind = kindOf[place] ?? 0;
    const matches =
      (kinds[kind] ?? 0) | (keys[keyOf[place] ?? 0] ?? 0) | (rows[kind]?.[rowOf[place] ?? 0] ?? 0);
    found[place] = (found[place] ?? 0) & (matches ^ flip);
  }
}
