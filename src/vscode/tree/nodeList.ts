import { getOrAdd } from '../../log/collections/maps';
import type { ListPage } from '../../sources/model/listPage';
import { PagedList } from './pagedList';

interface VisibleItems<Item> {
  readonly items: readonly Item[];
  readonly hasMore: boolean;
  /** The error of the last fetch. */
  readonly error: unknown;
}

/** What the user has asked of a list. It outlives a refresh, which replaces the nodes of clusters. */
export interface ListChoices {
  filter?: string | undefined;
  /** How many pages "Load more…" has reached. */
  pageCount?: number;
  /** The same for the filter's prefix search. */
  searchPageCount?: number;
}

export interface NodeListOptions<Item> {
  /** @param prefix a name prefix; omit to list everything */
  readonly fetch: (signal: AbortSignal, prefix?: string) => AsyncIterable<ListPage<Item>>;
  /** The display name, which the filter matches. */
  readonly nameOf: (item: Item) => string;
  /** Its `Name` tag, which the filter matches too. */
  readonly tagOf?: (item: Item) => string | undefined;
  /** The item's name in the service. */
  readonly keyOf: (item: Item) => string;
  /** The keys of this list's favourites, unordered. */
  readonly favourites: () => readonly string[];
  /** The list writes to it. */
  readonly choices: ListChoices;
  /** Logs errors that do not fail the list. */
  readonly logError: (error: unknown) => void;
}

/**
 * The items under a tree node: paged, filtered by name, favourites first. Favourites on later pages
 * are looked up by name.
 */
export class NodeList<Item> {
  private readonly whole: PagedList<Item>;
  /** The prefix search that "Load more…" continues, if there is one. */
  private search: PagedList<Item> | undefined;
  /** One lookup per favourite that is not on a loaded page. */
  private readonly lookups = new Map<string, PagedList<Item>>();

  constructor(private readonly options: NodeListOptions<Item>) {
    const { fetch, keyOf } = options;
    this.whole = new PagedList((signal) => fetch(signal), keyOf);
  }

  /** The items loaded so far, unfiltered. */
  get loaded(): readonly Item[] {
    return this.whole.loaded;
  }

  /** Whether the unfiltered list may have more pages. */
  get hasMore(): boolean {
    return this.whole.hasMore;
  }

  /** Whether the list as filtered may have more pages. */
  get canLoadMore(): boolean {
    return (this.search ?? this.whole).hasMore;
  }

  /** The error of the last fetch. */
  get error(): unknown {
    return this.whole.error;
  }

  get isStopped(): boolean {
    return this.whole.isStopped;
  }

  get filter(): string | undefined {
    return this.options.choices.filter;
  }

  /** @param text empty or undefined clears the filter */
  setFilter(text: string | undefined): void {
    this.clearSearch();
    this.options.choices.filter = text === '' ? undefined : text;
    this.options.choices.searchPageCount = 1;
  }

  /** Whether a name or its tag matches the filter. */
  accepts(name: string, tag = ''): boolean {
    const text = this.filter?.toLowerCase() ?? '';
    return [name, tag].some((one) => one.toLowerCase().includes(text));
  }

  /** Fetches the first page if needed, or after a refresh all that were listed before. */
  async loadVisible(): Promise<VisibleItems<Item>> {
    await this.whole.loadFirst(this.options.choices.pageCount);
    const { items, hasMore, error } = await this.loadFiltered();
    const wanted = new Set(this.options.favourites());
    if (wanted.size === 0) return { items, hasMore, error };
    const isFavourite = (item: Item): boolean => wanted.has(this.options.keyOf(item));
    const here = items.filter(isFavourite);
    const elsewhere = await this.lookUpFavourites(wanted, items);
    const others = items.filter((item) => !isFavourite(item));
    return { items: [...here, ...elsewhere, ...others], hasMore, error };
  }

  /** Fetches the next page of what is shown. */
  async loadMore(): Promise<void> {
    const list = this.search ?? this.whole;
    const choice = list === this.whole ? 'pageCount' : 'searchPageCount';
    await list.loadMore();
    const { choices } = this.options;
    // A refresh meanwhile has set the list's count back.
    choices[choice] = Math.max(choices[choice] ?? 1, list.pageCount);
  }

  /** Clears everything but the user's choices. */
  reset(): void {
    this.whole.reset();
    this.clearSearch();
    this.clearLookups();
  }

  /** Aborts pending fetches and prevents new ones. */
  stop(): void {
    this.whole.stop();
    this.search?.stop();
    this.clearLookups();
  }

  /**
   * Loaded items match by substring, ignoring case. If the list has more pages, the service is also
   * searched by prefix.
   */
  private async loadFiltered(): Promise<VisibleItems<Item>> {
    const { filter: text, whole } = this;
    const { fetch, nameOf, tagOf, choices } = this.options;
    const here = whole.loaded.filter((item) => this.accepts(nameOf(item), tagOf?.(item)));
    if (text === undefined || !whole.hasMore || whole.isStopped) {
      return { items: here, hasMore: whole.hasMore, error: whole.error };
    }
    const search = (this.search ??= new PagedList((signal) => fetch(signal, text), nameOf));
    await search.loadFirst(choices.searchPageCount);
    const names = new Set(here.map(nameOf));
    const others = search.loaded.filter((item) => !names.has(nameOf(item)));
    return { items: [...here, ...others], hasMore: search.hasMore, error: search.error };
  }

  /** Looks up the favourites that are not on a loaded page. */
  private async lookUpFavourites(
    wanted: ReadonlySet<string>,
    items: readonly Item[],
  ): Promise<readonly Item[]> {
    if (!this.whole.hasMore || this.whole.isStopped) return [];
    const { keyOf, nameOf, tagOf, fetch, logError } = this.options;
    const known = new Set([...this.whole.loaded, ...items].map(keyOf));
    const looked = [...wanted]
      .filter((key) => !known.has(key))
      .map(async (key): Promise<readonly Item[]> => {
        const lookup = getOrAdd(
          this.lookups,
          key,
          () => new PagedList((signal) => fetch(signal, key), keyOf),
        );
        await lookup.loadFirst();
        if (lookup.error !== undefined) logError(lookup.error);
        // An exact match sorts first among names with this prefix.
        return lookup.loaded.filter(
          (item) => keyOf(item) === key && this.accepts(nameOf(item), tagOf?.(item)),
        );
      });
    return (await Promise.all(looked)).flat();
  }

  private clearSearch(): void {
    this.search?.stop();
    this.search = undefined;
  }

  private clearLookups(): void {
    for (const lookup of this.lookups.values()) lookup.stop();
    this.lookups.clear();
  }
}
