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
  const pathOf = (name: string): string => `${folder.path}/my logs/${name}`;
  const run = (platform: NodeJS.Platform, ...args: readonly string[]) =>
    runCommand(args, {}, { ...createNodeDisk(), platform });

  async function expandArgs(...args: readonly string[]) {
    const parsed = await expandPatterns(parseCommandLine(args, cliCommands), 'win32');
    return parsed.kind === 'run' ? parsed.args : assert.fail(JSON.stringify(parsed));
  }

  before(async () => {
    folder = await temporaryFolder('cloudhsm-patterns');
    await mkdir(pathOf(''));
    await writeFile(pathOf('a.log'), auditLogText(3, 1));
    await writeFile(pathOf('b.LOG'), auditLogText(3, 2));
    await writeFile(pathOf('one.json'), '{}');
  });
  after(() => folder.remove());

  it('is expanded on Windows, with the same result as naming its files', async () => {
    const named = await run('linux', 'decode', pathOf('a.log'), pathOf('b.LOG'));
    assert.equal(named.code, 0);
    assert.deepEqual(await run('win32', 'decode', pathOf('*.log')), named);
  });

  it('is not expanded on other platforms, where the shell does that', async () => {
    const { code, stdout } = await run('linux', 'decode', pathOf('*.log'));
    assert.deepEqual([code, stdout], [2, '']);
  });

  it('fails like a missing file if nothing matches', async () => {
    const { code, stderr } = await run('win32', 'summary', pathOf('a.*'), pathOf('*.gz'));
    assert.equal(code, 2);
    assert.ok(stderr.includes(`${pathOf('*.gz')}: `), stderr);
  });

  it('is expanded in place for every command that reads logs', async () => {
    const plain = ['decode', 'summary', 'check', 'audit', 'state', 'checkpoint', 'mcp'];
    const others = [
      ['count', '--by', 'who'],
      ['life', '--key', '6'],
      ['verify', '--against', 'copy'],
    ];
    for (const command of [...plain.map((name) => [name]), ...others]) {
      const { operands } = await expandArgs(...command, 'z', pathOf('?.log'), 'cluster-a');
      assert.deepEqual(operands, ['z', pathOf('a.log'), pathOf('b.LOG'), 'cluster-a']);
    }
  });

  it('is not expanded in a search or a text', async () => {
    assert.equal((await expandArgs('decode', '-', '--where', '*')).values.where, '*');
    assert.deepEqual((await expandArgs('explain', '*')).operands, ['*']);
  });

  it('is expanded in an option that takes one file', async () => {
    for (const [name, option] of [
      ['audit', 'rules'],
      ['audit', 'baseline'],
      ['audit', 'checkpoint'],
      ['checkpoint', 'previous'],
      ['verify', 'against'],
    ] as const) {
      const { values } = await expandArgs(name, 'logs', `--${option}`, pathOf('*.json'));
      assert.equal(values[option], pathOf('one.json'));
    }
  });

  it('is refused if an option would get several files', async () => {
    const { code, stderr } = await run('win32', 'verify', 'logs', '--against', pathOf('*.log'));
    assert.equal(code, 2);
    assert.match(stderr, /verify: --against takes one path, but .*\*\.log matches 2 /);
  });
});
