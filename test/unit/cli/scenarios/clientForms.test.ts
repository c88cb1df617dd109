import assert from 'node:assert/strict';
import { gzipSync } from 'node:zlib';
import { readClientBatches } from '../../../../src/answers/input/clientBatch';
import { looksLikeClientLog } from '../../../../src/log/client/lines/looksLikeClientLog';
import { streamClientLog } from '../../../../src/sources/files/clientPieces';
import { openLog } from '../../../../src/sources/files/openLog';
import { auditLogText } from '../../../bench/fixtures/auditLog';
import { clientRecord, connectedLine } from '../../../fixtures/clientLines';
import { runCommand } from '../fakeIo';

interface PrintedRecord {
  readonly message: string;
  readonly source: { readonly line: number; readonly offset: number; readonly length: number };
}

async function runDecode(log: string | Buffer) {
  const result = await runCommand(['decode', '--format', 'ndjson', 'app.log'], { 'app.log': log });
  const rows = result.stdout
    .split('\n')
    .slice(0, -1)
    .map((row) => JSON.parse(row) as PrintedRecord);
  return { ...result, rows, messages: rows.map(({ message }) => message) };
}

const lines = [
  'démarrage',
  connectedLine('10.0.1.7'),
  clientRecord(),
  'HSM_PASSWORD="hunter2 hunter2"',
];
const messages = [
  'démarrage',
  'Adding HSM connection to connection pool: HsmConnection { hsm_info: HSM { IP: "10.0.1.7", Port: 2223 } }',
  'C_OpenSession failed, returning 0x00000006',
  'HSM_PASSWORD=****',
];
const text = `${lines.join('\n')}\n`;
const timestamp = 1773285127140;
const each = (wrap: (line: string) => string) => lines.map(wrap).join('\n');
const addColours = (line: string) =>
  line.replace(/ERROR|ThreadId\(3\)|PASSWORD/g, '\u001b[2m$&\u001b[0m');
const container = (line: string) => JSON.stringify({ log: `${line}\n`, stream: 'stderr' });
const events = (all: readonly string[]) => ({
  events: all.map((message) => ({ timestamp, message })),
});
const results = { results: lines.map((value) => [{ field: '@message', value }]) };

const forms = {
  'with colours': each(addColours),
  'with Windows line ends in UTF-16': Buffer.from(`\ufeff${lines.join('\r\n')}`, 'utf16le'),
  'with carriage returns alone': lines.join('\r'),
  'in a German journal': each((line) => `Mär 12 03:12:07 host app[4]: ${line}`),
  'in the JSON of the journal': each((MESSAGE) => JSON.stringify({ _PID: '4', MESSAGE })),
  'in the JSON lines of a container, with colours': each((line) => container(addColours(line))),
  'in the JSON of the AWS CLI': JSON.stringify(events(lines), undefined, 4),
  'in the same JSON on one line': JSON.stringify(events(lines)),
  'in one CloudWatch event': JSON.stringify(events([text])),
  'in CloudWatch events that hold JSON': JSON.stringify(events(lines.map(container)), undefined, 4),
  'in the text of the AWS CLI': each((line) => `EVENTS\t${timestamp}\t${line}\t${timestamp}`),
  'in a Logs Insights result': JSON.stringify(results, undefined, 4),
  'in a Logs Insights result on one line': JSON.stringify(results),
  'in a CSV cell, with carriage returns after the rows': `timestamp,message\r${timestamp},"${text.replaceAll('"', '""')}"\r`,
  'in CSV rows': each((line) => `${timestamp},"${line.replaceAll('"', '""')}",stream`),
};

describe('a client log', () => {
  for (const [name, log] of Object.entries(forms)) {
    it(`is read ${name}`, async () => {
      const result = await runDecode(log);
      assert.deepEqual([result.messages, result.stderr, result.code], [messages, '', 0]);
    });
  }

  it('is recognised after megabytes of application output @slow', async () => {
    const result = await runDecode(`${'app '.repeat(250)}\n`.repeat(2200) + text);
    assert.deepEqual(result.messages.slice(2200), messages);
  });

  it('loses no record of a line that is too long to buffer @slow', async () => {
    const message = 'long '.repeat(200);
    const records = new Array<string>(2500).fill(clientRecord({ message }));
    for (const log of [records.join(''), JSON.stringify(events(records))]) {
      const result = await runDecode(log);
      assert.deepEqual([result.rows.length, new Set(result.messages)], [2500, new Set([message])]);
    }
  });

  it('gives the bytes of each line after a byte order mark and invalid UTF-8', async () => {
    const log = Buffer.concat([Buffer.from('\ufeffé\n'), Buffer.from(text, 'latin1')]);
    const lineTexts = (await runDecode(log)).rows.map(({ source: { offset, length } }) =>
      log.toString('latin1', offset, offset + length),
    );
    assert.deepEqual(lineTexts.slice(1), lines);
  });

  it('is read up to where its compressed file is cut off, with an error @slow', async () => {
    const result = await runDecode(gzipSync(text.repeat(500)).subarray(0, -100));
    assert.deepEqual([result.messages.slice(0, 4), result.code], [messages, 2]);
    assert.match(result.stderr, /cut off/);
  });

  it('is not taken for a damaged audit log when it is a transcript', async () => {
    const result = await runDecode('Cfm3FindKey returned: 0x00 : HSM Return: SUCCESS\n'.repeat(5));
    assert.deepEqual([result.rows.length, result.stderr], [5, '']);
  });

  it('is not detected from a user name in an exported audit event', async () => {
    const event = auditLogText(20, 1).replace(/(User Name\s*: ).*/, '$1aws-cloudhsm>');
    const { stdout } = await runDecode((await runDecode(event)).stdout);
    assert.match(stdout, /"kind":"audit".*aws-cloudhsm>/);
    assert.doesNotMatch(stdout, /"kind":"client"/);
  });

  it('yields a line from a pipe without waiting for the next', async () => {
    async function* pipe() {
      yield Buffer.from(`${clientRecord()}\n`);
      await new Promise(() => undefined);
    }
    const opened = await openLog('-', { standardInput: pipe(), isOtherLog: looksLikeClientLog });
    const { value } = await readClientBatches(streamClientLog(opened)).next();
    assert.equal(value?.length, 1);
  });

  it('shows context brackets and the message code as printed', async () => {
    const log = clientRecord({ context: ['', 'a b'], message: 'QQ123: New' });
    assert.deepEqual((await runDecode(log)).messages, ['New']);
    assert.match((await runCommand(['decode', 'a'], { a: log })).stdout, /\[\]\[a b\] QQ123: New/);
  });
});
