import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import type { CliCommand } from '../../../../src/cli/command';
import { parseCommandLine } from '../../../../src/cli/parsing/commandLine';
import { cliCommands } from '../../../../src/cli/commands';
import { validateFiles } from '../../../../src/cli/options/inputOptions';
import { formatCommandHelp, formatUsage } from '../../../../src/cli/parsing/help';

const print: CliCommand = {
  name: 'print',
  options: {
    format: { choices: () => ({ long: 'all of it', short: 'a part' }) },
    name: { value: 'NAME', about: () => 'how it is called', selects: true },
    fast: { about: () => 'soon', short: 'f' },
  },
  example: 'a.log',
  summary: () => 'prints it',
  about: () => 'Prints it.',
  exits: () => ['printed', 'not all', 'wrong'],
  validate: validateFiles,
  run: () => Promise.resolve(0),
};

const parsed = (...words: string[]) => parseCommandLine(words, [print]);

function asked(...words: string[]) {
  const line = parsed(...words);
  assert.equal(line.kind, 'run');
  return line.args;
}

function mistake(...words: string[]): string {
  const line = parsed(...words);
  assert.equal(line.kind, 'mistake');
  return line.message;
}

describe('the command line', () => {
  it('takes the files after a command in order, and options in any position', () => {
    assert.deepEqual(asked('print', 'b.log', '--format', 'short', '-', '-f', 'a.log'), {
      values: { format: 'short', fast: true },
      operands: ['b.log', '-', 'a.log'],
    });
    assert.deepEqual(asked('print', '--format=long', 'a').values, { format: 'long' });
  });

  it('treats everything after -- as a file', () => {
    assert.deepEqual(asked('print', '--', '-x.log', '--help').operands, ['-x.log', '--help']);
  });

  it('prints help on request, and when given no arguments', () => {
    for (const words of [[], ['help'], ['-h'], ['--help']]) {
      assert.deepEqual(parsed(...words), { kind: 'help', text: formatUsage([print]) });
    }
    for (const words of [
      ['print', '--help'],
      ['print', 'a.log', '-h'],
      ['help', 'print'],
    ]) {
      assert.deepEqual(parsed(...words), { kind: 'help', text: formatCommandHelp(print) });
    }
    assert.match(formatUsage([print]), / {2}print {2}prints it\n/);
  });

  it('lists the options and exit codes of every command in its help', () => {
    for (const command of cliCommands) {
      const help = formatCommandHelp(command);
      assert.match(
        help,
        new RegExp(`^usage: cloudhsm-logs ${command.name} [^]*\nExit codes:\n {2}0 [^]*\\n$`),
      );
      for (const option of Object.keys(command.options)) assert.ok(help.includes(`--${option}`));
      for (const line of help.split('\n')) assert.ok(line.length <= 80, line);
    }
  });

  it('has the exit codes of every command documented in docs/command-line.md', () => {
    const page = readFileSync('docs/command-line.md', 'utf8').replaceAll(/ +/g, ' ').split('\n');
    for (const command of cliCommands) {
      const row = page.find((line) => line.endsWith(`| ${command.exits().join(' | ')} |`));
      const items = command.exits().map((when, code) => `- ${code} if ${when}`);
      const list = `\`${command.name}\` exits with:\n\n${items.join(';\n')}.`;
      assert.ok(
        row?.includes(`\`${command.name}\``) ?? page.join('\n').includes(list),
        command.name,
      );
    }
  });

  it('names the unknown command or option', () => {
    assert.equal(mistake('encode', 'a.log'), 'there is no command "encode"');
    assert.equal(mistake('help', 'encode'), 'there is no command "encode"');
    assert.equal(mistake('print', '--slow', 'a.log'), 'print: there is no option "--slow"');
    assert.equal(mistake('--slow'), 'the command comes first, not "--slow"');
    assert.equal(
      mistake('print', '-hash.log'),
      'print: there is no option "-hash.log"; a file whose name begins with - goes after --',
    );
    for (const file of ['a.log', '/tmp/a', '-']) {
      const message = `the command comes first: cloudhsm-logs decode "${file}"`;
      assert.equal(mistake(file), message);
    }
    assert.equal(mistake('print', 'a', '--__proto__'), 'print: there is no option "--__proto__"');
  });

  it('suggests the command or option that was probably meant', () => {
    const meant = (...words: string[]) => {
      const line = parseCommandLine(words, cliCommands);
      assert.equal(line.kind, 'mistake');
      return /\. Did you mean "(.*)"\?$/.exec(line.message)?.[1];
    };
    assert.equal(meant('audti'), 'audit');
    assert.equal(meant('help', 'sum'), 'summary');
    assert.equal(meant('version'), '--version');
    assert.equal(meant('--hlep'), '--help');
    assert.equal(meant('audit', '--failon', 'high'), '--fail-on');
    assert.equal(meant('audit', '-sample'), '--sample');
    assert.equal(meant('decode', 'a.log', '--csv'), '--format csv');
    assert.equal(meant('frobnicate'), undefined);
    assert.equal(meant('decode', 'a.log', '--x'), undefined);
  });

  it('accepts --version with or without a command', () => {
    for (const words of [['--version'], ['print', '--version']]) {
      assert.deepEqual(parsed(...words), { kind: 'version' });
    }
  });

  it('says what is wrong with the value of an option', () => {
    assert.equal(
      mistake('print', 'a', '--format', 'xml'),
      'print: --format cannot be "xml"; it is one of: long, short',
    );
    assert.equal(mistake('print', 'a', '--name'), 'print: --name needs a value');
    assert.equal(mistake('print', 'a', '--fast=yes'), 'print: --fast takes no value');
    assert.equal(
      mistake('print', 'a', '--name', 'b', '--name=c'),
      'print: --name takes one value, and has two: "b" and "c"',
    );
    assert.deepEqual(asked('print', 'a', '--name', 'b', '--name=b').values, { name: 'b' });
    const overridden = asked('print', 'a', '--format', 'long', '--format', 'short');
    assert.deepEqual(overridden.values, { format: 'short' });
  });

  it('escapes terminal control characters in an argument', () => {
    assert.equal(mistake('\u001b[2J\u202ex'), String.raw`there is no command "\u001b[2J\u202ex"`);
    assert.equal(
      mistake('print', '-\u009b1m'),
      String.raw`print: there is no option "-\u009b1m"; a file whose name begins with - goes after --`,
    );
  });

  it('requires a file, and accepts standard input only once', () => {
    assert.equal(mistake('print'), 'print: specify a file');
    assert.equal(mistake('print', '--'), 'print: specify a file');
    assert.equal(mistake('print', '-', 'a', '-'), 'print: standard input can be read only once');
  });
});
