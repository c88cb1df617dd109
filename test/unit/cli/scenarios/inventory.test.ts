import assert from 'node:assert/strict';
import { scriptedTexts } from '../../../fixtures/cluster/scriptedLog';
import { hostileTexts } from '../../../fixtures/hostileTexts';
import { keyList, verboseKey } from '../../../fixtures/listings';
import { runCommand } from '../fakeIo';

const logs = Object.fromEntries(
  scriptedTexts([
    '0 a 1.1 LOGIN bob',
    '1 a 1.1 GENERATE_KEY 7',
    '2 a 1.1 WRAP_KEY 7',
    ...[1, 2, 3, 4, 5].map((one) => `${40 * 86_400 + one * 10} a 2.1 LOGIN bob !163`),
  ]),
);
const files = Object.keys(logs);

describe('the inferred facts about users and keys', () => {
  const stdoutOf = async (...args: readonly string[]): Promise<string> =>
    (await runCommand([...args, ...files], logs)).stdout;

  it('are marked as inferred in the text of state', async () => {
    const text = await stdoutOf('state');
    assert.match(text, /Locked\n {2}bob .* yes \(inferred\)\n/);
    assert.match(text, /Last export +Owner +Extractable\n.*:02Z +bob \(inferred\) +yes \(inf/);
  });

  it('are in neither the JSON nor the CSV of state', async () => {
    for (const format of ['json', 'csv'])
      assert.doesNotMatch(await stdoutOf('state', '--format', format), /lastExport|lockedOut/);
  });

  it('are in the audit report, and in its CSV', async () => {
    const text = await stdoutOf('audit', '--format', 'md');
    assert.match(text, /\| Role \| Locked \|.*\n.*\n\| bob \| Crypto user \| \WYes\W \|/);
    assert.match(text, /\| Last export \|.*\n.*\n\| 7 .*\Wbob\W \| \WYes\W .* 2 March \| 1 HSM \|/);
    const [header = ''] = (await stdoutOf('audit', '--format', 'csv')).split('\r\n');
    for (const column of ['lockedOut', 'neverExtractable', 'lastExport', 'inferredOwner'])
      assert.ok(header.split(',').includes(column), column);
  });
});

describe('a cryptoperiod in the rules file', () => {
  const where = { label: 'payments-*', age: { atLeast: '30d' } };
  const rule = { id: 'old', level: 'critical', title: 'Too old', table: 'currentKeys', where };
  const audit = (format: string, label?: string) => {
    const keys = [verboseKey(7, label ?? '', 'bob'), verboseKey(5, 'payments-first', 'bob')];
    const args = ['audit', '--rules', 'rules.json', '--fail-on', 'critical', '--format', format];
    return runCommand([...args, ...files, ...(label === undefined ? [] : ['-'])], {
      ...logs,
      '-': keyList(keys),
      'rules.json': JSON.stringify({ rules: [rule] }),
    });
  };

  for (const format of ['text', 'html', 'md', 'json', 'csv', 'sarif']) {
    it(`names each old key in ${format}, or exits with 2 without a key list`, async () => {
      const listed = await audit(format, 'payments-wrap');
      assert.equal(listed.code, 1);
      assert.match(listed.stdout, /Key payments-wrap 7 is 40 days old\./);
      assert.match(listed.stdout, /Key payments-first 5 is at least 40 days old\./);
      const unlisted = await audit(format);
      assert.equal(unlisted.code, 2);
      assert.match(unlisted.stdout, /It cannot be decided for key 7\./);
    });
  }

  it('escapes a hostile label in text and HTML @slow', async () => {
    const label = `payments-\u001b[2J<script>${hostileTexts.map(({ text }) => text).join('')}`;
    assert.ok(!(await audit('text', label)).stdout.includes('\u001b'));
    assert.ok(!(await audit('html', label)).stdout.includes('<script>'));
  });
});
