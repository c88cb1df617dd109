/** A list whose items may be made only when they are read. An array is one. */
export interface LazyList<Item> {
  readonly length: number;
  at(index: number): Item | undefined;
}

/** Like `map`, but calls `make` only for the items that are read. */
export function mapLazily<From, Item>(
  list: LazyList<From>,
  make: (item: From) => Item,
): LazyList<Item> {
  return {
    length: list.length,
    at(index) {
      const item = list.at(index);
      return item === undefined ? undefined : make(item);
    },
  };
}

export function lazyListToArray<Item>(list: LazyList<Item>): readonly Item[] {
  return Array.from({ length: list.length }, (_, index) => list.at(index) as Item);
}
