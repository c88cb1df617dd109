import assert from 'node:assert/strict';
import { readRules } from '../../../../../src/cluster/findings/rules/readRules';
import { atOnce } from '../../../../../src/log/collections/slices';
import { scriptedLogs, scriptedTexts } from '../../../../fixtures/cluster/scriptedLog';
import { shownFindings } from '../../../../fixtures/shownFindings';
import { explorerWithListings } from '../../../../fixtures/shownInventory';
import { runCommand } from '../../../cli/fakeIo';

/** On 2 March 2026, at 08:00. */
const deletion = ['0 a 1.1 LOGIN signer', '1 a 1.1 TOMBSTONE_OBJECT 7'];
const exception = { rule: 'key-deleted', where: { by: 'signer' }, reason: 'Migration' };
const ended = { ...exception, until: '2026-03-01' };
const sentence = 'An exception ended on 2026-03-01 UTC (key-deleted: Migration).';

function cardsWith(...exceptions: readonly object[]) {
  const model = explorerWithListings(scriptedLogs(...deletion));
  atOnce(model.checkRules(readRules(JSON.stringify({ exceptions }))));
  return shownFindings(model).verdict!.incidents.items;
}

function audit(lines: string[], exceptions: object[], args: string[], isTerminal = false) {
  const [[hsm, text] = ['', '']] = scriptedTexts(lines);
  const files = { [`${hsm}.log`]: text, 'rules.json': JSON.stringify({ exceptions }) };
  const io = isTerminal ? { isTerminal, width: 100 } : {};
  return runCommand(['audit', `${hsm}.log`, '--rules', 'rules.json', ...args], files, io);
}

describe('an incident whose exception has ended', () => {
  it('says so in the explorer, also while its card is collapsed', () => {
    const [card] = cardsWith(ended);
    assert.deepEqual([card!.remarks, card!.endedException], [[sentence], sentence]);
  });

  it('names the exception that ended last, with its time of day if it has one', () => {
    const [card] = cardsWith(ended, { ...exception, until: '2026-03-02T08:30+01:00' });
    assert.deepEqual(card!.remarks, [
      'An exception ended on 2026-03-02 07:30:00 UTC (key-deleted: Migration).',
    ]);
  });

  it('names none that is for another user or rule, or has not begun', () => {
    const [card] = cardsWith(
      { ...ended, where: { by: 'other' } },
      { ...ended, rule: 'key-exported' },
      { ...exception, since: '2026-04-01', until: '2026-05-01' },
    );
    assert.deepEqual([card!.remarks, card!.endedException], [[], undefined]);
  });

  it('is gone once the exception is renewed', () => {
    assert.deepEqual(cardsWith(ended, { ...exception, until: '2026-03-02' }), []);
  });

  it('says so in the text and the reports for people, and nowhere else @slow', async () => {
    for (const format of ['text', 'md', 'html', 'json', 'sarif']) {
      const args = ['--format', format, '--fail-on', 'medium'];
      const [own, plain] = [await audit(deletion, [ended], args), await audit(deletion, [], args)];
      const isSaid = own.stdout.includes('An exception ended on 2026-03-01 UTC');
      assert.equal(isSaid, !['json', 'sarif'].includes(format), format);
      assert.deepEqual({ ...own, stdout: '' }, { ...plain, stdout: '' });
    }
  });

  it('says so where it gets only one line, in a terminal or a long report @slow', async () => {
    const exports = Array.from({ length: 15 }, (_, at) => [
      `${(at + 1) * 9000} a 2.1 LOGIN ${'abcdefghijklmno'[at]!.repeat(at + 2)}`,
      `${(at + 1) * 9000 + 1} a 2.1 WRAP_KEY ${at + 10}`,
    ]);
    const lines = [...deletion, ...exports.flat()];
    const { stdout: terminal } = await audit(lines, [ended], [], true);
    assert.match(terminal, /signer deleted key 7\n {2}An exception ended on 2026-03-01 UTC/);
    const { stdout: report } = await audit(lines, [ended], ['--format', 'md']);
    assert.match(report, /^\| \*\*16\*\* .*signer deleted key 7.*An exception ended/m);
  });
});
