import assert from 'node:assert/strict';
import { waitForSelectedRow } from '../../../../src/vscode/tree/selectedRow';

describe('the row that was clicked', () => {
  it('is waited for while it is being redrawn', async () => {
    const view = { selection: [] as string[] };
    const row = waitForSelectedRow(view);
    view.selection = ['cluster'];
    assert.equal(await row, 'cluster');
  });
});
