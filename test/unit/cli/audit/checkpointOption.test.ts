import assert from 'node:assert/strict';
import { clusterStory } from '../../../fixtures/cluster/clusterStory';
import { type Content, runCommand } from '../fakeIo';
import { firstReview } from '../firstReview';

const { hsms } = clusterStory();
const logs: Readonly<Record<string, string>> = Object.fromEntries(
  hsms.map(({ name, events }) => [`${name}.log`, events.map(({ text }) => `${text}\n\n`).join('')]),
);
const names = Object.keys(logs);
const [first = ''] = names;
const renamed = {
  ...logs,
  [first]: logs[first]!.replace(': security_officer', ': security_offices'),
};

describe('audit --checkpoint', () => {
  let checkpoint = '';
  before(async () => {
    checkpoint = (await runCommand(['checkpoint', ...names], logs)).stdout;
  });
  const audit = (files: Readonly<Record<string, Content>>, ...args: string[]) =>
    runCommand(['audit', '--checkpoint', 'kept.json', ...args, ...names], {
      'kept.json': checkpoint,
      ...files,
    });

  it('passes an unchanged log, and says what that proves', async () => {
    for (const format of ['text', 'sarif']) {
      const { code, stdout } = await audit(logs, '--format', format, '--fail-on', 'critical');
      assert.equal(code, 0);
      assert.match(
        stdout,
        /too new to prove anything: all [\d,]+ events are unchanged .* else keeps it/,
      );
      assert.doesNotMatch(stdout, /Verified/);
    }
  });

  it('exits with 1 for an edited user name, with or without --fail-on, until it is reviewed @slow', async () => {
    const { code, stdout } = await audit(renamed);
    assert.equal(code, 1);
    assert.match(
      stdout,
      /\ncritical: The log has changed since the checkpoint of .*\[log-changed\]/,
    );
    assert.equal((await audit(renamed, '--fail-on', 'critical', '--where', 'user:nobody')).code, 1);
    const inputs = ['--checkpoint', 'kept.json', ...names];
    const rules = {
      'rules.json': await firstReview(inputs, { 'kept.json': checkpoint, ...renamed }),
    };
    const codeWithReview = async (files: object): Promise<number> =>
      (await audit({ ...files, ...rules }, '--rules', 'rules.json', '--fail-on', 'critical')).code;
    assert.equal(await codeWithReview(renamed), 0);
    const cut = renamed[first]!.slice(0, renamed[first]!.lastIndexOf('Time:'));
    assert.equal(await codeWithReview({ ...renamed, [first]: cut }), 1);
  });

  it('verifies a log from standard input', async () => {
    const singleCheckpoint = (await runCommand(['checkpoint', first], logs)).stdout;
    const args = ['audit', '--checkpoint', 'kept.json', '--stream', hsms[0]!.name, '-'];
    const codeOf = async (text = ''): Promise<number> =>
      (await runCommand(args, { 'kept.json': singleCheckpoint, '-': text })).code;
    assert.deepEqual([await codeOf(logs[first]), await codeOf(renamed[first])], [0, 1]);
  });

  it('exits with 2 if the log or the checkpoint cannot be compared, even if the rule is off', async () => {
    const csv = (await runCommand(['decode', '--format', 'csv', first], logs)).stdout;
    const off = { 'rules.json': '{"levels":{"log-changed":"off"}}' };
    const { code, stderr } = await audit(
      { ...logs, [first]: csv, ...off },
      '--rules',
      'rules.json',
    );
    assert.equal(code, 2);
    assert.match(stderr, /the log could not be verified\. .*split into fields/);
    const broken = await audit({ ...logs, 'kept.json': checkpoint.slice(0, 300) });
    assert.deepEqual([broken.code, broken.stdout], [2, '']);
  });
});
