import assert from 'node:assert/strict';
import { mkdir } from 'node:fs/promises';
import { homedir } from 'node:os';
import * as path from 'node:path';
import { cliCommands } from '../../../../src/cli/commands';
import { parseCommandLine } from '../../../../src/cli/parsing/commandLine';
import { expandHome } from '../../../../src/cli/parsing/homeArguments';
import { loginOf } from '../../../extension/auditTexts';
import { temporaryFolder } from '../../../host/temporaryFolder';
import { runCommand } from '../fakeIo';

async function expand(line: string, platform: NodeJS.Platform = 'linux') {
  const parsed = await expandHome(parseCommandLine(line.split(' '), cliCommands), platform);
  return parsed.kind === 'run' ? parsed.args : assert.fail(JSON.stringify(parsed));
}

const atHome = (name: string): string => path.join(homedir(), name);

describe('a tilde among the arguments', () => {
  it('makes a command read from the home folder', async () => {
    const { stdout } = await runCommand(['decode', '~/a.log'], {
      [atHome('a.log')]: loginOf('alice'),
    });
    assert.match(stdout, /alice/);
  });

  it('is expanded in options that take a file or folder, but not in a search', async () => {
    const { values } = await expand('audit cluster-a --cache=~ --rules ~/r -o ~/o --where ~/w');
    assert.deepEqual(values, {
      cache: homedir(),
      rules: atHome('r'),
      output: atHome('o'),
      where: '~/w',
    });
  });

  it('stays in other names, and in the words of explain', async () => {
    assert.deepEqual((await expand('decode ~bob/a ./~/a a~')).operands, ['~bob/a', './~/a', 'a~']);
    assert.deepEqual((await expand('explain ~ ~/a')).operands, ['~', '~/a']);
  });

  it('is expanded before a backslash only on Windows', async () => {
    assert.deepEqual((await expand('decode ~\\a', 'win32')).operands, [atHome('a')]);
    assert.deepEqual((await expand('decode ~\\a')).operands, ['~\\a']);
  });

  it('stays if the working folder has an entry of that name', async () => {
    const folder = await temporaryFolder('cloudhsm-tilde');
    const before = process.cwd();
    try {
      await mkdir(path.join(folder.path, '~'));
      process.chdir(folder.path);
      assert.equal((await expand('audit cluster-a --cache ~/hsm')).values.cache, '~/hsm');
    } finally {
      process.chdir(before);
      await folder.remove();
    }
  });
});
