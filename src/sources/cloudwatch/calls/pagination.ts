import type { ListPage } from '../../logSource';

/** Name of the pagination token. */
type Token = 'nextToken' | 'NextToken';

type Place<Name extends Token> = Partial<Readonly<Record<Name, string>>>;

interface PagedResponse<Answer> {
  readonly answer: Answer;
  readonly hasMore: boolean;
}

/**
 * Returns the next pagination token, or undefined on the last page. AWS emulators end a list with
 * an empty token or by repeating the one they were sent.
 */
export function nextPageToken(
  given: string | undefined,
  asked: string | undefined,
): string | undefined {
  return given === '' || given === asked ? undefined : given;
}

/**
 * Yields each response of a paginated call.
 * @param ask requests the page for a token, or the first page
 */
export async function* paginate<
  Name extends Token,
  Answer extends Partial<Readonly<Record<Name, string | undefined>>>,
>(
  name: Name,
  ask: (place: Place<Name>) => Promise<Answer>,
): AsyncGenerator<PagedResponse<Answer>, void, undefined> {
  let token: string | undefined;
  for (;;) {
    const place = token === undefined ? {} : { [name]: token };
    const answer = await ask(place as Place<Name>);
    token = nextPageToken(answer[name], token);
    yield { answer, hasMore: token !== undefined };
    if (token === undefined) return;
  }
}

/** Yields the items of each response, skipping empty pages other than the last. */
export async function* pages<
  Name extends Token,
  Answer extends Partial<Readonly<Record<Name, string | undefined>>>,
  Item,
>(
  name: Name,
  ask: (place: Place<Name>) => Promise<Answer>,
  itemsOf: (answer: Answer) => readonly Item[],
): AsyncGenerator<ListPage<Item>, void, undefined> {
  for await (const { answer, hasMore } of paginate(name, ask)) {
    const items = itemsOf(answer);
    if (items.length > 0 || !hasMore) yield { items, hasMore };
  }
}

/** Collects the items of all pages. */
export async function collectItems<Item>(
  pages: AsyncIterable<ListPage<Item>>,
): Promise<readonly Item[]> {
  const all: Item[] = [];
  for await (const { items } of pages) all.push(...items);
  return all;
}
