import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import * as path from 'node:path';
import { gzipSync } from 'node:zlib';
import { LogSet } from '../../../../src/answers/logSet/logSet';
import { FileReading } from '../../../../src/answers/loaders/fileReading';
import { atOnce } from '../../../../src/log/collections/slices';
import { maxListingBytes } from '../../../../src/sources/files/listingFile';
import { scriptedTexts } from '../../../fixtures/cluster/scriptedLog';
import { cliAnswer, keyList, userList, verboseKey } from '../../../fixtures/listings';
import { schemaFaults } from '../../../fixtures/reportSchema';
import { temporaryFolder, type TemporaryFolder } from '../../../host/temporaryFolder';
import { runCommand, runOnDisk } from '../fakeIo';

const [events = ''] = scriptedTexts([
  '1 a 1.1 LOGIN bob',
  '2 a 1.1 GENERATE_KEY 7',
  '3 a 1.1 LOGOUT bob',
]).values();
const keys = keyList([
  verboseKey(7, '=root', 'bob', { sharedWith: ['eve'] }),
  verboseKey(5, 'older', 'bob'),
]);

type Rows = readonly Readonly<Record<string, unknown>>[];
const stateIn = (output: string) =>
  JSON.parse(output) as Record<'keys' | 'users' | 'listings', Rows>;

