import assert from 'node:assert/strict';
import { indexClientLog } from '../../../../../src/log/client/indexing/clientIndex';
import { explanationOf } from '../../../../../src/log/client/lines/describeClientLine';
import { shownLevel } from '../../../../../src/log/client/lines/shownLevel';
import { atOnce } from '../../../../../src/log/collections/slices';
import { hourMs, msToUsecs } from '../../../../../src/log/time/units';
import { otherText, recordWrappings } from '../../../../fixtures/recordWrappings';
import { jsonLayouts } from '../../../../fixtures/shippedLogs';

const time = '2026-03-02T09:01:00.000Z';
const timeMs = Date.parse(time);

function read(text: string) {
  const log = atOnce(indexClientLog(text));
  const texts = Array.from(log.kinds, (_, row) => log.text(row));
  return { log, texts: texts.filter((one) => one !== otherText) };
}

/** Asserts the rows of a record, and its number of failures, in every wrapping. */
function assertRows(record: object, rows: readonly string[], failures = 0): void {
  for (const [name, wrap] of Object.entries(recordWrappings)) {
    const { log, texts } = read(wrap([{ timeMs, record }]));
    assert.deepEqual([name, texts, log.failures.length], [name, rows, failures]);
  }
}

describe('the body of a JSON record', () => {
  const head = { time, level: 'info' };
  const body = '{"card":"4111111111111111"}';

  for (const beside of [
    ...[{ url: '/pay' }, { path: '/pay' }, { request_uri: '/pay' }, { httpMethod: 'POST' }],
    ...[{ headers: { accept: '*/*' } }, { status: 200 }, { statusCode: 200 }],
    ...[{ req: { method: 'POST', url: '/pay' } }, { res: { statusCode: 200 } }],
  ]) {
    it(`is no message beside ${JSON.stringify(beside)}`, () => {
      assertRows({ ...head, ...beside, body }, ['(message not shown)']);
    });
  }

  it('is no message beside an error, which is still a failure', () => {
    const record = { time, level: 'error', body, error: 'CKR_DEVICE_ERROR' };
    assertRows(record, ['CKR_DEVICE_ERROR'], 1);
  });

  it('gives no message of its own if a request has it as an object', () => {
    const record = { ...head, url: '/chat', body: { message: 'Meet me at noon' } };
    assertRows(record, ['(message not shown)']);
  });

  it('keeps a request without a time or a level from being shown as text', () => {
    const record = { path: '/sign', headers: { visitor: 'sid=Kvwxq83' }, body: 'hello' };
    assert.deepEqual(read(JSON.stringify(record)).texts, ['(message not shown)']);
    const failure = 'HSM connection failed';
    for (const body of [failure, JSON.stringify({ error: failure, card: '4111' })]) {
      const { log, texts } = read(JSON.stringify({ ...record, status: 500, body }));
      assert.deepEqual([texts, log.failures.length], [[failure], 1]);
    }
  });

  for (const answer of [
    'Upstream hsm-signer:8443 connection refused',
    '"HSM connection failed"',
    '[{"error":"HSM connection failed"}]',
    '<h1>HSM connection failed</h1>',
    '<h1>Upstream hsm-signer:8443 connection refused</h1>',
    '{"error":"Failed to load /opt/cloudhsm/lib/libcloudhsm_pkcs11.so"}',
    '{\n  "error": "HSM/PKCS11 operation failed"\n}',
    'Connection to "hsm-1" failed',
    '<Error><Code>HsmUnavailable</Code><Message>Signing failed</Message></Error>',
    '{"error":"HsmUnavailableError"}',
    '{"message":"Signing failed (HSM)"}',
    '{"component":"hsm","error":"connection failed"}',
  ]) {
    it(`is still a failure if a response says ${answer}`, () => {
      const { log } = read(JSON.stringify({ time, statusCode: 500, body: answer }));
      assert.equal(log.failures.length, 1);
    });
  }

  for (const [level, answer, row = answer] of [
    ['error', 'Token not present in slot 1'],
    ['error', 'Connection to crypto_user@hsm-1 failed'],
    ['error', '{"message":"HSM connection lost","otp":"Kvwxq83"}', 'HSM connection lost'],
    ['error', '{"error":"HSM_UNAVAILABLE","otp":"Kvwxq83"}', 'HSM_UNAVAILABLE'],
    ['info', '{\n "error": "HSM login failed",\n "password":\n "Kvwxq83"\n}', 'HSM login failed'],
    ['info', '{"otp":"Kvwxq83"}\nHSM login failed', 'HSM login failed'],
    ['error', '{\n "error": "HSM login failed",\n "password":\n "Kvwxq83",', 'HSM login failed'],
    ['error', '{"error":"HSM login failed",\n "password":\n "Kvwxq83"}', 'HSM login failed'],
    ['error', '{\n "status": "ok"\n}curl: HSM login failed', 'curl: HSM login failed'],
    ['warn', '<h1>HSM/PKCS11 operation failed</h1>'],
    ['warn', '{"status":"DOWN","hsm":"connection failed"}', '(message not shown)'],
  ] as const) {
    it(`is a failure, with its reason only, if a record at ${level} has ${answer}`, () => {
      assertRows({ time, level, status: 500, body: answer }, [row], 1);
    });
  }

  it('is a failure if it is an object whose message reports one', () => {
    const message = 'Token not present in slot 1';
    assertRows({ time, level: 'error', status: 500, body: { message } }, [message], 1);
  });

  it('is read to the end if it has bodies within bodies', () => {
    const failure = 'C_Sign failed: CKR_DEVICE_ERROR';
    let text = failure;
    // Reading each level twice would never end. These escapes keep the text short.
    for (let depth = 0; depth < 40; depth++) {
      const escaped = text.replaceAll('\\', '\\u005c').replaceAll('"', '\\u0022');
      text = `{"status":500,"body":"${escaped}"}`;
    }
    assert.deepEqual(read(text).texts, [failure]);
  });

  it('is a failure inside another member only if the record has no time or level', () => {
    const msg = { status: 500, body: '{"error":"HSM login failed","otp":"Kvwxq83"}' };
    const { log, texts } = read(JSON.stringify({ _logLevel: 'info', msg }));
    assert.deepEqual([texts, log.failures.length], [['HSM login failed'], 1]);
    const req = { method: 'POST', body: 'Your token is Kvwxq83' };
    assertRows({ time, level: 'error', req }, ['(message not shown)']);
  });

  it('is no failure for a field named token, or beside a message', () => {
    const request = { time, level: 'error', url: '/pay' };
    for (const text of [
      'token=Kvwxq83&card=4111',
      '<token>Kvwxq83</token>',
      "{'token': 'Kvwxq83', 'name': 'Bob Smith'}",
      '{"message":"No order","token":"Kvwxq83"}',
    ])
      assertRows({ ...request, body: text }, ['(message not shown)']);
    assertRows({ ...request, msg: 'Refused', body: 'Invalid token' }, ['Refused']);
  });

  it('is not shown at INFO for the HSM’s name and an error word', () => {
    for (const text of [
      '<Order><Item>HSM licence</Item><Card>4111</Card></Order>',
      '[{"description":"HSM key","card":"4111"}]',
      '<title>Error</title><pre>Cannot GET /hsm/favicon.ico</pre>',
      "{'url': '/hsm/login', 'otp': 'Kvwxq83', 'status': 'failed'}",
      '{user=bob@hsm.example, otp=Kvwxq83, status=failed}',
      '[{"user":"hsm_user","otp":"Kvwxq83","status":"failed"}]',
      '<login><user>hsm_user</user><otp>Kvwxq83</otp><onError>fail</onError></login>',
      'user=hsm_user&otp=Kvwxq83&status=failed',
    ])
      assertRows({ ...head, status: 404, body: text }, ['(message not shown)']);
  });

  it('is not shown for the HSM’s name in its quotes', () => {
    for (const text of ['<login type="hsm">Kvwxq83</login>', '{"type":"hsm","text":"Kvwxq83"}']) {
      assertRows({ ...head, req: { method: 'POST', body: text } }, ['(message not shown)']);
      assertRows({ ...head, method: 'POST', body: text }, ['(message not shown)']);
    }
  });

  it('gives no message from a list in it, unless that has records with times', () => {
    const listing = (element: object) =>
      read(JSON.stringify({ ...head, url: '/chat', body: { items: [element] } })).texts;
    assert.deepEqual(listing({ id: 1, text: 'Meet me at noon' }), ['(message not shown)']);
    assert.deepEqual(listing({ time, message: 'Started' }), ['Started']);
  });

  it('is one row with the error beside it, if it names the HSM', () => {
    const record = { time, level: 'error', body: 'HSM connection failed', error: 'Bad Gateway' };
    assertRows(record, ['HSM connection failed - error: Bad Gateway'], 1);
  });

  it('is shown beside a status if it is an error of the client', () => {
    const failure = 'C_Sign failed: CKR_DEVICE_ERROR';
    assertRows({ ...head, status: 500, body: failure }, [failure], 1);
  });

  it('is the message of OpenTelemetry, even if its attributes stand beside it', () => {
    const record = { timestamp: time, body: 'request done' };
    assertRows({ ...record, attributes: { url: '/pay', method: 'POST' } }, ['request done']);
    assertRows({ ...record, severity_text: 'INFO', url: '/pay' }, ['request done']);
  });
});

