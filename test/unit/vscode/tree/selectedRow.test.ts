import assert from 'node:assert/strict';
import { waitForSelectedRow } from '../../../../src/vscode/tree/selectedRow';

describe('the selected row of the tree', () => {
  it('is returned once the tree has a selection again after a redraw', async () => {
    const view = { selection: [] as string[] };
    const row = waitForSelectedRow(view);
    view.selection = ['cluster'];
    assert.equal(await row, 'cluster');
  });
});
