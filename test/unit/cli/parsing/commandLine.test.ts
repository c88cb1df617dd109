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

const parse = (...args: string[]) => parseCommandLine(args, [print]);

function parseArgs(...args: string[]) {
  const line = parse(...args);
  assert.equal(line.kind, 'run');
  return line.args;
}

function errorFor(...args: string[]): string {
  const line = parse(...args);
  assert.equal(line.kind, 'mistake');
  return line.message;
}

describe('the command line', () => {
  it('takes the files after a command in order, and options in any position', () => {
    assert.deepEqual(parseArgs('print', 'b.log', '--format', 'short', '-', '-f', 'a.log'), {
      values: { format: 'short', fast: true },
      operands: ['b.log', '-', 'a.log'],
    });
    assert.deepEqual(parseArgs('print', '--format=long', 'a').values, { format: 'long' });
  });

  it('treats everything after -- as a file', () => {
    assert.deepEqual(parseArgs('print', '--', '-x.log', '--help').operands, ['-x.log', '--help']);
  });

  it('prints help on request, and when given no arguments', () => {
    for (const args of [[], ['help'], ['-h'], ['--help']]) {
      assert.deepEqual(parse(...args), { kind: 'help', text: formatUsage([print]) });
    }
    for (const args of [
      ['print', '--help'],
      ['print', 'a.log', '-h'],
      ['help', 'print'],
    ]) {
      assert.deepEqual(parse(...args), { kind: 'help', text: formatCommandHelp(print) });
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

  it('has the exit codes of every command documented in docs/output.md', () => {
    const page = readFileSync('docs/output.md', 'utf8').replaceAll(/ +/g, ' ').split('\n');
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
    assert.equal(errorFor('encode', 'a.log'), 'there is no command "encode"');
    assert.equal(errorFor('help', 'encode'), 'there is no command "encode"');
    assert.equal(errorFor('print', '--slow', 'a.log'), 'print: there is no option "--slow"');
    assert.equal(errorFor('--slow'), 'the command comes first, not "--slow"');
    assert.equal(
      errorFor('print', '-hash.log'),
      'print: there is no option "-hash.log"; a file whose name begins with - goes after --',
    );
    for (const file of ['a.log', '/tmp/a', '-']) {
      const message = `the command comes first: cloudhsm-logs decode "${file}"`;
      assert.equal(errorFor(file), message);
    }
    assert.equal(errorFor('print', 'a', '--__proto__'), 'print: there is no option "--__proto__"');
  });

  it('suggests the command or option that was probably meant', () => {
    const suggestionFor = (...args: string[]) => {
      const line = parseCommandLine(args, cliCommands);
      assert.equal(line.kind, 'mistake');
      return /\. Did you mean "(.*)"\?$/.exec(line.message)?.[1];
    };
    assert.equal(suggestionFor('audti'), 'audit');
    assert.equal(suggestionFor('help', 'sum'), 'summary');
    assert.equal(suggestionFor('version'), '--version');
    assert.equal(suggestionFor('--hlep'), '--help');
    assert.equal(suggestionFor('audit', '--failon', 'high'), '--fail-on');
    assert.equal(suggestionFor('audit', '-sample'), '--sample');
    assert.equal(suggestionFor('decode', 'a.log', '--csv'), '--format csv');
    assert.equal(suggestionFor('frobnicate'), undefined);
    assert.equal(suggestionFor('decode', 'a.log', '--x'), undefined);
  });

  it('accepts --version with or without a command', () => {
    for (const args of [['--version'], ['print', '--version']]) {
      assert.deepEqual(parse(...args), { kind: 'version' });
    }
  });

  it('says what is wrong with the value of an option', () => {
    assert.equal(
      errorFor('print', 'a', '--format', 'xml'),
      'print: --format cannot be "xml"; it is one of: long, short',
    );
    assert.equal(errorFor('print', 'a', '--name'), 'print: --name needs a value');
    assert.equal(errorFor('print', 'a', '--fast=yes'), 'print: --fast takes no value');
    assert.equal(
      errorFor('print', 'a', '--name', 'b', '--name=c'),
      'print: --name takes one value, and has two: "b" and "c"',
    );
    assert.deepEqual(parseArgs('print', 'a', '--name', 'b', '--name=b').values, { name: 'b' });
    const overridden = parseArgs('print', 'a', '--format', 'long', '--format', 'short');
    assert.deepEqual(overridden.values, { format: 'short' });
  });

  it('escapes terminal control characters in an argument', () => {
    assert.equal(errorFor('\u001b[2J\u202ex'), String.raw`there is no command "\u001b[2J\u202ex"`);
    assert.equal(
      errorFor('print', '-\u009b1m'),
      String.raw`print: there is no option "-\u009b1m"; a file whose name begins with - goes after --`,
    );
  });

  it('requires a file, and accepts standard input only once', () => {
    assert.equal(errorFor('print'), 'print: specify a file');
    assert.equal(errorFor('print', '--'), 'print: specify a file');
    assert.equal(errorFor('print', '-', 'a', '-'), 'print: standard input can be read only once');
  });
});
