import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import fc from 'fast-check';
import { findRowAt, type ClientLog } from '../../../../src/log/client/clientLog';
import {
  describeClientFailure,
  formatFailureTitle,
} from '../../../../src/log/client/describeClientFailure';
import { describeClientRow } from '../../../../src/log/client/describeClientRow';
import { ClientIndex, indexClientLog } from '../../../../src/log/client/indexing/clientIndex';
import { ClientReader } from '../../../../src/log/client/indexing/clientReader';
import { atOnce } from '../../../../src/log/collections/slices';
import { clientRecord, connectedLine, connectingLine } from '../../../fixtures/clientLines';
import { hoverText } from '../../../fixtures/hoverText';
import {
  generateRecords,
  jsonLayouts,
  lineShapes,
  loggers,
  type LoggedCall,
  recordShapes,
  refusedLogin,
  splitIntoLines,
  type ShippedRecord,
} from '../../../fixtures/shippedLogs';
import { caseCount } from '../../../host/caseCount';
import { runCommand, runOnDisk } from '../fakeIo';

function indexInChunks(text: string, chunkBytes: number): ClientLog {
  const reader = new ClientReader(text.slice(0, 1 << 16));
  const index = new ClientIndex();
  const bytes = Buffer.from(text);
  for (let at = 0; at < bytes.length; at += chunkBytes)
    index.add(reader.read(bytes.subarray(at, at + chunkBytes)));
  index.add(reader.end());
  return atOnce(index.finish());
}

const index = (text: string): ClientLog => atOnce(indexClientLog(text));

const factsOf = ({ failures }: ClientLog) =>
  failures.map((failure) => ({
    count: failure.count,
    first: failure.first.line.timeMs,
    last: failure.last.timeMs,
    connected: failure.connected?.line.timeMs,
    call: failure.result?.line.function,
    advice: describeClientFailure(failure).sentences,
  }));

const run = (args: readonly string[], log: string) =>
  runCommand([...args, 'app.log'], { 'app.log': log });

const timeAt = (minute: number): number => Date.UTC(2026, 2, 2, 9, minute);
const partsAt = (minute: number) => ({ time: new Date(timeAt(minute)).toISOString() });
const unreachable: readonly ShippedRecord[] = [0, 1, 30, 35, 40].map((minute) => ({
  timeMs: timeAt(minute),
  text: (minute === 1 ? connectedLine : connectingLine)('10.9.1.7', partsAt(minute)),
}));

describe('the failures of a generated client log', () => {
  // The longer logs are matched by patterns.
  const logs = fc.tuple(fc.nat(), fc.constantFrom(2, 6, 20, 150));
  const chunks = fc.constantFrom(97, 1500, 1 << 16);

  function assertSameAsPlain(save: (records: readonly ShippedRecord[]) => readonly string[]): void {
    fc.assert(
      fc.property(logs, chunks, ([seed, steps], chunkBytes) => {
        const records = generateRecords(seed, steps);
        const expected = factsOf(index(recordShapes.text(records)));
        for (const text of save(records))
          assert.deepEqual(factsOf(indexInChunks(text, chunkBytes)), expected);
      }),
      { numRuns: caseCount(10) },
    );
  }

  for (const [name, shape] of Object.entries(recordShapes)) {
    it(`are those of the plain log in both orders, saved as ${name} @slow`, () =>
      assertSameAsPlain((records) => [shape(records), shape(records.toReversed())]));
  }

  for (const [name, shape] of Object.entries(lineShapes)) {
    it(`are those of the plain log in both orders, saved line by line as ${name} @slow`, () =>
      assertSameAsPlain((records) => [
        shape(splitIntoLines(records)),
        shape(splitIntoLines(records).toReversed()),
        shape(splitIntoLines(records.toReversed())),
      ]));
  }
});

