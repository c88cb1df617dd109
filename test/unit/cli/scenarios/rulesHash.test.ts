import assert from 'node:assert/strict';
import { clusterStory } from '../../../fixtures/cluster/clusterStory';
import { runCommand } from '../fakeIo';

const [{ events } = { events: [] }] = clusterStory().hsms;
const texts = events.map(({ text }) => `${text}\n\n`);
const logs = { 'short.log': texts.slice(0, 5).join(''), 'long.log': texts.slice(0, 20).join('') };

async function audit(format: string, rules?: object, ...operands: string[]): Promise<string> {
  const option = rules === undefined ? [] : ['--rules', 'rules.json'];
  const files = { ...logs, 'rules.json': JSON.stringify(rules ?? {}) };
  const args = ['audit', '--format', format, ...option, 'short.log', ...operands];
  return (await runCommand(args, files)).stdout;
}

async function hashOf(rules?: object, ...operands: string[]): Promise<string> {
  return (JSON.parse(await audit('json', rules, ...operands)) as { rulesHash: string }).rulesHash;
}

const customRule = {
  id: 'own',
  level: 'low',
  title: 'Own',
  table: 'actions',
  where: { user: 'bob' },
};
const exception = { rule: 'key-exported', reason: 'Escrow', until: '2026-12-31' };

describe('the hash of the rules in a report', () => {
  it('appears beside the version in text, HTML and Markdown', async () => {
    const hash = await hashOf();
    assert.match(hash, /^[0-9a-f]{64}$/);
    assert.ok((await audit('text')).includes(`logs 0.0.0 with rules ${hash.slice(0, 12)}.`));
    for (const format of ['html', 'md']) {
      const report = await audit(format);
      assert.ok(report.includes(hash) && report.includes('Explorer 0.0.0'), format);
    }
  });

  it('is not in SARIF, which has the version, or in CSV, which has neither', async () => {
    const hash = (await hashOf()).slice(0, 12);
    for (const format of ['sarif', 'csv']) {
      const report = await audit(format);
      assert.deepEqual(
        [report.includes(hash), report.includes('0.0.0')],
        [false, format === 'sarif'],
      );
    }
  });

  it('changes with a rule, a level, a threshold or an exception', async () => {
    const changes = [
      {},
      { rules: [customRule] },
      { rules: [{ ...customRule, where: { user: 'eve' } }] },
      { levels: { 'key-exported': 'low' } },
      { levels: { 'key-exported': 'off' } },
      { levels: { 'log-changed': 'low' } },
      { thresholds: { routineDays: 9 } },
      { exceptions: [exception] },
      { exceptions: [{ ...exception, until: '2027-12-31' }] },
    ];
    const hashes = await Promise.all(changes.map((rules) => hashOf(rules)));
    assert.equal(new Set(hashes).size, changes.length);
  });

  it('stays the same for other logs, with a review, and if members are reordered', async () => {
    const reviews = [{ incident: '20260310-102552-b5c0', reason: 'Planned', findings: 1 }];
    assert.equal(await hashOf({ reviews }, 'long.log'), await hashOf());
    assert.equal(
      await hashOf({ thresholds: { routineDays: 9, occasionPause: '1h' } }),
      await hashOf({ thresholds: { occasionPause: '60m', routineDays: 9 } }),
    );
  });
});
