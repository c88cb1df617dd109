import assert from 'node:assert/strict';
import { partialRollout } from '../../../fixtures/cluster/partialRollout';
import { exploredCluster, exploredLogs, exploredText } from '../../../fixtures/exploredCluster';
import { scriptedLogs } from '../../../fixtures/cluster/scriptedLog';
import { numberedEvents } from '../../../fixtures/clusterTab';

describe('the completions of a search', () => {
  it('count with the rest of the search, and list those that find nothing last @slow', () => {
    const model = exploredCluster(partialRollout());
    const { items } = model.suggest('failed user:', 12);
    const shown = items.map(({ label, detail }) => `${label} ${detail}`);
    assert.deepEqual(shown.slice(0, 2), ['user:payments_app 24 events', 'user:root 3 events']);
    assert.match(shown.at(-1)!, / 0 events$/);
  });

  it('have no number if many terms would be tested against many user names @slow', () => {
    const attempts = Array.from({ length: 1000 }, (_, at) => `${at} a 1.1 LOGIN user${at} !163`);
    const model = exploredLogs(scriptedLogs(...attempts));
    const detailAfter = (text: string) =>
      model.suggest(`${text} user:`, text.length + 6).items[0]?.detail;
    const words = Array.from({ length: 40 }, (_, at) => `*x${at}*`);
    assert.equal(detailAfter('failed'), '1 event');
    assert.equal(detailAfter(`(${words.join(' OR ')})`), '');
    assert.equal(detailAfter(`-by:${words.join(',')}`), '');
  });

  it('have no number if the raw text of many events would have to be read @slow', () => {
    const events = numberedEvents(100_000, Date.UTC(2026, 2), 1000);
    const model = exploredText(events.map(({ message }) => message).join('\n\n'));
    const detailOf = (text: string) => model.suggest(text, text.length).items[0]?.detail;
    assert.equal(detailOf('opcode:'), '100,000 events');
    assert.equal(detailOf('"counter" opcode:'), '');
  });
});