describe('a key or user list among the inputs', () => {
  let scratch: TemporaryFolder;
  let log: string;
  let folder: string;

  function write(name: string, content: string): string {
    const file = path.join(scratch.path, name);
    mkdirSync(path.dirname(file), { recursive: true });
    writeFileSync(file, content);
    return file;
  }

  before(async () => {
    scratch = await temporaryFolder('cloudhsm-listings');
    log = write('logs/hsm-aaaaaaaaaaa.log', events);
    folder = path.dirname(log);
    write('logs/keys.json', keys);
    write(
      'logs/users-2026-03-02.json',
      userList({ username: 'bob' }, { username: 'eve', locked: 'true' }),
    );
  });
  after(() => scratch.remove());

  it('changes nothing for a command that needs no labels', async () => {
    for (const command of [['check'], ['summary'], ['decode', '--format', 'csv']])
      assert.deepEqual(await runOnDisk([...command, folder]), await runOnDisk([...command, log]));
  });

  it('adds labels, facts, and older keys and users to the state', async () => {
    const { stdout, stderr, code } = await runOnDisk(['state', folder, '--format', 'json']);
    assert.deepEqual([code, schemaFaults('state', stdout, 2)], [0, []]);
    const state = stateIn(stdout);
    assert.deepEqual(
      state.keys.map((key) => [key.handle, key.label, key.kind, key.madeBy, key.sharedWith]),
      [
        ['5', 'older', 'token', null, []],
        ['7', '=root', 'token', 'bob', ['eve']],
      ],
    );
    assert.deepEqual(
      state.users.map(({ name, role, mfa, locked }) => [name, role, mfa, locked]),
      [
        ['eve', 'crypto user', false, true],
        ['bob', 'crypto user', false, false],
      ],
    );
    assert.match(
      stderr,
      /keys.json: this list matches 1 of 1 [^]*keys.json: the time .* is assumed/,
    );
  });

  it('keeps the existing CSV columns in their positions', async () => {
    const csv = async (input: string) =>
      (await runOnDisk(['state', input, '--format', 'csv'])).stdout;
    const [head = ''] = (await csv(log)).split('\r\n');
    assert.ok((await csv(folder)).startsWith(`${head},mfa,locked,label,`));
  });

  it('takes its time from --listed-at unless its file name has a date', async () => {
    const args = ['state', folder, '--format', 'json', '--listed-at', '2026-03-05'];
    assert.deepEqual(
      stateIn((await runOnDisk(args)).stdout).listings.map(({ at, timeFrom }) => [at, timeFrom]),
      [
        ['2026-03-05T23:59:59.999999Z', 'given'],
        ['2026-03-02T23:59:59.999999Z', 'name'],
      ],
    );
  });

  it('is read from a pipe', async () => {
    const { stdout, code } = await runCommand(['state', 'a.log', '-'], {
      'a.log': events,
      '-': keys,
    });
    assert.equal(code, 0);
    assert.match(stdout, /7 +=root +AES-256 +bob +eve +yes/);
  });

  it('is also read as a client log if it contains a failure', async () => {
    const failure = cliAnswer('Incorrect authentication credentials.', 1);
    const file = write(
      'terminal.txt',
      `aws-cloudhsm > login\n${failure}aws-cloudhsm > key list\n${keys}`,
    );
    const { stdout } = await runOnDisk(['state', log, file]);
    assert.match(stdout, /=root[^]*Incorrect authentication/);
    assert.equal((await runOnDisk(['check', log, file])).code, 0);
  });

  it('is shown as a list if it is alone, in a file or a pipe', async () => {
    const users = userList({ username: 'eve', locked: 'true' });
    for (const [run, row] of [
      [await runOnDisk(['state', path.join(folder, 'keys.json')]), /7 +=root +AES-256 +bob/],
      [await runCommand(['summary', '-'], { '-': users }), /eve +crypto user +no +yes/],
    ] as const) {
      assert.equal(run.code, 0);
      assert.match(run.stdout, row);
      assert.doesNotMatch(run.stdout, /Failures/);
      assert.match(run.stderr, /It is a list/);
    }
  });

  it('gets a note that JSON and CSV do not show it, if it is alone', async () => {
    for (const command of ['summary --format json', 'state --format json', 'state --format csv']) {
      const run = await runOnDisk([...command.split(' '), path.join(folder, 'keys.json')]);
      assert.match(run.stderr, /only --format text shows the listed/, command);
      assert.doesNotMatch((await runOnDisk([...command.split(' '), folder])).stderr, /only --/);
    }
  });

  it('is not treated as a client log by the explorer if it is alone', async () => {
    const reading = new FileReading(new AbortController().signal);
    await reading.read([path.join(folder, 'keys.json')]);
    assert.deepEqual([reading.clients, reading.listings.length, reading.pageNotes], [[], 1, []]);
  });

  it('is refused if it unpacks to more than the size limit @slow', async () => {
    const file = path.join(scratch.path, 'large.json.gz');
    writeFileSync(file, gzipSync(keys.padEnd(maxListingBytes + 1), { level: 1 }));
    for (const command of ['state', 'audit']) {
      const { stderr } = await runOnDisk([command, log, file]);
      assert.match(stderr, /^.*larger than 128 MB, the limit for a list.*\n$/);
    }
  });

  it('prints no empty tables if the only input is other CLI output', async () => {
    const file = write('alone/hsms.json', cliAnswer({ hsms: [{ 'serial-number': '1' }] }));
    const { stdout, stderr, code } = await runOnDisk(['state', file]);
    assert.deepEqual([stdout, code], ['', 1]);
    assert.match(stderr, /“cluster hsm-info”/);
  });

  it('is distinguished from other output, which is identified in the message @slow', async () => {
    const hsms = cliAnswer({ hsms: [{ 'serial-number': '1' }] });
    for (const [text, code, expectedMessage] of [
      ['{"Clusters": [{"Hsms": []}]}', 1, /describe-clusters”/],
      [hsms, 1, /“cluster hsm-info”.*“user list”/],
      [`aws-cloudhsm > cluster hsm-info\n${hsms}`, 0, /“cluster hsm-info”/],
      [cliAnswer('Logout successful'), 1, /answer of the CloudHSM CLI/],
      ['Total number of keys present 2\n6, 7\n', 1, /“findKey”/],
      ['day,call\nMonday,DeleteBackup\n', 1, /CloudTrail/],
      ['Failed to open a.p12\nError: no key, password=hunter22\nDone\n', 1, /“Error: no .*=\*{4}”/],
      ['key-reference,team,curve\n7,a,b\n', 1, /columns “handle” and “label”/],
    ] as const) {
      const run = await runOnDisk(['state', log, write('other/output.txt', text)]);
      assert.equal(run.code, code, text);
      assert.match(run.stderr, expectedMessage);
      const inFolder = await runOnDisk(['state', log, path.join(scratch.path, 'other')]);
      assert.match(inFolder.stderr, expectedMessage);
    }
  });

  it('is refused by check if it is alone', async () => {
    const { code, stderr } = await runOnDisk(['check', path.join(folder, 'keys.json')]);
    assert.equal(code, 1);
    assert.match(stderr, /pass it together with the audit logs/);
  });

  it('supplies labels when the explorer opens its folder', async () => {
    const reading = new FileReading(new AbortController().signal);
    await reading.read([folder]);
    const record = atOnce(new LogSet(reading.logs).record());
    assert.deepEqual(
      [record.names.text(7, record.lastUsecs), reading.clients, reading.pageNotes],
      ['=root 7', [], []],
    );
  });

  it('labels every key of the sample', async () => {
    const state = stateIn((await runOnDisk(['state', '--sample', '--format', 'json'])).stdout);
    assert.ok(state.keys.length > 0);
    for (const { label, owner, madeBy } of state.keys)
      assert.deepEqual([typeof label, owner], ['string', madeBy]);
  });
});
