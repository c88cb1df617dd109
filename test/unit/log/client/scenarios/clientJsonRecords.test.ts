import assert from 'node:assert/strict';
import { ClientBatch } from '../../../../../src/answers/input/clientBatch';
import { ClientLineSplitter } from '../../../../../src/answers/input/clientLineSplitter';
import { indexClientLog } from '../../../../../src/log/client/indexing/clientIndex';
import { unwrapFileLine } from '../../../../../src/log/client/indexing/documentRecords';
import { clientOutcome } from '../../../../../src/log/client/lineRoles';
import { atOnce } from '../../../../../src/log/collections/slices';
import type { StreamEvent } from '../../../../../src/sources/fetch/streamMerge';
import { otherText, recordWrappings } from '../../../../fixtures/recordWrappings';
import { jsonLayouts } from '../../../../fixtures/shippedLogs';

const time = '2026-03-02T09:01:00.000Z';
const timeMs = Date.parse(time);
const message = 'C_Sign failed: CKR_DEVICE_ERROR';
const detail = 'Incorrect authentication credentials.';
const lockedUser = 'com.amazonaws.cloudhsm.jce.jni.exception.AccountLockedException';
const failed = { time, level: 'error', message };
const indent = (value: object): string => JSON.stringify(value, undefined, 2);

function read(text: string) {
  const log = atOnce(indexClientLog(text));
  return {
    counts: log.failures.map(({ count }) => count),
    first: log.failures[0]?.first,
    failedRows: log.kinds.filter((_, row) => clientOutcome(log.line(row)) === 'failure').length,
    searched: Array.from(log.kinds, (_, row) => log.searchedText(row)).join('\n'),
    texts: Array.from(log.kinds, (_, row) => log.text(row)).filter((one) => one !== otherText),
  };
}

function layOut(records: readonly object[]): string[] {
  return Object.values(jsonLayouts).map((layout) => layout(records));
}

function wrap(...records: readonly object[]): string[] {
  const timed = records.map((record) => ({ timeMs, record }));
  return Object.values(recordWrappings).map((wrapping) => wrapping(timed));
}

