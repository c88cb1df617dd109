import assert from 'node:assert/strict';
import { parseSearch } from '../../../../../src/log/search/parseSearch';
import { clockOfNow } from '../../../../../src/log/search/searchTimes';
import { atOnce } from '../../../../../src/log/collections/slices';
import { ClientBatch } from '../../../../../src/answers/input/clientBatch';
import { FormattedOutput } from '../../../../../src/cli/decode/formattedOutput';
import { csvFormat, ndjsonFormat } from '../../../../../src/cli/decode/format';
import { TableFormat } from '../../../../../src/cli/decode/tableFormat';
import type { ClientLog } from '../../../../../src/log/client/clientLog';
import { clientOutcome } from '../../../../../src/log/client/lineRoles';
import { indexClientLog } from '../../../../../src/log/client/indexing/clientIndex';
import type { ClientLine } from '../../../../../src/log/client/lines/clientLine';
import { findRemedyFromCause } from '../../../../../src/log/client/failureCauses';
import { withRemedy } from '../../../../../src/log/client/lines/clientLine';
import type { ClientPiece } from '../../../../../src/log/client/indexing/clientPiece';
import { ClientReader } from '../../../../../src/log/client/indexing/clientReader';
import { matchClientRows } from '../../../../../src/log/client/clientSearch';
import { decodeClientLines } from '../../../../../src/log/client/lines/decodeClientLine';
import { explanationOf } from '../../../../../src/log/client/lines/describeClientLine';
import { clientMessages } from '../../../../../src/log/client/reference/messages';
import {
  clientLogLines,
  clientRecord,
  connectedLine,
  connectingLine,
  containerLines,
} from '../../../../fixtures/clientLines';
import { failuresIn, piecesIn } from '../../../../fixtures/clientFailures';
import { seededRandom } from '../../../../../generators/sample/random';

/** Lines in which one digit can change the meaning, in several wrappers. */
const digitSensitiveLines = [
  clientRecord(),
  clientRecord({
    time: '2026-02-28T23:59:59.123456-03:30',
    message: 'größe 12: Response Code: 163',
  }),
  clientRecord({ message: 'ReadOnly cannot be created by Hsm2 provider' }),
  clientRecord({ message: 'Key 262151 does not meet the availability requirements' }),
  clientRecord({ message: 'Key 1234567a in 0x1f' }),
  clientRecord({ message: 'HSM IP: "1", Port: 2 HSM IP: "2", Port: 2' }),
  `\u001b[31m${connectingLine('10.0.1.10')}\u001b[0m\r`,
  JSON.stringify({ time: '2026-03-12T03:12:07.140Z', log: `${connectedLine('10.0.1.10')}\n` }),
  'Mar 12 03:12:07 host client[812]: 2026-03-12T03:12:07Z liquidSecurity ERR: f: Key 12 on node:1',
  'Cfm3LoginHSM returned: 0x00 : HSM Return: SUCCESS',
  'HSM_PASSWORD=12345678',
  '2026/03/12 03:12:07 sign: pkcs11: 0x82: CKR_OBJECT_HANDLE_INVALID',
  '2026-03-12 03:12:07,140 +0530 ERROR 12 took 2026-03-12 03:12:07',
  'Mar 12 03:12:07 host java[812]: \tat a.B.c(B.java:40)',
  '03:12:07.140 [main] 7 done',
  '{"ts":1773285127140,"message":"12 done"}',
  '{"ts":1773285127.140123,"message":"12 done"}',
];

/** Application lines of random words, with or without something that gives them a meaning. */
function wordyLines(): string[] {
  const random = seededRandom(2);
  const word = () =>
    Array.from({ length: 6 }, () => String.fromCharCode(random.integer(35, 126))).join('');
  const middles = [
    ...clientMessages.map(({ name }) => name.replaceAll('…', 'x')),
    ...[
      'PassWord=hunter22',
      '-P hunter22',
      '-p hunter22',
      '-p\thunter22',
      "'-p', 'hunter22'",
      'PIN a:hunter22',
    ],
    ...[
      'createUser CU a hunter22',
      'CKR_DEVICE_ERROR',
      'CK\u001b[0mR_DEVICE_ERROR',
      'Response Code: 163',
    ],
    ...['cloudhsm.jce.jni.exception.Some:', '', '"', '\\', '\t', '\u007f', 'ö'],
  ];
  return Array.from({ length: 12 }, () => [
    ...middles.map((middle) => `${word()} ${middle} ${word()}`),
    ...middles.map((middle) => `${word()} ${'x'.repeat(middle.length)} ${word()}`),
    ...[` ${word()}`, `${word()} `, `${word()}\r`, `${word()} `.repeat(50) + word()],
    `Mar 12 03:12:07 host app[812]: ${word()}`,
    `EVENTS\t1773285127140\tone\r${word()}`,
    `${word()} on server 0(10.0.1.10)`,
    `${word()} bob:hunter22@library`,
    `${word()} HSM\u00a0is\u202fdisconnected`,
    ...[
      '2026-03-12T03:12:07Z',
      '2026-03-12T03:12:07.1Z',
      '[2026-03-12 03:12:07,140]',
      '2026/03/12 03:12:07 -',
      '2026-03-12 03:12:07.140123-03:30',
      '2026-03-12 03:12:07 -0330',
      '2026-03-12 03:12:07 UTC',
      '2026-02-30 03:12:07',
      'INFO 2026-03-12 03:12:07',
      'E0312 03:12:07.140123',
      '1773285127140,',
    ].map((time) => `${time} ${word()}`),
    JSON.stringify({ ts: 1773285127, log: word(), time: '2026-03-12T03:12:07.140123456Z' }),
    JSON.stringify({ time: '2026-03-12T03:12:07Z', log: word() }),
  ]).flat();
}

