import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import * as path from 'node:path';
import { auditLog, loginOf } from '../../../extension/auditTexts';
import { scriptedTexts } from '../../../fixtures/cluster/scriptedLog';
import { temporaryFolder, type TemporaryFolder } from '../../../host/temporaryFolder';
import { runCommand, runOnDisk } from '../fakeIo';

const runLife = async (...args: readonly string[]): Promise<string> =>
  (await runOnDisk(['life', '--sample', ...args])).stdout;

describe('the text output of life @slow', () => {
  let scratch: TemporaryFolder;
  before(async () => (scratch = await temporaryFolder('stories')));
  after(() => scratch.remove());

  it('describes a key, then lists its events and marks the incident', async () => {
    const output = await runLife('--key', 'release-signing');
    assert.match(output, /^Key release-signing 262155: EC private key of signing_app, created on /);
    assert.match(
      output,
      /^2026-04-16 23:44:45 {2}signing_app\* {2}Exported key release-signing 262155 · wrapping key 524400 {2}\[high [\da-f]{4}\]$/m,
    );
    assert.doesNotMatch(output, /CN_/);
  });

  it('prints every time in one format, including those of gaps and of the whole log', async () => {
    const log = auditLog(...[1, 2, 9].map((sequence) => loginOf('alice', { sequence })));
    for (const args of [[], ['--local']]) {
      const files = { 'hsm-a4tzqk7wnme.log': log };
      const { stdout } = await runCommand(
        ['life', ...Object.keys(files), '--user', 'alice', ...args],
        files,
      );
      assert.match(
        stdout,
        /^Missing events[^]*\nThe log goes from [\d-]+ [\d:]+ to [\d-]+ [\d:]+\./m,
      );
      assert.doesNotMatch(stdout, /\dT\d/);
    }
  });

  it('does not mark an incident that was reviewed', async () => {
    const [, id = ''] = /\[high (\w+)\]/.exec(await runLife('--key', '262155')) ?? [];
    const rules = path.join(scratch.path, 'rules.json');
    writeFileSync(rules, '{}');
    await runOnDisk([
      'review',
      '--sample',
      '--incident',
      id,
      '--reason',
      'Planned',
      '--rules',
      rules,
    ]);
    assert.match(await runLife('--key', '262155', '--rules', rules), /wrapping key 524400$/m);
  });

  it('folds daily activity without losing an export, and never folds a persistent key’s export', async () => {
    const story = await runLife('--user', 'payments_app');
    const all = await runLife('--user', 'payments_app', '--all');
    assert.ok(story.split('\n').length * 4 < all.split('\n').length);
    const exports = Array.from(story.matchAll(/ Exported .*?(?:(\d+)× until.*)?$/gm), ([, times]) =>
      Number(times ?? 1),
    );
    assert.equal(
      exports.reduce((sum, times) => sum + times),
      all.match(/CN_WRAP_KEY/g)?.length,
    );
    assert.match(story, /10:26:03 .* Exported key 262152 .*\[high \w+\]$/m);
  });

  it('lists a daily failure only once', async () => {
    const failedLogin = (day: number): string =>
      `Time: 03/1${day}/26 03:00:00.000000, usecs:${1773111600 + day * 86_400}000000\nSequence No : 0x${day}\nReboot counter : 0x1\nOpcode : CN_LOGIN (0xd)\nSession Handle : 0x1014006\nResponse : 163:HSM Error: RET_USER_LOGIN_FAILURE\nUser Name : bob\nUser Type : CN_CRYPTO_USER (1)\n\n`;
    const a = [0, 1, 2, 3].map(failedLogin).join('');
    const { stdout } = await runCommand(['life', '--user', 'bob', 'a'], { a });
    assert.match(stdout, /Login failed · wrong password · 4× until 2026-03-13 03:00:00/);
  });

  it('says so if the log only has attempts to use a name', async () => {
    assert.match(
      await runLife('--user', 'root'),
      /^User root: this log does not show that it existed\.\n\n.* Login failed/,
    );
  });
});

describe('the legend of life', () => {
  async function legendFor(...args: readonly string[]): Promise<string | undefined> {
    const file = 'hsm-a4tzqk7wnme.log';
    const files = { [file]: auditLog(loginOf('alice')) };
    const { stdout } = await runCommand(['life', file, '--user', 'alice', ...args], files);
    return /^Times are .*/m.exec(stdout)?.[0];
  }

  it('names the time zone, and the option that lists every event', async () => {
    assert.equal(await legendFor(), 'Times are UTC. --all lists every event.');
    assert.equal(await legendFor('--local'), 'Times are local. --all lists every event.');
  });
});

describe('the deletions of one handle on two HSMs', () => {
  async function countDeletions(between: string): Promise<readonly number[]> {
    const script = ['1 a 1.1 GENERATE_KEY 7', '2 a 1.1 DESTROY_OBJECT 7', `4 b 1.1 ${between}`];
    const texts = scriptedTexts([...script, '5 b 1.1 DESTROY_OBJECT 7']);
    const files = Object.fromEntries([...texts].map(([name, text]) => [`${name}.log`, text]));
    const args = ['life', '--key', '7', '--format', 'json', ...Object.keys(files)];
    const { lives, events } = JSON.parse((await runCommand(args, files)).stdout) as {
      lives: { deleted: string | null }[];
      events: { opcode: string }[];
    };
    return [
      events.filter(({ opcode }) => opcode === 'CN_DESTROY_OBJECT').length,
      lives.filter(({ deleted }) => deleted !== null).length,
    ];
  }

  for (const opcode of ['GENERATE_KEY', 'UNWRAP_KEY']) {
    it(`are two if the second HSM has ${opcode} of it between them`, async () => {
      assert.deepEqual(await countDeletions(`${opcode} 7`), [2, 2]);
    });
  }

  it('are one if it only received a copy, or created another key', async () => {
    for (const between of ['INSERT_MASKED_OBJECT_USER 7', 'GENERATE_KEY 8'])
      assert.deepEqual(await countDeletions(between), [1, 1], between);
  });
});
