import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import * as path from 'node:path';
import { gzipSync } from 'node:zlib';
import { trailRecords } from '../../../../generators/sample/trailStory';
import { createFileMeter, UnpackBudget } from '../../../../src/sources/files/unpackBudget';
import { packArchive, zipOf } from '../../../fixtures/archives';
import { raw, readPiped } from '../../../fixtures/containers/readLog';
import { loginText } from '../../../fixtures/loginText';
import { temporaryFolder, type TemporaryFolder } from '../../../host/temporaryFolder';
import { runOnDisk } from '../../cli/fakeIo';
import { useLowUnpackFloor } from '../../../fixtures/lowUnpackFloor';

describe('the limit on unpacking', () => {
  it('is shared by the members of an archive, each of which counts once', () => {
    const budget = new UnpackBudget(() => 10, { size: Infinity, ratio: 10, ratioFrom: 0 });
    const read = (member: string, bytes: number) => budget.createMeter(member).add(bytes);
    assert.deepEqual(
      [read('a', 60), read('a', 60), read('b', 41), read('b', 40), read('a', 60), read('a', 61)],
      [true, true, false, true, true, false],
    );
  });

  it('lets a small file unpack to 256 MiB, and no more', () => {
    const fits = (bytes: number) => createFileMeter(1000).add(bytes);
    assert.deepEqual([fits(256 << 20), fits((256 << 20) + 1)], [true, false]);
  });

  it('admits a support bundle with a repetitive syslog @slow', async () => {
    const folder = await temporaryFolder('bundle');
    const syslog = gzipSync('Mar  2 08:00:00 host kernel: link is up\n'.repeat(700_000));
    const file = path.join(folder.path, 'bundle.tgz');
    const members = { 'hsm-a.log': loginText({ sequence: 0 }), 'messages.1.gz': syslog };
    writeFileSync(file, await packArchive('tgz', members));
    const { code, stderr } = await runOnDisk(['summary', file]);
    await folder.remove();
    assert.equal(code, 0, stderr);
  });

  describe('of the outermost file @slow', () => {
    useLowUnpackFloor();

    let folder: TemporaryFolder;
    /** 1 MiB of events, which is far within the limit on its own. */
    let part: Buffer;
    before(async () => {
      folder = await temporaryFolder('unpack');
      const event = `${loginText({ sequence: 1 })}\n`;
      part = gzipSync(event.repeat(Math.ceil(2 ** 20 / event.length)));
    });
    after(() => folder.remove());

    const parts = (count: number) => Array.from({ length: count }, () => part);
    const members = (count: number) =>
      Object.fromEntries(parts(count).map((one, at) => [`${at}.log.gz`, one]));
    const forms: Readonly<Record<string, (mebibytes: number) => Buffer | Promise<Buffer>>> = {
      'gzip in gzip': (count) => gzipSync(Buffer.concat(parts(count))),
      'gzip in a zip file': (count) => zipOf({ 'a.log.gz': Buffer.concat(parts(count)) }),
      'many gzip files in an archive': (count) => packArchive('tgz', members(count)),
      'packed records in gzip': (count) =>
        gzipSync(`{"awslogs":{"data":"${part.toString('base64')}"}}\n`.repeat(count)),
      'the padding of a nested tar file': async (count) => {
        const tar = await packArchive('tar', { 'a.log': raw });
        return zipOf({ 'a.tgz': gzipSync(Buffer.concat([tar, Buffer.alloc(count << 20)])) });
      },
    };
    async function summarise(bytes: Buffer) {
      const file = path.join(folder.path, 'logs');
      writeFileSync(file, bytes);
      return runOnDisk(['summary', file]);
    }

    for (const [form, pack] of Object.entries(forms)) {
      it(`applies to ${form}, from its floor on`, async () => {
        assert.equal((await summarise(await pack(15))).code, 0);
        const { code, stderr } = await summarise(await pack(17));
        assert.equal(code, 2);
        assert.match(stderr, /unpacks to more than/);
      });
    }

    const calls = (mebibytes: number) =>
      gzipSync(JSON.stringify({ Records: trailRecords().slice(0, 1) }).padEnd(mebibytes << 20));
    const packedCalls = (count: number) =>
      `{"awslogs":{"data":"${calls(1).toString('base64')}"}}\n`.repeat(count);
    const trailForms: typeof forms = {
      gzip: calls,
      'packed records in gzip': (count) => gzipSync(packedCalls(count)),
      'packed records in a zip file': (count) =>
        zipOf({ 'a.json': packedCalls(9), 'b.json': packedCalls(count - 9) }),
    };
    for (const [form, pack] of Object.entries(trailForms)) {
      it(`applies to CloudTrail events as ${form}`, async () => {
        assert.doesNotMatch((await summarise(await pack(15))).stderr, /unpacks to more than/);
        const { code, stderr } = await summarise(await pack(17));
        assert.match(stderr, /unpacks to more than/);
        assert.equal(code, 2);
      });
    }

    it('grows with the file', async () => {
      assert.equal((await summarise(await packArchive('tar', members(17)))).code, 0);
    });

    it('grows with what has arrived of a pipe', async () => {
      const options = { limits: { ratioFrom: 0 } };
      const once = await readPiped(parts(3), options);
      const twice = await readPiped([gzipSync(Buffer.concat(parts(3)))], options);
      const damages = [once, twice].map(({ log }) => log.reading.damaged[0]?.damage);
      assert.deepEqual(damages, [undefined, 'bomb']);
    });
  });
});
