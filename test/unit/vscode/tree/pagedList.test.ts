import assert from 'node:assert/strict';
import { PagedList } from '../../../../src/vscode/tree/pagedList';
import type { ListPage } from '../../../../src/sources/model/listPage';

/** A page request that the test resolves. */
interface Asked {
  readonly signal: AbortSignal;
  readonly give: (items: readonly string[], hasMore?: boolean) => void;
  readonly fail: (error: Error) => void;
}

/** A list whose page requests the test resolves in order. */
function listOf() {
  const asked: Asked[] = [];
  async function* pages(signal: AbortSignal): AsyncGenerator<ListPage<string>> {
    for (let hasMore = true; hasMore;) {
      const page = await new Promise<ListPage<string>>((resolve, fail) => {
        asked.push({
          signal,
          give: (items, more = false) => resolve({ items, hasMore: more }),
          fail,
        });
      });
      ({ hasMore } = page);
      yield page;
    }
  }
  return { list: new PagedList<string>(pages, (item) => item), asked };
}

/** Lets pending promises settle. */
const settled = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

describe('a list that is fetched page by page', () => {
  it('fetches its first page once, however many callers ask for it', async () => {
    const { list, asked } = listOf();
    const both = Promise.all([list.loadFirst(), list.loadFirst()]);
    asked[0]!.give(['a'], true);
    await both;
    await list.loadFirst();
    assert.equal(asked.length, 1);
    assert.deepEqual(list.loaded, ['a']);
    assert.equal(list.hasMore, true);
  });

  it('drops duplicate items, and skips a page that has only duplicates', async () => {
    const { list, asked } = listOf();
    const begun = list.loadFirst();
    asked[0]!.give(['a', 'b'], true);
    await begun;
    const more = list.loadMore();
    asked[1]!.give(['b'], true);
    await settled();
    asked[2]!.give(['a', 'c']);
    await more;
    assert.deepEqual(list.loaded, ['a', 'b', 'c']);
    assert.equal(list.hasMore, false);
  });

  it('gives a caller that waited during a reset the new list', async () => {
    const { list, asked } = listOf();
    let ended = false;
    const begun = list.loadFirst().then(() => (ended = true));
    list.reset();
    assert.equal(asked[0]!.signal.aborted, true);
    asked[0]!.give(['old']);
    await settled();
    assert.equal(ended, false);
    asked[1]!.give(['new']);
    await begun;
    assert.deepEqual(list.loaded, ['new']);
  });

  it('requests a page only once, even if an older fetch ends in between', async () => {
    const { list, asked } = listOf();
    const old = list.loadFirst();
    list.reset();
    const begun = list.loadFirst();
    asked[0]!.give(['old']);
    await settled();
    const again = list.loadFirst();
    assert.equal(asked.length, 2);
    asked[1]!.give(['new']);
    await Promise.all([old, begun, again]);
    assert.deepEqual(list.loaded, ['new']);
    assert.equal(asked.length, 2);
  });

  it('ignores the failure of an abandoned fetch', async () => {
    const { list, asked } = listOf();
    const begun = list.loadFirst();
    list.stop();
    assert.equal(asked[0]!.signal.aborted, true);
    asked[0]!.fail(new Error('late'));
    await begun;
    assert.equal(list.error, undefined);
    await list.loadFirst();
    await list.loadMore();
    assert.equal(asked.length, 1);
    assert.equal(list.isStopped, true);
  });

  it('keeps its items when a page fails, until a reset', async () => {
    const { list, asked } = listOf();
    const begun = list.loadFirst();
    asked[0]!.give(['a'], true);
    await begun;
    const more = list.loadMore();
    const failure = new Error('gone');
    asked[1]!.fail(failure);
    await more;
    assert.equal(list.error, failure);
    assert.deepEqual(list.loaded, ['a']);
    list.reset();
    assert.equal(list.error, undefined);
    assert.deepEqual(list.loaded, []);
  });
});