describe('the verdict on a JSON record', () => {
  const error = { time, level: 'error', msg: 'No luck' };
  const info = { ...error, level: 'info' };
  const warning = { ...error, level: 'warn' };
  const frames = [{ class: 'org.x.Pkcs11RsaSha256Signer' }];
  for (const [why, record] of Object.entries({
    'a nested exception names the HSM': { ...error, thrown: { message: 'the HSM is gone' } },
    'a listed exception names the HSM': { ...error, exception: [{ value: 'the HSM is gone' }] },
    'an unknown member has a known error': { ...error, detail },
    'its result has a known error': { ...error, result: detail },
    'a nested list has a known error': { ...error, call: { err: [message] } },
    'quoted JSON has a known error': { ...error, data: JSON.stringify({ detail }) },
    'it has no level, but a known error': { time, message: 'No luck', error: { Message: detail } },
    'a known error has the name of a secret': { ...error, credentials: { check: detail } },
    'the code of its error names the HSM': { ...error, code: 'HSM_UNAVAILABLE' },
    'a later line of its error names the HSM': { ...error, error: 'Gone\nHsmPool is empty' },
    'a name with a dot names the HSM': { ...error, 'hsm.slot': 1 },
    'a setting comes before its level': { logLevel: 'info', ...error, msg: 'HSM is gone' },
    'a rating comes before its level': { severity: 'low', ...error, msg: 'HSM is gone' },
    'its only level is a setting': {
      time,
      config: { logLevel: 'debug' },
      msg: 'cannot reach the HSM',
    },
    'log4js lists a failed call': {
      time,
      data: ['C_SignInit failed', { rv: 6 }],
      level: { levelStr: 'ERROR' },
    },
    'Loguru has a code in a list': {
      text: '2026-03-02 09:01:00.000 | ERROR    | app:sign:20 - No luck\n',
      record: { extra: { errors: ['timed out', 'CKR_DEVICE_ERROR'] }, message: 'No luck' },
    },
    'a shipper lists the codes of its line': {
      _raw: `${time} ERROR ${message}`,
      codes: ['C_Sign', 'CKR_DEVICE_ERROR'],
    },
    'a failed call has an unknown name': {
      time,
      level: 'warn',
      description: 'C_Login failed: 0xa0',
    },
    'its message has a call, and its error the code': {
      ...error,
      msg: 'C_Login failed',
      error: 'pkcs11: 0xA0: CKR_PIN_INCORRECT',
    },
    'its only sentence has an unknown name': {
      time,
      level: 'warn',
      description: 'HSM key not found',
    },
    'its only level is a nested severity': {
      time,
      msg: 'HSM is gone',
      meta: { severity: 'ERROR' },
    },
    'its provider is named': { ...error, provider: 'Cavium' },
    'the name of a member names the HSM': { ...error, hsmConnected: false },
    'a frame names the HSM': { ...error, thrown: { message: 'Gone', extendedStackTrace: frames } },
    'its logger names the HSM': { ...error, name: 'shop.HsmSigner' },
    'its caller names the HSM': { ...error, source: { function: 'shop/hsm.(*Pool).Get' } },
    'a function is beside its trace': {
      ...error,
      call: 'C_Sign',
      error: 'a.IOException: No\n\tat a.B.c(B.java:1)',
    },
    'its only message is nested': { time, level: 'error', data: { message: 'Token was removed' } },
    'its message is a template': { ...error, msg: '{Id} was not signed', module: 'hsm' },
    'it has nothing to show': { time, level: 'error', func: 'C_Sign' },
    'its level has an unknown name': { time, kind: 'error', what: 'HSM is gone' },
    'its message begins with a space': { ...error, msg: ' HSM is gone' },
    'its source is PKCS #11': { ...error, source: 'pkcs11' },
    'its level is that of OpenTelemetry': { time, severity_text: 'ERROR', body: 'HSM is gone' },
    'it is inside a wrapper of an unknown name': {
      time,
      event: { LogLevel: 'Error', Message: 'No luck', Category: 'Shop.Hsm' },
    },
    'its level is err': { ...error, level: 'err', msg: 'C_Sign returned 48' },
    'the cause of its error names a function': {
      ...error,
      err: { cause: { error: 'C_Sign returned 48' } },
    },
    'its level is alert': { ...error, level: 'alert', msg: 'HSM is gone' },
    'its level is that of Vault': { time, '@level': 'error', '@message': 'HSM pool exhausted' },
    'a shipper has added another level': {
      time,
      log: `${time} [error] HSM is gone`,
      severity: 'INFO',
    },
    'a warning has an exception of PKCS #11': { ...warning, err: { type: 'Pkcs11Error' } },
    'a warning of the HSM’s logger has an error': { ...warning, logger: 'hsm', err: 'timeout' },
    'a forwarded line has an error beside it': {
      ...warning,
      msg: `${time} INFO Retrying`,
      err: 'cannot reach the HSM',
    },
    'the error of an info record is about the HSM': { ...info, error: 'no answer from the HSM' },
    'a mask takes the name of the HSM': { ...error, msg: 'CredentialService : CloudHSM is down' },
    'a member with a password names the HSM': {
      ...error,
      run: 'cloudhsm-cli login --password a1b2c3d4',
    },
  })) {
    it(`is one failure, with one failed row, if ${why}`, () => {
      for (const text of wrap(record)) {
        const { counts, failedRows } = read(text);
        assert.deepEqual({ counts, failedRows }, { counts: [1], failedRows: 1 }, text);
      }
    });
  }

  for (const [why, record] of Object.entries({
    'a token has the letters': {
      ...error,
      err: { headers: { Authorization: 'Bearer eyJhHSMx9' } },
    },
    'a path has the letters': { ...error, req: { url: '/v1/hsm/keys' } },
    'a request’s target has the letters': { ...error, http: { target: '/v1/hsm/keys' } },
    'a bucket and a thread have the letters': { ...error, bucket: 'my-hsm', thread: 'hsm-pool-2' },
    'its host is named so': { ...error, hostname: 'cloudhsm01', host: { name: 'cloudhsm01' } },
    'its service is named so': { ...error, service: 'cloudhsm', tags: ['hsm', 'prod'] },
    'pino’s name is that of the service': { ...error, level: 50, name: 'cloudhsm-gateway' },
    'only a shipper names the HSM': { time, message: 'ERROR No luck', unit: 'cloudhsm-client' },
    'its list of errors is empty': { time, msg: 'Healthy', hsm: 'up', errors: [] },
    'its error is none': { ...warning, logger: 'hsm', error: 'none' },
    'a warning only has a reason': { ...warning, logger: 'hsm', reason: 'scheduled' },
    'an info record has another error': { ...info, msg: 'cannot reach the HSM', error: 'No luck' },
    'only a setting says error': { logLevel: 'error', ...info, msg: 'HSM is configured' },
    'a bucket in an info record’s error has the letters': {
      ...info,
      error: 'NoSuchBucket: my-hsm-backups',
    },
    'another service has answered with a code': {
      ...info,
      response: { error_code: 404, data: 'No page' },
    },
    'only its service has a sentence': {
      time,
      level: 'error',
      service: 'HSM Gateway',
      error: 'Full',
    },
    'its level is FINE': { ...error, level: 'FINE', msg: 'cannot open HSM session' },
    'Serilog has left out its level': { '@t': time, '@mt': 'HSM key not found' },
    'it is information of .NET': { time, LogLevel: 'Information', Message: 'HSM key not found' },
    'it is information of Vault': { time, '@level': 'info', '@message': 'HSM key not found' },
  })) {
    it(`is no failure if ${why}`, () => {
      for (const text of wrap(record)) assert.deepEqual(read(text).counts, [], text);
    });
  }

  it('counts the arguments of one call to log4js once, and two known errors twice', () => {
    for (const [first, counts] of [
      ['C_Sign failed', [1]],
      ['HSM sign failed', [1]],
      [{ message: 'HSM sign failed' }, [1]],
      ['CKR_PIN_LOCKED', [1, 1]],
    ] as const)
      for (const text of wrap({ time, level: 'error', data: [first, 'CKR_DEVICE_ERROR'] }))
        assert.deepEqual(read(text).counts, counts, text);
  });

  it('counts each entry of a Loki stream that has a level', () => {
    const values = [1, 2, 3].map((at) => [`${timeMs + at * 1000}000000`, message]);
    assert.deepEqual(read(JSON.stringify({ stream: { level: 'error' }, values })).counts, [3]);
  });

  it('keeps nested exceptions with different reasons apart', () => {
    const records = ['HSM has no alias', 'HSM store is closed'].map((reason) => ({
      ...error,
      exception: { message: reason },
    }));
    for (const text of wrap(...records)) assert.deepEqual(read(text).counts, [1, 1], text);
  });
});

