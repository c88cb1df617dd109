import assert from 'node:assert/strict';
import { ClientBatch } from '../../../../src/answers/input/clientBatch';
import { ClientLineSplitter } from '../../../../src/answers/input/clientLineSplitter';
import { indexClientLog } from '../../../../src/log/client/indexing/clientIndex';
import { unwrapFileLine } from '../../../../src/log/client/indexing/documentRecords';
import { atOnce } from '../../../../src/log/collections/slices';
import type { StreamEvent } from '../../../../src/sources/fetch/streamMerge';
import { jsonLayouts, lineShapes, recordShapes } from '../../../fixtures/shippedLogs';

const time = '2026-03-02T09:01:00.000Z';
const timeMs = Date.parse(time);
const message = 'C_Sign failed: CKR_DEVICE_ERROR';
const failed = { time, level: 'error', message };
const indent = (value: object): string => JSON.stringify(value, undefined, 2);

function read(text: string) {
  const log = atOnce(indexClientLog(text));
  return {
    counts: log.failures.map(({ count }) => count),
    first: log.failures[0]?.first,
    searched: Array.from(log.kinds, (_, row) => log.searchedText(row)).join('\n'),
    texts: Array.from(log.kinds, (_, row) => log.text(row)),
  };
}

function layOut(records: readonly object[]): string[] {
  return Object.values(jsonLayouts).map((layout) => layout(records));
}

