/** The value of a key, which `make` adds if the map or weak map has none. */
export function getOrAdd<Key, Value>(
  map: { get(key: Key): Value | undefined; set(key: Key, value: Value): unknown },
  key: NoInfer<Key>,
  make: () => NoInfer<Value>,
): Value {
  let value = map.get(key);
  if (value === undefined) map.set(key, (value = make()));
  return value;
}

/**
 * Computes the result for each key once.
 * @param most how many results are kept; with more, all are forgotten
 */
export function memoize<Key, Value>(
  compute: (key: Key) => Value,
  most = Infinity,
): (key: Key) => Value {
  const known = new Map<Key, Value>();
  return (key) => {
    let value = known.get(key);
    if (value !== undefined) return value;
    if (known.size >= most) known.clear();
    known.set(key, (value = compute(key)));
    return value;
  };
}

export function addTo<Key, Item>(groups: Map<Key, Item[]>, key: Key, item: Item): void {
  const group = groups.get(key);
  if (group === undefined) groups.set(key, [item]);
  else group.push(item);
}

/**
 * Appends an item and returns the list, which may be a new one. It is for lists that each of 100,000 small
 * files has: `push` would reserve room for 16 more items.
 */
export function appendCompactly<Item>(list: Item[], item: Item): Item[] {
  if (list.length < 4) return list.concat([item]);
  list.push(item);
  return list;
}

/** `Map.groupBy`, with a type that says that no group is empty. Groups are in order of first appearance. */
export function groupBy<Key, Item>(
  items: Iterable<Item>,
  keyOf: (item: Item) => Key,
): Map<Key, [Item, ...Item[]]> {
  // The built-in passes an index too, which a function with an optional parameter would misread.
  return Map.groupBy(items, (item) => keyOf(item)) as Map<Key, [Item, ...Item[]]>;
}