describe('the failures that an application logs as JSON', () => {
  const calls = fc.array(
    fc.constantFrom<Omit<LoggedCall, 'timeMs'>>(
      { level: 'info', message: 'Commande signée' },
      { level: 'info', message: 'retrying after error from CloudHSM' },
      { level: 'error', message: 'No such coupon' },
      { level: 'error', message: 'HSM call failed', error: 'pkcs11: 0x30: CKR_DEVICE_ERROR' },
      { level: 'error', message: 'Cannot log in', error: `${refusedLogin}\n\tat a.B.c(B.java:1)` },
    ),
    { minLength: 2, maxLength: 5 },
  );
  const wrappers = [
    lineShapes.Docker,
    lineShapes.CRI,
    lineShapes['the journal, indented'],
    recordShapes.Loki,
    recordShapes['Logs Insights, from the AWS CLI'],
    recordShapes['Logs Insights, as CSV'],
    recordShapes['CSV with spaces in its names'],
    recordShapes['a search result, indented'],
  ];
  const print = ({ timeMs, level, message, error = '' }: LoggedCall): string =>
    `${new Date(timeMs).toISOString()} ${level.toUpperCase()} ${message}${error.includes('\n') ? '\n' : ' '}${error}\n`;

  for (const [name, logger] of Object.entries(loggers)) {
    it(`are those of the plain log in every wrapper, layout and order, from ${name} @slow`, () => {
      fc.assert(
        fc.property(
          calls,
          fc.constantFrom(1, 1, 50),
          fc.boolean(),
          fc.constantFrom(997, 1 << 16),
          (some, repeats, isReversed, chunkBytes) => {
            const all = Array<typeof some>(repeats)
              .fill(some)
              .flat()
              .map((call, at) => ({ ...call, timeMs: timeAt(at) }));
            const expected = factsOf(index(all.map(print).join('')));
            if (isReversed) all.reverse();
            const lines = all.map((call) => ({ ...call, text: JSON.stringify(logger(call)) }));
            for (const text of [
              ...wrappers.map((wrap) => wrap(lines)),
              ...Object.values(jsonLayouts).map((layOut) => layOut(all.map<object>(logger))),
            ])
              assert.deepEqual(
                factsOf(indexInChunks(text, chunkBytes)),
                expected,
                text.slice(0, 500),
              );
          },
        ),
        { numRuns: caseCount(5) },
      );
    });
  }
});