describe('a failure in a JSON record', () => {
  const detail = 'Incorrect authentication credentials.';
  for (const [where, members] of Object.entries({
    'in a nested exception': { message: 'No luck', thrown: { message: 'the HSM is gone' } },
    'in a list of exceptions': { event: 'No luck', exception: [{ value: 'the HSM is gone' }] },
    'the message of a listed exception': { message: 'No luck', exc: [{ message: 'HSM is gone' }] },
    'in an unknown member': { msg: 'Cannot log in', detail },
    'in its result': { message: 'Cannot log in', result: detail },
    'in a nested list': { msg: 'No luck', call: { err: [message] } },
    'in a group of members': { msg: 'Cannot log in', step1: { err: detail } },
  })) {
    it(`is found in every layout if its cause is ${where}`, () => {
      const record = { time, level: 'error', ...members };
      const lines = [0, 1].map(() => ({ timeMs, text: JSON.stringify(record) }));
      for (const text of [
        ...layOut([record, record]),
        lineShapes.CRI(lines),
        recordShapes.Loki(lines),
      ])
        assert.deepEqual(read(text).counts, [2], text);
    });
  }

  for (const [where, members] of Object.entries({
    'its provider': { thrown: { message: 'The pool is empty' }, provider: 'Cavium' },
    'a member that is false': { thrown: { message: 'Gone' }, hsmConnected: false },
    'a stack frame': {
      thrown: { message: 'Gone', extendedStackTrace: [{ class: 'org.x.Pkcs11RsaSha256Signer' }] },
    },
    'the exception of a warning': {
      level: 'warn',
      exc: { message: 'Cannot sign', type: 'com.amazonaws.cloudhsm.jce.Trouble' },
    },
  })) {
    it(`is found after a prefix, in Splunk and among text if only ${where} names the HSM`, () => {
      const record = { ...failed, message: 'Payment 7', ...members, sid: 'hunter2' };
      for (const text of [
        `${time} stdout F ${JSON.stringify(record)}`,
        JSON.stringify({ result: { _raw: JSON.stringify(record) } }),
        `Starting\n${indent(record)}`,
      ]) {
        const { counts, texts } = read(text);
        assert.deepEqual(counts, [1], text);
        assert.doesNotMatch(texts.join(), /hunter2/);
      }
    });
  }

  it('is found in a warning by the type of its exception', () => {
    const record = { time, level: 'warn', err: { type: 'Pkcs11Error' }, msg: 'Payment 7' };
    for (const text of layOut([record])) assert.deepEqual(read(text).counts, [1], text);
  });

  it('is not made of a masked token, or of an empty list of errors', () => {
    const err = { message: 'Refused', headers: { Authorization: 'Bearer eyJhHSMx9' } };
    for (const record of [
      { ...failed, message: 'No luck', err },
      { time, message: 'Healthy', hsm: 'up', errors: [] },
    ])
      assert.deepEqual(read(`Starting\n${indent(record)}`).counts, []);
  });

  it('is not made of the name of a host', () => {
    const record = { ...failed, message: 'No luck', err: { message: 'Gone' }, hostname: 'hsm01' };
    for (const text of [...layOut([record]), `${time} stdout F ${JSON.stringify(record)}`])
      assert.deepEqual(read(text).counts, [], text);
  });

  it('is found by the word “token” in its only message, which is nested', () => {
    for (const text of layOut([{ time, level: 'error', data: { message: 'Token was removed' } }]))
      assert.deepEqual(read(text).counts, [1], text);
  });

  it('is found by “p11” after many records that have “p12” there', () => {
    const line = (file: string) =>
      `${JSON.stringify({ ...failed, message: undefined, msg: 'No', file })}\n`;
    assert.deepEqual(read(line('keys.p12').repeat(400) + line('keys.p11')).counts, [1]);
  });

  it('is not the body of a request that comes before its message', () => {
    for (const name of ['body', 'message', 'event']) {
      const http = { [name]: 'token=abc&note=please sign' };
      const { counts, first } = read(
        indent([message, 'The database is down'].map((one) => ({ http, ...failed, message: one }))),
      );
      assert.deepEqual(counts, [1]);
      assert.equal(first?.line.message, message);
    }
  });

  it('is found in quoted JSON, whose other members are not shown', () => {
    const data = JSON.stringify({ detail, cookie: 'hunter2' });
    const text = JSON.stringify({ time, level: 'error', data });
    const { counts, texts } = read(recordShapes.Loki([{ timeMs, text }]));
    assert.deepEqual(counts, [1]);
    assert.doesNotMatch(texts.join(), /hunter2/);
  });

  it('is found in another member although its record has no level', () => {
    for (const text of layOut([{ time, message: 'Cannot log in', error: { Message: detail } }]))
      assert.deepEqual(read(text).counts, [1], text);
  });

  it('is found by the function beside it, although its error has several lines', () => {
    const error = 'java.io.IOException: No luck\n\tat a.B.c(B.java:1)';
    for (const text of layOut([{ time, level: 'error', msg: 'No luck', call: 'C_Sign', error }]))
      assert.deepEqual(read(text).counts, [1], text);
  });

  it('is found in the error beside a forwarded line whose own level is INFO', () => {
    const record = { level: 'warn', msg: `${time} INFO Retrying`, err: 'cannot reach the HSM' };
    for (const text of layOut([record])) assert.deepEqual(read(text).counts, [1], text);
  });

  it('is found in the error of an info record, but not in its message', () => {
    const error = 'cannot reach the HSM';
    for (const name of ['message', 'msg']) {
      for (const text of layOut([{ time, level: 'info', [name]: 'Retrying', error }]))
        assert.deepEqual(read(text).counts, [1], text);
      for (const text of layOut([{ time, level: 'info', [name]: error, error: 'No luck' }]))
        assert.deepEqual(read(text).counts, [], text);
    }
  });

  it('is found in the error of an indented info record whose message names the HSM too', () => {
    const record = { time, level: 'info', msg: 'Calling the HSM again', error: 'HSM timed out' };
    assert.deepEqual(read(indent([record])).counts, [1]);
    assert.deepEqual(read(indent([{ ...record, error: 'HSM ok' }])).counts, []);
  });

  it('is counted apart from another one if their records have run together', () => {
    const other = { ...failed, message: 'pkcs11: 0xA0: CKR_PIN_INCORRECT' };
    for (const text of layOut([failed, other]))
      assert.deepEqual(read(text.replace(/\s*\}[\s,]*\{/, ',')).counts, [1, 1], text);
    assert.deepEqual(read(`{"log":"Started","time":"${time} ERROR ${message}"}`).counts, [1]);
  });

  it('is found at the levels alert and dpanic, but not at FINE', () => {
    for (const [level, counts] of Object.entries({ alert: [1], dpanic: [1], FINE: [] }))
      for (const text of layOut([{ time, level, message: 'cannot open HSM session' }]))
        assert.deepEqual(read(text).counts, counts, text);
  });

  it('is found among other text if another member of an error says that the HSM is the cause', () => {
    for (const cause of [
      { arguments: ['CloudHSM is gone', 'a'] },
      { context: { description: 'HSM timed out' } },
      { provider: 'CloudHSM' },
    ]) {
      const text = `Starting\n${indent({ ...failed, message: 'No luck', ...cause })}`;
      assert.deepEqual(read(text).counts, [1], text);
    }
  });

  it('is not made of an ordinary error among other text by the name of its function', () => {
    const record = { ...failed, message: 'No luck', function_name: 'hsm-rotate', tags: ['hsm'] };
    assert.deepEqual(read(`Starting\n${indent(record)}`).counts, []);
  });

  it('is found if only its time has a known name', () => {
    assert.deepEqual(read(indent({ time, kind: 'error', what: 'HSM is gone' })).counts, [1]);
  });

  it('is found by its own level, although a shipper has added another', () => {
    const record = { time, log: `${time} [error] HSM is gone`, severity: 'INFO' };
    for (const text of layOut([record])) assert.deepEqual(read(text).counts, [1]);
  });

  it('is on the line of the member that reports it', () => {
    for (const error of [detail, 'the HSM is gone'])
      assert.equal(read(indent({ level: 'error', error, time, message: 'No luck' })).first?.at, 2);
  });

  it('has the time of its record among other text', () => {
    for (const name of ['@mt', 'event'])
      assert.equal(
        read(`Starting\n${indent({ [name]: message, time })}`).first?.line.timeMs,
        timeMs,
      );
  });

  it('is counted after a record that is cut off on the same line', () => {
    const line = JSON.stringify(failed);
    assert.deepEqual(read(`${line.slice(0, -1)},${line}`).counts, [2]);
  });

  it('is counted if its text runs into the name of the next member', () => {
    assert.deepEqual(read(`[${JSON.stringify(failed)},{"error":"${message} id":1}]`).counts, [2]);
  });

  it('is counted if its text is no longer between quotes', () => {
    const damages = [
      [`"${message}`, message],
      [`"${message}`, `"No" ${message}`],
      [`"${message}`, `"No"${message}`],
      ['"message"', '"mess\nage"'],
    ] as const;
    for (const [whole, damaged] of damages)
      for (const text of layOut([
        { time, message: 'Started' },
        { time, message, id: 1 },
      ])) {
        const at = text.lastIndexOf(whole);
        const changed = text.slice(0, at) + damaged + text.slice(at + whole.length);
        assert.deepEqual(read(changed).counts, [1], changed);
      }
  });

  it('is counted if two fields of Logs Insights have run together', () => {
    const fields = [
      { field: '@timestamp', value: '2026-03-02 09:01:00.000' },
      { field: '@message', value: message },
    ];
    const text = indent({ results: [fields] }).replace(/\},\s*\{/, '');
    assert.deepEqual(read(text).counts, [1]);
  });

  it('is found beside many nested members that are null', () => {
    const nulls = Object.fromEntries(Array.from({ length: 60 }, (_, at) => [`n${at}`, null]));
    const record = { ...failed, a: { b: { c: { ...nulls, d: {} } } } };
    assert.deepEqual(read(indent([record])).counts, [1]);
  });
});

