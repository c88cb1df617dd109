import type { ListPage } from '../sources/logSource';
import { PagedList } from './pagedList';

export interface ShownList<Item> {
  readonly items: readonly Item[];
  readonly hasMore: boolean;
  /** The error of the last fetch. */
  readonly error: unknown;
}

/**
 * Filters a list by name. Loaded items match by substring, ignoring case. If the list has more
 * pages, the service is also searched by prefix.
 */
export class NameFilter<Item> {
  private shown: string | undefined;
  private search: PagedList<Item> | undefined;

  /** @param fetch lists the items whose names begin with `start` */
  constructor(
    private readonly fetch: (start: string, signal: AbortSignal) => AsyncIterable<ListPage<Item>>,
    private readonly nameOf: (item: Item) => string,
  ) {}

  get text(): string | undefined {
    return this.shown;
  }

  /** The prefix search that "Load more…" continues, if there is one. */
  get found(): PagedList<Item> | undefined {
    return this.search;
  }

  /** @param text empty or undefined clears the filter */
  set(text: string | undefined): void {
    this.search?.stop();
    this.search = undefined;
    this.shown = text === '' ? undefined : text;
  }

  /** Discards the search results but keeps the text. */
  reset(): void {
    this.set(this.shown);
  }

  accepts(name: string): boolean {
    return this.shown === undefined || name.toLowerCase().includes(this.shown.toLowerCase());
  }

  /** @param list must have its first page loaded */
  async apply(list: PagedList<Item>): Promise<ShownList<Item>> {
    const { shown } = this;
    const here = list.loaded.filter((item) => this.accepts(this.nameOf(item)));
    if (shown === undefined || !list.hasMore || list.isStopped) {
      return { items: here, hasMore: list.hasMore, error: list.error };
    }
    const search = (this.search ??= new PagedList(
      (signal) => this.fetch(shown, signal),
      this.nameOf,
    ));
    await search.begin();
    const names = new Set(here.map((item) => this.nameOf(item)));
    const others = search.loaded.filter((item) => !names.has(this.nameOf(item)));
    return { items: [...here, ...others], hasMore: search.hasMore, error: search.error };
  }
}
