import type { ListPage } from '../../sources/model/listPage';

/** One pass through the pages. A reset starts a new one. */
interface Pagination<Item> {
  readonly abort: AbortController;
  readonly items: Item[];
  readonly keys: Set<string>;
  pages: AsyncIterator<ListPage<Item>> | undefined;
  /** How many pages have arrived, not counting those without a new item. */
  pageCount: number;
  pending: Promise<void> | undefined;
  state: 'new' | 'partial' | 'complete' | 'failed';
  failure: unknown;
}

/** A list that fetches pages on demand. */
export class PagedList<Item> {
  private pagination = newPagination<Item>();

  /**
   * @param fetch iterates lazily from the first page
   * @param keyOf for deduplication: a service that sorts by time can return an item on two pages
   */
  constructor(
    private readonly fetch: (signal: AbortSignal) => AsyncIterable<ListPage<Item>>,
    private readonly keyOf: (item: Item) => string,
  ) {}

  get loaded(): readonly Item[] {
    return this.pagination.items;
  }

  get hasMore(): boolean {
    return this.pagination.state === 'partial';
  }

  get pageCount(): number {
    return this.pagination.pageCount;
  }

  /** The error of the last fetch. Earlier items are kept. */
  get error(): unknown {
    return this.pagination.failure;
  }

  get isStopped(): boolean {
    return this.pagination.abort.signal.aborted;
  }

  /** Fetches the first `count` non-empty pages, once. If reset meanwhile, waits for the new ones. */
  async loadFirst(count = 1): Promise<void> {
    const isShort = (): boolean =>
      this.pagination.state === 'new' || (this.hasMore && this.pageCount < count);
    while (isShort() && !this.isStopped) await this.loadMore();
  }

  /** Fetches the next page; a call during a fetch waits for that one. Failures go to `error`. */
  async loadMore(): Promise<void> {
    const { pagination } = this;
    if (pagination.state === 'complete' || pagination.state === 'failed' || this.isStopped) return;
    pagination.pending ??= this.fetchPage(pagination).finally(
      () => (pagination.pending = undefined),
    );
    await pagination.pending;
  }

  /** Clears the list, so that the next `loadFirst` refetches. */
  reset(): void {
    this.pagination.abort.abort();
    this.pagination = newPagination();
  }

  /** Aborts a pending fetch and prevents new ones. */
  stop(): void {
    this.pagination.abort.abort();
  }

  private async fetchPage(pagination: Pagination<Item>): Promise<void> {
    const { signal } = pagination.abort;
    try {
      pagination.pages ??= this.fetch(signal)[Symbol.asyncIterator]();
      const before = pagination.items.length;
      do {
        const page = await pagination.pages.next();
        if (signal.aborted) return;
        if (page.done !== true) this.add(pagination, page.value.items);
        pagination.state = page.done !== true && page.value.hasMore ? 'partial' : 'complete';
      } while (pagination.state === 'partial' && pagination.items.length === before);
      pagination.pageCount++;
    } catch (error) {
      if (signal.aborted) return;
      // A generator that threw is finished, so only a reset can retry.
      pagination.failure = error;
      pagination.state = 'failed';
    }
  }

  private add({ items, keys }: Pagination<Item>, page: readonly Item[]): void {
    for (const item of page) {
      const key = this.keyOf(item);
      if (keys.has(key)) continue;
      keys.add(key);
      items.push(item);
    }
  }
}

function newPagination<Item>(): Pagination<Item> {
  return {
    abort: new AbortController(),
    items: [],
    keys: new Set(),
    pages: undefined,
    pageCount: 0,
    pending: undefined,
    state: 'new',
    failure: undefined,
  };
}