describe('the text that is shown of a JSON record', () => {
  const info = { time, level: 'info', sid: 'hunter2' };
  for (const [what, record, shown] of [
    ['its message', { ...info, msg: 'Signed' }, 'Signed'],
    ['its error of one line', { ...info, msg: 'No', err: { message: 'Gone' } }, 'No - err: Gone'],
    [
      'the cause of its error',
      { ...info, msg: 'No', thrown: { message: 'Gone', cause: { message: 'Full' } } },
      'No - thrown: Gone - cause: Full',
    ],
    [
      'the reason after a sentence about a password',
      { ...info, data: ['Cannot change password', 'HSM is away'] },
      'HSM is away',
    ],
    ['a note if its message is empty', { ...info, msg: '' }, '(empty message)'],
    [
      'not a request’s body if its message is empty',
      { ...info, msg: '', body: 'a b' },
      '(empty message)',
    ],
    [
      'not a reason inside a request',
      { ...info, msg: 'No', req: { body: { reason: 'a b' } } },
      'No',
    ],
    ['a note if it has no message', info, '(message not shown)'],
    [
      'the address and function of a failure',
      { ...info, level: 'error', msg: 'No', hsm: '10.0.1.10', op: 'C_Sign', peer: '10.0.9.9' },
      'No - hsm: 10.0.1.10 - op: C_Sign',
    ],
  ] as const) {
    it(`is ${what}`, () => {
      for (const text of wrap(record)) assert.deepEqual(read(text).texts, [shown], text);
    });
  }

  it('is never a secret apart from its name or option', () => {
    for (const members of [
      { password: 'my hsm hunter2' },
      { 'CU password': 'my hsm hunter2' },
      { password: { message: 'hunter2' } },
      { msg: 'No', credentials: { error: 'app:hunter2' } },
      { args: ['--password', 'my hsm hunter2'] },
      { authorization: 'Bearer eyJhHSMx9hunter2' },
    ])
      for (const text of wrap({ ...info, ...members }))
        assert.deepEqual(read(text).texts, [members.msg ?? '(message not shown)'], text);
  });

  it('is every line of the client’s configuration among text', () => {
    const logging = { log_file: '/opt/cloudhsm/run/cloudhsm-pkcs11.log', log_level: 'error' };
    const text = `$ cat cloudhsm-pkcs11.cfg\n${indent({ logging })}`;
    assert.deepEqual(read(text).texts, text.split('\n'));
  });

  it('is the whole line if that is JSON but no record, and nothing inside a document', () => {
    const other = { slot: 1, label: 'orders' };
    assert.deepEqual(read(jsonLayouts.lines([failed, other])).texts, [
      message,
      JSON.stringify(other),
    ]);
    assert.deepEqual(read(indent([failed, other])).texts, [message]);
  });
});

