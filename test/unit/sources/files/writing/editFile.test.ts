import assert from 'node:assert/strict';
import fs from 'node:fs';
import disk from 'node:fs/promises';
import * as path from 'node:path';
import { mock } from 'node:test';
import timers from 'node:timers/promises';
import { editFile } from '../../../../../src/sources/files/writing/editFile';
import { FileBytes } from '../../../../../src/sources/files/fileBytes';
import { skipOnWindows } from '../../../../host/skips';
import { temporaryFolder, type TemporaryFolder } from '../../../../host/temporaryFolder';

describe('editing a file', () => {
  let folder: TemporaryFolder;
  let file: string;
  beforeEach(async () => {
    folder = await temporaryFolder('edit');
    file = path.join(folder.path, 'a.json');
    fs.writeFileSync(file, 'old');
  });
  afterEach(() => {
    mock.reset();
    return folder.remove();
  });

  const state = () => [fs.readFileSync(file, 'utf8'), ...fs.readdirSync(folder.path)];

  it('keeps its permissions, and a link to it', async function () {
    skipOnWindows(this, 'links');
    const link = path.join(folder.path, 'link');
    fs.symlinkSync(file, link);
    fs.chmodSync(file, 0o640);
    await editFile(link, (text) => `${text} new`);
    assert.deepEqual(state(), ['old new', 'a.json', 'link']);
    assert.equal(fs.statSync(file).mode & 0o777, 0o640);
  });

  it('leaves it unchanged, with no temporary file, if the change fails', async () => {
    await assert.rejects(
      editFile(file, () => assert.fail('no')),
      /no/,
    );
    assert.deepEqual(state(), ['old', 'a.json']);
  });

  it('waits for another edit, and takes over the lock of one that was killed', async () => {
    for (const ageSeconds of [4.9, 3600, -3600]) {
      fs.writeFileSync(`${file}.cloudhsm-lock`, 'half');
      const seconds = Date.now() / 1000 - ageSeconds;
      fs.utimesSync(`${file}.cloudhsm-lock`, seconds, seconds);
      await editFile(file, (text) => `${text}!`);
    }
    assert.deepEqual(state(), ['old!!!', 'a.json']);
  });

  it('does not overwrite what somebody saved in the meantime', async () => {
    const change = (): string => {
      fs.writeFileSync(file, 'saved');
      return 'new';
    };
    await assert.rejects(editFile(file, change), /changed it at the same time/);
    assert.deepEqual(state(), ['saved', 'a.json']);
  });

  it('names the cause if the path is a folder or its folder is missing', async () => {
    await assert.rejects(editFile(folder.path, String), /not a regular file/);
    await assert.rejects(editFile(path.join(folder.path, 'no', 'b'), String), /ENOENT.*its folder/);
  });

  it('waits for a virus scanner to release the new file', async () => {
    const busy = Object.assign(new Error('busy'), { code: 'EBUSY' });
    const rename = mock.method(disk, 'rename', () => Promise.reject(busy), { times: 1 });
    await editFile(file, () => 'new');
    assert.deepEqual([rename.mock.callCount(), ...state()], [1, 'new', 'a.json']);
  });

  const systemError = (code: string) => Object.assign(new Error(code), { code, syscall: 'any' });

  it('writes in place if it cannot be renamed, or its folder is read-only', async () => {
    mock.method(disk, 'rename', () => Promise.reject(systemError('EXDEV')));
    await editFile(file, () => 'mounted');
    assert.deepEqual(state(), ['mounted', 'a.json']);
    mock.method(fs, 'writeFileSync', () => assert.fail(systemError('EROFS')), { times: 1 });
    await editFile(file, () => 'new');
    assert.deepEqual(state(), ['new', 'a.json']);
  });

  it('writes in place, from a private copy, if the file system refuses chmod', async function () {
    skipOnWindows(this, 'permissions');
    fs.chmodSync(file, 0o640);
    const before = fs.statSync(file);
    for (const code of ['EPERM', 'ENOTSUP']) {
      mock.method(fs, 'chmodSync', () => assert.fail(systemError(code)));
      await editFile(file, () => {
        assert.equal(fs.statSync(`${file}.cloudhsm-lock`).mode & 0o777, 0o600);
        return code;
      });
      const { mode, ino } = fs.statSync(file);
      assert.deepEqual([mode, ino, ...state()], [before.mode, before.ino, code, 'a.json']);
      mock.reset();
    }
  });

  it('leaves it unchanged if chmod fails for another reason', async () => {
    mock.method(fs, 'chmodSync', () => assert.fail(systemError('EIO')));
    await assert.rejects(
      editFile(file, () => 'new'),
      /cannot be written \(EIO\)/,
    );
    assert.deepEqual(state(), ['old', 'a.json']);
  });

  it('names a mounted bucket as a possible cause if writing is not permitted', async function () {
    skipOnWindows(this, 'permissions');
    mock.method(fs, 'writeFileSync', () => assert.fail(systemError('EPERM')));
    await assert.rejects(
      editFile(path.join(folder.path, 'b.json'), () => 'new'),
      /cannot be written \(EPERM\).* If the folder is a mounted bucket/,
    );
  });

  it('names the cause, and writes nothing, if the file system has no rename', async () => {
    refuseRename('ENOSYS');
    for (const target of [file, path.join(folder.path, 'b.json')])
      await assert.rejects(
        editFile(target, () => 'new'),
        /cannot be renamed there \(ENOSYS\).* local disk/,
      );
    assert.deepEqual(state(), ['old', 'a.json']);
  });

  function refuseRename(code: string): void {
    const error = Object.assign(systemError(code), { syscall: 'rename' });
    mock.method(disk, 'rename', () => Promise.reject(error));
    mock.method(timers, 'setTimeout', () => Promise.resolve());
  }

  for (const code of ['ENOSYS', 'ENOTSUP', 'EPERM']) {
    it(`leaves it unchanged, with no temporary file, if chmod is refused and rename gives ${code}`, async function () {
      skipOnWindows(this, 'permissions');
      mock.method(fs, 'chmodSync', () => assert.fail(systemError('EPERM')));
      refuseRename(code);
      await assert.rejects(
        editFile(file, () => 'new'),
        new RegExp(`${code}.*mounted bucket`),
      );
      assert.deepEqual(state(), ['old', 'a.json']);
    });
  }

  it('names the missing rename even if the temporary files cannot be deleted, also on the next day', async () => {
    for (const call of ['chmodSync', 'rmSync'] as const)
      mock.method(fs, call, () => assert.fail(systemError('EPERM')));
    refuseRename('ENOSYS');
    for (const target of [file, path.join(folder.path, 'b.json')]) {
      for (let day = 0; day < 2; day++) {
        await assert.rejects(
          editFile(target, () => 'new'),
          /ENOSYS.*mounted bucket/,
        );
        fs.utimesSync(`${target}.cloudhsm-lock`, 0, 0);
      }
    }
    assert.equal(fs.readFileSync(file, 'utf8'), 'old');
  });

  for (const [platform, code, message] of [
    ['win32', 'EBUSY', /EBUSY.*virus scanner/],
    ['win32', 'EPERM', /EPERM.*virus scanner/],
    ['win32', 'EACCES', /EACCES.*virus scanner/],
    ['win32', 'ENOTSUP', /ENOTSUP.*mounted bucket/],
    ['linux', 'EPERM', /EPERM.*mounted bucket/],
  ] as const) {
    it(`names the likely cause if renaming a new file gives ${code} on ${platform}`, async () => {
      const actual = process.platform;
      refuseRename(code);
      Object.defineProperty(process, 'platform', { value: platform });
      try {
        await assert.rejects(
          editFile(path.join(folder.path, 'b.json'), () => 'new'),
          message,
        );
      } finally {
        Object.defineProperty(process, 'platform', { value: actual });
      }
      assert.deepEqual(state(), ['old', 'a.json']);
    });
  }

  it('keeps the old text and names a complete copy if the disk fills during an in-place write', async () => {
    mock.method(disk, 'rename', () => Promise.reject(systemError('EXDEV')));
    const copying = mock.method(FileBytes.prototype, 'fill');
    copying.mock.mockImplementationOnce(() => assert.fail(systemError('ENOSPC')), 1);
    const text = 'long'.repeat(1 << 19);
    const message = await editFile(file, () => text).then(() => '', String);
    const [, copy = ''] = /ENOSPC.* from (.*-copy-\w+)$/.exec(message) ?? assert.fail(message);
    assert.ok(fs.readFileSync(copy, 'utf8') === text);
    assert.deepEqual(state(), ['old', 'a.json', path.basename(copy)]);
  });

  it('keeps a hard link, whether the text grows or shrinks', async () => {
    const link = path.join(folder.path, 'link');
    fs.linkSync(file, link);
    for (const text of ['much longer', 'x']) {
      await editFile(link, () => text);
      assert.deepEqual(state(), [text, 'a.json', 'link']);
    }
  });

  it('keeps its owner and group, even if chown is denied', async function () {
    skipOnWindows(this, 'permissions');
    const original = fs.statSync(file);
    const otherGroup = process.getgroups?.().find((one) => one !== original.gid) ?? original.gid;
    const [uid, gid] = original.uid === 0 ? [61001, 61000] : [original.uid, otherGroup];
    fs.chownSync(file, uid, gid);
    await editFile(file, (text) => `${text}!`);
    mock.method(fs, 'chownSync', () => assert.fail('EPERM'));
    await editFile(file, (text) => `${text}!`);
    const now = fs.statSync(file);
    assert.deepEqual([now.uid, now.gid, ...state()], [uid, gid, 'old!!', 'a.json']);
  });

  const encodings = {
    'UTF-8': (text: string) => Buffer.from(text),
    'UTF-16LE': (text: string) => Buffer.from(text, 'utf16le'),
    'UTF-16BE': (text: string) => Buffer.from(text, 'utf16le').swap16(),
  };
  for (const [name, encode] of Object.entries(encodings))
    it(`keeps ${name} and its byte order mark`, async () => {
      for (const before of ['\ufeff// café\r\n', '\ufeff']) {
        fs.writeFileSync(file, encode(before));
        await editFile(file, (text) => `${text}"Łukasz 🔑"`);
        assert.deepEqual(fs.readFileSync(file), encode(`${before}"Łukasz 🔑"`));
      }
    });

  it('adds no byte order mark to UTF-8', async () => {
    fs.writeFileSync(file, '// café\r\n');
    await editFile(file, (text) => `${text}"Łukasz 🔑"`);
    assert.deepEqual(fs.readFileSync(file), Buffer.from('// café\r\n"Łukasz 🔑"'));
  });

  it('keeps Windows-1252, and escapes characters that it cannot encode', async () => {
    const before = '// \x93ok\x94 \x96 \x80 \x81\n';
    fs.writeFileSync(file, before, 'latin1');
    await editFile(file, (text) => {
      assert.equal(text, '// “ok” – € \x81\n');
      return `${text}"é€Ł🔑"`;
    });
    assert.equal(fs.readFileSync(file, 'latin1'), `${before}"\xe9\x80\\u0141\\ud83d\\udd11"`);
  });

  it('refuses to edit a file that mixes text encodings', async () => {
    fs.appendFileSync(file, '// appended by PowerShell', 'utf16le');
    const before = state();
    await assert.rejects(editFile(file, String), /mixes text encodings/);
    assert.deepEqual(state(), before);
  });
});