describe('a client log that is newest first', () => {
  const text = recordShapes['Logs Insights, as CSV'](unreachable.toReversed());
  const title = '10.9.1.7: connecting since 09:30, 3 attempts';

  it('has the same failure in summary, state, explain and the index, with the line of the file', async () => {
    for (const command of ['summary', 'state']) {
      const { stdout, stderr, code } = await run([command], text);
      assert.deepEqual([code, stderr], [0, '']);
      assert.ok(stdout.includes(`${title}\n    app.log:4, 3 times`), stdout);
    }
    const { stdout } = await runCommand(['explain', '-'], { '-': text });
    assert.ok(stdout.includes(title), stdout);
    assert.deepEqual(
      index(text).failures.map((failure) => [formatFailureTitle(failure), failure.last.at]),
      [[title, 1]],
    );
  });

  it('counts only the selected lines', async () => {
    const { stdout } = await run(['state', '--at', partsAt(36).time], text);
    assert.match(stdout, /connecting since 09:30, 2 attempts/);
  });

  it('links a return code to its cause, which is below it', () => {
    const cause = clientRecord({
      ...partsAt(1),
      message: 'Key 7 does not meet the availability requirements',
    });
    const log = index([clientRecord(partsAt(2)), cause].join('\n'));
    const description = describeClientRow(
      log,
      findRowAt(log, 1)!,
      (row) => log.lineNumber(row) - 1,
    );
    assert.match(hoverText(description!), /The cause is on .*line 2/);
  });

  it('has the same remedies in decode, which keeps the order of the file', async () => {
    const message = 'Key 7 does not meet the availability requirements';
    const lines = [
      clientRecord({ ...partsAt(1), message }),
      clientRecord({ time: '2026-03-02T09:01:00.001Z' }),
    ];
    const remedies = async (log: readonly string[]) =>
      (await run(['decode', '--format', 'ndjson'], `${log.join('\n')}\n`)).stdout.match(
        /"remedy":"[^"]*/g,
      );
    assert.deepEqual(await remedies(lines.toReversed()), (await remedies(lines))!.toReversed());
  });

  it('finds each row again by its line and its place in that line', () => {
    const log = index(recordShapes['an array on one line'](unreachable.toReversed()));
    for (const one of [log, index(text)])
      for (const row of one.kinds.keys())
        assert.equal(findRowAt(one, one.lineNumber(row), one.recordInLine(row)), row);
  });

  it('is reversed by the times of its wrapper if two threads have printed theirs out of order', () => {
    const late = { timeMs: timeAt(30) + 9, text: clientRecord({ ...partsAt(29), level: 'INFO' }) };
    const records = unreachable.toSpliced(3, 0, late).toReversed();
    for (const name of ['Logstash', 'Logstash, indented', 'an array on one line'] as const)
      assert.equal(
        formatFailureTitle(index(recordShapes[name](records)).failures[0]!),
        title,
        name,
      );
  });

  it('is not one whose wrapper has rising times, although two threads have printed falling ones', async () => {
    const save = (fallMs: number): string =>
      lineShapes.Docker(
        [fallMs, 0].map((ms, at) => ({
          timeMs: timeAt(30) + at,
          text: clientRecord({ time: new Date(timeAt(0) + ms).toISOString() }),
        })),
      );
    assert.equal(index(save(2)).isReversed, false);
    assert.equal((await run(['summary'], save(2))).stderr, '');
    assert.equal(index(save(60_000)).isReversed, true);
  });

  it('gives a time of day the date that it has in the plain log, also hours apart and past midnight', () => {
    const lines = [
      ...unreachable.map((one) => one.text),
      ...['12:00', '23:50', '00:10'].map((at) => `${at}:00.000 [main] ERROR App - ${refusedLogin}`),
      connectingLine('10.9.1.7', partsAt(24 * 60)),
    ];
    const reversed = index(lines.toReversed().join('\n'));
    assert.equal(reversed.isReversed, true);
    assert.deepEqual(factsOf(reversed), factsOf(index(lines.join('\n'))));
  });

  it('joins the lines of an answer of the CloudHSM CLI that were shipped one by one', () => {
    const answer = JSON.stringify({ error_code: 1, data: 'Nobody has seen this' }, undefined, 2);
    const lines = answer.split('\n').map((line, at) => ({ timeMs: timeAt(0) + at, text: line }));
    assert.deepEqual(
      index(lineShapes.Docker(lines.toReversed())).failures.map((one) => formatFailureTitle(one)),
      ['Nobody has seen this'],
    );
  });

  it('is read from the top, with a note, if one time rises', async () => {
    const mixed = recordShapes.text([...unreachable.toReversed(), unreachable[2]!]);
    const { stdout, stderr, code } = await run(['summary'], mixed);
    assert.match(stdout, /since 09:30/);
    assert.match(stderr, /^cloudhsm-logs: app\.log: most of this log is newest first, but not all/);
    assert.equal(code, 0);
  });

  it('is read with a note if it is a search result with one step back', async () => {
    const moved = [1, 2, 4, 0, 3].map((at) => unreachable[at]!);
    const { stderr, code } = await run(['summary'], recordShapes['a search result'](moved));
    assert.match(stderr, /not sorted by time/);
    assert.equal(code, 0);
  });

  it('is refused if it is a search result that is sorted by something else', async () => {
    const shuffled = [3, 0, 4, 2, 1].map((at) => unreachable[at]!);
    for (const command of ['summary', 'state']) {
      const { stderr, code } = await run([command], recordShapes['a search result'](shuffled));
      assert.match(stderr, /not sorted by time.* Export it sorted by time/);
      assert.equal(code, 2);
    }
  });
});

