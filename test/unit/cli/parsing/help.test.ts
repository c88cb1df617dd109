import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { Readable } from 'node:stream';
import { createNodeDisk } from '../../../../src/answers/input/disk';
import { cliCommands } from '../../../../src/cli/commands';
import { formatCommandHelp, formatUsage } from '../../../../src/cli/parsing/help';
import type { Io } from '../../../../src/cli/io';
import { runProgram } from '../../../../src/cli/program';
import { type Endpoint, startEndpoint } from '../../../endpoint/server';
import { eagerRates } from '../../../fixtures/eagerRates';
import { fillWithRecipes, readingTimeMs } from '../../../fixtures/manualScenes';
import { temporaryFolder, type TemporaryFolder } from '../../../host/temporaryFolder';
import { type AwsFiles, makeAwsFiles } from '../../sources/cloudwatch/awsFiles';
import { runOnDisk } from '../fakeIo';

const firstExamples = formatUsage(cliCommands)
  .split('\n')
  .slice(1, 4)
  .map((line) => line.trim().split('  ')[0] ?? '');

describe('the help', () => {
  it('begins with three examples', () => {
    assert.match(formatUsage(cliCommands), /^Examples:\n(?: {2}cloudhsm-logs .*\n){3}\n/);
  });

  it('lists each command once, under its task, in 80 columns', () => {
    const text = formatUsage(cliCommands);
    for (const { name } of cliCommands) assert.equal(text.split(`\n  ${name} `).length, 2, name);
    assert.match(text, /^Check integrity:\n {2}check .*\n {2}checkpoint .*\n {2}verify .*\n\n/m);
    assert.match(text, /^Set up:\n {2}mcp .*\n {2}completion .*\n\n/m);
    for (const line of text.split('\n')) assert.ok(line.length <= 80, line);
  });

  it('wraps to a narrow terminal, but keeps example commands on one line for copying @slow', async () => {
    const help = async (args: readonly string[], width: number): Promise<string> => {
      let text = '';
      const write = (more: string): Promise<void> => Promise.resolve(void (text += more));
      await runProgram(args, { width, write } as Io);
      return text;
    };
    const isCommand = (line: string): boolean =>
      /^ {2}\S+ /.test(line) && line.includes('cloudhsm-logs ');
    const helpRequests = [
      [],
      ['help', 'audit'],
      ...cliCommands.map(({ name }) => [name, '--help']),
    ];
    for (const args of helpRequests) {
      const wide = await help(args, 80);
      assert.equal(await help(args, 120), wide);
      for (const width of [50, 60, 79]) {
        const text = await help(args, width);
        assert.deepEqual(text.split(/\s+/), wide.split(/\s+/));
        for (const line of text.split('\n'))
          assert.ok(isCommand(line) ? wide.includes(line) : line.length <= width, line);
      }
    }
  });

  it('offers --since and --until for every command that reads events', () => {
    const lacking = cliCommands.filter(
      ({ options }) => !('since' in options && 'until' in options),
    );
    assert.deepEqual(lacking.map(({ name }) => name).sort(), [
      'clusters',
      'completion',
      'explain',
      'streams',
    ]);
  });

  it('lists the values of an option on one line, with the default first', () => {
    for (const command of cliCommands) {
      for (const [name, { choices, value, about }] of Object.entries(command.options)) {
        if (choices === undefined || value !== undefined) continue;
        assert.ok(
          formatCommandHelp(command).includes(`--${name} ${Object.keys(choices()).join('|')}`),
        );
        if (about === undefined && name !== 'format')
          assert.match(Object.values(choices())[0] ?? '', /\(the default\)/);
      }
    }
  });

  it('names the format that a command prints by default @slow', async () => {
    for (const line of [
      'decode',
      'summary',
      'count --by=hsm',
      'check',
      'state',
      'life --key=262155',
    ]) {
      const args = [...line.split(' '), '--sample'];
      const command = cliCommands.find(({ name }) => name === args[0]) ?? assert.fail(line);
      const [, format] = /--format \S+\s+default: (\w+)/.exec(formatCommandHelp(command)) ?? [];
      const withFormat = await runOnDisk([...args, `--format=${format}`]);
      assert.equal(withFormat.stdout, (await runOnDisk(args)).stdout, line);
    }
  });
});

/** An example may read the file that an earlier one wrote. */
describe('the examples of the help @slow', () => {
  const originalCwd = process.cwd();
  let awsFiles: AwsFiles;
  let endpoint: Endpoint;
  let folder: TemporaryFolder;

  before(async () => {
    awsFiles = await makeAwsFiles();
    endpoint = await startEndpoint();
    awsFiles.setEnvironment({
      AWS_ACCESS_KEY_ID: 'AKIAEXAMPLE',
      AWS_SECRET_ACCESS_KEY: 'secret',
      AWS_EC2_METADATA_DISABLED: 'true',
      AWS_REGION: 'us-east-1',
      AWS_ENDPOINT_URL: endpoint.url,
    });
    fillWithRecipes(endpoint, []);
    folder = await temporaryFolder('help');
    process.chdir(folder.path);
  });
  after(() => {
    process.chdir(originalCwd);
    return Promise.all([endpoint.stop(), folder.remove(), awsFiles.remove()]);
  });

  const commandExamples = cliCommands.map(
    (command) => /^Example:\n {2}(.*)/m.exec(formatCommandHelp(command))?.[1],
  );
  for (const example of [...firstExamples, ...commandExamples]) {
    it(`runs ${example}`, async () => {
      const line = example ?? '';
      const [, file] = line.split(' -o ');
      const [program, ...args] = Array.from(line.matchAll(/"([^"]*)"|\S+/g), (m) => m[1] ?? m[0]);
      assert.equal(program, 'cloudhsm-logs');
      const pieces: Buffer[] = [];
      let stderr = '';
      const ping = Buffer.from('{"jsonrpc":"2.0","id":1,"method":"ping"}\n');
      const code = await runProgram(args, {
        ...createNodeDisk({ standardInput: () => Readable.from([ping]) }),
        isTerminal: false,
        nowMs: () => readingTimeMs,
        rates: eagerRates(),
        write: (text) => Promise.resolve(void pieces.push(Buffer.from(text))),
        complain: (text) => (stderr += text),
        onInterrupt: () => () => undefined,
      });
      assert.equal(code, 0, stderr);
      assert.notEqual(file === undefined ? pieces.join('') : readFileSync(file, 'utf8'), '');
    });
  }
});