describe('a failure beside JSON records', () => {
  const document = indent({ events: [{ time, message: 'Started' }] });
  for (const [where, text] of Object.entries({
    'in a line that begins with a quote': `${document}\n"GET /" ${message}\n`,
    'in an answer of the CloudHSM CLI': `${document}\n${indent({ error_code: 1, data: 'No luck' })}\n`,
    'in JSON whose quotes are not escaped': `${time} stdout F {"message":"HSM key "my key" not found"}`,
    'after an object': `${time} stdout F {"message":"Signing"} HSM timed out {id=7}`,
    'between two objects of a line': `${time} stdout F {"message":"Started"} ${message} {"a":1}`,
  })) {
    it(`is found ${where}`, () => {
      assert.deepEqual(read(text).counts, [1]);
    });
  }
});

describe('a cookie in a JSON record', () => {
  const request = JSON.stringify({ path: '/hsm/sign', agent: 'a b', cookie: 'hunter2' });
  const many = Array<object>(600).fill(failed);
  for (const [where, texts] of Object.entries({
    'the body of a request': layOut([{ ...failed, req: { body: request } }]),
    'an event': layOut([{ ...failed, event: request }]),
    'an error beside the message': [request, 'Refused\nCookie: hunter2', ['hunter2']].map((error) =>
      JSON.stringify({ ...failed, message: 'HSM call failed', error }),
    ),
    'JSON in a message of a document': [JSON.stringify([failed, { time, msg: request }])],
    'a routine message of a document': [[failed], many].map((others) =>
      JSON.stringify([
        ...others,
        { time, level: 'info', msg: 'GET /?id=hunter2' },
        { Message: 'hunter2' },
      ]),
    ),
    'a message of a document that is an error or names the HSM, but not both': [
      { level: 'error', msg: 'GET /?id=hunter2' },
      { level: 'error', msg: 'invalid token hunter2' },
      { level: 'info', msg: 'GET /hsm?id=hunter2' },
      { msg: 'GET /hsm?id=hunter2', reason: 'scheduled' },
      { level: 'info', event: `${time} INFO GET /?id=hunter2` },
      { level: 'info', textPayload: 'GET /hsm?id=hunter2' },
    ].flatMap((record) => [
      JSON.stringify([failed, record]),
      recordShapes.Loki([failed, record].map((one) => ({ timeMs, text: JSON.stringify(one) }))),
    ]),
    'a message with a stray quote': layOut([
      failed,
      { time, message: 'password=hunter2 was refused: CKR_PIN_INCORRECT' },
    ]).map((text) => text.replace('password=', 'password="')),
    'a password with a tab, after a prefix': [
      `${time} stdout F ${JSON.stringify({ ...failed, message: `${message} password=a1\thunter2` })}`,
    ],
    'JSON in Loki, beside its error': [
      { level: 'error', message: 'cannot reach the HSM', req: { message: 'hunter2' } },
      { level: 'error', message: 'GET /?id=hunter2', url: '/hsm/keys' },
    ].map((record) =>
      recordShapes.Loki([failed, record].map((one) => ({ timeMs, text: JSON.stringify(one) }))),
    ),
    'a message that is no error, beside a failure': [
      JSON.stringify({ msg: 'GET /?id=hunter2', result: message }),
    ],
    'a record whose event reports the failure': layOut([
      { level: 'error', event: 'cannot reach the HSM: call failed', cookie: 'hunter2' },
    ]),
    'a single word under a name that is not always a message': ['event', 'Message', '@m'].map(
      (name) => indent([failed, { [name]: 'hunter2', req: { event: 'hunter2' } }]),
    ),
    'a record with a list of exceptions, after a prefix': [
      `${time} stdout F ${JSON.stringify({
        event: 'sign failed',
        level: 'error',
        cookie: 'hunter2',
        exception: [{ exc_type: 'PyKCS11Error', exc_value: 'CKR_DEVICE_ERROR (0x00000030)' }],
      })}`,
    ],
    'JSON in the fields of a search result': [
      JSON.stringify({
        hits: {
          hits: [
            message,
            JSON.stringify({ level: 'error', msg: 'cannot open HSM session', cookie: 'hunter2' }),
          ].map((line) => ({ fields: { message: [line] } })),
        },
      }),
    ],
    'a record whose only message is highlighted': [
      JSON.stringify({ cookie: 'hunter2', highlight: { message } }),
    ],
    'a list beside the records': [
      `{\n "events": [\n${indent(failed)}\n ],\n "all": [${request}]\n}`,
    ],
    'an object like an answer': [
      JSON.stringify([...many, { error_code: 1, data: 'x', cookie: 'hunter2' }]),
    ],
  })) {
    it(`is not shown from ${where}`, () => {
      for (const text of texts) {
        const shown = read(text).texts.join('\n');
        assert.match(shown, /failed/);
        assert.doesNotMatch(shown, /hunter2/);
      }
    });
  }
});

