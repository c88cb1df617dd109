import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { devNull } from 'node:os';
import * as path from 'node:path';
import { auditLogText } from '../../../bench/fixtures/auditLog';
import { sampleEvents } from '../../../fixtures/containers/storedEvents';
import { supervisedVariable } from '../../../../src/cli/process/tightLimits';
import { skip } from '../../../host/skips';
import { program } from '../program';

const sampleLog = path.join(
  __dirname,
  '../../../../../sample/cluster-sampledemo2/hsm-a4tzqk7wnme.log.gz',
);

describe('a command that runs out of memory', () => {
  it('exits with 2 and says how to raise the limit @slow', () => {
    const records = sampleEvents()
      .map((event) => `${JSON.stringify(event)}\n`)
      .join('');
    const { status, stderr } = spawnSync(
      process.execPath,
      ['--max-old-space-size=20', program, 'check', '-'],
      { input: records.repeat(60_000_000 / records.length), encoding: 'utf8' },
    );
    assert.match(stderr, /^cloudhsm-logs: these logs need more than the 20 MB .*-size=40\.\n$/);
    assert.equal(status, 2);
  });
});

describe('a pipe with more text than the heap holds @slow', () => {
  const events = 150_000;
  let input: string;

  before(() => {
    const messages = auditLogText(events, 3).trimEnd().split('\n\n');
    input = messages.map((message) => `${JSON.stringify({ timestamp: 1, message })}\n`).join('');
  });

  const run = (...args: readonly string[]): string =>
    spawnSync(process.execPath, ['--max-old-space-size=80', program, ...args], {
      input,
      encoding: 'utf8',
    }).stdout;

  it('is checked', () => {
    assert.match(run('check', '--format', 'json', '-'), new RegExp(`^{"v":1,"events":${events},`));
  });

  it('is merged with another file', () => {
    assert.match(run('decode', '--format', 'ndjson', '--limit', '1', '-', devNull), /^{"v":1,/);
  });
});

describe('a command under a limit @slow', () => {
  const inShell = (script: string) =>
    spawnSync('bash', ['-c', script, process.execPath, program, sampleLog], { encoding: 'utf8' });
  const run = (...args: readonly string[]) =>
    spawnSync(process.execPath, args, { encoding: 'utf8' });

  it('reads a log, even from a named pipe, where virtual memory is limited', function () {
    if (process.platform !== 'linux') skip(this, 'only Linux enforces ulimit -v');
    const { stdout, stderr, status } = inShell(
      'ulimit -v 8000000; "$0" "$1" summary <(gzip -dc "$2")',
    );
    assert.deepEqual([status, stderr], [0, '']);
    assert.match(stdout, /CN_LOGIN/);
  });

  it('prints a plain message even if Node.js aborts', () => {
    // Fills the heap in one step, as a large table does, where nothing can check the memory.
    const fill = `process.env.${supervisedVariable} && (process.stdout.write = () => { for (const all = []; ; ) all.push({}); })`;
    const preload = `data:text/javascript,${fill}`;
    const { stderr, status } = run(
      ...['--max-old-space-size=32', '--import', preload, program, 'state', '--sample'],
    );
    assert.match(
      stderr,
      /^.*: this list matches .*\ncloudhsm-logs: these logs need more than the 32 MB .*-size=64\.\n$/,
    );
    assert.equal(status, 2);
  });

  it('names the limit of the system if Node.js aborts without a report', function () {
    if (process.platform !== 'linux') skip(this, 'only Linux enforces these limits');
    const abort = `data:text/javascript,process.env.${supervisedVariable} && process.kill(process.pid, 6)`;
    for (const limit of ['ulimit -d 1500000', 'ulimit -v 8000000']) {
      const { stderr, status } = inShell(
        `ulimit -c 0; ${limit}; "$0" --import '${abort}' "$1" summary "$2"`,
      );
      assert.match(stderr, new RegExp(`^cloudhsm-logs: these logs need more .*“${limit}”.*\n$`));
      assert.equal(status, 2);
    }
  });

  it('accepts a search of 10,000 terms', function () {
    if (process.platform === 'win32') skip(this, 'a command line has at most 32,767 characters');
    const where = Array.from({ length: 10_000 }, (_, index) => `-key:${index + 9e5}`).join(' ');
    const count = (...args: readonly string[]): number =>
      run(program, 'decode', '--sample', '--format', 'ndjson', ...args).stdout.split('\n').length;
    assert.equal(
      count('--where', `opcode:CN_WRAP_KEY ${where}`),
      count('--where', 'opcode:CN_WRAP_KEY'),
    );
  });
});
