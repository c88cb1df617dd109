import * as assert from 'node:assert/strict';
import { type TabPosition, TabStates } from '../../../../src/vscode/explorer/tabStates';

describe('the saved states of explorer tabs', () => {
  const left = { uri: 'cloudhsm:/prod/a', column: 1 };
  const right = { ...left, column: 2 };
  const other = { uri: 'cloudhsm:/prod/b', column: 1 };
  const stateWith = (search: string) => ({ search, selected: undefined, top: undefined });
  const stored = new Map<string, unknown>();
  let open: readonly TabPosition[];
  beforeEach(() => stored.clear());

  function startHost(): TabStates {
    const memento = {
      get: (key: string, fallback?: unknown) => stored.get(key) ?? fallback,
      update: (key: string, value: unknown) => Promise.resolve(void stored.set(key, value)),
    };
    return new TabStates(memento, () => open, assert.ifError);
  }

  it('gives the next host the state of each half of a split tab', () => {
    open = [left, right];
    const states = startHost();
    states.set(left, stateWith('failed'));
    states.set(right, stateWith('logout'));
    assert.deepEqual(
      open.map((tab) => startHost().get(tab)?.search),
      ['failed', 'logout'],
    );
  });

  it('gives the latest state to a dead tab that is moved back to its first group', () => {
    const states = startHost();
    open = [left];
    states.set(left, stateWith('failed'));
    open = [right];
    states.set(right, stateWith('logout'));
    assert.equal(startHost().get(left)?.search, 'logout');
  });

  it('forgets a closed tab, and keeps one that the host has not restored', () => {
    open = [left, other];
    for (const tab of open) startHost().set(tab, stateWith('failed'));
    open = [other];
    startHost().forgetClosedTabs();
    assert.deepEqual(
      [left, other].map((tab) => startHost().get(tab)?.search),
      [undefined, 'failed'],
    );
  });
});
