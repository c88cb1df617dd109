import assert from 'node:assert/strict';
import { ExplorerModel } from '../../../src/answers/explorerModel/explorerModel';
import { PageOutbox } from '../../../src/vscode/explorer/pageOutbox';
import type { TabHost } from '../../../src/vscode/explorer/tabHost';
import { TabSearches } from '../../../src/vscode/explorer/tabSearches';
import type { TabContext } from '../../../src/vscode/explorer/tabView';

describe('the search of a tab whose model is busy', () => {
  it('adds a clicked filter and time to the latest text, and counts what the page typed', () => {
    const model = new ExplorerModel({ nowMs: () => 0, locale: 'en' });
    let text = '';
    const searches = new TabSearches(
      { model } as TabContext,
      {} as TabHost,
      { get: () => text, set: (next) => (text = next) },
      new PageOutbox(() => undefined),
    );
    searches.receive({ type: 'search', text: 'fail' });
    searches.receive({ type: 'search', text: 'failed' });
    searches.receive({ type: 'term', term: 'by:bob', not: false });
    searches.receive({ type: 'time', term: 'since:2h' });
    assert.deepEqual([text, searches.seen], ['failed by:bob since:2h', 2]);
  });
});
