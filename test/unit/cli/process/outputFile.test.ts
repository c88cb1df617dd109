import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import {
  cpSync,
  linkSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { readFile } from 'node:fs/promises';
import { devNull } from 'node:os';
import * as path from 'node:path';
import { gzipSync } from 'node:zlib';
import { parseCommandLine } from '../../../../src/cli/parsing/commandLine';
import { cliCommands } from '../../../../src/cli/commands';
import type { Endpoint } from '../../../endpoint/server';
import { zipOf } from '../../../fixtures/archives';
import { clientRecord } from '../../../fixtures/clientLines';
import { keyList, plainKey } from '../../../fixtures/listings';
import { loginText } from '../../../fixtures/loginText';
import { projectRoot } from '../../../host/projectPaths';
import { skipOnWindows } from '../../../host/skips';
import { temporaryFolder, type TemporaryFolder } from '../../../host/temporaryFolder';
import { useGroupEndpoint } from '../cloudwatch/groupEndpoint';
import { runOnDisk } from '../fakeIo';

const text =
  'Time: 03/12/26 03:12:01.140812, usecs:1773285121140812\nSequence No : 0x1\nReboot counter : 0x1\nCommand Type(hex) : CN_MGMT_CMD (0x0)\nOpcode : CN_LOGIN (0xd)\nSession Handle : 0x1014006\nResponse : 0:HSM Return: SUCCESS\nLog type : MGMT_USER_DETAILS_LOG (2)\nUser Name : zoë🔑\nUser Type : CN_CRYPTO_USER (1)\n';

describe('--output', () => {
  let folder: TemporaryFolder;
  const pathOf = (name: string): string => path.join(folder.path, name);
  const read = (name: string): string => readFileSync(pathOf(name), 'utf8');

  beforeEach(async () => {
    folder = await temporaryFolder('output');
    mkdirSync(pathOf('logs'));
    writeFileSync(pathOf('logs/a.log'), text);
    writeFileSync(pathOf('out'), 'earlier');
  });
  afterEach(() => folder.remove());

  for (const command of ['audit', 'decode', 'summary', 'check', 'state', 'checkpoint']) {
    it(`writes the same text as ${command} prints to a pipe, even when run in a terminal`, async () => {
      const now = (): number => Date.UTC(2026, 3);
      const piped = await runOnDisk([command, pathOf('logs')], now);
      const terminal = { isTerminal: true, width: 40, hasColours: true };
      const toFile = await runOnDisk([command, pathOf('logs'), '-o', pathOf('out')], now, terminal);
      assert.deepEqual([toFile.code, toFile.stdout, read('out')], [piped.code, '', piped.stdout]);
      assert.deepEqual(readdirSync(folder.path).sort(), ['logs', 'out']);
    });
  }

  it('writes output that is larger than its copy buffer @slow', async () => {
    writeFileSync(pathOf('logs/a.log'), `${text}\n`.repeat(3000));
    const args = ['decode', '--format', 'ndjson', pathOf('logs')];
    const { stdout } = await runOnDisk(args);
    assert.ok(stdout.length > 2 ** 20);
    assert.equal((await runOnDisk([...args, '-o', pathOf('out')])).code, 0);
    assert.ok(read('out') === stdout);
  });

  it('keeps the earlier file if some input could not be read', async () => {
    const { code, stderr } = await runOnDisk([
      'decode',
      pathOf('logs'),
      pathOf('no'),
      '-o',
      pathOf('out'),
    ]);
    assert.deepEqual([code, read('out')], [2, 'earlier']);
    assert.match(stderr, /out was not written, because it would be incomplete/);
  });

  for (const line of ['audit', 'decode', 'summary', 'check', 'state', 'count --by=hsm']) {
    const run = (...args: string[]) =>
      runOnDisk([...line.split(' '), ...args], () => Date.UTC(2026, 3));

    it(`replaces the earlier output of ${line} in a folder or pattern, without reading it`, async () => {
      const file = pathOf('logs/audit.log');
      const first = [await run(pathOf('logs'), '-o', file), read('logs/audit.log')];
      for (const inputs of [[pathOf('logs')], [pathOf('logs/a.log'), file]])
        assert.deepEqual([await run(...inputs, '-o', file), read('logs/audit.log')], first);
    });

    it(`keeps the earlier file if ${line} reads no events`, async () => {
      for (const content of ['', Buffer.from([0x1f, 0x8b, 8])]) {
        writeFileSync(pathOf('logs/a.log'), content);
        for (const input of ['logs', 'logs/a.log']) {
          assert.notEqual((await run(pathOf(input), '-o', pathOf('out'))).code, 0);
          assert.equal(read('out'), 'earlier');
        }
      }
    });
  }

  it('replaces its earlier output even if that quotes errors and so resembles a client log @slow', async () => {
    writeFileSync(
      pathOf('logs/a.log'),
      text.replace('0:HSM Return: SUCCESS', '163:HSM Error: RET_USER_LOGIN_FAILURE'),
    );
    writeFileSync(
      pathOf('logs/app.log'),
      'C_Login failed, returning 0x000000a0 CKR_PIN_INCORRECT\n',
    );
    const lines = ['state', 'count --by=response'].flatMap((one) => [
      one,
      `${one} --format=json`,
      `${one} --format=csv`,
    ]);
    for (const line of [...lines, 'summary', 'summary --format=json', 'decode', 'audit', 'audit']) {
      const { code, stderr } = await runOnDisk([
        ...line.split(' '),
        pathOf('logs'),
        '-o',
        pathOf('logs/out'),
      ]);
      assert.equal(code, 0, `${line}: ${stderr}`);
    }
  });

  it('refuses to overwrite a file in the log folder that is an input or may hold events', async () => {
    const zip = zipOf({ 'a.log': text });
    const { stdout } = await runOnDisk(['decode', pathOf('logs'), '--format=ndjson']);
    for (const content of [
      stdout,
      zip,
      zip.subarray(0, 60),
      text.slice(56),
      `${clientRecord()}\n`,
      keyList([plainKey(7, 'root')]),
    ]) {
      writeFileSync(pathOf('logs/b'), content);
      const { code } = await runOnDisk(['audit', pathOf('logs'), '-o', pathOf('logs/b')]);
      assert.deepEqual([code, read('logs/b')], [2, content.toString()]);
    }
  });

  describe('if it is an export of decode among the inputs', () => {
    const logins = (...sequences: readonly number[]): string =>
      sequences.map((sequence) => loginText({ sequence })).join('\n');
    const decode = (target: string, ...args: readonly string[]) =>
      runOnDisk(['decode', pathOf('logs'), ...args, '-o', pathOf(target)]);
    beforeEach(() => writeFileSync(pathOf('logs/a.log'), logins(1, 2)));

    for (const [format, ...options] of [
      ['csv'],
      ['ndjson'],
      ['csv', '--who'],
      ['ndjson', '--who'],
    ]) {
      it(`is replaced as ${[format, ...options].join(' ')} while the logs grow or are renamed @slow`, async () => {
        const target = `logs/events.${format}`;
        writeFileSync(pathOf('logs/app.log'), `${clientRecord()}\n`);
        await decode(target, `--format=${format}`, ...options);
        renameSync(pathOf('logs/a.log'), pathOf('logs/older, a.log'));
        writeFileSync(pathOf('logs/a.log'), logins(3));
        const logs = ['a.log', 'app.log', 'older, a.log'].map((name) => pathOf(`logs/${name}`));
        const asked = [...options, '--where=-seq:1'];
        const expected = await runOnDisk(['decode', ...logs, `--format=${format}`, ...asked]);
        const { code } = await decode(target, ...asked);
        assert.deepEqual([code, read(target)], [0, expected.stdout]);
      });
    }

    it('is replaced as ndjson --who if it begins with a client’s line @slow', async () => {
      const early = clientRecord().replace(/\d{4}-/, '2001-');
      writeFileSync(pathOf('logs/app.log'), `${early}\n`);
      await decode('logs/events.ndjson', '--format=ndjson', '--who');
      assert.match(read('logs/events.ndjson'), /^\{"v":1,"kind":"client".*\n\{"v":2,/);
      assert.equal((await decode('logs/events.ndjson', '--who')).code, 0);
    });

    it('keeps its format after a run that found nothing @slow', async () => {
      const [log, target] = [pathOf('logs/a.log'), pathOf('events.csv')];
      await decode('events.csv', '--where=failed');
      for (const _run of [1, 2]) {
        const { code, stderr } = await runOnDisk(['decode', log, target, '-o', target]);
        assert.deepEqual([code, stderr], [0, '']);
        assert.match(read('events.csv'), /^kind,time,/);
      }
    });

    const changes: Readonly<Record<string, (exported: string) => string>> = {
      'an edited cell': (csv) => csv.replace('signer', 'Sam'),
      'an edited sender': (csv) => csv.replace('recorded', 'confirmed'),
      'a note at its end': (csv) => `${csv}checked by Sam`,
      'a further column': (csv) => csv.replaceAll('\r\n', ',ok\r\n'),
      'only some of its columns': () => 'time,note\r\n2026-03-12,checked by Sam\r\n',
      'a byte order mark': (csv) => `\ufeff${csv}`,
      'no locations, like a download': (csv) => csv.replace(/,[^,]*a\.log,\d+,\d+,\d+/g, ',,,,'),
      'an event that has left the log': (csv) => {
        writeFileSync(pathOf('logs/a.log'), logins(2, 3));
        return csv;
      },
    };
    for (const [change, apply] of Object.entries(changes)) {
      it(`is kept, with one message, if it has ${change}`, async () => {
        await decode('logs/events.csv', '--format=csv', '--who');
        const content = apply(read('logs/events.csv'));
        writeFileSync(pathOf('logs/events.csv'), content);
        const { code, stderr } = await decode('logs/events.csv');
        assert.deepEqual([code, read('logs/events.csv')], [2, content]);
        assert.match(stderr, /^cloudhsm-logs: .*this command reads it.*\n$/);
      });
    }

    it('is kept with the reason and a remedy once a log has lost one of its events', async () => {
      await decode('logs/events.csv', '--format=csv');
      writeFileSync(pathOf('logs/a.log'), logins(2));
      assert.match(
        (await decode('logs/events.csv')).stderr,
        /no other input holds.*a log was removed or shortened.*Move this export out of the folder/,
      );
    });

    it('is replaced only while the logs have its client lines @slow', async () => {
      writeFileSync(pathOf('logs/a.log'), `${clientRecord()}\n`);
      for (const _run of [1, 2]) assert.equal((await decode('logs/all', '--format=csv')).code, 0);
      writeFileSync(pathOf('logs/a.log'), logins(1));
      assert.equal((await decode('logs/all')).code, 2);
    });

    for (const name of ['0.13.0.csv', '0.13.0.ndjson', '0.14.0.csv', '0.14.0.ndjson']) {
      describe(`and a release wrote it as ${name} @slow`, () => {
        const released = path.join(projectRoot, 'test/fixtures/released/clientExports');
        const target = `logs/${name}`;
        const edit = (file: string, from: RegExp, to: string): void =>
          writeFileSync(pathOf(file), read(file).replace(from, to));
        beforeEach(() => {
          for (const file of [name, 'app.log', 'log4js.log', 'hsm-7wocy7bnuwy.log'])
            cpSync(path.join(released, file), pathOf(`logs/${file}`));
        });

        it('is replaced, although its client lines have other words or no time', async () => {
          assert.equal((await decode(target)).code, 0);
          assert.match(read(target), /"message"+:"+Could not save the order"/);
        });

        for (const [change, file, from, to] of [
          ['a log has lost its first line', 'logs/app.log', /.*\n/, ''],
          ['a log has later lines of the same lengths', 'logs/app.log', /17724423/g, '17724523'],
          [
            'a row without a time has another line',
            'logs/log4js.log',
            /PIN_INCORRECT/,
            'PIN_LOCKED',
          ],
          ['an audit event was edited', target, /app_user/, 'Sam'],
        ] as const) {
          it(`is kept if ${change}`, async () => {
            edit(file, from, to);
            const content = read(target);
            assert.deepEqual([(await decode(target)).code, read(target)], [2, content]);
          });
        }
      });
    }

    it('is kept until it is moved away, if 0.14.0 wrote it from a compressed log of log4js @slow', async () => {
      const released = path.join(projectRoot, 'test/fixtures/released/clientExports');
      const log = readFileSync(path.join(released, 'log4js.log'));
      writeFileSync(pathOf('logs/log4js.log.gz'), gzipSync(log));
      cpSync(path.join(released, '0.14.0-compressed.csv'), pathOf('logs/events.csv'));
      const content = read('logs/events.csv');
      const { code, stderr } = await decode('logs/events.csv');
      assert.deepEqual([code, read('logs/events.csv')], [2, content]);
      assert.match(stderr, /an upgrade has changed.*Move this export out of the folder/);
      renameSync(pathOf('logs/events.csv'), pathOf('events.csv'));
      assert.equal((await decode('logs/events.csv')).code, 0);
    });

    for (const format of ['csv', 'ndjson'])
      it(`is kept as ${format} if a log is gone whose line has the number and time of another’s @slow`, async () => {
        const target = `logs/events.${format}`;
        for (const name of ['one', 'two'])
          writeFileSync(pathOf(`logs/${name}.log`), `${clientRecord({ message: name })}\n`);
        await decode(target, '--format', format);
        assert.equal((await decode(target)).code, 0);
        rmSync(pathOf('logs/two.log'));
        assert.equal((await decode(target)).code, 2);
      });

    it('is replaced with --who if a client’s line had other words, or more rows @slow', async () => {
      writeFileSync(pathOf('logs/app.log'), `${clientRecord({ message: 'Working' })}\n`);
      await decode('logs/events.csv', '--format=csv', '--who');
      const reword = (row: string): string =>
        row.replace('Working', 'One') + row.replace('Working', 'Two');
      writeFileSync(
        pathOf('logs/events.csv'),
        read('logs/events.csv').replace(/^client.*\r\n/m, reword),
      );
      assert.equal((await decode('logs/events.csv', '--who')).code, 0);
    });

    it('is written as a table each time, with any columns, if it lies in a folder that is read @slow', async () => {
      for (const columns of ['sequence,opcode', 'time', 'by', 'hsm'])
        assert.equal((await decode('logs/events.csv', '--columns', columns)).code, 0);
    });

    it('is kept with --format, and if it is a copy of a raw log', async () => {
      await decode('logs/events.csv', '--format=csv');
      assert.equal((await decode('logs/events.csv', '--format=csv')).code, 2);
      writeFileSync(pathOf('logs/events.csv'), logins(1, 2));
      assert.equal((await decode('logs/events.csv')).code, 2);
    });
  });

  for (const first of ['count --by user', 'decode --color always', 'state', 'audit', 'summary']) {
    it(`lets decode replace what “${first}” wrote among the logs`, async () => {
      const args = [pathOf('logs'), '-o', pathOf('logs/e.csv')];
      assert.equal((await runOnDisk([...first.split(' '), ...args])).code, 0);
      const { code } = await runOnDisk(['decode', ...args]);
      assert.deepEqual([code, read('logs/e.csv').slice(0, 10)], [0, 'Time (UTC)']);
    });
  }

  it('keeps every file of an evidence export that it reads @slow', async () => {
    const released = path.join(__dirname, '../../../../../test/fixtures/released');
    cpSync(path.join(released, 'evidenceWithReport'), pathOf('e'), { recursive: true });
    const files = readdirSync(pathOf('e')).map((name) => pathOf(`e/${name}`));
    for (const file of files) {
      const before = readFileSync(file);
      for (const inputs of [[pathOf('e')], files]) {
        const { code, stderr } = await runOnDisk(['decode', ...inputs, '-o', file]);
        assert.deepEqual([code, readFileSync(file)], [2, before], file);
        assert.match(stderr, /evidence export.*outside that folder/);
      }
    }
    for (const _run of [1, 2])
      assert.equal((await runOnDisk(['summary', pathOf('e'), '-o', pathOf('e/own.txt')])).code, 0);
  });

  it('writes into a named pipe, and discards what goes to the null device', async function () {
    skipOnWindows(this, 'shell');
    execFileSync('mkfifo', [pathOf('pipe')]);
    const args = ['summary', pathOf('logs')];
    const [piped] = await Promise.all([
      readFile(pathOf('pipe'), 'utf8'),
      runOnDisk([...args, '-o', pathOf('pipe')]),
    ]);
    assert.equal(piped, (await runOnDisk(args)).stdout);
    // Only once it is clear that no device is replaced.
    const { code, stdout } = await runOnDisk([...args, '-o', devNull]);
    assert.deepEqual([code, stdout], [0, '']);
  });

  it('leaves the lock file of another program alone', async () => {
    writeFileSync(pathOf('out.lock'), 'theirs');
    const { code } = await runOnDisk(['summary', pathOf('logs'), '-o', pathOf('out')]);
    assert.deepEqual([code, read('out.lock')], [0, 'theirs']);
  });

  it('empties the file if nothing matches', async () => {
    const search = ['--where', 'is:failed', '--exit-code'];
    const { code } = await runOnDisk(['decode', pathOf('logs'), ...search, '-o', pathOf('out')]);
    assert.deepEqual([code, read('out')], [1, '']);
  });

  it('refuses to overwrite an input, whether a hard link, a file in a folder or an option’s file', async () => {
    linkSync(pathOf('logs/a.log'), pathOf('link'));
    for (const args of [
      [pathOf('logs/a.log'), '-o', pathOf('link')],
      [pathOf('logs'), '-o', pathOf('logs/a.log')],
      [pathOf('logs'), '--baseline', pathOf('out'), '-o', pathOf('out')],
    ]) {
      const { code, stderr } = await runOnDisk(['audit', ...args]);
      assert.deepEqual([code, read('logs/a.log'), read('out')], [2, text, 'earlier']);
      assert.match(stderr, /this command reads it/);
    }
  });

  it('replaces its own report among the logs, and writes HTML in ASCII', async () => {
    const args = ['audit', pathOf('logs'), '--format', 'html', '-o', pathOf('logs/report.html')];
    assert.deepEqual([(await runOnDisk(args)).code, (await runOnDisk(args)).code], [0, 0]);
    assert.match(read('logs/report.html'), /zo&#235;&#128273;/);
    assert.doesNotMatch(read('logs/report.html'), /\P{ASCII}/u);
  });

  it('does not take its report for a client log if that comes first in a folder @slow', async () => {
    const { stdout: wanted } = await runOnDisk(['summary', pathOf('logs')]);
    for (const format of ['html', 'json', 'text']) {
      await runOnDisk(['audit', '--sample', '--format', format, '-o', pathOf('logs/0-report')]);
      const { code, stdout, stderr } = await runOnDisk(['summary', pathOf('logs')]);
      assert.deepEqual([code, stdout], [0, wanted], format);
      assert.match(stderr, /it is an audit report, not a log/);
    }
  });

  it('reports an unwritable path before it reads anything', async () => {
    for (const [file, reason] of [
      ['logs', /folder/],
      ['no/out', /ENOENT/],
    ] as const) {
      const { code, stderr } = await runOnDisk(['decode', 'missing.log', '-o', pathOf(file)]);
      assert.equal(code, 2);
      assert.match(stderr, reason);
      assert.doesNotMatch(stderr, /missing/);
    }
  });

  it('rejects a format name, as the AWS CLI would take it, and suggests --format', () => {
    const parsed = parseCommandLine(['clusters', '--output', 'json'], cliCommands);
    assert.match(parsed.kind === 'mistake' ? parsed.message : '', /use --format/);
  });

  describe('of a log group', () => {
    let endpoint: Endpoint;
    const { run } = useGroupEndpoint('/aws/cloudhsm/cluster-a', (one) => (endpoint = one));

    it('is written only if the whole fetch succeeds', async () => {
      endpoint.store.seed('/aws/cloudhsm/cluster-a', 'hsm-a', [{ timestamp: 1, message: text }]);
      assert.equal((await run(['fetch', '-o', pathOf('out')])).code, 0);
      endpoint.faults.add({ kind: 'accessDenied' });
      assert.equal((await run(['fetch', '-o', pathOf('out')])).code, 1);
      assert.equal(read('out'), `${text}\n`);
    });
  });
});
