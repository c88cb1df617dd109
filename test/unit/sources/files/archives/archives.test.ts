import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import * as path from 'node:path';
import { text } from 'node:stream/consumers';
import { mock } from 'node:test';
import { gzipSync } from 'node:zlib';
import { findArchiveCopies } from '../../../../../src/answers/input/archiveCopies';
import { createNodeDisk } from '../../../../../src/answers/input/disk';
import { FileReading } from '../../../../../src/answers/loaders/fileReading';
import { assertWithinLimits } from '../../../../../src/sources/files/archives/archiveLimits';
import { RawFile } from '../../../../../src/sources/files/indexedFile';
import { archiveForms, packArchive, zipOf } from '../../../../fixtures/archives';
import { finderFile, noiseOf } from '../../../../fixtures/binaryFiles';
import { clientLogLines } from '../../../../fixtures/clientLines';
import { logFiles, smallCluster } from '../../../../fixtures/cluster/clusterStory';
import { filterPage, insightsResult } from '../../../../fixtures/downloads';
import { keyList, plainKey } from '../../../../fixtures/listings';
import { skip } from '../../../../host/skips';
import { temporaryFolder, type TemporaryFolder } from '../../../../host/temporaryFolder';
import { runOnDisk } from '../../../cli/fakeIo';
import { useLowUnpackFloor } from '../../../../fixtures/lowUnpackFloor';

type Files = Readonly<Record<string, string | Uint8Array>>;

const root = path.join(__dirname, '../../../../../..');
/** Each has Prüfung/a.log, and is named after the program that wrote it. */
const toolArchive = (name: string): string => path.join(root, 'test/fixtures/toolArchives', name);

