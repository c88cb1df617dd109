import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import * as path from 'node:path';
import { PassThrough } from 'node:stream';
import { gzipSync } from 'node:zlib';
import type { Context } from 'mocha';
import { openLog } from '../../../../src/sources/files/openLog';
import { auditLogText } from '../../../bench/fixtures/auditLog';
import { takeLines } from '../../../bench/fixtures/clientLog';
import { clientLogLines } from '../../../fixtures/clientLines';
import { useOpenFiles } from '../../../fixtures/openFiles';
import { skip, skipOnWindows } from '../../../host/skips';
import { temporaryFolder, type TemporaryFolder } from '../../../host/temporaryFolder';
import { until } from '../../../host/until';
import { runOnDisk } from '../fakeIo';

describe('a command that stops reading early', () => {
  const listOpenFiles = useOpenFiles();
  let folder: TemporaryFolder;
  let stopWriter: (() => void) | undefined;
  /** Several times what is read in one step. */
  let log: string;
  before(() => (log = auditLogText(14_000, 1)));
  beforeEach(async () => (folder = await temporaryFolder('closed')));
  afterEach(() => {
    stopWriter?.();
    return folder.remove();
  });

  function write(name: string, content: string | Uint8Array): string {
    const file = path.join(folder.path, name);
    mkdirSync(path.dirname(file), { recursive: true });
    writeFileSync(file, content);
    return file;
  }

  /** Returns a named pipe that delivers a text, and then stays silent until the test ends. */
  function createPipe(context: Context, content: string): string {
    skipOnWindows(context, 'shell');
    if (process.platform !== 'linux') skip(context, 'only Linux can close a silent named pipe');
    const pipe = path.join(folder.path, 'pipe');
    execFileSync('mkfifo', [pipe]);
    const script = 'exec cat "$0" - > "$1"';
    const writer = spawn('sh', ['-c', script, write('piped', content), pipe]);
    stopWriter = () => writer.kill();
    return pipe;
  }

  const forms: Record<string, () => string | Uint8Array> = {
    'raw logs': () => log,
    'compressed logs': () => gzipSync(log, { level: 0 }),
    'logs in UTF-16': () => Buffer.from(`\ufeff${log}`, 'utf16le'),
    'exports in JSON': () =>
      JSON.stringify({ events: log.split('\n\n').map((message) => ({ timestamp: 1, message })) }),
    'client logs': () => takeLines(clientLogLines(1), 3 << 20).join('\n'),
  };
  for (const [title, create] of Object.entries(forms)) {
    it(`closes the ${title} that it merges up to --limit @slow`, async () => {
      const content = create();
      const files = ['a', 'b'].map((name) => write(name, content));
      const { code, stdout } = await runOnDisk([
        'decode',
        '--format=ndjson',
        '--limit=9',
        ...files,
      ]);
      assert.deepEqual([code, stdout.split('\n').length - 1], [0, 9]);
      assert.deepEqual(listOpenFiles(), []);
    });
  }

  it('closes a named pipe that has fallen silent @slow', async function () {
    const pipe = createPipe(this, auditLogText(20, 1));
    assert.equal((await runOnDisk(['decode', '--limit=1', pipe])).code, 0);
    await until('the pipe is closed', () => listOpenFiles().length === 0);
  });

  it('closes a named pipe that it refuses @slow', async function () {
    const pipe = createPipe(this, `{"format":"cloudhsm-checkpoint/1",${' '.repeat(1 << 20)}`);
    assert.match((await runOnDisk(['summary', pipe])).stderr, /it is a checkpoint/);
    await until('the pipe is closed', () => listOpenFiles().length === 0);
  });

  it('closes a named pipe that it has read ahead @slow', async function () {
    const pipe = createPipe(this, log);
    // For a log that is still written, the first pass ends after one batch.
    const nowMs = () => Number(/usecs:(\d+)/.exec(log)?.[1]) / 1000 + 60_000;
    assert.equal((await runOnDisk(['decode', '--since=1h', '--limit=1', pipe], nowMs)).code, 0);
    await until('the pipe is closed', () => listOpenFiles().length === 0);
  });

  it('ends at --limit although standard input has fallen silent', async () => {
    const standardInput = new PassThrough();
    standardInput.write(auditLogText(5, 1));
    const { code } = await runOnDisk(['decode', '--format=ndjson', '--limit=7', '-'], undefined, {
      open: (file) =>
        openLog(file, { standardInput }).finally(() => standardInput.write(auditLogText(5, 2))),
    });
    assert.equal(code, 0);
  });

  it('closes a file whose form cannot be detected because of an error', async () => {
    const isOtherLog = (): boolean => assert.fail('no memory');
    await assert.rejects(openLog(write('a', log), { isOtherLog }), /no memory/);
    assert.deepEqual(listOpenFiles(), []);
  });
});