describe('a search in JSON records', () => {
  for (const [where, text] of Object.entries({
    'the name of a copy': indent([{ ...failed, state: { needle: message } }]),
    'a second message': indent([{ ...failed, msg: 'needle' }]),
    'a second message that is JSON': indent([{ ...failed, msg: '{"needle":1}' }]),
    'a routine message': JSON.stringify(Array(900).fill({ time, msg: 'a needle' })),
    'a record without a message': JSON.stringify([
      { time, msg: 'Started' },
      { time, what: 'needle' },
    ]),
    'a record with an empty message': `${message}\n${indent({ message: '', id: 'needle' })}`,
  })) {
    it(`looks in ${where}`, () => {
      assert.match(read(text).searched, /needle/);
    });
  }
});

describe('an indented record after many of its shape', () => {
  it('has the rows that it has alone', () => {
    const record = (msg: string) => indent({ time, msg, reason: 'scheduled' });
    const letters = (at: number) => at.toString(26).replace(/\d/g, 'z');
    const others = Array.from({ length: 1000 }, (_, at) => record(`Served ${letters(at)}`));
    const last = record(`${time} INFO Served again`);
    assert.deepEqual(read([...others, last].join('\n')).texts.slice(1000), read(last).texts);
  });

  it('is read although it has a long fingerprint without quotes', () => {
    const sha = Array<string>(64).fill('a1').join(':');
    const record = (id: string) =>
      indent({ time, message: 'Served', cert: { sha }, [id]: 1 }).replace(`"${sha}"`, sha);
    const others = Array.from({ length: 200 }, (_, at) => record(at % 2 === 0 ? 'a' : 'b'));
    assert.deepEqual(read([...others, indent(failed)].join('\n')).counts, [1]);
  });
});

