import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import * as path from 'node:path';
import { mock } from 'node:test';
import v8 from 'node:v8';
import { readLogs } from '../../../../src/answers/loaders/fileReading';
import { ChangedFile, openBytes } from '../../../../src/sources/files/fileBytes';
import { asHumanError } from '../../../../src/sources/humanError';
import { auditLogText } from '../../../bench/fixtures/auditLog';
import { skip } from '../../../host/skips';
import { temporaryFolder, type TemporaryFolder } from '../../../host/temporaryFolder';

describe('reading files on a desktop', () => {
  const { signal } = new AbortController();
  let folder: TemporaryFolder;
  beforeEach(async () => (folder = await temporaryFolder('desktop')));
  afterEach(() => {
    mock.reset();
    return folder.remove();
  });

  function save(name: string, text: string): string {
    fs.writeFileSync(path.join(folder.path, name), text);
    return path.join(folder.path, name);
  }

  function dropFileIds(): void {
    for (const name of ['statSync', 'fstatSync'] as const) {
      const original = fs[name] as (...args: unknown[]) => { ino: unknown } | undefined;
      mock.method(fs, name, (...args: unknown[]) => {
        const stats = original(...args);
        return stats && Object.assign(stats, { ino: typeof stats.ino === 'bigint' ? 0n : 0 });
      });
    }
  }

  it('reads each file once on a drive without file ids', async () => {
    const first = save('a.log', auditLogText(3, 1));
    save('b.log', auditLogText(5, 2));
    dropFileIds();
    const logs = await readLogs([folder.path, path.relative('.', first)], signal);
    assert.deepEqual(
      logs.map(({ log }) => log.length),
      [3, 5],
    );
  });

  it('distinguishes a rotated file from a grown one on a drive without file ids', () => {
    dropFileIds();
    const bytes = openBytes(save('a.log', 'old'));
    bytes.head(3);
    bytes.close();
    save('a.log', 'old and more');
    assert.equal(bytes.fill(new Uint8Array(3), 0), 3);
    save('a.log', 'new and more');
    assert.throws(() => bytes.fill(new Uint8Array(3), 0), ChangedFile);
  });

  it('suggests the command line when the heap is full', async () => {
    const files = [1, 2].map((seed) =>
      save(`${seed}.json`, JSON.stringify({ timestamp: 1, message: auditLogText(1, seed) })),
    );
    mock.method(v8, 'getHeapStatistics', () => ({ used_heap_size: 4e9, heap_size_limit: 4e9 }));
    for (const inputs of [files, files.slice(1)]) {
      const error: unknown = await readLogs(inputs, signal).catch((thrown: unknown) => thrown);
      assert.match(
        asHumanError(error).message,
        /need more than .* run cloudhsm-logs in a terminal/,
      );
    }
  });

  it('keeps hundreds of client logs in two tabs within the address space of Electron @slow', function () {
    if (process.platform !== 'linux') skip(this, 'only Linux enforces ulimit -v');
    for (let day = 1; day <= 300; day++)
      save(
        `${day}.log`,
        `2026-03-12T03:12:07.140Z INFO  [${day}] ThreadId(1) [cloudhsm_provider::hsm1::hsm_connection] Connected\n`,
      );
    const script = `
      const { FileReading } = require(process.argv[1]);
      const tabs = [1, 2].map(() => new FileReading(new AbortController().signal));
      Promise.all(tabs.map((tab) => tab.read([process.argv[2]])))
        .then(() => console.log(tabs.map((tab) => tab.clients.length).join()));`;
    const source = require.resolve('../../../../src/answers/loaders/fileReading');
    const args = [process.execPath, '-e', script, source, folder.path];
    const { stdout, stderr } = spawnSync(
      'bash',
      ['-c', 'ulimit -v $((1<<30)); "$0" "$@"', ...args],
      { encoding: 'utf8' },
    );
    assert.equal(stdout, '300,300\n', stderr);
  });
});
