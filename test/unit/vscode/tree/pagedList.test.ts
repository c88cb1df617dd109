import assert from 'node:assert/strict';
import { PagedList } from '../../../../src/vscode/tree/pagedList';
import type { ListPage } from '../../../../src/sources/model/listPage';

/** A page request that the test resolves. */
interface PageRequest {
  readonly signal: AbortSignal;
  readonly respond: (items: readonly string[], hasMore?: boolean) => void;
  readonly fail: (error: Error) => void;
}

/** A list whose page requests the test resolves in order. */
function listOf() {
  const requests: PageRequest[] = [];
  async function* pages(signal: AbortSignal): AsyncGenerator<ListPage<string>> {
    for (let hasMore = true; hasMore;) {
      const page = await new Promise<ListPage<string>>((resolve, fail) => {
        requests.push({
          signal,
          respond: (items, more = false) => resolve({ items, hasMore: more }),
          fail,
        });
      });
      ({ hasMore } = page);
      yield page;
    }
  }
  return { list: new PagedList<string>(pages, (item) => item), requests };
}

/** Lets pending promises settle. */
const flushPromises = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

describe('a list that is fetched page by page', () => {
  it('fetches its first page once, however many callers ask for it', async () => {
    const { list, requests } = listOf();
    const both = Promise.all([list.loadFirst(), list.loadFirst()]);
    requests[0]!.respond(['a'], true);
    await both;
    await list.loadFirst();
    assert.equal(requests.length, 1);
    assert.deepEqual(list.loaded, ['a']);
    assert.equal(list.hasMore, true);
  });

  it('drops duplicate items, and skips a page that has only duplicates', async () => {
    const { list, requests } = listOf();
    const loading = list.loadFirst();
    requests[0]!.respond(['a', 'b'], true);
    await loading;
    const more = list.loadMore();
    requests[1]!.respond(['b'], true);
    await flushPromises();
    requests[2]!.respond(['a', 'c']);
    await more;
    assert.deepEqual(list.loaded, ['a', 'b', 'c']);
    assert.equal(list.hasMore, false);
  });

  it('gives a caller that waited during a reset the new list', async () => {
    const { list, requests } = listOf();
    let ended = false;
    const loading = list.loadFirst().then(() => (ended = true));
    list.reset();
    assert.equal(requests[0]!.signal.aborted, true);
    requests[0]!.respond(['old']);
    await flushPromises();
    assert.equal(ended, false);
    requests[1]!.respond(['new']);
    await loading;
    assert.deepEqual(list.loaded, ['new']);
  });

  it('requests a page only once, even if an older fetch ends in between', async () => {
    const { list, requests } = listOf();
    const old = list.loadFirst();
    list.reset();
    const loading = list.loadFirst();
    requests[0]!.respond(['old']);
    await flushPromises();
    const again = list.loadFirst();
    assert.equal(requests.length, 2);
    requests[1]!.respond(['new']);
    await Promise.all([old, loading, again]);
    assert.deepEqual(list.loaded, ['new']);
    assert.equal(requests.length, 2);
  });

  it('ignores the failure of an abandoned fetch', async () => {
    const { list, requests } = listOf();
    const loading = list.loadFirst();
    list.stop();
    assert.equal(requests[0]!.signal.aborted, true);
    requests[0]!.fail(new Error('late'));
    await loading;
    assert.equal(list.error, undefined);
    await list.loadFirst();
    await list.loadMore();
    assert.equal(requests.length, 1);
    assert.equal(list.isStopped, true);
  });

  it('keeps its items when a page fails, until a reset', async () => {
    const { list, requests } = listOf();
    const loading = list.loadFirst();
    requests[0]!.respond(['a'], true);
    await loading;
    const more = list.loadMore();
    const failure = new Error('gone');
    requests[1]!.fail(failure);
    await more;
    assert.equal(list.error, failure);
    assert.deepEqual(list.loaded, ['a']);
    list.reset();
    assert.equal(list.error, undefined);
    assert.deepEqual(list.loaded, []);
  });
});
