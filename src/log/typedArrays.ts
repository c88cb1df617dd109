type Numbers = Uint8Array | Int32Array | Uint32Array | Float64Array;

/** A longer copy, filled up with zeros. */
export function widened<List extends Numbers>(list: List, length: number): List {
  const wider = new (list.constructor as new (length: number) => List)(length);
  wider.set(list);
  return wider;
}