describe('a failed call among lines whose times are close or equal', () => {
  const at = (ms: number, parts: Parameters<typeof clientRecord>[0]): ShippedRecord => ({
    timeMs: timeAt(1) + ms,
    text: clientRecord({ time: new Date(timeAt(1) + ms).toISOString(), thread: 3, ...parts }),
  });
  const cause = at(5, { message: 'Key 7 does not meet the availability requirements' });
  const code = (ms: number) => at(ms, { message: 'C_SignInit failed, returning 0x00000006' });
  const other = (ms: number) => at(ms, { level: 'INFO', thread: 4, message: 'Session opened' });

  async function assertOneFailure(text: string): Promise<void> {
    assert.deepEqual(
      factsOf(index(text)).map(({ count, call }) => [count, call]),
      [[1, 'C_SignInit']],
      text,
    );
    assert.match(formatFailureTitle(index(text).failures[0]!), /Key 7/);
    const { stderr, code: exitCode } = await run(['summary'], text);
    assert.deepEqual([exitCode, stderr], [0, ''], text);
  }

  it('is one failure in a sorted search result, although a thread has printed its time early', async () => {
    const records = [cause, code(7), { ...other(4), timeMs: timeAt(1) + 8 }];
    await assertOneFailure(recordShapes['a search result'](records));
    const longer = [other(-9000), ...records, other(9000)];
    for (const name of ['a search result', 'Loki', 'Loki, indented'] as const)
      await assertOneFailure(recordShapes[name](longer.toReversed()));
  });

  it('is one failure, twice, if a retry follows at once', () => {
    const retry = at(55, { message: 'Key 7 does not meet the availability requirements' });
    for (const records of [
      [other(-9000), cause, code(55), retry, code(2055)].toReversed(),
      [other(-9000), cause, code(55), retry, code(40_055)].toReversed(),
      [retry, code(55), cause, code(5), other(-9000)],
    ]) {
      for (const name of ['text', 'Logs Insights, as CSV'] as const)
        assert.deepEqual(
          index(recordShapes[name](records)).failures.map(({ count }) => count),
          [2],
        );
    }
  });

  it('gives no cause to the call before, which has none, although both share a time', () => {
    const before = at(5, { message: 'C_Login failed, returning 0x000000a0' });
    const { failures } = index(recordShapes.text([other(9000), code(55), cause, before]));
    const titles = failures.map((one) => formatFailureTitle(one)).join('\n');
    assert.match(titles, /^C_Login failed.*\nC_SignInit: Key 7/);
  });

  it('is not paired with the calls on both sides of it, which each lack a line', () => {
    const earlier = at(4, { message: 'Incorrect authentication credentials' });
    const later = at(55, { message: 'C_Sign failed, returning 0x00000091' });
    const log = [other(-9000), earlier, cause, code(5), later];
    assert.deepEqual(
      factsOf(index(recordShapes.text(log.toReversed()))),
      factsOf(index(recordShapes.text(log))),
    );
  });

  it('is read by its printed times if causes and return codes leave the order open', () => {
    const before = at(5, { message: 'C_Login failed, returning 0x000000a0' });
    const tie = [before, cause, code(7)].map(({ text }) => ({ text, timeMs: cause.timeMs }));
    const text = recordShapes['Logs Insights, as CSV']([other(9000), ...tie, other(-9000)]);
    assert.match(formatFailureTitle(index(text).failures.at(-1)!), /^C_SignInit: Key 7/);
  });

  it('keeps its cause whatever other threads log between the lines of its call', () => {
    const [login, signing] = [
      ['Incorrect authentication credentials', 'C_Login failed, returning 0x000000a0'],
      [
        'Key 7 does not meet the availability requirements',
        'C_SignInit failed, returning 0x00000006',
      ],
    ] as const;
    const gaps = fc.constantFrom(0, 1, 50, 2000);
    const calls = fc.array(fc.tuple(fc.constantFrom(login, signing), gaps, gaps), { maxLength: 8 });
    fc.assert(
      fc.property(calls, calls, (...threads) => {
        const records = threads.flatMap((ofThread, thread) => {
          let ms = 0;
          return ofThread.flatMap(([[reason, result], pauseMs, callMs]) => [
            at((ms += pauseMs), { thread, message: reason }),
            at((ms += callMs), { thread, message: result }),
          ]);
        });
        const log = [other(-9000), ...records, other(30), other(99_000)].sort(
          (one, next) => one.timeMs - next.timeMs,
        );
        assert.deepEqual(
          factsOf(index(recordShapes.text(log.toReversed()))),
          factsOf(index(recordShapes.text(log))),
        );
      }),
      { numRuns: caseCount(100) },
    );
  });

  it('keeps its cause in a tie that a sort has left as it was, although another error is near', () => {
    const earlierCause = { message: 'Incorrect authentication credentials' };
    const laterCall = { message: 'C_Sign failed, returning 0x00000091' };
    for (const records of [
      [cause, code(5), at(-400, earlierCause)],
      [at(300, laterCall), cause, code(5), other(-9000)],
      [at(60_000, laterCall), cause, code(5), at(-60_000, earlierCause)],
    ]) {
      const { failures } = index(recordShapes['Logs Insights, as CSV'](records));
      const titles = failures.map((one) => formatFailureTitle(one)).join('\n');
      assert.match(titles, /^C_SignInit: Key 7/m);
    }
  });

  it('is one failure in a search result that is sorted by arrival, although a host is late', () => {
    const late = { ...other(-5000), timeMs: timeAt(1) + 8 };
    return assertOneFailure(recordShapes['a search result']([cause, code(7), late]));
  });

  it('is refused in a search result whose batches are each newest first', async () => {
    const batches = [0, 50].flatMap((ms) =>
      [code(ms + 7), code(ms + 5)].map((one) => ({ ...one, timeMs: timeAt(1) + 900 + ms })),
    );
    assert.equal((await run(['summary'], recordShapes['a search result'](batches))).code, 2);
  });

  it('is one failure in a short log whose last line has been overtaken', () =>
    assertOneFailure(recordShapes.text([cause, code(5), other(4)])));

  it('is one failure if a sort from newest to oldest has left equal times as they were', async () => {
    for (const codeMs of [5, 7]) {
      const records = [other(9000), cause, { ...code(codeMs), timeMs: cause.timeMs }, other(-9000)];
      for (const name of ['Logs Insights, as CSV', 'a search result'] as const)
        await assertOneFailure(recordShapes[name](records));
    }
  });
});