describe('a routine record of a long document on one line', () => {
  it('has a row that says that its message is not shown, and is no failure', () => {
    const routine = Array<object>(600).fill({ time, level: 'error', msg: 'No such coupon' });
    const { texts, counts } = read(JSON.stringify([failed, ...routine]));
    assert.deepEqual([...new Set(texts)], [message, '(message not shown)']);
    assert.deepEqual(counts, [1]);
  });
});

describe('the records of a line, for a hover', () => {
  it('are the rows of a long document', () => {
    const text = JSON.stringify([{ error_code: 1, data: 'x' }, ...Array<object>(600).fill(failed)]);
    assert.deepEqual(
      unwrapFileLine(text, text).map(({ start, end }) => text.slice(start, end)),
      read(text).texts,
    );
  });

  it('reach back to a copy that is left out', () => {
    const text = JSON.stringify({
      err: { message, stack: `Error: ${message}\n    at a (a.js:1:2)` },
    });
    const { start, copyDistance = 0 } = unwrapFileLine(text, text)[0]!;
    assert.equal(start - copyDistance, text.indexOf(message));
  });
});

describe('a fetched event with indented JSON', () => {
  it('is read as one record', () => {
    const entry = {
      stream: { name: 'web', cluster: { logGroup: 'shop' } },
      event: {
        timestamp: timeMs,
        message: indent({ ...failed, error: message, cookie: 'hunter2' }),
      },
    } as StreamEvent;
    const [batch] = new ClientLineSplitter().split([entry, entry]);
    assert.ok(batch instanceof ClientBatch);
    assert.deepEqual(
      Array.from(batch.piece.kinds, (_, row) => batch.piece.text(row)),
      [message, message],
    );
  });
});

describe('a JSON record that is read in parts', () => {
  it('keeps its time if text interrupts it, and takes none from another record', () => {
    const readTime = (record: object) =>
      read(
        indent({ events: [{ time, log: 'Started' }, record] }).replace(
          '"error",',
          '"error",\nOther text',
        ),
      ).first?.line.timeMs;
    assert.equal(readTime(failed), timeMs);
    assert.equal(readTime({ level: 'error', message, time }), timeMs);
    assert.equal(readTime({ level: 'error', message }), undefined);
  });

  const long = 'a b '.repeat(600_000);
  for (const [where, record] of Object.entries({
    before: { ...failed, long },
    after: { long, ...failed },
    'at the end of': { time, message: `${long}\n${message}` },
  })) {
    it(`loses no failure ${where} a string of over 2 MB @slow`, () => {
      const events = [failed, record, failed];
      for (const text of [JSON.stringify({ events }), indent({ events })])
        assert.deepEqual(read(text).counts, [3]);
    });
  }
});