describe('the error of a Python function in Lambda', () => {
  const error = { timestamp: time, log_level: 'ERROR', errorType: 'PinIncorrect' };
  const stackTrace = [
    '  File "/var/task/app.py", line 9, in handler\n    s = token.open(rw=True)\n',
    '  File "pkcs11/_pkcs11.pyx", line 51, in pkcs11._pkcs11.assertRV\n',
  ];

  it('is its type if its message is empty, and gets a diagnosis', () => {
    const record = { ...error, errorMessage: '', stackTrace };
    assertRows(record, ['PinIncorrect'], 1);
    const { log } = read(JSON.stringify(record));
    assert.match(explanationOf(log.line(0))?.fact.meaning ?? '', /PIN is wrong/);
  });

  it('is no failure of the client if its type is unrelated', () => {
    assertRows({ ...error, errorMessage: '', errorType: 'KeyError' }, ['KeyError']);
  });

  it('is its message if it has one', () => {
    assertRows({ ...error, errorMessage: 'No order', errorType: 'KeyError' }, ['No order']);
  });
});

describe('a record of log4js', () => {
  const log4js = (levelStr: string, ...data: readonly unknown[]) => ({
    startTime: time,
    categoryName: 'signer',
    data,
    level: { level: 20_000, levelStr, colour: 'green' },
  });

  it('shows its first argument, and no other that is not the client’s', () => {
    assertRows(log4js('INFO', 'Started'), ['Started']);
    assertRows(log4js('INFO', 'Token', 'Kvwxq83'), ['Token']);
    assertRows(log4js('INFO', 'Mail', { body: 'Your HSM account is Kvwxq83' }), ['Mail']);
    assertRows(log4js('INFO', 'Request', 'GET /hsm/keys sid=Kvwxq83'), ['Request']);
    assertRows(log4js('INFO', 'Request', { visitor: 'sid=Kvwxq83' }, 7, 'Kvwxq83'), ['Request']);
    assertRows(log4js('INFO', { visitor: 'sid=Kvwxq83' }, 'Kvwxq83'), ['(message not shown)']);
  });

  it('is one failure with the errors among its arguments', () => {
    const error = 'Pkcs11Error: CKR_PIN_INCORRECT';
    assertRows(log4js('ERROR', 'Login failed', error), [`Login failed - data: ${error}`], 1);
    const { log } = read(JSON.stringify(log4js('ERROR', 'Login failed', { slot: 1 }, error)));
    assert.deepEqual(
      log.failures.map(({ count }) => count),
      [1],
    );
  });

  it('keeps the failure and the reason that a later argument has', () => {
    const lost = 'HSM connection lost';
    assertRows(log4js('WARN', 'Retrying', { error: lost }), [`Retrying - error: ${lost}`], 1);
    assertRows(log4js('ERROR', 'Signing failed', lost), [`Signing failed - data: ${lost}`], 1);
    assertRows(log4js('ERROR', 'Signing', { detail: lost }), [`Signing - detail: ${lost}`], 1);
    const late = 'HSM timed out';
    for (const argument of [{ detail: late }, { status: 503, body: late }, [late]]) {
      const { log } = read(JSON.stringify(log4js('WARN', 'Retrying', argument)));
      assert.equal(log.failures.length, 1);
    }
  });

  it('is a failure at INFO if a later argument is an error about the HSM', () => {
    const error = 'Error: HSM connection failed';
    assertRows(log4js('INFO', 'Retrying', error), [`Retrying - data: ${error}`], 1);
    assertRows(log4js('INFO', 'Done', 'HSM is ready'), ['Done - data: HSM is ready']);
  });

  it('does not take a password that names the HSM for a reason', () => {
    const args = ['user', 'create', '--password', 'correct hsm battery'];
    for (const argument of [args, { args }])
      assertRows(log4js('INFO', 'Running', argument), ['Running']);
  });

  it('has its own level, even if an argument has another', () => {
    const { log } = read(JSON.stringify(log4js('INFO', 'Set the HSM’s log', { level: 'error' })));
    assert.deepEqual([log.length, log.failures.length], [1, 0]);
  });

  it('has its own time in a short and in a long log, even if an argument has another @slow', () => {
    const records = [log4js('INFO', 'Started'), log4js('INFO', 'Due', { time: 1e12 })];
    for (const copies of [1, 500]) {
      const lines = records.map((record) => `${JSON.stringify(record)},\n`);
      const { log } = read(lines.join('').repeat(copies));
      assert.deepEqual([log.length, new Set(log.times)], [2 * copies, new Set([timeMs * 1000])]);
    }
  });

  it('has no such message or time without its category', () => {
    const { log, texts } = read(
      JSON.stringify({ startTime: time, level: 'info', data: ['Kvwxq'] }),
    );
    assert.deepEqual([texts, log.times[0]], [['(message not shown)'], NaN]);
  });
});

