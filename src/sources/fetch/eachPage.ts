/**
 * Passes each page to `take` until it returns false. `for await` would retain the previous page
 * while waiting, which dominates memory use with many lanes.
 */
export async function eachPage<Page>(
  pages: AsyncIterable<Page>,
  take: (page: Page) => Promise<boolean>,
): Promise<void> {
  const iterator = pages[Symbol.asyncIterator]();
  const next = async (): Promise<boolean> => {
    const result = await iterator.next();
    return result.done !== true && (await take(result.value));
  };
  try {
    while (await next());
  } finally {
    await iterator.return?.();
  }
}
