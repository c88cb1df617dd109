import assert from 'node:assert/strict';
import { isExplorerAction } from '../../../../src/answers/explorerModel/explorerAction';
import { fetchGapsAction } from '../../../../src/answers/explorerModel/missingEvents';
import { searchAction } from '../../../../src/answers/explorerModel/overview/emptyState';

describe('an action that the page sends', () => {
  const missing = { hsm: 'hsm-a', first: 3n, last: 4n, count: 2, from: 1500, to: 2500 };

  it('is accepted as the model has offered it', () => {
    const offered = [
      fetchGapsAction(missing),
      searchAction('', 'Clear the search'),
      { kind: 'readBefore', eventMs: 0 },
      { kind: 'setListingTime', file: '/lists/keys.json' },
      { kind: 'remedy' },
    ];
    for (const action of offered) assert.ok(isExplorerAction(JSON.parse(JSON.stringify(action))));
  });

  it('is refused if its kind is unknown, or is only for changes of files', () => {
    const kinds = ['', 'toString', 'replaceFiles', ['reload']].map((kind) => ({ kind }));
    for (const value of [undefined, null, 'readBefore 123', {}, ...kinds])
      assert.equal(isExplorerAction(value), false, JSON.stringify(value));
  });

  it('is refused if an argument is missing or has the wrong type', () => {
    const values = [
      { kind: 'search' },
      { kind: 'readBefore', eventMs: '123' },
      { kind: 'fetchGaps' },
      { kind: 'fetchGaps', gaps: [null] },
      { kind: 'fetchGaps', gaps: [{ hsm: 'hsm-a', from: 1 }] },
      { kind: 'showListingMenu', file: 1 },
    ];
    for (const value of values) assert.equal(isExplorerAction(value), false, JSON.stringify(value));
  });

  it('names a gap in whole milliseconds that cover it, whatever its stream is called', () => {
    const hsm = 'a\nfetch 0 9 b';
    assert.deepEqual(fetchGapsAction({ ...missing, hsm }), {
      kind: 'fetchGaps',
      gaps: [{ hsm, from: 1, to: 3 }],
      label: 'Fetch again',
    });
  });
});
