/** A page of a list of clusters or streams. May be empty. */
export interface ListPage<Item> {
  readonly items: readonly Item[];
  /** Whether there is another page. Saves a request to find out. */
  readonly hasMore: boolean;
}

/** Collects the items of all pages. */
export async function collectPages<Item>(pages: AsyncIterable<ListPage<Item>>): Promise<Item[]> {
  const all: Item[] = [];
  for await (const { items } of pages) all.push(...items);
  return all;
}

/** Fetches no page after the one that has the item. */
export async function findInPages<Item>(
  pages: AsyncIterable<ListPage<Item>>,
  isWanted: (item: Item) => boolean = () => true,
): Promise<Item | undefined> {
  for await (const { items } of pages) {
    const found = items.find(isWanted);
    if (found !== undefined) return found;
  }
  return undefined;
}
