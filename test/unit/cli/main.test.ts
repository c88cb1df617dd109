import assert from 'node:assert/strict';
import { execFile, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { chmod, mkdir, writeFile } from 'node:fs/promises';
import * as path from 'node:path';
import { text } from 'node:stream/consumers';
import { promisify } from 'node:util';
import { temporaryFolder, type TemporaryFolder } from '../../host/temporaryFolder';
import { skip, skipOnWindows } from '../../host/skips';
import { program } from './program';

const event = (sequence: number, opcode: string) =>
  `Time: 03/12/26 03:12:07.140812, usecs:1773285127140812\nSequence No : 0x${sequence.toString(16)}\nOpcode : ${opcode} (0xd)\n\n`;

function start(...args: string[]) {
  return spawn(process.execPath, [program, ...args], { stdio: 'pipe' });
}

async function run(input: string, ...args: string[]) {
  const child = start(...args);
  child.stdin.end(input);
  const [stdout, stderr] = await Promise.all([
    text(child.stdout),
    text(child.stderr),
    once(child, 'close'),
  ]);
  return { stdout, stderr, code: child.exitCode };
}

describe('the command as a process', () => {
  let folder: TemporaryFolder;
  before(async () => (folder = await temporaryFolder('cloudhsm-cli')));
  after(() => folder.remove());

  it("refuses a Node.js that is older than any editor's, and runs on an editor's @slow", () => {
    const runOn = (version: string) => {
      const preload = `data:text/javascript,Object.defineProperty(process.versions,'node',{value:'${version}'})`;
      const args = ['--import', preload, program, '--version'];
      return spawnSync(process.execPath, args, { encoding: 'utf8' });
    };
    const { status, stderr } = runOn('20.20.2');
    assert.match(stderr, /^cloudhsm-logs: Node\.js 26 or newer is needed, but .+ is 20\.20\.2\./);
    const others = ['22.16.0', '22.17.0', '24.3.0'].map((version) => runOn(version).status);
    assert.deepEqual([status, ...others], [2, 2, 0, 0]);
  });

  it('reads a pipe if no file is named, but fails if that is empty @slow', async () => {
    const log = Array.from({ length: 2000 }, (_, index) => event(index, 'CN_LOGIN')).join('');
    const [piped, empty] = await Promise.all([run(log, 'summary'), run('', 'summary')]);
    assert.match(piped.stdout, /\b2,?000\b/);
    assert.deepEqual([piped.code, empty.code, empty.stdout], [0, 2, '']);
    assert.match(empty.stderr, /specify a file/);
  });

  for (const format of ['table', 'ndjson', 'csv']) {
    it(`exits quietly if the pipe that reads ${format} is closed early @slow`, async () => {
      const file = path.join(folder.path, 'long.log');
      const events = Array.from({ length: 5000 }, (_, index) => event(index, 'CN_LOGIN'));
      await writeFile(file, events.join(''));
      const child = start('decode', '--format', format, file);
      const stderr = text(child.stderr);
      const closed = once(child, 'close');
      child.stdout.once('data', () => child.stdout.destroy());
      const [code, signal] = (await closed) as unknown[];
      assert.deepEqual([code, signal, await stderr], [0, null, '']);
    });
  }

  it('decodes standard input, and escapes its control characters @slow', async () => {
    const input = event(1, 'CN_\u001b]0;x\u0007\u009b31m\u202e');
    const { stdout, stderr, code } = await run(input, 'decode', '-');
    assert.deepEqual([code, stderr], [0, '']);
    assert.match(stdout, /CN_/);
    // oxlint-disable-next-line no-control-regex -- they are what it looks for
    assert.doesNotMatch(stdout, /[\u0000-\u0009\u000b-\u001f\u007f-\u009f\u202e]/);
  });

  it('prints an event as soon as the next one comes through the pipe @slow', async () => {
    const child = start('decode', '--format', 'ndjson', '-');
    const lines: string[] = [];
    child.stdout.on('data', (chunk: Buffer) => lines.push(chunk.toString()));
    child.stdin.write(event(1, 'CN_LOGIN') + event(2, 'CN_LOGIN'));
    await once(child.stdout, 'data');
    assert.match(lines.join(''), /^[^\n]*"sequence":"0x1"[^\n]*\n$/);
    child.stdin.end();
    await once(child, 'close');
    assert.match(lines.join(''), /"0x2"[^\n]*\n$/);
  });

  it('decodes and merges the files of a folder and its subfolders @slow', async () => {
    const inner = path.join(folder.path, 'logs', 'inner');
    await mkdir(inner, { recursive: true });
    await writeFile(path.join(folder.path, 'logs', 'hsm-aaaaaaaaaaa.log'), event(5, 'CN_LOGIN'));
    await writeFile(path.join(inner, 'hsm-bbbbbbbbbbb.log'), event(4, 'CN_LOGIN') + event(3, 'X'));
    const { stdout, code } = await run('', 'decode', path.join(folder.path, 'logs'));
    assert.equal(code, 0);
    assert.match(stdout, /hsm-a[^]*0x5[^]*hsm-b[^]*0x3[^]*0x4/);
  });

  it('reads a file once if it is named twice, and says so @slow', async () => {
    const logs = path.join(folder.path, 'twice');
    await mkdir(logs);
    await writeFile(path.join(logs, 'hsm-aaaaaaaaaaa.log'), event(5, 'CN_LOGIN'));
    const again = `${logs}/./hsm-aaaaaaaaaaa.log`;
    const { stdout, stderr, code } = await run('', 'decode', '--format', 'ndjson', logs, again);
    assert.deepEqual([code, stdout.split('\n').length - 1], [0, 1]);
    assert.match(stderr, /^[^\n]*aaa\.log: this file is named twice; it is read once\.\n$/);
  });

  it('reads a pipe that is given by its path @slow', async function () {
    skipOnWindows(this, 'shell');
    const file = path.join(folder.path, 'piped.log');
    await writeFile(file, event(1, 'CN_LOGIN') + event(2, 'CN_LOGIN'));
    const shell = (args: string) =>
      promisify(execFile)('sh', [
        '-c',
        `cat '${file}' | '${process.execPath}' '${program}' ${args}`,
      ]);
    const { stdout } = await shell('decode --format ndjson /dev/stdin');
    assert.equal(stdout.trim().split('\n').length, 2);
    const merged = await shell(`decode --format ndjson /dev/stdin '${file}'`);
    assert.equal(merged.stdout.trim().split('\n').length, 4);
    assert.match((await shell('summary /dev/stdin')).stdout, /^Events +2 /);
  });

  it('reports a folder that it has no permission to list, and reads the other inputs', async function () {
    skipOnWindows(this, 'permissions');
    if (process.getuid?.() === 0) skip(this, 'root may list any folder');
    const closed = path.join(folder.path, 'closed');
    const open = path.join(folder.path, 'open.log');
    await mkdir(closed);
    await writeFile(open, event(1, 'CN_LOGIN'));
    await chmod(closed, 0);
    const { stdout, stderr, code } = await run('', 'decode', closed, open);
    await chmod(closed, 0o700);
    assert.equal(code, 2);
    assert.match(stderr, /closed: permission denied\. Grant read access/);
    assert.match(stdout, /CN_LOGIN/);
  });

  it('reads events that have the prefix of aws logs tail, each with its own stream @slow', async () => {
    const prefixedEvents = [1, 2, 3].map(
      (sequence) =>
        `2026-03-12T03:12:0${sequence}.000000+00:00 hsm-aaaaaaaaaa${sequence % 2} ${event(sequence, 'CN_LOGIN')}`,
    );
    const file = path.join(folder.path, 'tailed.txt');
    await writeFile(file, prefixedEvents.join(''));
    for (const [name, input] of [
      [file, ''],
      ['-', prefixedEvents.join('')],
    ] as const) {
      const { stdout, code } = await run(input, 'decode', '--format', 'ndjson', name);
      const lines = stdout.trim().split('\n');
      assert.equal(code, 0);
      assert.deepEqual(
        lines.map((line) => /"stream":"([^"]+)".*"sequence":"([^"]+)"/.exec(line)?.slice(1)),
        [
          ['hsm-aaaaaaaaaa1', '0x1'],
          ['hsm-aaaaaaaaaa0', '0x2'],
          ['hsm-aaaaaaaaaa1', '0x3'],
        ],
      );
    }
    const { stdout } = await run('', 'check', '--format', 'json', file);
    // One stream lacks 0x2; the other lacks only its beginning.
    assert.equal(stdout.split('"code":"sequence-gap"').length, 2);
    assert.match(stdout, /"code":"sequence-gap"[^\n]*"stream":"hsm-aaaaaaaaaa1"[^\n]*"line":9,/);
  });

  it('reports a missing file and an empty folder in plain words @slow', async () => {
    const missing = path.join(folder.path, 'missing\u001b[2J.log');
    const empty = path.join(folder.path, 'empty');
    await mkdir(empty);
    const { stdout, stderr, code } = await run('', 'decode', missing, empty);
    assert.deepEqual([code, stdout], [2, '']);
    assert.match(stderr, /missing\\u001b\[2J\.log: there is no such file\./);
    assert.match(stderr, /: this folder contains no supported files\. [^\n]+\n$/);
    assert.doesNotMatch(stderr, /ENOENT|EISDIR|\bat /);
  });

  it('exits with 1 without audit events, with 0 for --version and with 2 for an unknown command @slow', async () => {
    const nothing = await run('hello\n', 'summary', '-');
    assert.equal(nothing.code, 1);
    assert.match(nothing.stderr, /^cloudhsm-logs: standard input: there are no audit events/);
    const { stdout, code } = await run('', '--version');
    assert.match(`${code} ${stdout}`, /^0 cloudhsm-logs \d+\.\d+\.\d+\n$/);
    const wrong = await run('', 'encode');
    assert.deepEqual([wrong.code, wrong.stdout], [2, '']);
    assert.match(
      wrong.stderr,
      /^cloudhsm-logs: there is no command "encode"\. Did you mean "decode"\?\nRun /,
    );
  });

  it('exits from check with 0 for a clean log, 1 for findings and 2 for a missing file @slow', async () => {
    const completeEvent = (sequence: number) =>
      `${event(sequence, 'CN_LOGIN').trimEnd()}\nReboot counter : 0x1\nCommand Type(hex) : CN_MGMT_CMD (0x0)\nSession Handle : 0x1\nResponse : 0:HSM Return: SUCCESS\nLog type : MINIMAL_LOG_ENTRY (0)\n\n`;
    assert.equal((await run(completeEvent(0) + completeEvent(1), 'check', '-')).code, 0);
    const withGap = await run(completeEvent(0) + completeEvent(3), 'check', '-');
    assert.equal(withGap.code, 1);
    assert.match(withGap.stdout, /^standard input:10 \(0x3\): warning: .*\[sequence-gap\]/);
    assert.equal((await run('', 'check', path.join(folder.path, 'none'))).code, 2);
  });
});