describe('a record with a number and a name for its level', () => {
  const judge = (record: object) => {
    const { log } = read(`${JSON.stringify({ time, ...record })}\n`);
    return [shownLevel(log.line(0)), log.failures.length];
  };

  it('has the level that Python names, whose numbers are lower than pino’s', () => {
    const levels = ['DEBUG', 'INFO', 'WARNING', 'ERROR', 'CRITICAL'].map((levelname, at) =>
      judge({ level: 10 * (at + 1), levelname, message: 'the HSM did not answer' }),
    );
    assert.deepEqual(levels, [
      ['DEBUG', 0],
      ['INFO', 0],
      ['WARN', 0],
      ['ERROR', 1],
      ['FATAL', 1],
    ]);
  });

  it('has a logger in “name” if it is Python’s, and a service if it is Bunyan’s', () => {
    const record = { name: 'hsm-signer', msg: 'the database is down' };
    assert.deepEqual(judge({ ...record, level: 40, levelname: 'ERROR' }), ['ERROR', 1]);
    assert.deepEqual(judge({ ...record, level: 50, levelName: 'error' }), ['ERROR', 0]);
  });

  it('keeps the number if the name is unknown or belongs to another object', () => {
    const record = { level: 50, msg: 'the HSM did not answer' };
    assert.deepEqual(judge({ ...record, levelname: 'AUDIT' }), ['ERROR', 1]);
    assert.deepEqual(judge({ ...record, job: { levelname: 'INFO' } }), ['ERROR', 1]);
  });
});

