import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import * as path from 'node:path';
import { gunzipSync } from 'node:zlib';
import { clientRecord } from '../../../fixtures/clientLines';
import { scriptedTexts } from '../../../fixtures/cluster/scriptedLog';
import {
  generatedUser,
  namesLog,
  passwordParts,
  typedPassword,
} from '../../../fixtures/passwordsAsNames';
import type { Sarif } from '../../../fixtures/sarif';
import { projectRoot } from '../../../host/projectPaths';
import { runCommand } from '../fakeIo';

const file = 'hsm-aaaaaaaaaaa.log';
const advice = /Change\s+that\s+password/;

function run([command = '', ...args]: readonly string[], files: Record<string, string> = {}) {
  return runCommand([command, file, ...args], { [file]: namesLog, ...files });
}

function logOf(lines: readonly string[]): string {
  return [...scriptedTexts(lines).values()].join('');
}

async function countedNames(log: string, ...args: string[]): Promise<readonly string[]> {
  const { stdout } = await run(['summary', '--format', 'json', ...args], { [file]: log });
  return (JSON.parse(stdout) as { users: { name: string }[] }).users.map(({ name }) => name).sort();
}

describe('a password that was typed as a user name', () => {
  for (const command of [
    ...['text', 'md', 'html', 'json', 'sarif'].map((format) => `audit --format ${format}`),
    'summary',
    'summary --format json',
    'count --by who,user',
    'count --by user --format csv',
  ]) {
    it(`is hidden by “${command}”, which says why`, async () => {
      const { stdout, stderr } = await run(command.split(' '));
      assert.doesNotMatch(stdout + stderr, passwordParts);
      assert.match(stdout, /hidden\s+name\s+2/);
      assert.match(stdout + stderr, advice);
      assert.match(stdout, /oracle/);
    });
  }

  it('is hidden in the CSV report, in the events of each incident and in a history', async () => {
    const ids = (await run(['audit'])).stdout.match(/(?<=Incident: +)[\w-]+/g) ?? [];
    assert.ok(ids.length >= 2);
    for (const args of [
      ['audit', '--format', 'csv'],
      ['life', '--user', 'admin'],
      ['life', '--user', 'admin', '--format', 'json'],
      ...ids.map((id) => ['audit', '--incident', id]),
    ]) {
      const { stdout } = await run(args);
      assert.doesNotMatch(stdout, passwordParts);
      assert.match(stdout, /hidden\s+name/, args.join(' '));
    }
  });

  it('is hidden where a client’s failed login is matched with it', async () => {
    const message = 'C_Login failed, returning 0x000000A0';
    const client = clientRecord({ time: '2026-03-05T08:00:00.010Z', message });
    const { stdout } = await run(['state', 'c.log', '--format', 'json'], { 'c.log': client });
    assert.match(stdout, /A refused login of <hidden name 2>/);
    assert.doesNotMatch(stdout, passwordParts);
  });

  for (const [what, code] of [
    ['an unknown user', 206],
    ['a wrong password', 163],
  ] as const)
    it(`is hidden if the log ends with its refusals as ${what}`, async () => {
      const log = logOf(
        Array.from({ length: 6 }, (_, at) => `${at * 5} a 1.1 LOGIN ${typedPassword} !${code}`),
      );
      for (const format of ['text', 'md', 'json']) {
        const { stdout } = await run(['audit', '--format', format], { [file]: log });
        assert.doesNotMatch(stdout, passwordParts);
      }
      for (const command of ['summary', 'count --by user'])
        assert.doesNotMatch((await run(command.split(' '), { [file]: log })).stdout, passwordParts);
      const spray = logOf(
        ['Hunt3r!Zx88', 'root', 'guest'].map((name, at) => `${at} a 1.1 LOGIN ${name} !${code}`),
      );
      const { stdout } = await run(['audit'], { [file]: spray });
      assert.match(stdout, /attempts\s+by\s+"<hidden/);
    });

  it('is not taken for the name of an account that has only wrong passwords', async () => {
    const log = logOf(
      Array.from({ length: 6 }, (_, at) => `${at} a 1.1 LOGIN ${generatedUser} !163`),
    );
    for (const command of ['audit', 'summary', 'summary --where failed', 'count --by user']) {
      const { stdout, stderr } = await run(command.split(' '), { [file]: log });
      assert.ok(stdout.includes(generatedUser), command);
      assert.doesNotMatch(stdout + stderr, /hidden/, command);
    }
  });

  it('is explained in JSON and CSV, even if no finding has it', async () => {
    const log = logOf([`1 a 1.1 LOGIN ${typedPassword} !206`, '9 a 1.1 LOGIN alice']);
    for (const format of ['json', 'csv'])
      assert.match((await run(['audit', '--format', format], { [file]: log })).stdout, advice);
  });

  it('is hidden where it is named as what is new since a baseline', async () => {
    const lines = ['root', 'guest', 'oracle', 'test', 'admin', 'nobody', typedPassword].map(
      (name, at) => `${at * 5} a 1.1 LOGIN ${name} !206`,
    );
    const before = await run(['audit', '--format', 'sarif'], { [file]: logOf(lines.slice(0, -1)) });
    const files = { [file]: logOf(lines), stored: before.stdout };
    const { stdout } = await run(['audit', '--baseline', 'stored', '--format', 'sarif'], files);
    assert.match(stdout, /user \\"<hidden name 1>/);
    assert.doesNotMatch(stdout, passwordParts);
  });

  it('is not offered as the correction of a search', async () => {
    const { stderr } = await run(['count', '--by', 'user', '--where', 'user:Hunt3r']);
    assert.match(stderr, /No event/);
    assert.doesNotMatch(stderr, passwordParts);
  });

  it('stays apart from other names, also from one that imitates its stand-in', async () => {
    const lines = [
      '1 a 1.1 LOGIN Hunt3r!1 !206',
      '2 a 1.1 LOGIN Hunt3r!2 !206',
      '3 a 1.1 LOGIN fake !206',
    ];
    const log = logOf(lines).replace('fake', '<hidden name 1>');
    assert.deepEqual(
      await countedNames(log),
      [1, 2, 3].map((at) => `<hidden name ${at}>`),
    );
  });

  it('does not hide a real user, a guess or a probe, even among failures alone', async () => {
    assert.deepEqual(await countedNames(namesLog, '--where', 'is:failed'), [
      ...[1, 2, 3].map((at) => `<hidden name ${at}>`),
      ...[generatedUser, "admin'--", 'guest', 'oracle', 'root'],
    ]);
    const { stdout } = await run(['count', '--by', 'user', '--where', 'is:failed']);
    assert.ok(stdout.includes(generatedUser));
  });

  it('is not mentioned by the audit of a period without it', async () => {
    assert.doesNotMatch((await run(['audit', '--until', '2026-03-03'])).stdout, advice);
  });

  it('can still be read with “decode”, to find out whose it is', async () => {
    const { stdout } = await run(['decode', '--where', 'is:failed', '--format', 'ndjson']);
    assert.ok(stdout.includes(typedPassword));
  });

  describe('in what 0.15.2 stored', () => {
    const folder = path.join(projectRoot, 'test/fixtures/released/passwordsAsNames-0.15.2');
    const resultsOf = (text: string) => (JSON.parse(text) as Sarif).runs[0]?.results ?? [];
    const read = (name: string) => readFileSync(path.join(folder, name));
    const audit = (option: string, stored: Buffer) =>
      run(['audit', option, 'stored', '--fail-on', 'low', '--format', 'sarif'], {
        stored: stored.toString(),
      });

    it('matches a baseline, whose texts are not repeated', async () => {
      const { code, stdout } = await audit('--baseline', gunzipSync(read('baseline.sarif.gz')));
      const states = resultsOf(stdout).map(({ baselineState }) => baselineState);
      assert.deepEqual([code, ...new Set(states)], [0, 'unchanged']);
      assert.doesNotMatch(stdout, passwordParts);
    });

    it('matches an exception', async () => {
      const { stdout } = await audit('--rules', read('cloudhsm-rules.json'));
      assert.ok(resultsOf(stdout).every(({ ruleId }) => ruleId !== 'refused-logins'));
      assert.match(stdout, /Known exceptions to refused-logins: 1/);
      assert.doesNotMatch(stdout, passwordParts);
    });
  });
});
