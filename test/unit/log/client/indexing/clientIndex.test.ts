import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { parseSearch } from '../../../../../src/log/search/parseSearch';
import { clockOfNow } from '../../../../../src/log/search/searchTimes';
import { atOnce } from '../../../../../src/log/collections/slices';
import { indexClientLog } from '../../../../../src/log/client/indexing/clientIndex';
import type { ClientLog } from '../../../../../src/log/client/clientLog';
import { matchClientRows } from '../../../../../src/log/client/clientSearch';
import { readClientLog } from '../../../../../src/sources/files/clientFile';
import { loginOf } from '../../../../extension/auditTexts';
import { clientRecord, connectedLine } from '../../../../fixtures/clientLines';

const unavailable = (key: number): string =>
  clientRecord({ message: `Key ${key} does not meet the availability requirements` });
const daemon = '2026-03-12T03:12:08Z liquidSecurity ERR: check:';
const text = [
  'größe HSM_PASSWORD=hunter22',
  '',
  unavailable(7) + clientRecord(),
  JSON.stringify({ log: connectedLine('10.0.1.10') }),
  daemon,
  'Response Code: 163',
].join('\r\n');
const rows = [
  [1, 'größe HSM_PASSWORD=****'],
  [3, unavailable(7)],
  [3, clientRecord()],
  [4, connectedLine('10.0.1.10')],
  [5, `${daemon} Response Code: 163`],
];

const rowsOf = (log: ClientLog) =>
  Array.from(log.kinds, (_, row) => [log.lineNumber(row), log.text(row)]);

function searchRows(log: ClientLog, search: string): number[] {
  const { terms } = parseSearch(search, clockOfNow(0));
  const matches = atOnce(matchClientRows(log, terms, { hsmAt: () => 'hsm-abcdefghijk' }));
  return [...matches.keys()].filter((row) => matches[row] === 1);
}

describe('the index of a client log', () => {
  it('has a row for each record', () => {
    const log = atOnce(indexClientLog(text));
    assert.deepEqual(rowsOf(log), rows);
    assert.deepEqual(
      [...log.times.slice(0, 2)],
      [NaN, Date.parse('2026-03-12T03:12:07.140Z') * 1000],
    );
    assert.deepEqual(
      log.failures.map(({ first }) => first.at),
      [2, 4],
    );
  });

  for (const [header, rest] of [
    ['timestamp,message', ''],
    ['timestamp,message,logStreamName', ',ecs/signer/1'],
  ]) {
    it(`has a row for each message of a CSV file with ${header}, if they end with a newline @slow`, () => {
      for (const count of [2, 2000]) {
        const messages = Array.from({ length: count }, (_, at) => unavailable(at));
        const csv = messages.map((message) => `1773285127140,"${message}\n"${rest}\r\n`);
        const log = atOnce(indexClientLog(`${header}\r\n${csv.join('')}`));
        assert.deepEqual(
          rowsOf(log),
          messages.map((message, at) => [2 + 2 * at, message]),
        );
      }
    });
  }

  it('keeps a lone quote that an application printed', () => {
    assert.deepEqual(rowsOf(atOnce(indexClientLog(`${clientRecord()}\n"\n`))).at(-1), [2, '"']);
  });

  it('keeps few line kinds even if every line is unique, and still finds each key @slow', () => {
    const lines = Array.from(
      { length: 3000 },
      (_, at) => `${unavailable(at)}\napp ${at.toString(36)}`,
    );
    const log = atOnce(indexClientLog(lines.join('\n')));
    assert.ok(log.samples.length < 600);
    assert.deepEqual(searchRows(log, 'key:3,400,2999'), [6, 800, 5998]);
  });

  for (const [search, expected] of Object.entries({
    GRÖßE: [0],
    hunter22: [],
    '"hunter22"': [],
    '"Key 7"': [1],
    '"key 7"': [],
    ckr_function_failed: [2],
    'is:failed -key:7': [2, 4],
    'is:ok': [3],
    'response:163': [4],
    'response:6': [],
    'hsm:10.0.1.10 hsm:abc': [3],
    'hsm:10.0.1.1': [],
    'user:a': [],
    'what:client -user:a': [0, 1, 2, 3, 4],
  })) {
    it(`returns the matching rows for the search ${search}`, () => {
      assert.deepEqual(searchRows(atOnce(indexClientLog(text)), search), expected);
    });
  }

  describe('in a file', () => {
    let folder: string;
    before(() => (folder = mkdtempSync(join(tmpdir(), 'client-'))));
    after(() => rmSync(folder, { recursive: true }));
    const read = (content: string | Buffer) => {
      writeFileSync(join(folder, 'log'), content);
      return readClientLog(join(folder, 'log'), { signal: new AbortController().signal });
    };

    it('is the same in every encoding', async () => {
      const withBom = `\ufeff${text}`;
      for (const content of [text, withBom, gzipSync(text), Buffer.from(withBom, 'utf16le')]) {
        const { log, notes } = (await read(content))!;
        assert.deepEqual([rowsOf(log), notes], [rows, []]);
      }
    });

    it('reports gzip as compressed, but not UTF-16', async () => {
      assert.equal((await read(gzipSync(text)))?.isCompressed, true);
      assert.equal((await read(Buffer.from(`\ufeff${text}`, 'utf16le')))?.isCompressed, false);
    });

    it('is built even if a message names an opcode', async () => {
      assert.equal(
        (await read(clientRecord({ message: 'opcode CN_LOGIN failed' })))?.log.length,
        1,
      );
    });

    it('notes that the file also contains audit events @slow', async () => {
      const { notes } = (await read(`${clientRecord()}\n`.repeat(1000) + loginOf('bob')))!;
      assert.match(notes.join(), /also contains audit events/);
    });

    it('is not built for a file that is not a client log', async () => {
      assert.equal(await read('hello\n'), undefined);
    });

    it('notes that the file is truncated', async () => {
      assert.equal((await read(gzipSync(text).subarray(0, -12)))?.notes.length, 1);
    });

    it('throws a clear error if the file is deleted after indexing', async () => {
      const { log } = (await read(text))!;
      rmSync(join(folder, 'log'));
      assert.throws(() => log.text(0), /deleted or replaced/);
    });
  });
});