describe('a traceback of Loguru', () => {
  const library = '/opt/cloudhsm/lib/libcloudhsm_pkcs11.so';
  const header = '2026-03-02 09:01:00.000 | ERROR    | __main__:main:39 - login failed';
  const pin = "    └ 'crypto_user:PinS3cr3t91'";

  for (const [where, text, extra] of [
    ['another of its lines', `${header}\n    └ '${library}'\n${pin}\n`, {}],
    ['another member', `${header}\n${pin}\n`, { library }],
  ] as const) {
    it(`has its PIN masked if ${where} names the library`, () => {
      const record = {
        text,
        record: { elapsed: { seconds: 0.1 }, extra, message: 'login failed' },
      };
      for (const [name, wrap] of Object.entries(recordWrappings)) {
        const { log, texts } = read(wrap([{ timeMs, record }]));
        assert.match(texts.join('\n'), /'crypto_user:\*{4}/, name);
        for (const row of log.kinds.keys())
          assert.doesNotMatch(log.searchedText(row), /PinS3/, name);
      }
    });
  }

  it('is not masked for a library that only a shipper’s member names', () => {
    const stored = { log: "mounted 'volume:readonly'", container_name: 'hsm1' };
    assert.deepEqual(read(JSON.stringify(stored)).texts, [stored.log]);
  });
});

describe('a time of .NET, whose plus sign is escaped', () => {
  for (const copies of [1, 1000]) {
    it(`is read with its zone in ${copies} records, on lines and indented @slow`, () => {
      const times = Array.from({ length: copies }, (_, row) => timeMs + 1001 * row);
      const records = times.map((ms) => ({
        Timestamp: new Date(ms + 2 * hourMs).toISOString().replace('Z', '0000+02:00'),
        LogLevel: 'Information',
        Message: 'Started',
      }));
      for (const layout of [jsonLayouts.lines, jsonLayouts.indented]) {
        const { log } = read(layout(records).replaceAll('+', '\\u002B'));
        assert.deepEqual([...log.times], times.map(msToUsecs));
      }
    });
  }
});