describe('a line of an application that has JSON', () => {
  const first = clientRecord({ ...partsAt(0), level: 'INFO', message: 'Started' });
  const textsOf = (log: ClientLog): string[] => [...log.kinds.keys()].map((row) => log.text(row));

  it('stays whole, although a member is called log or is repeated', () => {
    const lines = [
      first,
      `${partsAt(1).time} {"level":"error","log":"signer","msg":"cannot reach the HSM"}`,
      `${partsAt(2).time} INFO config loaded {"log":"/var/log/app.log","slot":1}`,
      `${partsAt(3).time} INFO order rejected {"message":"bad","error":{"message":"bad"}}`,
      `${partsAt(4).time} Payment rejected {"message":"card declined"}`,
    ];
    assert.deepEqual(textsOf(index(lines.join('\n'))), lines);
  });

  it('does not hide a record of the SDK that follows on the same line', () => {
    assert.equal(index(`{"level":"info","msg":"Signing"}${clientRecord()}`).failures.length, 1);
  });

  it('does not show the body of a request in a document', () => {
    const events = [{ message: first }, { body: 'sid=hunter2' }, { body: '{"sid":"hunter2"}' }];
    for (const indent of [0, 2])
      assert.deepEqual(textsOf(index(JSON.stringify({ events }, undefined, indent))), [first]);
  });

  it('takes the time of the plain line above, although other JSON has times', () => {
    const { failures } = index(
      [
        `${first} {"startTime":"${partsAt(0).time}"}`,
        '2026-03-02 09:02:00.000 ERROR signing failed:',
        '{"message":"C_Sign failed with error CKR_KEY_HANDLE_INVALID : 0x00000060"}',
      ].join('\n'),
    );
    assert.equal(failures[0]!.last.timeMs, timeAt(2));
  });

  it('keeps its messages when it is indented, and no other members, which may be secret', () => {
    const records = [
      { ...partsAt(0), message: first, password: 'correct horse', _CMDLINE: 'java -jar app.jar' },
      { ...partsAt(1), textPayload: 'Signed order 7', original: 'Signed order 7' },
      { ...partsAt(2), level: 'error', error: 'HSM is on fire' },
      {
        ...partsAt(3),
        msg: 'Login failed',
        Reason: 'HSM connection failed',
        pin: '12:30:45 horse',
      },
      { ...partsAt(4), type: 'log', entry: '2026-03-02 09:04:00.000 INFO Signed' },
    ];
    const log = index(JSON.stringify(records, undefined, 2));
    assert.deepEqual(
      textsOf(log).map((text) => text.trim()),
      [
        first,
        'Signed order 7',
        '"error": "HSM is on fire"',
        'Login failed - Reason: HSM connection failed',
        '2026-03-02 09:04:00.000 INFO Signed',
      ],
    );
    assert.deepEqual(
      log.failures.map(({ count }) => count),
      [1, 1],
    );
  });

  it('is the body of an OpenTelemetry record, and none of its attributes @slow', () => {
    const attributes = [{ key: 'authorization', value: { stringValue: 'Basic YWxpY2U=' } }];
    const texts = [first, ...Array<string>(500).fill('Signed an order')];
    const logRecords = texts.map((stringValue) => ({
      timeUnixNano: '1',
      body: { stringValue },
      attributes,
    }));
    assert.deepEqual(textsOf(index(JSON.stringify({ logRecords }, undefined, 2))), texts);
  });

  it('has a password masked on a later line of an indented error', () => {
    const events = [{ message: first }, { errorMessage: '"config" bad:\npassword: correct horse' }];
    assert.deepEqual(textsOf(index(JSON.stringify({ events }, undefined, 2))), [
      first,
      '"config" bad:',
      'password: ****',
    ]);
  });

  it('has a password masked in a script within the answer that an indented error quotes', () => {
    for (const message of [
      'ran\nloginHSM CU alice hunter2',
      'bad\r\npassword:\r\n  hunter2',
      'ran\n\tloginHSM CU alice hunter2',
    ]) {
      const events = [{ message: first }, { error: JSON.stringify({ message }) }];
      const text = textsOf(index(JSON.stringify({ events }, undefined, 2))).join('\n');
      assert.match(text, /\*{4}$/);
      assert.doesNotMatch(text, /hunter2/);
    }
  });

  it('shows only the message of a quoted answer if another member has a password', () => {
    const script = 'ran\nloginHSM CU alice hunter2';
    const truncated = JSON.stringify([script]).slice(0, -2);
    for (const cause of [script, truncated, 'HSM_PASSWORD hunter2\nfailed']) {
      const events = [
        { message: first },
        { error: JSON.stringify({ message: 'Forbidden', cause }) },
      ];
      const texts = textsOf(index(JSON.stringify({ events }, undefined, 2)));
      assert.deepEqual(texts, [first, 'Forbidden']);
    }
  });

  it('keeps every member of an answer that an indented error quotes', () => {
    const answer = (cause: string) => JSON.stringify({ message: 'Forbidden', cause });
    for (const error of [`${answer('key 7 is locked')}\n`, answer('key 7 is locked\nsince noon')]) {
      const events = [{ message: first }, { error }];
      const [, text] = textsOf(index(JSON.stringify({ events }, undefined, 2)));
      assert.match(text!, /Forbidden.*key 7 is locked/);
    }
  });

  it('is unwrapped from its container’s record after a prefix, although a label is called level', () => {
    const record = { log: 'Signed', stream: 'stdout', labels: { level: 'gold' } };
    const text = `${first}\n${partsAt(1).time} web/1 ${JSON.stringify(record)}`;
    assert.deepEqual(textsOf(index(text)), [first, 'Signed']);
  });

  it('keeps the time in its text when it is indented, if that of the records cannot be read', () => {
    const records = [first, '2026-03-02 09:05:00.000 ERROR pkcs11: 0xA0: CKR_PIN_INCORRECT'].map(
      (message) => ({ time: '2026/03/02 09:00:00.000', message }),
    );
    assert.equal(index(JSON.stringify(records, undefined, 2)).failures[0]!.last.timeMs, timeAt(5));
  });

  it('is read in an answer of Loki that is too long for one line @slow', () => {
    const text = `ERROR pkcs11: 0xA0: CKR_PIN_INCORRECT ${'x'.repeat(200)}`;
    const records = Array.from({ length: 12_000 }, (_, ms) => ({ timeMs: timeAt(1) + ms, text }));
    const oneStream = recordShapes.Loki(records);
    const manyStreams = oneStream.replaceAll(
      '],[',
      `]]},{"stream":{"pod":"${'p'.repeat(300)}"},"values":[[`,
    );
    for (const answer of [oneStream, manyStreams])
      assert.deepEqual(
        indexInChunks(answer, 1 << 18).failures.map(({ count }) => count),
        [records.length],
      );
  });
});

