import assert from 'node:assert/strict';
import { execFile, spawnSync } from 'node:child_process';
import { promisify } from 'node:util';
import { cliCommands } from '../../../../src/cli/commands';
import { runCommand } from '../fakeIo';
import { skip, skipOnWindows } from '../../../host/skips';

/** Runs a shell and returns its completions for the last word. */
type Completer = (script: string, ...args: readonly string[]) => Promise<readonly string[]>;

async function output(program: string, ...args: readonly string[]): Promise<readonly string[]> {
  const { stdout } = await promisify(execFile)(program, args);
  return stdout.split(/\r?\n/).filter(Boolean);
}

const shells: Readonly<Record<string, Completer>> = {
  bash: (script, ...args) =>
    output(
      'bash',
      '-c',
      `${script}\nCOMP_WORDS=("$@") COMP_CWORD=$(($# - 1)); _cloudhsm_logs; printf '%s\\n' "\${COMPREPLY[@]}"`,
      'bash',
      ...args,
    ),
  // zsh only completes in its line editor, so print the candidates instead.
  zsh: (script, ...args) =>
    output(
      'zsh',
      '-f',
      '-c',
      `compdef() { }; compset() { return 1 }; _files() { print -l $PREFIX*(N) }; _describe() { print -rl -- \${found%%:*} }
${script}
words=("$@") CURRENT=$# PREFIX=\${@[-1]}; _cloudhsm_logs`,
      'zsh',
      ...args,
    ),
  fish: async (script, ...args) =>
    (await output('fish', '--no-config', '-c', `${script}\ncomplete -C '${args.join(' ')}'`)).map(
      (line) => line.split('\t')[0] ?? '',
    ),
};

describe('shell completion', () => {
  it('loads with the line in its help even in macOS’s bash, which cannot source a pipe', async function () {
    skipOnWindows(this, 'shell');
    const help = cliCommands.find(({ name }) => name === 'completion')?.about() ?? '';
    const [, line] = /\.bashrc:\n(.*)/.exec(help) ?? [];
    const { stdout: script } = await runCommand(['completion', 'bash'], {});
    const shell = `source() { :; }; cloudhsm-logs() { echo "$0"; }; ${line}; complete -p`;
    assert.match((await output('bash', '-c', shell, script)).join(), / cloudhsm-logs$/);
  });

  for (const [shell, complete] of Object.entries(shells)) {
    it(`offers commands, options and their values in ${shell}`, async function () {
      skipOnWindows(this, 'shell');
      if (spawnSync(shell, ['--version']).status !== 0) skip(this, `${shell} is not installed`);
      const { stdout: script } = await runCommand(['completion', shell], {});
      const completionsFor = async (...args: readonly string[]) =>
        (await complete(script, 'cloudhsm-logs', ...args))
          .filter((word) => word.startsWith(args.at(-1) ?? ''))
          .toSorted();
      assert.deepEqual(await completionsFor(''), cliCommands.map(({ name }) => name).toSorted());
      assert.deepEqual(await completionsFor('decode', '--format', ''), ['csv', 'ndjson', 'table']);
      assert.deepEqual(await completionsFor('search', 'cluster-a', '--ex'), ['--exit-code']);
      assert.deepEqual(await completionsFor('query', '--query', 'key-'), [
        'key-exports',
        'key-history',
      ]);
      assert.deepEqual(await completionsFor('decode', '--columns', 'se'), ['sequence', 'session']);
      // The stand-in for zsh's `_describe` cuts a word at its escaped colon.
      const colon = shell === 'zsh' ? '\\' : ':';
      assert.deepEqual(await completionsFor('decode', '--where', 'wh'), [
        `what${colon}`,
        `who${colon}`,
      ]);
      // zsh's line editor removes the start of a list, and bash falls back to files by itself.
      if (shell !== 'zsh')
        assert.deepEqual(await completionsFor('decode', '--columns', 'time,ou'), ['time,outcome']);
      if (shell !== 'bash')
        assert.deepEqual(
          (await completionsFor('audit', '--rules', __filename.slice(0, -1)))[0],
          __filename,
        );
      if (shell !== 'bash') {
        const [folder = ''] = await completionsFor('audit', '--cache', __dirname.slice(0, -1));
        assert.equal(folder.replace(/\/$/, ''), __dirname);
      }
      assert.ok((await completionsFor('completion', '')).includes('powershell'));
    });
  }

  it('lists every command, option and value in the PowerShell script, with balanced quotes', async () => {
    const { stdout: script } = await runCommand(['completion', 'powershell'], {});
    for (const { name, options } of cliCommands) {
      const commandEntry = script.split('\n').find((line) => line.includes(`'${name} *'`)) ?? '';
      for (const option of Object.keys(options))
        assert.ok(commandEntry.includes(`'--${option}'`), commandEntry);
    }
    assert.match(script, /'decode --format' \{ found 'table' '[^']+'; found 'ndjson' /);
    for (const line of script.split('\n')) assert.equal(line.split("'").length % 2, 1, line);
  });
});
