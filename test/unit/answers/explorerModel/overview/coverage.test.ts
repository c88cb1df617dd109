import assert from 'node:assert/strict';
import { ExplorerModel } from '../../../../../src/answers/explorerModel/explorerModel';
import { atOnce } from '../../../../../src/log/collections/slices';
import { linesOf, textOf } from '../../../../fixtures/exploredCluster';
import { logsOf, onEach } from '../../../cluster/findings/detect/scripts';

const script = [onEach('ab', 100), '150 a 0.0 -', onEach('ab', 200), onEach('ab', 300)];

function buildExplorer(isGuessed: boolean): ExplorerModel {
  const model = new ExplorerModel({ nowMs: () => 0, locale: 'en-GB' });
  atOnce(model.setLogs(logsOf(script, { isGuessed })));
  atOnce(model.replay());
  atOnce(model.checkRules());
  return model;
}

const notesOf = ({ overview }: ExplorerModel) =>
  overview.coverage.notes.map(({ content, isWarning }) => [textOf(content), isWarning]);
const gapLines = (model: ExplorerModel) => linesOf(model).filter(({ kind }) => kind === 'gap');

describe('the coverage of the explorer', () => {
  it('warns of a gap in the log of a named HSM', () => {
    const model = buildExplorer(false);
    assert.deepEqual(notesOf(model), [
      ['Both HSMs, 2 March 2026, 08:01 – 08:05', false],
      ['1 missing', true],
    ]);
    assert.equal(gapLines(model).length, 2);
  });

  it('says once that a log with guessed HSMs may be an excerpt', () => {
    const model = buildExplorer(true);
    assert.deepEqual(notesOf(model), [
      ['Probably 2 HSMs, 2 March 2026, 08:01 – 08:05', false],
      ['May be an excerpt', false],
    ]);
    assert.deepEqual(gapLines(model), []);
  });

  it('gives guessed HSMs short names', () => {
    assert.deepEqual(
      buildExplorer(true).overview.chart?.lanes.map(({ name, title }) => [name, title]),
      [
        ['0xa', 'hsm-0xa'],
        ['0xb', 'hsm-0xb'],
      ],
    );
  });
});
