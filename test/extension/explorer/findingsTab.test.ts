import assert from 'node:assert/strict';
import { atOnce, type Steps } from '../../../src/log/collections/slices';
import { FindingsTab } from '../../../src/vscode/explorer/findingsTab';
import type { ViewContext } from '../../../src/vscode/explorer/tabView';
import { partlyReadExplorer } from '../../fixtures/partlyRead';

describe('an incident that is copied as text', () => {
  it('is called ongoing only while the rows of its tab are current', () => {
    const model = partlyReadExplorer(
      Array.from({ length: 30 }, (_, at) => `${10 * (at + 1)} a 2.3 LOGIN bob !163`),
    );
    const copied: string[] = [];
    const context = {
      model,
      host: { rules: {} },
      document: { source: { loading: { loader: { notes: () => [] } } } },
      ask: (question: () => Steps<unknown>) => Promise.resolve(atOnce(question())),
      copy: (text: string) => copied.push(text),
    };
    const tab = new FindingsTab(context as unknown as ViewContext);
    for (const isOld of [false, true]) {
      model.setState({ ...model.facts.state, isOld });
      tab.receive({ type: 'copyText', incident: model.facts.verdict!.incidents[0]!.id });
    }
    assert.deepEqual(
      copied.map((text) => text.includes(', ongoing:')),
      [true, false],
    );
  });
});