describe('the whole text of a JSON record', () => {
  it('goes on after a masked value without quotes', () => {
    for (const text of wrap({ ...failed, pin: 1234, id: 'r-81' }))
      assert.match(atOnce(indexClientLog(text)).recordText(0)!, /"pin": ?\*{4}.*r-81/s, text);
  });

  it('hides a password whose clue is in another string', () => {
    for (const members of [
      { cmd: ['loginHSM', 'CO', 'admin', 'hunter2'] },
      { password: ['hunter2'] },
      { args: ['Logging in with password', 'hunter2'] },
      { form: [['password', 'hunter2']] },
      { password: { value: 'hunter2' } },
      { credentials: { user: 'app', value: 'hunter2' } },
      { request: JSON.stringify({ credentials: { user: 'the app', value: 'hunter2' } }) },
      { env: [{ name: 'HSM_PASSWORD', type: 'PLAINTEXT', value: 'hunter2' }] },
      { key: ['-----BEGIN PRIVATE KEY-----', 'MIIEvQIBADANBgkqhunter2BAQEFAASC'] },
      { lib: '/opt/cloudhsm/lib/libcloudhsm_pkcs11.so', user: 'app:hunter2' },
    ])
      for (const text of wrap({ ...failed, ...members }))
        assert.match(atOnce(indexClientLog(text)).recordText(0)!, /^(?!.*hunter2).*\*{4}/s, text);
  });

  it('hides a password that only the record above it announces', () => {
    const records = ['keytool -storepass', 'hunter2<x>'].map((msg) => ({
      time,
      level: 'info',
      msg,
      id: 'r-81',
    }));
    for (const text of wrap(...records)) {
      const whole = atOnce(indexClientLog(text)).recordText(1)!;
      assert.match(whole, /r-81/, text);
      assert.doesNotMatch(whole, /hunter2/, text);
    }
  });
});

