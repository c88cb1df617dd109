import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import * as path from 'node:path';
import { eventIdAt } from '../../../src/answers/explorerModel/columns/eventIds';
import { nameRow } from '../../../src/answers/explorerModel/table/rowLookup';
import { atOnce } from '../../../src/log/collections/slices';
import { TabTable } from '../../../src/vscode/explorer/tabTable';
import type { TabContext } from '../../../src/vscode/explorer/tabView';
import type { PageState, ToPage } from '../../../src/webview/explorer/messages';
import { eventLinesOf, exploredText } from '../../fixtures/exploredCluster';
import { refusedLoginsText } from '../../fixtures/refusedLogins';
import { projectRoot } from '../../host/projectPaths';

function openTable() {
  const model = exploredText(refusedLoginsText());
  const sent: ToPage[] = [];
  const send = (message: ToPage): void => void sent.push(message);
  const table = new TabTable({ model, send } as TabContext, () => undefined);
  /** Runs a search, and returns what the page is then told. */
  const show = (search = '') => {
    atOnce(model.search(search));
    sent.length = 0;
    table.show(model.overview, 0, true);
    const { details, selected } = sent.find((message) => message.type === 'details')!;
    return {
      detailed: details?.id,
      saved: selected,
      revealed: sent.find((message) => message.type === 'reveal')?.id,
      isOpen: eventLinesOf(model).some(({ fold }) => fold === 'open'),
    };
  };
  const idAt = (position: number) => eventIdAt(model.facts.logs, model.facts.events, position);
  return { model, table, show, idAt };
}

function restore(state: Partial<PageState>) {
  const { table, show } = openTable();
  table.restore({ search: '', selected: undefined, top: undefined, ...state });
  return show();
}

describe('the table of a tab', () => {
  it('reveals an event inside a fold until the page has confirmed that very jump', () => {
    const { table, show, idAt } = openTable();
    const [first, id] = [idAt(20), idAt(50)];
    table.select(first);
    table.select(id);
    table.receive({ type: 'revealed', id: first });
    assert.deepEqual(show(), { detailed: id, saved: id, revealed: id, isOpen: true });
    table.receive({ type: 'revealed', id });
    assert.deepEqual(show(), { detailed: id, saved: id, revealed: undefined, isOpen: true });
  });

  it('keeps a fold closed that the user has collapsed after a jump, also when restored', () => {
    const { model, table, show, idAt } = openTable();
    table.select(idAt(50));
    table.receive({ type: 'fold', row: nameRow(model, 2), isOpen: false });
    const { isOpen, saved } = show();
    assert.deepEqual([isOpen, restore({ selected: saved }).isOpen], [false, false]);
  });

  it('reveals the selected event after sorting, unless there is none or the search hides it', () => {
    const { table, show, idAt } = openTable();
    table.receive({ type: 'order', order: 'oldest' });
    assert.equal(show().revealed, undefined);
    const id = idAt(50);
    table.select(id);
    table.receive({ type: 'revealed', id });
    table.receive({ type: 'order', order: 'newest' });
    assert.equal(show().revealed, id);
    table.receive({ type: 'revealed', id });
    show('user:nobody');
    table.receive({ type: 'order', order: 'oldest' });
    assert.equal(show().revealed, undefined);
  });

  it('reveals a selected fold after sorting, and leaves it closed', () => {
    const { model, table, show } = openTable();
    const row = nameRow(model, 2);
    table.receive({ type: 'select', row, isRange: false });
    table.receive({ type: 'order', order: 'oldest' });
    const { revealed, isOpen } = show();
    assert.match(row.id ?? '', /^fold /);
    assert.deepEqual([revealed, isOpen], [row.id, false]);
  });

  it('begins a new search collapsed, also when restored, and returns to the event', () => {
    const { table, show, idAt } = openTable();
    table.select(idAt(50));
    table.changeSearch('', 'bob');
    const { isOpen, saved } = show('bob');
    assert.deepEqual([isOpen, restore({ selected: saved }).isOpen], [false, false]);
    table.returnToSelection();
    const { detailed, revealed } = show('failed');
    assert.deepEqual([detailed, revealed], [idAt(50), idAt(50)]);
  });

  it('stays collapsed when a letter of a new search is deleted, but not when that search is removed', () => {
    const { table, show, idAt } = openTable();
    table.select(idAt(50));
    table.changeSearch('', 'bobb');
    table.changeSearch('bobb', 'bob');
    const { isOpen, detailed } = show('bob');
    assert.deepEqual([isOpen, detailed], [false, undefined]);
    table.changeSearch('bob', '');
    assert.equal(show().detailed, idAt(50));
  });

  it('scrolls to a restored selection only if that was in sight, and leaves closed details closed', () => {
    const selected = openTable().idAt(50);
    assert.equal(restore({ selected, isSelectionInSight: false }).revealed, undefined);
    const shown = restore({ selected, isSelectionInSight: true, isDetailsClosed: true });
    assert.deepEqual([shown.revealed, shown.detailed], [selected, undefined]);
  });

  it('restores a collapsed row, and an event of an expanded one, that version 0.17.0 stored', async () => {
    const file = path.join(projectRoot, 'test/fixtures/released/tabs-0.17.0.json');
    const { workspaceState } = JSON.parse(await readFile(file, 'utf8')) as {
      workspaceState: { 'explorer tabs': { state: PageState }[] };
    };
    const states = workspaceState['explorer tabs'].map(({ state }) => state);
    assert.deepEqual(
      states.map(restore).map(({ detailed, isOpen }) => [detailed, isOpen]),
      [
        [states[0]!.selected, false],
        [states[1]!.selected, true],
      ],
    );
  });
});
