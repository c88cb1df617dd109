import * as assert from 'node:assert/strict';
import { NodeList } from '../../../../src/vscode/tree/nodeList';
import type { ListPage } from '../../../../src/sources/model/listPage';

/** A list with two names per page that records the names looked up. */
function listOf(
  names: readonly string[],
  favourites: readonly string[] = [],
  { filter, fails }: { filter?: string; fails?: string } = {},
) {
  const lookups: string[] = [];
  const reported: unknown[] = [];
  async function* fetch(_signal: AbortSignal, start?: string): AsyncIterable<ListPage<string>> {
    if (start !== undefined) lookups.push(start);
    await Promise.resolve();
    if (start !== undefined && start === fails) throw new Error('no answer');
    const found = names.filter((name) => name.startsWith(start ?? ''));
    for (let at = 0; at === 0 || at < found.length; at += 2) {
      yield { items: found.slice(at, at + 2), hasMore: at + 2 < found.length };
    }
  }
  const identity = (name: string): string => name;
  const list = new NodeList<string>({
    fetch,
    nameOf: identity,
    keyOf: identity,
    favourites: () => favourites,
    choices: { filter },
    logError: (error) => reported.push(error),
  });
  return { list, lookups, reported };
}

describe('a list of the tree', () => {
  it('lists as many pages after a reset as before it, and no more', async () => {
    const { list } = listOf(['a', 'b', 'c', 'd', 'e'], []);
    await list.loadVisible();
    await list.loadMore();
    list.reset();
    assert.deepEqual((await list.loadVisible()).items, ['a', 'b', 'c', 'd']);
    assert.equal(list.hasMore, true);
  });

  it('keeps the pages of a filter’s search through a reset, but not for another filter', async () => {
    const { list } = listOf(['a', 'b', 'xy1', 'xy2', 'xy3', 'xy4', 'xy5'], []);
    list.setFilter('x');
    await list.loadVisible();
    await list.loadMore();
    list.reset();
    assert.deepEqual((await list.loadVisible()).items, ['xy1', 'xy2', 'xy3', 'xy4']);
    list.setFilter('xy');
    assert.deepEqual((await list.loadVisible()).items, ['xy1', 'xy2']);
  });

  it('shows its favourites first and once each, including those not loaded yet', async () => {
    const { list, lookups } = listOf(['a', 'b', 'c', 'd', 'dd'], ['b', 'd']);
    assert.deepEqual((await list.loadVisible()).items, ['b', 'd', 'a']);
    assert.deepEqual(lookups, ['d']);
    await list.loadMore();
    assert.deepEqual((await list.loadVisible()).items, ['b', 'd', 'a', 'c']);
    await list.loadMore();
    assert.deepEqual((await list.loadVisible()).items, ['b', 'd', 'a', 'c', 'dd']);
    assert.deepEqual(lookups, ['d'], 'asked once');
  });

  it('does not look up a favourite by name if everything is loaded', async () => {
    const { list, lookups } = listOf(['a', 'b'], ['gone']);
    assert.deepEqual((await list.loadVisible()).items, ['a', 'b']);
    assert.deepEqual(lookups, []);
  });

  it('still shows its items if a favourite is gone or its lookup fails', async () => {
    const gone = listOf(['a', 'b', 'c', 'gone-too'], ['gone']);
    assert.deepEqual((await gone.list.loadVisible()).items, ['a', 'b']);
    const failing = listOf(['a', 'b', 'c'], ['c'], { fails: 'c' });
    const { items, error } = await failing.list.loadVisible();
    assert.deepEqual([items, error], [['a', 'b'], undefined]);
    assert.equal(failing.reported.length, 1);
  });

  it('applies its filter to favourites too', async () => {
    const { list } = listOf(['a1', 'b1', 'a2', 'b2', 'a3'], ['b2', 'a2'], { filter: 'a' });
    assert.deepEqual((await list.loadVisible()).items, ['a2', 'a1']);
    list.setFilter('');
    assert.deepEqual((await list.loadVisible()).items, ['b2', 'a2', 'a1', 'b1']);
  });

  it('keeps its filter when it is reloaded, and asks for its favourites again', async () => {
    const { list, lookups } = listOf(['a', 'b', 'c'], ['c'], { filter: 'c' });
    await list.loadVisible();
    list.reset();
    assert.deepEqual((await list.loadVisible()).items, ['c']);
    assert.equal(list.filter, 'c');
    list.setFilter(undefined);
    list.reset();
    const before = lookups.length;
    assert.deepEqual((await list.loadVisible()).items, ['c', 'a', 'b']);
    assert.equal(lookups.length, before + 1);
  });

  it('offers to load more only while the filtered list is incomplete', async () => {
    const { list } = listOf(['ant', 'bee', 'cat', 'bear', 'bull']);
    for (const [filter, isPart] of [
      [undefined, true],
      ['a', false],
      ['b', true],
    ] as const) {
      list.setFilter(filter);
      await list.loadVisible();
      assert.deepEqual([list.canLoadMore, list.hasMore], [isPart, true], filter);
    }
    await list.loadMore();
    await list.loadVisible();
    assert.equal(list.canLoadMore, false);
  });
});

describe('a filter of names', () => {
  it('leaves the list unchanged when it is empty', async () => {
    const { list, lookups } = listOf(['a', 'b', 'c']);
    const { items, hasMore } = await list.loadVisible();
    assert.deepEqual([items, hasMore, lookups], [['a', 'b'], true, []]);
  });

  it('matches any part of a name, ignoring case, in a fully loaded list', async () => {
    const { list, lookups } = listOf(['hsm-ABC', 'hsm-xyz']);
    list.setFilter('abc');
    const { items, hasMore } = await list.loadVisible();
    assert.deepEqual([items, hasMore, lookups], [['hsm-ABC'], false, []]);
  });

  it('asks the service for the prefix if there are more pages, and shows no duplicates', async () => {
    const { list, lookups } = listOf(['y-h', 'h1', 'h2', 'x', 'h3', 'h4']);
    list.setFilter('h');
    assert.deepEqual((await list.loadVisible()).items, ['y-h', 'h1', 'h2']);
    assert.equal((await list.loadVisible()).hasMore, true);
    await list.loadMore();
    const { items, hasMore } = await list.loadVisible();
    assert.deepEqual([items, hasMore, lookups], [['y-h', 'h1', 'h2', 'h3', 'h4'], false, ['h']]);
  });

  it('shows everything again when its text is emptied, and asks again after a reset', async () => {
    const { list, lookups } = listOf(['a', 'b', 'c']);
    list.setFilter('c');
    await list.loadVisible();
    list.reset();
    await list.loadVisible();
    assert.deepEqual(lookups, ['c', 'c']);
    list.setFilter('');
    assert.equal(list.filter, undefined);
    assert.deepEqual((await list.loadVisible()).items, ['a', 'b']);
  });
});