describe('a failure in a JSON record', () => {
  it('is found by “p11” after many records that have “p12” there', () => {
    const line = (file: string) =>
      `${JSON.stringify({ ...failed, message: undefined, msg: 'No', file })}\n`;
    assert.deepEqual(read(line('keys.p12').repeat(400) + line('keys.p11')).counts, [1]);
  });

  it('is found by a rare spelling of its level after many other records', () => {
    const line = (lvl: unknown, msg: string) => `${JSON.stringify({ time, lvl, msg })}\n`;
    for (const level of ['eror', 50, '50', 'E'])
      assert.deepEqual(
        read(line('info', 'Served').repeat(1500) + line(level, 'Token was removed')).counts,
        [1],
      );
  });

  it('is an answer of the CloudHSM CLI that a member has as an object or as text', () => {
    const answer = { error_code: 1, data: 'Specified user does not exist' };
    for (const output of [
      answer,
      { data: answer.data, error_code: 1 },
      JSON.stringify(answer),
      indent(answer),
    ])
      for (const text of wrap({ ...failed, message: 'The CloudHSM CLI failed', output })) {
        const { counts, first } = read(text);
        assert.deepEqual(counts, [1], text);
        assert.match(first!.line.message, /Specified user/, text);
      }
  });

  it('keeps a known exception in quoted JSON', () => {
    const error = JSON.stringify({ type: lockedUser, message: 'locked' });
    for (const text of wrap({ ...failed, message: 'No luck', context: { error } }))
      assert.match(read(text).texts.join(), /AccountLockedException/, text);
  });

  it('keeps its code below a record that announces a password', () => {
    const messages = ['Enter password:', 'CKR_DEVICE_ERROR'];
    for (const text of wrap(...messages.map((one) => ({ ...failed, message: one }))))
      assert.deepEqual(read(text).texts, messages, text);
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

  it('is counted apart from another one if their records have run together', () => {
    const other = { ...failed, message: 'pkcs11: 0xA0: CKR_PIN_INCORRECT' };
    for (const text of layOut([failed, other]))
      assert.deepEqual(read(text.replace(/\s*\}[\s,]*\{/, ',')).counts, [1, 1], text);
    assert.deepEqual(read(`{"log":"Started","time":"${time} ERROR ${message}"}`).counts, [1]);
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
    'in a record without its beginning': `e":"${lockedUser}","at":{"level":"ERROR"}}`,
    'after an object': `${time} stdout F {"message":"Signing"} HSM timed out {id=7}`,
    'between two objects of a line': `${time} stdout F {"message":"Started"} ${message} {"a":1}`,
  })) {
    it(`is found ${where}`, () => {
      assert.deepEqual(read(text).counts, [1]);
    });
  }
});

describe('a private member of a JSON record, which no mask knows,', () => {
  const request = JSON.stringify({ path: '/hsm/sign', agent: 'a b', visitor: 'hunter2' });
  const many = Array<object>(600).fill(failed);
  for (const [where, texts] of Object.entries({
    'the body of a request': wrap({ ...failed, req: { body: request, message: 'hunter2' } }),
    'a request before an answer': wrap({
      ...failed,
      req: { data: 'hunter2' },
      res: { error_code: 1, data: 'No' },
    }),
    'an event': wrap({ ...failed, event: request }),
    'quoted JSON with a known error': wrap({
      ...failed,
      data: JSON.stringify({ detail, visitor: 'hunter2' }),
    }),
    'an error beside the message': [request, 'Refused\nVisitor: hunter2', ['hunter2']].flatMap(
      (error) => wrap({ ...failed, message: 'HSM call failed', error }),
    ),
    'a message with a stray quote': layOut([
      failed,
      { time, message: 'password=hunter2 was refused: CKR_PIN_INCORRECT' },
    ]).map((text) => text.replace('password=', 'password="')),
    'a record without its beginning': [`ge":"failed-7","password":{"text":"hunter2"}}`],
    'a record of a program with the name of a secret': [
      `${time} web secret-svc: ${JSON.stringify({ level: 'error', message, visitor: 'hunter2' })}`,
    ],
    'a record after two prefixes': [
      `${time} ecs/pay/1a2b ${time} stdout F ${JSON.stringify({ message, visitor: 'hunter2' })}`,
    ],
    'a record that is cut off after a prefix': [
      `${time} stdout F ${JSON.stringify({ ...failed, visitor: 'hunter2', id: 7 }).slice(0, -3)}`,
    ],
    'JSON in the fields of a search result': [
      JSON.stringify({
        hits: {
          hits: [
            message,
            JSON.stringify({ level: 'error', msg: 'cannot open HSM session', visitor: 'hunter2' }),
          ].map((line) => ({ fields: { message: [line] } })),
        },
      }),
    ],
    'a record whose only message is highlighted': [
      JSON.stringify({ visitor: 'hunter2', highlight: { message } }),
    ],
    'a list beside the records': [
      `{\n "events": [\n${indent(failed)}\n ],\n "all": [${request}]\n}`,
    ],
    'an object like an answer': [
      JSON.stringify([...many, { error_code: 1, data: 'x', visitor: 'hunter2' }]),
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
    'a record with an empty message': `${message}\n${indent({ level: 'info', message: '', id: 'needle' })}`,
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
        message: indent({ ...failed, error: message, visitor: 'hunter2' }),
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

describe('a JSON record with its own time and level', () => {
  for (const [tool, prefix] of Object.entries({
    'Fly.io': `${time} app[1a2b] iad [info]`,
    stern: 'signer-7cfd7bf68f-nk5kr app',
    awslogs: '/aws/lambda/signer 2026/03/02/[$LATEST]0123456789abcdef',
    'sam logs': '2026/03/02/[$LATEST]0123456789abcdef 2026-03-02T09:01:00',
  })) {
    it(`is read with its time after the prefix of ${tool}`, () => {
      const { texts, first } = read(`${prefix} ${JSON.stringify(failed)}`);
      assert.deepEqual([texts, first?.line.timeMs], [[message], timeMs]);
    });
  }

  it('stays a part of a line that has a level or an error itself', () => {
    for (const prefix of [
      'INFO Received',
      '[WRN] Slow call',
      'info:',
      '[info] Received',
      'cannot send',
    ]) {
      const line = `${prefix} ${JSON.stringify(failed)}`;
      assert.deepEqual(read(line).texts, [line]);
    }
  });
});
