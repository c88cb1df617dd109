import assert from 'node:assert/strict';
import { mkdir, writeFile } from 'node:fs/promises';
import { parseCommandLine } from '../../../../src/cli/parsing/commandLine';
import { cliCommands } from '../../../../src/cli/commands';
import { expandPatterns } from '../../../../src/cli/parsing/patternArguments';
import { createNodeDisk } from '../../../../src/answers/input/disk';
import { auditLogText } from '../../../bench/fixtures/auditLog';
import { temporaryFolder, type TemporaryFolder } from '../../../host/temporaryFolder';
import { runCommand } from '../fakeIo';

describe('a glob pattern among the arguments', () => {
  let folder: TemporaryFolder;
  const at = (name: string): string => `${folder.path}/my logs/${name}`;
  const run = (platform: NodeJS.Platform, ...words: readonly string[]) =>
    runCommand(words, {}, { ...createNodeDisk(), platform });

  async function expanded(...words: readonly string[]) {
    const asked = await expandPatterns(parseCommandLine(words, cliCommands), 'win32');
    return asked.kind === 'run' ? asked.args : assert.fail(JSON.stringify(asked));
  }

  before(async () => {
    folder = await temporaryFolder('cloudhsm-patterns');
    await mkdir(at(''));
    await writeFile(at('a.log'), auditLogText(3, 1));
    await writeFile(at('b.LOG'), auditLogText(3, 2));
    await writeFile(at('one.json'), '{}');
  });
  after(() => folder.remove());

  it('is expanded on Windows, with the same result as naming its files', async () => {
    const named = await run('linux', 'decode', at('a.log'), at('b.LOG'));
    assert.equal(named.code, 0);
    assert.deepEqual(await run('win32', 'decode', at('*.log')), named);
  });

  it('is not expanded on other platforms, where the shell does that', async () => {
    const { code, stdout } = await run('linux', 'decode', at('*.log'));
    assert.deepEqual([code, stdout], [2, '']);
  });

  it('fails like a missing file if nothing matches', async () => {
    const { code, stderr } = await run('win32', 'summary', at('a.*'), at('*.gz'));
    assert.equal(code, 2);
    assert.ok(stderr.includes(`${at('*.gz')}: `), stderr);
  });

  it('is expanded in place for every command that reads logs', async () => {
    const plain = ['decode', 'summary', 'check', 'audit', 'state', 'checkpoint', 'mcp'];
    const others = [
      ['count', '--by', 'who'],
      ['life', '--key', '6'],
      ['verify', '--against', 'copy'],
    ];
    for (const start of [...plain.map((name) => [name]), ...others]) {
      const { operands } = await expanded(...start, 'z', at('?.log'), 'cluster-a');
      assert.deepEqual(operands, ['z', at('a.log'), at('b.LOG'), 'cluster-a']);
    }
  });

  it('is not expanded in a search or a text', async () => {
    assert.equal((await expanded('decode', '-', '--where', '*')).values.where, '*');
    assert.deepEqual((await expanded('explain', '*')).operands, ['*']);
  });

  it('is expanded in an option that takes one file', async () => {
    for (const [name, option] of [
      ['audit', 'rules'],
      ['audit', 'baseline'],
      ['audit', 'checkpoint'],
      ['checkpoint', 'previous'],
      ['verify', 'against'],
    ] as const) {
      const { values } = await expanded(name, 'logs', `--${option}`, at('*.json'));
      assert.equal(values[option], at('one.json'));
    }
  });

  it('is refused if an option would get several files', async () => {
    const { code, stderr } = await run('win32', 'verify', 'logs', '--against', at('*.log'));
    assert.equal(code, 2);
    assert.match(stderr, /verify: --against takes one path, but .*\*\.log matches 2 /);
  });
});
