import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { recordShapes } from '../../../fixtures/shippedLogs';
import { runOnDisk } from '../fakeIo';
import { unreachable } from './shippedClientLogs';

describe('a compressed file beside a client log', () => {
  const zstd = Buffer.from('28b52ffd0458210000746578740a', 'hex');
  const clean = recordShapes.text(unreachable.slice(0, 2));
  let folder: string;
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'rotated-'));
    writeFileSync(join(folder, 'cloudhsm-pkcs11.log'), clean);
  });
  afterEach(() => rmSync(folder, { recursive: true }));

  for (const command of ['summary', 'decode', 'state']) {
    it(`makes ${command} exit with 2 if it is a rotation that cannot be read`, async () => {
      writeFileSync(join(folder, 'cloudhsm-pkcs11.log.1.zst'), zstd);
      const { code, stderr } = await runOnDisk([command, folder]);
      assert.match(stderr, /log\.1\.zst: this rotation of a client log .* Unpack it/);
      assert.equal(code, 2);
    });
  }

  it('stays a note if it is unpacked beside it, or has another stem', async () => {
    writeFileSync(join(folder, 'cloudhsm-pkcs11.log.1.zst'), zstd);
    writeFileSync(join(folder, 'cloudhsm-pkcs11.log.1'), clean);
    writeFileSync(join(folder, 'syslog.1.zst'), zstd);
    const { code, stderr } = await runOnDisk(['summary', folder]);
    assert.equal(stderr.match(/it may be a log, but/g)?.length, 2);
    assert.equal(code, 0);
  });
});