describe('a JSON record of a client log', () => {
  const [type = '', message = ''] = refusedLogin.split(/: (.*)/);
  const stack = `${refusedLogin}\n\tat shop.Login.run(Login.java:12)\n`;
  const { time } = partsAt(1);
  const bothForms = (records: readonly object[]): readonly string[] => [
    records.map((record) => JSON.stringify(record)).join('\n'),
    JSON.stringify(records),
    JSON.stringify(records, undefined, 2),
  ];

  const errors = {
    'error.type': { 'error.type': type, 'error.message': message, 'error.stack_trace': stack },
    'exception.type': { 'exception.stacktrace': stack, 'exception.type': type },
    'a nested type and message': { error: { type, message } },
    'a type and a message': { 'error.type': type, 'error.message': message },
    'a type alone': { 'error.type': type },
  };
  for (const [name, error] of Object.entries(errors)) {
    it(`has one failure with ${name}`, () => {
      const record = { '@timestamp': time, message: 'Cannot log in', ...error };
      for (const text of bothForms([record]))
        assert.deepEqual(
          index(text).failures.map(({ count }) => count),
          [1],
          text,
        );
    });
  }

  it('has two failures if its members differ only in digits, even after many records with copies', () => {
    const key = (handle: number): string =>
      clientRecord({ message: `Key ${handle} does not meet the availability requirements` });
    const record = (msg: string, rawmsg: string): string => `${JSON.stringify({ msg, rawmsg })}\n`;
    const log = index(record(key(11), key(11)).repeat(500) + record(key(11), key(12)));
    assert.deepEqual(
      log.failures.map(({ count }) => count),
      [502],
    );
  });

  it('keeps every line when it is in a cell of a CSV file', () => {
    const text = JSON.stringify({ message: 'Cannot log in', stack });
    const log = index(`@timestamp,@message\n${timeAt(1)},"${text.replaceAll('"', '""')}"\n`);
    assert.deepEqual(
      Array.from(log.kinds, (_, row) => log.text(row)),
      ['Cannot log in', ...stack.trimEnd().split('\n')],
    );
    assert.equal(log.failures.length, 1);
  });

  it('is judged with its other members, but shows only an address of them in a document', () => {
    const record = {
      time,
      level: 'error',
      msg: 'connect failed',
      hsm: '10.0.1.10',
      sid: 'hunter2',
    };
    for (const text of bothForms([record, record]).slice(1))
      assert.deepEqual(
        index(text).failures.map((one) => [one.count, formatFailureTitle(one)]),
        [[2, 'connect failed - hsm: 10.0.1.10']],
      );
  });

  it('has its message and its error masked each by itself', async () => {
    const records = [
      { message: refusedLogin },
      { time, msg: 'HSM call failed', error: 'password: correct horse' },
    ];
    for (const text of bothForms(records)) {
      const { stdout } = await run(['decode'], text);
      assert.match(stdout, /password: \*{4}/);
      assert.doesNotMatch(stdout, /horse/);
    }
  });

  it('is found by a word in any member after a runtime’s prefix, also once its pattern is known', async () => {
    const records = Array.from({ length: 400 }, (_, at) => ({
      timeMs: timeAt(at),
      text: JSON.stringify({ level: 'error', message: refusedLogin, request: `req-${at}` }),
    }));
    for (const word of ['req-100', 'req-399']) {
      const { stdout } = await run(
        ['decode', '--format', 'ndjson', '--where', word],
        lineShapes.CRI(records),
      );
      assert.equal((JSON.parse(stdout) as { message: string }).message, refusedLogin);
    }
  });

  it('is read as far as it goes if it is cut off, and so is the text below it', () => {
    const head = JSON.stringify({ events: [{ time, message }] }, undefined, 2);
    for (const end of [head.indexOf('."') + 1, head.indexOf('."') + 2]) {
      const log = index(`${head.slice(0, end)}\n${clientRecord()}\n`);
      assert.deepEqual(
        Array.from(log.kinds, (_, row) => [log.lineNumber(row), log.text(row)]),
        [
          [5, message],
          [6, clientRecord()],
        ],
      );
    }
  });

  it('keeps the line of its message if only the rest of its document is read, as for a hover', () => {
    const head = JSON.stringify(
      { events: [1, 2].map((at) => ({ ...partsAt(at), message })) },
      undefined,
      2,
    );
    for (let skipped = 0; skipped < 5; skipped++) {
      const log = atOnce(indexClientLog(head.split('\n').slice(skipped).join('\n'), { head }));
      assert.deepEqual(
        Array.from(log.kinds, (_, row) => skipped + log.lineNumber(row)),
        [5, 9],
      );
    }
  });

  it('keeps its time, source and place among many plain records', () => {
    const events = Array.from({ length: 900 }, (_, at) => ({
      logStreamName: `web/${at % 2}`,
      timestamp: timeAt(at),
      message: `Signed ${(at * 7919).toString(36)}`,
    }));
    for (const indent of [0, 2]) {
      const log = indexInChunks(JSON.stringify({ events }, undefined, indent), 5000);
      assert.notEqual(log.source(0), log.source(1));
      assert.deepEqual(
        Array.from(log.kinds, (_, row) => [
          log.timeMs(row),
          log.source(row),
          log.lineNumber(row),
          log.recordInLine(row),
        ]),
        events.map((_, at) => [
          timeAt(at),
          log.source(at % 2),
          ...(indent ? [5 * at + 6, 0] : [1, at]),
        ]),
      );
    }
  });

  it('has a row for each line of an answer of Loki, even for one without a header', () => {
    const texts = ['Signing', refusedLogin];
    const log = index(recordShapes.Loki(texts.map((text) => ({ timeMs: timeAt(1), text }))));
    assert.deepEqual(
      Array.from(log.kinds, (_, row) => log.text(row)),
      texts,
    );
  });

  it('is recognised in every layout if only another member names the HSM', async () => {
    for (const text of bothForms([{ time, level: 'error', msg: 'No route', hsm: '10.0.1.10' }]))
      assert.match((await run(['summary'], text)).stdout, /No route/);
  });

  it('keeps equal strings of one array apart', () => {
    const line = clientRecord({ level: 'WARN', message: 'Nobody has seen this' });
    const log = index(JSON.stringify({ events: [line, line, line] }, undefined, 2));
    assert.deepEqual(
      log.failures.map(({ count }) => count),
      [3],
    );
  });

  it('keeps its time, and stays apart from an equal one, among other text', () => {
    const message = 'C_Sign failed with error CKR_KEY_HANDLE_INVALID : 0x00000060';
    const records = [1, 5].map((minute) => ({ message, ...partsAt(minute) }));
    const indented = (value: unknown): string => JSON.stringify(value, undefined, 2);
    for (const text of [
      `Exported log [1 of 2\n${indented(records)}\n`,
      `${indented(records)}\nme@web:~$ \n`,
      records.map((one) => `Received: ${indented(one)}\n`).join(''),
      JSON.stringify({ 'event-1': records[0], 'event-2': records[1] }),
      JSON.stringify({ a1b2c3de: records[0], deadbeef: records[1] }),
    ])
      assert.deepEqual(
        factsOf(index(text)).map(({ count, first, last }) => [count, first, last]),
        [[2, timeAt(1), timeAt(5)]],
        text,
      );
  });

  it('takes the first time within it if it has none of its own', () => {
    const spans = [1, 5].map(partsAt);
    const message = 'C_Sign failed with error CKR_KEY_HANDLE_INVALID : 0x00000060';
    for (const text of bothForms([
      { message, spans },
      { message, log4j2: partsAt(7) },
    ]))
      assert.deepEqual([...index(text).times], [timeAt(1) * 1000, timeAt(7) * 1000], text);
  });

  it('gets no time from another record, unless it continues a stack trace', () => {
    const records = [
      { message: 'Cfm3LoginHSM returned: 0xa3', time },
      { message: 'C_Sign failed with error CKR_KEY_HANDLE_INVALID : 0x00000060' },
      { message: 'Cannot log in', time: partsAt(5).time },
      { message: refusedLogin },
    ];
    for (const text of bothForms(records))
      assert.deepEqual(
        [...index(text).times],
        [1, NaN, 5, 5].map((at) => timeAt(at) * 1000),
        text,
      );
  });
});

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