describe('An archive', () => {
  useLowUnpackFloor();

  const logs = logFiles(smallCluster(1, false).hsms);
  const [firstName, firstLog] = Object.entries(logs)[0]!;
  const lines = clientLogLines(1);
  const clientLines = Array.from({ length: 80 }, () => `${lines.next().value}\n`);
  const client = clientLines.join('');
  const all = {
    ...logs,
    'app/cloudhsm-pkcs11.log': client,
    'keys.json': keyList([plainKey(7, 'root')]),
    'trail.json.gz': readFileSync(path.join(root, 'sample/cloudtrail.json.gz')),
    'rules.json': '{"rules": []}',
  };
  let scratch: TemporaryFolder;
  before(async () => (scratch = await temporaryFolder('archives')));
  after(() => scratch.remove());

  function folderOf(files: Files): string {
    const folder = mkdtempSync(path.join(scratch.path, 'logs-'));
    for (const [name, content] of Object.entries(files)) {
      mkdirSync(path.join(folder, name, '..'), { recursive: true });
      writeFileSync(path.join(folder, name), content);
    }
    return folder;
  }
  const writeArchive = (bytes: Uint8Array, name = 'logs.zip'): string =>
    path.join(folderOf({ [name]: bytes }), name);

  async function contents(archive: string, disk = createNodeDisk()): Promise<Files> {
    const found: Record<string, string> = {};
    for (const file of await disk.filesOf(archive))
      found[path.relative(archive, file).replaceAll('\\', '/')] = await text(disk.read(file));
    return found;
  }

  async function readInExplorer(operand: string): Promise<FileReading> {
    const reading = new FileReading(new AbortController().signal);
    await reading.read([operand]);
    return reading;
  }
  const countsOf = (reading: FileReading) => ({
    events: reading.logs.map(({ log }) => log.length),
    lines: reading.clients.map(({ log }) => log.length),
    lists: reading.listings.length,
  });

  for (const form of archiveForms) {
    it(`gives the same results as its folder if it is a ${form}, whatever its file name @slow`, async () => {
      const [folder, archive] = [
        folderOf(all),
        writeArchive(await packArchive(form, all), 'download'),
      ];
      for (const command of ['audit', 'check', 'state', 'count --by who', 'decode --format csv']) {
        const runOn = async (operand: string) => {
          const { code, stdout, stderr } = await runOnDisk([...command.split(' '), operand]);
          return [code, (stdout + stderr).replaceAll(operand, '').replace(/ +/g, ' ')];
        };
        assert.deepEqual(await runOn(archive), await runOn(folder), command);
      }
      assert.equal((await runOnDisk(['verify', folder, '--against', archive])).code, 0);
    });

    it(`counts logs, client logs, key lists and CloudTrail once if a ${form} duplicates them`, async () => {
      const expected = countsOf(await readInExplorer(folderOf(all)));
      const archive = { [`logs.${form}`]: await packArchive(form, all) };
      const both = { ...all, ...archive };
      for (const files of [archive, both, { 'again.zip': zipOf(both) }])
        assert.deepEqual(countsOf(await readInExplorer(folderOf(files))), expected);
    });

    it(`causes exit code 2 wherever the ${form} is truncated`, async () => {
      const whole = await packArchive(form, { 'a.txt': 'a', 'ü.txt': noiseOf(600) });
      const [step, end] = form === 'tar' ? [256, whole.length - 512] : [97, whole.length];
      for (let length = 0; length < end; length += step) {
        const folder = folderOf({ ...logs, [`more.${form}`]: whole.subarray(0, length) });
        const { code, stderr } = await runOnDisk(['summary', folder]);
        assert.equal(code, 2, `at ${length}`);
        assert.ok(stderr.includes(`more.${form}: `));
      }
    });

    it(`keeps the members of a ${form} distinct and inside the archive, whatever their names`, async () => {
      const names = ['../../up', '/etc/x', 'logs\\win', 'same', './same', 'same/below', 'etc'];
      const archive = writeArchive(
        await packArchive(
          form,
          names.map((name) => [name, name] as const),
        ),
      );
      assert.deepEqual(await contents(archive), {
        up: '../../up',
        'etc/x': '/etc/x',
        'logs/win': 'logs\\win',
        same: 'same',
        '(2)/same': './same',
        '(3)/same/below': 'same/below',
        '(2)/etc': 'etc',
      });
      assert.deepEqual(readdirSync(path.dirname(archive)), ['logs.zip']);
    });
  }

  for (const name of [
    '7zip-deflate64.zip',
    'infozip-zip64.zip',
    'infozip-link.zip',
    'bsdtar-zip64.zip',
    'bsdtar-cp437.zip',
    'gnutar-v7.tgz',
    'gnutar-incremental.tgz',
    'gnutar-gnu-links.tgz',
    'gnutar-pax-links.tgz',
  ]) {
    it(`is read from the fixture ${name}`, async () => {
      assert.deepEqual(await contents(toolArchive(name)), {
        'Prüfung/a.log': 'line\n'.repeat(20_000),
      });
    });
  }

  it('is read as a zip that was made from a pipe', async () => {
    assert.deepEqual(await contents(toolArchive('infozip-pipe.zip')), {
      '-': 'line\n'.repeat(20_000),
    });
  });

  for (const name of ['gnutar-gnu-sparse.tgz', 'gnutar-pax-sparse.tgz']) {
    it(`rejects only the sparse log in ${name}, and continues after a sparse lastlog @slow`, async () => {
      const { stderr } = await runOnDisk(['summary', toolArchive(name)]);
      assert.match(stderr, /cannot read \S+holes\.log: it is a sparse file/);
      const after = createNodeDisk();
      await after.filesOf(toolArchive(name));
      const member = after.read(path.join(toolArchive(name), 'Prüfung/a.log'));
      assert.equal(await text(member), 'line\n'.repeat(20_000));
    });
  }

  for (const form of ['tar', 'tgz'] as const) {
    it(`ignores bytes after the end of a ${form}, unless they hold events`, async () => {
      const whole = await packArchive(form, logs);
      const exitCode = async (rest: string | Uint8Array) =>
        (await runOnDisk(['summary', writeArchive(Buffer.concat([whole, Buffer.from(rest)]))]))
          .code;
      for (const rest of ['\n', 'signed', noiseOf(3000), whole])
        assert.equal(await exitCode(rest), 0);
      assert.equal(await exitCode(firstLog), 2);
    });
  }

  it('is reported as damaged if a tar header was overwritten with zeros', async () => {
    const tar = await packArchive('tar', { a: 'a', b: noiseOf(3000) });
    const { stderr } = await runOnDisk(['summary', writeArchive(tar.fill(0, 1024, 2048))]);
    assert.match(stderr, /damaged or incomplete/);
  });

  for (const form of ['zip', 'tgz'] as const) {
    it(`applies the compression ratio limit to a ${form}, except to a member of zeros @slow`, async () => {
      const summaryWith = async (lastlog: Buffer) =>
        runOnDisk(['summary', writeArchive(await packArchive(form, { lastlog, ...logs }))]);
      const { code, stdout } = await summaryWith(Buffer.alloc(20e6));
      assert.equal(code, 0);
      assert.match(stdout, /^Events +32/);
      assert.match((await summaryWith(Buffer.alloc(20e6, 'a'))).stderr, /500 times/);
    });
  }

  it('reports each part of a split zip as such', async () => {
    const last = zipOf(logs);
    last.writeUInt16LE(1, last.length - 18);
    for (const part of [writeArchive(last), writeArchive(Buffer.from(firstLog), 'logs.z01')])
      assert.match((await runOnDisk(['summary', part])).stderr, /part of a split zip/);
  });

  it('ignores the files that Finder adds, also when given together with its unpacked copy', async () => {
    const header = '\0\x05\x16\x07\0\x02\0\0Mac OS X        \0\x01\0\0\0\x09\0\0\0\x26\0\0\0\x20';
    const archive = writeArchive(
      zipOf({
        ...logs,
        '.DS_Store': finderFile(Object.keys(logs)),
        '__MACOSX/': '',
        [`__MACOSX/._${firstName}`]: header.padEnd(70, '\0'),
        '__MACOSX/._older.zip': header.padEnd(70, '\0'),
      }),
    );
    const { stdout } = await runOnDisk(['audit', folderOf(logs)]);
    for (const operands of [[archive], [archive, folderOf(logs)]]) {
      const outcome = await runOnDisk(['audit', ...operands]);
      assert.deepEqual([outcome.code, outcome.stdout], [0, stdout]);
    }
  });

  const half = clientLines.slice(0, 40).join('');
  const changed = half + clientLines.slice(40).reverse().join('');
  for (const [what, member, copy, read] of [
    ['only the unpacked copy if it has grown', half, { 'a.log': client }, [client]],
    ['only the member if it has grown', client, { 'a.log': half }, [client]],
    ['a member and its gzip copy only once', client, { 'a.log.gz': gzipSync(client) }, [client]],
    ['both files if only their ends differ', client, { 'a.log': changed }, [changed, client]],
  ] as const) {
    it(`reads ${what}`, async () => {
      const expected = await readInExplorer(folderOf(Object.fromEntries(read.entries())));
      const folder = folderOf({ ...copy, 'logs.zip': zipOf({ 'a.log': member }) });
      assert.deepEqual(countsOf(await readInExplorer(folder)), countsOf(expected));
    });
  }

  it('counts even an empty page once if it is saved twice, or unpacked', async () => {
    const pages = {
      p1: filterPage([], 'Bx'),
      p2: filterPage(smallCluster(1, false).hsms[0]!.events),
    };
    for (const copy of [pages, { 'logs (1).zip': zipOf(pages) }]) {
      const folder = folderOf({ ...copy, 'logs.zip': zipOf(pages) });
      assert.match((await runOnDisk(['audit', folder])).stderr, /^.*2 files are dupl.*\n$/);
    }
  });

  describe('among daily archives whose members have the same names', () => {
    const { events } = smallCluster(1, false).hsms[0]!;
    const [early, late] = [events.slice(0, 4), events.slice(4)];
    async function notesOn(days: readonly Files[]): Promise<string> {
      const archives = days.map((files, day) => [`day${day}.zip`, zipOf(files)] as const);
      return (await runOnDisk(['audit', folderOf(Object.fromEntries(archives))])).stderr;
    }

    for (const [what, failed] of Object.entries({
      'an empty file': '',
      'a truncated page': filterPage(early).slice(0, 18),
      'a running query': insightsResult([], { status: 'Running' }),
    })) {
      it(`does not take ${what} for a copy of another day’s file`, async () => {
        const days = [filterPage(early), failed, filterPage(late), failed];
        const notes = await notesOn(days.map((page) => ({ 'events.json': page })));
        assert.match(notes, /day3\.zip.events\.json: (?!skipped)/);
      });
    }

    for (const [what, failed] of Object.entries({
      'an empty file': '',
      'a long error': `Traceback (most recent call last):\n${'  File "fetch.py"\n'.repeat(40)}`,
    })) {
      it(`treats ${what} as a duplicate only of the file that was unpacked from it`, async () => {
        const day = { 'events.json': failed, 'keys.json': all['keys.json'] };
        for (const [place, isCopy] of [
          ['day1', false],
          ['day2', true],
        ] as const) {
          const onDisk = {
            [`${place}/events.json`]: failed,
            [`${place}/keys.json`]: day['keys.json'],
          };
          const folder = folderOf({ ...logs, ...onDisk, 'day2.zip': zipOf(day) });
          const { stderr } = await runOnDisk(['audit', folder]);
          assert.equal(/day2\.zip.events\.json: .*failed download/.test(stderr), !isCopy);
        }
      });
    }

    it('is reported as a failed download if it has no files', async () => {
      const notes = await notesOn([{ 'events.json': filterPage(early) }, {}]);
      assert.match(notes, /day1\.zip: .*failed download/);
    });

    it('keeps the empty last page of each day', async () => {
      const days = [early, late].map((day) => ({ p1: filterPage(day, 'Bx'), p2: filterPage([]) }));
      assert.equal(await notesOn(days), '');
    });

    it('reads each member only once if all begin differently', async () => {
      const [disk, pages] = [createNodeDisk(), events.map((_, at) => filterPage(events.slice(at)))];
      const days = ['{', ...pages].map((page, day) => [`${day}.zip`, zipOf({ page })] as const);
      const files = await disk.filesOf(folderOf(Object.fromEntries(days)));
      const read = mock.method(disk, 'read');
      await findArchiveCopies(
        files.map((file) => ({ file, identity: disk.identify?.(file) })),
        disk,
        () => assert.fail('Nothing is alike.'),
      );
      assert.equal(read.mock.callCount(), files.length);
    });
  });

  const nestedZip = (levels: number): Buffer =>
    zipOf(levels === 1 ? { a: 'a' } : { 'in.zip': nestedZip(levels - 1) });
  const flipBit = (bytes: Buffer, at: number): Buffer => bytes.fill(bytes[at]! ^ 1, at, at + 1);
  const faults: Record<string, readonly [() => Buffer, RegExp]> = {
    'a password': [() => zipOf({ a: 'a', b: 'b' }, { flags: 1 }), /zip.a and 1 more: .*encrypted/],
    AES: [() => readFileSync(toolArchive('7zip-aes.zip')), /is encrypted/],
    bzip2: [() => readFileSync(toolArchive('7zip-bzip2.zip')), /unsupported compression/],
    'a link to a file outside it': [
      () => readFileSync(toolArchive('gnutar-dangling.tgz')),
      /only a link/,
    ],
    'a flipped bit': [() => flipBit(zipOf({ a: noiseOf(200) }), 99), /read more\.zip.a: .*damaged/],
    'a wrong member size': [() => zipOf({ a: 'abc' }, { size: 1 }), /damaged/],
    'unlisted members': [() => Buffer.concat([nestedZip(1), nestedZip(2)]), /damaged/],
    'a damaged archive in it': [() => zipOf({ 'in.zip': 'PK' }), /zip.in\.zip: .*damaged/],
    'four levels of nesting': [() => nestedZip(4), /more than 3 levels/],
    'the compression ratio of a zip bomb': [
      () => zipOf({ a: 'a' }, { size: 1e9 }),
      /more than 500 times/,
    ],
  };
  for (const [what, [bytes, message]] of Object.entries(faults)) {
    it(`is reported with exit code 2 if it has ${what}`, async () => {
      const folder = folderOf({ ...logs, 'more.zip': bytes() });
      const { code, stdout, stderr } = await runOnDisk(['audit', folder]);
      assert.equal(code, 2);
      assert.match(stderr, message);
      assert.match(stdout, /more\.zip|in\.zip/);
    });
  }

  it('is read up to the limits that the manual states', async () => {
    assert.deepEqual(await contents(writeArchive(nestedZip(3))), { 'in.zip/in.zip/a': 'a' });
    assertWithinLimits({ members: 250_000, bytes: 32e9 }, 1e9);
    assert.throws(() => assertWithinLimits({ members: 250_001 }, 1e9), /250,000 members/);
    assert.throws(() => assertWithinLimits({ bytes: 32e9 + 1 }, 1e9), /32 GB/);
  });

  it('returns the intact members if one is damaged', async () => {
    const archive = writeArchive(flipBit(zipOf({ a: noiseOf(200), b: 'b' }), 99));
    assert.equal((await contents(archive)).b, 'b');
  });

  it('is named with its member in the explorer’s notes', async () => {
    const cut = gzipSync(firstLog).subarray(0, -4);
    const { pageNotes } = await readInExplorer(writeArchive(zipOf({ ...logs, 'cut.gz': cut })));
    assert.match(JSON.stringify(pageNotes), /"logs\.zip[\\/]+cut\.gz: /);
  });

  it('is not unpacked if it is an Office document', async () => {
    const file = writeArchive(
      zipOf({ 'xl/workbook.xml': '', '[Content_Types].xml': '' }),
      'a.xlsx',
    );
    assert.deepEqual(await createNodeDisk().filesOf(file), [file]);
  });

  it('returns a single member by its path, and reports a missing one', async () => {
    const archive = writeArchive(zipOf(logs));
    assert.equal(await text(createNodeDisk().read(path.join(archive, firstName))), firstLog);
    const { stderr } = await runOnDisk(['summary', path.join(archive, 'none')]);
    assert.match(stderr, /there is no such file/);
  });

  it('has large members indexed in threads @slow', async () => {
    const long = firstLog.repeat(Math.ceil(3e6 / firstLog.length));
    const disk = createNodeDisk();
    const [, file] = await disk.filesOf(writeArchive(zipOf({ a: 'before', b: long })));
    const log = await new RawFile(disk.stored(file!), { workers: 1, partSize: 20_000 }).whole();
    assert.equal(log.length, long.split('usecs:').length - 1);
    for (let row = 0; row < log.length; row += 50) assert.match(log.eventText(row), /^Time:/);
  });

  it('is unpacked again after a change, and events read earlier fail the unchanged check', async () => {
    const [archive, disk] = [writeArchive(zipOf(logs)), createNodeDisk()];
    const [before] = (await readInExplorer(archive)).logs;
    await contents(archive, disk);
    writeFileSync(archive, zipOf({ a: 'a' }));
    assert.deepEqual(await contents(archive, disk), { a: 'a' });
    await assert.rejects(before!.input!.assertUnchanged(), /was changed/);
  });

  async function readWithTemporaryFolder(temporary: string) {
    const variable = process.platform === 'win32' ? 'TEMP' : 'TMPDIR';
    const before = process.env[variable];
    try {
      process.env[variable] = temporary;
      return await runOnDisk(['summary', writeArchive(zipOf(logs))]);
    } finally {
      if (before === undefined) Reflect.deleteProperty(process.env, variable);
      else process.env[variable] = before;
    }
  }

  it('leaves nothing in the temporary folder', async function () {
    if (process.platform === 'win32')
      skip(this, 'Windows may list a deleted file while it is open');
    const temporary = folderOf({});
    assert.equal((await readWithTemporaryFolder(temporary)).code, 0);
    assert.deepEqual(readdirSync(temporary), []);
  });

  it('exits with 2 and names the cause if the temporary folder is missing', async () => {
    const { code, stderr } = await readWithTemporaryFolder(path.join(folderOf({}), 'none'));
    assert.equal(code, 2);
    assert.match(stderr, /full or not writable/);
  });
});
