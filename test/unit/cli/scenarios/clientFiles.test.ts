import assert from 'node:assert/strict';
import { appendFileSync, mkdtempSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { gzipSync } from 'node:zlib';
import { ClientFailures } from '../../../../src/log/client/clientFailures';
import { beginsClientLog } from '../../../../src/log/client/indexing/clientIndex';
import type { ClientPiece } from '../../../../src/log/client/indexing/clientPiece';
import { ClientReader } from '../../../../src/log/client/indexing/clientReader';
import { LineMatchers } from '../../../../src/log/client/indexing/lineMatcher';
import { detectClientFileForm } from '../../../../src/log/client/indexing/rowTexts';
import { readClientLog } from '../../../../src/sources/files/clientFile';
import { openClientFile, streamClientLog } from '../../../../src/sources/files/clientPieces';
import { openLog } from '../../../../src/sources/files/openLog';
import { clientLogLines, clientRecord, containerLines } from '../../../fixtures/clientLines';
import { recordWrappings } from '../../../fixtures/recordWrappings';
import { seededRandom } from '../../../../generators/sample/random';
import { runCommand } from '../fakeIo';

const daemon = '2026-03-12T03:12:08Z liquidSecurity ERR: check:';

/** Usual lines, and some that are not one row each or are longer than a part. */
function unevenLog(): string {
  const random = seededRandom(3);
  const log = containerLines(3);
  return Array.from({ length: 3000 }, (_, at) => {
    const line = log.next().value;
    if (at % 500 === 499) return line + 'x'.repeat(9000);
    return random.pick([line, line, line, '', `${daemon}\n${line}`, line + clientRecord()]);
  }).join('\n');
}

function rowsOf(piece: ClientPiece): unknown[] {
  const { starts, lengths, times, threads } = piece.columns;
  return Array.from(starts, (start, row) =>
    [
      piece.lineNumber(row),
      piece.bytes.offset + start,
      lengths[row],
      times[row],
      threads[row],
      piece.sample(row).module,
      piece.text(row),
    ].join(),
  );
}

describe('a client log on the disk', () => {
  const text = unevenLog();
  let file: string;
  before(() => (file = join(mkdtempSync(join(tmpdir(), 'client-')), 'log')));
  after(() => rmSync(join(file, '..'), { recursive: true }));

  for (const workers of [0, 1]) {
    it(`has the same rows in parts as in one piece, with ${workers} workers @slow`, async () => {
      writeFileSync(file, `\ufeff${text}`);
      const source = openClientFile(file, new LineMatchers(), {
        workers,
        partSize: 3000,
        ahead: 1000,
      });
      const pieces: unknown[][] = [];
      for await (const piece of source!.pieces([])) {
        // Leaves the remaining parts to the worker.
        if (pieces.push(rowsOf(piece)) === 3) await sleep(600 * workers);
      }
      const reader = new ClientReader(text, 3);
      assert.deepEqual(
        pieces.flat(),
        [reader.read(Buffer.from(text)), reader.end()].flatMap(rowsOf),
      );
    });
  }

  it('has the same rows from the patterns of indented JSON as from its text @slow', async () => {
    const lines = containerLines(5);
    const random = seededRandom(5);
    const events = Array.from({ length: 4000 }, (_, at) => {
      const [timestamp, message] = [1772442060000 + at, lines.next().value.trimEnd()];
      return random.pick([
        { timestamp, message },
        { message, tags: [{ a: '}' }], timestamp },
        { message: 'Signed', timestamp },
        [
          { field: '@timestamp', value: new Date(timestamp) },
          { field: '@message', value: message },
        ],
      ]);
    });
    // In some records, a bracket follows the message on its line.
    const json = JSON.stringify({ events }, undefined, 2).replace(/(?<=\d00,\n.*")\n +\}/g, '}');
    writeFileSync(file, json);
    const describeRows = (piece: ClientPiece): string[] =>
      Array.from(piece.kinds, (_, row) => `${piece.timeMs(row)} ${piece.text(row)}`);
    const rows: string[] = [];
    const source = streamClientLog(await openLog(file, { isOtherLog: beginsClientLog }));
    for await (const piece of source.pieces([])) rows.push(...describeRows(piece));
    const withoutPatterns = new LineMatchers();
    withoutPatterns.of(detectClientFileForm(json)).match = () => undefined;
    const reader = new ClientReader(json, 0, withoutPatterns);
    assert.deepEqual(rows, [reader.read(Buffer.from(json)), reader.end()].flatMap(describeRows));
    assert.ok(rows.length >= events.length);
  });

  it('gives each record of indented JSON its range and the line of its message, across blocks @slow', async () => {
    const events = Array.from({ length: 9000 }, (_, at) => ({ at, message: clientRecord() }));
    const a = `${JSON.stringify({ events }, undefined, 2)}\n`;
    const { stdout } = await runCommand(['decode', '--format', 'ndjson', 'a'], { a });
    const places = Array.from(
      stdout.matchAll(/"line":(\d+),"offset":(\d+),"length":(\d+)/g),
      (found) => {
        const [, line, offset = 0, length = 0] = found.map(Number);
        return [line, JSON.parse(a.slice(offset, offset + length)) as unknown];
      },
    );
    assert.deepEqual(
      places,
      events.map((event, at) => [4 * at + 5, event]),
    );
  });

  it('keeps the failures so far if it is truncated while it is read', async () => {
    const later = `${clientRecord({ message: 'Key 5 is odd' })}\n`;
    // The first line of a failure is reread only if its pattern is known.
    const matchers = new LineMatchers();
    new ClientReader(later, 0, matchers).read(Buffer.from(later.repeat(500)));
    writeFileSync(file, `${clientRecord()}\n`.repeat(1000) + later);
    const failures = new ClientFailures();
    await assert.rejects(async () => {
      for await (const piece of openClientFile(file, matchers)!.pieces([])) {
        if (piece.firstLine > 1) truncateSync(file);
        failures.addPiece(piece);
      }
    }, /became shorter/);
    assert.deepEqual(
      failures.all.map(({ count }) => count),
      [1000],
    );
  });

  describe('that is rewritten in place', () => {
    const head = `${clientRecord()}\n`;
    const usual = 'a line of the application 12345678\n';
    const secret = 'the application has a pin=hunter22\n';

    for (const [what, line] of [
      ['lines of the same length', secret],
      ['other line ends', 'pin=hunter22 '.repeat(3)],
    ] as const) {
      it(`makes decode stop with an error if it now has ${what}`, async () => {
        writeFileSync(file, head + usual.repeat(40_000));
        let writes = 0;
        const { stdout, stderr, code } = await runCommand(
          ['decode', '--format', 'csv', 'a'],
          {},
          {
            openClient: (_, matchers) => openClientFile(file, matchers),
            onWrite() {
              if (++writes === 2) writeFileSync(file, head + line.repeat(40_000));
            },
          },
        );
        assert.ok(!stdout.includes('hunt'));
        assert.match(stderr, /deleted or replaced/);
        assert.equal(code, 2);
      });
    }

    /** Each password is where a line started, so that nothing marks it as one. */
    const shifted = `${head.slice(0, -4)}pin=${'hunter22 is not for the logs \n pin='.repeat(5000)}`;

    it('throws instead of returning text for a piece that was indexed earlier', async () => {
      writeFileSync(file, head + usual.repeat(4000));
      for await (const piece of openClientFile(file, new LineMatchers())!.pieces([])) {
        if (piece.firstLine === 1) continue;
        writeFileSync(file, shifted);
        assert.throws(() => piece.line(100), /deleted or replaced/);
        assert.throws(() => piece.text(100), /deleted or replaced/);
        return;
      }
      assert.fail('no second piece');
    });

    it('throws instead of continuing in the middle of a new line', async () => {
      writeFileSync(file, head + usual.repeat(4000));
      await assert.rejects(async () => {
        for await (const piece of openClientFile(file, new LineMatchers())!.pieces([])) {
          assert.doesNotMatch(piece.text(0), /hunt/);
          writeFileSync(file, shifted);
        }
      }, /deleted or replaced/);
    });

    it('throws when the explorer asks for text, unless lines were only appended', async () => {
      writeFileSync(file, head + usual.repeat(4000));
      const { log } = (await readClientLog(file, { signal: new AbortController().signal }))!;
      appendFileSync(file, usual);
      assert.equal(log.text(4000), usual.trim());
      writeFileSync(file, shifted);
      assert.throws(() => log.text(100), /deleted or replaced/);
    });
  });

  it('says where it changes to UTF-16 @slow', async () => {
    const a = Buffer.concat([
      Buffer.from(`${text}\n`),
      Buffer.from('some words that were appended\n', 'utf16le'),
    ]);
    const { stderr } = await runCommand(['summary', 'a'], { a });
    assert.match(stderr, new RegExp(`from byte ${text.length + 1} on it is written in UTF-16`));
  });

  it('is read from a large gzip file up to where that is cut @slow', async () => {
    const random = seededRandom(5);
    const word = () => random.integer(0, 2 ** 31).toString(36);
    const lines = Array.from({ length: 4000 }, () => Array.from({ length: 40 }, word).join(' '));
    const whole = gzipSync([clientRecord(), ...lines].join('\n'));
    assert.ok(whole.length > 600_000);
    for (const [a, expectedCode] of [
      [whole, 0],
      [whole.subarray(0, -20), 2],
    ] as const) {
      const { stdout, code } = await runCommand(['summary', 'a'], { a });
      assert.match(stdout, /in 4,001 lines/);
      assert.equal(code, expectedCode);
    }
  });

  it('keeps its file name and line numbers when merged with a similar log @slow', async () => {
    const log = clientLogLines(1);
    const files = { a: '', b: '' };
    for (let at = 0; at < 3000; at++) files[at % 2 === 0 ? 'a' : 'b'] += `${log.next().value}\n`;
    const decodeLines = async (...names: string[]) =>
      (await runCommand(['decode', '--format', 'ndjson', ...names], files)).stdout.split(/(?<=\n)/);
    const merged = await decodeLines('a', 'b');
    for (const name of ['a', 'b'])
      assert.deepEqual(
        merged.filter((line) => line.includes(`"file":"${name}"`)),
        await decodeLines(name),
      );
  });
});

describe('a file whose only failure is spread over the members of a record', () => {
  const timeMs = Date.UTC(2026, 2, 2, 9);
  const record = { level: 'error', ts: timeMs / 1000, msg: 'No route', logger: 'hsm' };

  it('is a client log in every wrapping, which audit and check refuse @slow', async () => {
    for (const [name, wrap] of Object.entries(recordWrappings)) {
      const files = { a: wrap([{ timeMs, record }]) };
      assert.match((await runCommand(['summary', 'a'], files)).stdout, /No route/, name);
      for (const command of ['audit', 'check'])
        assert.equal((await runCommand([command, 'a'], files)).code, 1, name);
    }
  });

  it('is a client log if failures without a time come long before it', async () => {
    const ship = (inner: object, time?: Date): string =>
      `${JSON.stringify({ log: JSON.stringify(inner), time })}\n`;
    const a =
      ship({ level: 'error', msg: 'No key', logger: 'hsm' }).repeat(3) +
      ship({ ...record, level: 'info', msg: 'Signed' }, new Date(timeMs)).repeat(20_000) +
      ship(record, new Date(timeMs));
    assert.match((await runCommand(['summary', 'a'], { a })).stdout, /No route/);
  });

  it('is no client log without that failure, or if the failure has no time', async () => {
    const prose = 'Once signing has failed on the HSM we restart it.\nThat takes a minute.\n';
    const untimed = JSON.stringify(
      { CreateTimestamp: '2026-03-02T09:00:00Z', State: 'HSM creation failed.' },
      undefined,
      2,
    );
    for (const a of [JSON.stringify({ ...record, level: 'info' }), prose, untimed])
      assert.match((await runCommand(['summary', 'a'], { a })).stderr, /no audit events/);
  });
});