function mixedLines(): string[] {
  const random = seededRandom(1);
  const logs = [clientLogLines(1), containerLines(1)];
  return Array.from({ length: 6000 }, () => {
    if (random.integer(0, 1) === 0) {
      return random
        .pick(digitSensitiveLines)
        .replace(/\d/g, (digit) =>
          random.integer(0, 15) === 0 ? String(random.integer(0, 9)) : digit,
        );
    }
    const line = random.pick(logs).next().value;
    const cut = random.integer(1, line.length - 1);
    return random.integer(0, 9) > 0
      ? line
      : random.pick([line.slice(cut), line.slice(0, cut) + line]);
  });
}

describe('client lines that are recognised by a pattern', () => {
  const lines = [...mixedLines(), ...wordyLines()];
  const text = `${lines.join('\n')}\n`;
  let index: ClientLog | undefined;
  const indexedLog = (): ClientLog => (index ??= atOnce(indexClientLog(text)));

  const zone = process.env.TZ;
  before(() => (process.env.TZ = 'America/St_Johns'));
  after(() => {
    if (zone === undefined) delete process.env.TZ;
    else process.env.TZ = zone;
  });

  it('give the same fields, times and failures as the decoder @slow', () => {
    const log = indexedLog();
    assert.ok(log.kinds.filter((_, row) => log.pattern(row) !== undefined).length > 2500);
    const facts = (line: ClientLine) => [
      line.level,
      line.hsm,
      line.key,
      line.codes,
      clientOutcome(line),
      explanationOf(line)?.fact.name,
    ];
    piecesIn(lines, text)
      .flatMap((piece) => Array.from(piece.kinds, (_, row) => piece.line(row)))
      .forEach((line, row) => {
        assert.equal(log.times[row], (line.timeMs ?? NaN) * 1000, log.text(row));
        assert.deepEqual(facts(log.samples[log.kinds[row]!]!), facts(line));
      });
    assert.deepEqual(log.failures, failuresIn(lines, text));
  });

  for (const head of ['\n', '{\n"events"']) {
    it(`include JSON only if it is a single line of the application, after ${JSON.stringify(head)} @slow`, () => {
      const random = seededRandom(7);
      const values = ['a', 'b c\n', '', '\n', 'a\nb', 'a "log"', '@message', 'CKR_PIN_LOCKED'];
      const member = (): string =>
        [['log', 'message', 'MESSAGE', 'messages', 'value', 'time'], values]
          .map((words) => JSON.stringify(random.pick(words)))
          .join(random.pick([':', ': ', ' : ']));
      const json = Array.from({ length: 3000 }, () => {
        const line = random.pick([`{${member()},${member()}}`, `  ${member()},`]);
        const cut = line
          .slice(0, random.integer(1, 80))
          .replace('K', random.pick(['K', '\\u004b']));
        // Equal lines in one record would count once.
        return `[\n${cut}\n`;
      });
      const read = (text: string) => {
        const reader = new ClientReader(head);
        return [reader.read(Buffer.from(text)), reader.end()];
      };
      const rows = (piece: ClientPiece) =>
        Array.from(piece.kinds, (_, row) => [piece.sample(row).codes, piece.line(row)]);
      const pieces = read(json.join('\n'));
      assert.ok(pieces.flatMap(({ patterns }) => patterns).some((one) => one?.bytes.length === 0));
      assert.deepEqual(pieces.flatMap(rows), json.flatMap(read).flatMap(rows));
    });
  }

  for (const threads of [3, 200]) {
    it(`pair an error with its result across chunk boundaries, among ${threads} threads @slow`, () => {
      const random = seededRandom(threads);
      const kinds = [{}, { message: 'Key 5 is odd' }, { level: 'DEBUG', message: 'on' }] as const;
      const mixed = Array.from({ length: 4000 }, () =>
        clientRecord({ ...random.pick(kinds), thread: random.integer(1, threads) }),
      );
      assert.deepEqual(atOnce(indexClientLog(mixed.join('\n'))).failures, failuresIn(mixed));
    });
  }

  it('stay correct when there are more patterns than the cache can hold @slow', () => {
    const long = Array.from({ length: 800 * 18 }, (_, row) => {
      const length = 1150 + Math.floor(row / 18);
      return clientRecord({
        level: length % 7 === 0 ? 'INFO' : 'DEBUG',
        message: '.'.repeat(length),
      });
    });
    const all = [
      ...long,
      ...long.map((line) => line.replace('...', '___')).slice(-4000),
      ...long.slice(0, 100),
    ];
    const log = atOnce(indexClientLog(all.join('\n')));
    assert.notEqual(log.pattern(17), undefined);
    assert.equal(log.pattern(all.length - 100), undefined);
    assert.notEqual(log.pattern(all.length - 83), undefined);
    assert.ok(all.every((line, row) => line.includes(log.samples[log.kinds[row]!]!.level!)));
  });

  it('get the same time as from the decoder on any date @slow', () => {
    const twoDigits = (number: number) => String(number).padStart(2, '0');
    const dated = [2000, 2023, 2024, 2099, 2100].flatMap((year) =>
      Array.from({ length: 14 * 33 }, (_, at) =>
        clientRecord({
          time: `${year}-${twoDigits(at % 14)}-${twoDigits(at % 33)}T${twoDigits(at % 25)}:${twoDigits(at % 61)}:07.140Z`,
        }),
      ),
    );
    const log = atOnce(indexClientLog(dated.join('\n')));
    assert.ok(dated.filter((_, row) => log.pattern(row) !== undefined).length > 1000);
    assert.deepEqual(
      [...log.times],
      dated.map((line) => (decodeClientLines(line)[0]?.timeMs ?? NaN) * 1000),
    );
  });

  it('keep their own codes when the earlier lines repeat a code', () => {
    const line = (last: number) =>
      clientRecord({ message: `Response Code: 1, Response Code: 2, Response Code: ${last}` });
    const log = atOnce(indexClientLog(`${`${line(1)}\n`.repeat(200)}${line(7)}\n`));
    assert.deepEqual(
      log.samples[log.kinds[200]!]!.codes.map(({ code }) => code),
      [1, 2, 7],
    );
  });

  it('never include a line with a PIN @slow', () => {
    const log = atOnce(
      indexClientLog(`${'pin[1234567a]=abcd\n'.repeat(1000)}pin[12345678]=abcd\n`),
    );
    assert.equal(log.text(1000), 'pin[12345678]=****');
    const { terms } = parseSearch('"abcd"', clockOfNow(0));
    assert.equal(atOnce(matchClientRows(log, terms))[1000], 0);
  });

  it('are matched by a text search against their own text @slow', () => {
    const log = indexedLog();
    const texts = Array.from(log.kinds, (_, row) => log.text(row));
    for (const query of ['262151', 'ThreadId(3)', 'ab', 'invoked', '12345678']) {
      const { terms } = parseSearch(`"${query}"`, clockOfNow(0));
      assert.deepEqual(
        atOnce(matchClientRows(log, terms)),
        Uint8Array.from(texts, (one) => Number(one.includes(query))),
      );
    }
  });

  /** What the decoder makes of each line, which is the same for every format. */
  let decoded: readonly ReturnType<ClientBatch['client']>[] | undefined;
  for (const [name, format] of Object.entries({
    'JSON lines': ndjsonFormat,
    CSV: csvFormat,
    'a table': new TableFormat({}),
    'a narrow table in colour': new TableFormat({ width: 70, hasColours: true }),
    'a table in local time': new TableFormat({}, { isLocal: true }),
  })) {
    it(`are printed in ${name} as they are without patterns @slow`, async () => {
      const piece = new ClientReader(text, 9_999_700_000).read(Buffer.from(text));
      assert.notEqual(piece.pattern(piece.length - 5), undefined);
      const batch = new ClientBatch(piece, { path: 'größe 1.log', hasLocations: true }, NaN);
      let written = '';
      const write = (part: string | Uint8Array) => {
        written += Buffer.from(part).toString();
        return Promise.resolve();
      };
      const output = new FormattedOutput(format, { write });
      format.head(batch, 0, batch.length);
      await output.write(batch, 0, batch.length, false);
      await output.flush();
      const printed = written.split(/(?<=\n)/);
      assert.equal(printed.length, batch.length);
      const log = indexedLog();
      decoded ??= printed.map((_, row) => {
        const { line, source } = batch.client(row);
        return { line: withRemedy(line, findRemedyFromCause(line, log, row)), source };
      });
      decoded.forEach((expectedLine, row) =>
        assert.equal(printed[row], format.client(expectedLine)),
      );
    });
  }
});
