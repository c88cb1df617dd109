type Numbers = Uint8Array | Int32Array | Uint32Array | Float64Array;

/** A longer copy, filled up with zeros. */
export function widened<List extends Numbers>(list: List, length: number): List {
  const wider = new (list.constructor as new (length: number) => List)(length);
  wider.set(list);
  return wider;
}

/** A new list of the given type with the values of all parts. */
export function concatenatedAs<List extends Numbers>(
  type: new (length: number) => List,
  parts: readonly ArrayLike<number>[],
): List {
  const all = new type(parts.reduce((sum, { length }) => sum + length, 0));
  let at = 0;
  for (const part of parts) {
    all.set(part, at);
    at += part.length;
  }
  return all;
}
