import assert from 'node:assert/strict';
import {
  describeClientFailure,
  formatFailureCount,
  formatFailureTitle,
} from '../../../../src/log/client/describeClientFailure';
import { findCauseLine } from '../../../../src/log/client/failureCauses';
import { decodeClientLine } from '../../../../src/log/client/lines/decodeClientLine';
import { describeClientLine } from '../../../../src/log/client/lines/describeClientLine';
import { failuresIn } from '../../../fixtures/clientFailures';
import { clientRecord, connectedLine, connectingLine } from '../../../fixtures/clientLines';

const timeAtMinute = (at: number, hour = '08') =>
  `2026-03-12T${hour}:${String(at).padStart(2, '0')}:00.000+02:00`;
const unavailable = (key: number) =>
  `Key ${key} does not meet the availability requirements - The key must be available on at least 2 HSMs before being used.`;

describe('the failures of a client log', () => {
  it('combine a failed call with the error above it', () => {
    const lines = [
      clientRecord({ message: unavailable(77) }),
      clientRecord({ thread: 9, level: 'INFO', message: 'Something else' }),
      clientRecord({ message: 'C_SignInit failed, returning 0x00000006' }),
    ];
    const [failure, ...others] = failuresIn(lines);
    assert.ok(failure);
    assert.deepEqual(others, []);
    assert.equal(failure.count, 1);
    const { title, sentences, facts } = describeClientFailure(failure);
    assert.equal(title, `C_SignInit: ${unavailable(77)}`);
    assert.match(sentences.join(), /fewer than two HSMs/);
    assert.match(facts.join(), /CKR_FUNCTION_FAILED/);
  });

  it('do not take the cause from another thread or process, or from further up', () => {
    const cause = clientRecord({ message: unavailable(77) });
    const result = clientRecord({ message: 'C_SignInit failed, returning 0x00000006' });
    const between = clientRecord({ level: 'INFO', message: 'Something else' });
    assert.equal(failuresIn([cause, between, result]).length, 2);
    assert.equal(
      failuresIn([clientRecord({ thread: 9, message: unavailable(77) }), result]).length,
      2,
    );
    assert.equal(
      failuresIn([clientRecord({ process: 9, message: unavailable(77) }), result]).length,
      2,
    );
  });

  describe('guess a cause only if no nearby line gives it', () => {
    const invalid = clientRecord({ message: 'C_GenerateKeyPair failed, returning 0x00000013' });
    const inApplication = 'generate: pkcs11: 0x13: CKR_ATTRIBUTE_VALUE_INVALID';
    const unknown = clientRecord({ message: 'The exponent is even' });
    const stale = clientRecord({ thread: 9, message: 'Keep-alive failed for 10.0.1.10.' });
    const lost = 'Error: HSM is disconnected';
    const later = clientRecord({ time: timeAtMinute(59, '23'), message: 'HSM is disconnected' });
    const cases: Readonly<Record<string, readonly [readonly string[], RegExp, boolean]>> = {
      'no guess after an unknown error of the same thread': [
        [unknown, invalid],
        /CKA_PRIVATE/,
        false,
      ],
      'no guess after the SDK’s error for the same code': [
        [unknown, invalid, inApplication],
        /CKA_PRIVATE/,
        false,
      ],
      'no guess after a stale connection': [[stale, 'INFO retrying', lost], /mTLS/, false],
      'a guess after an unrelated error': [[stale, inApplication], /CKA_PRIVATE/, true],
      'a guess if the other error is many lines above': [
        [stale, ...Array<string>(20).fill('INFO a'), lost],
        /mTLS/,
        true,
      ],
      'a guess if the other error is hours earlier': [[stale, later], /mTLS/, true],
    };
    for (const [name, [lines, guess, isGuessed]] of Object.entries(cases)) {
      it(`${name}, both in the list of failures and in the line’s description`, () => {
        const [last = '', ...above] = lines.toReversed();
        const line = decodeClientLine(last);
        const descriptions = [
          describeClientFailure(failuresIn(lines).at(-1)!),
          describeClientLine(line, findCauseLine(line, above)),
        ];
        assert.deepEqual(
          descriptions.map((one) => guess.test(String(one?.facts))),
          [isGuessed, isGuessed],
        );
      });
    }
  });

  it('have a title that explains a bare number, and is truncated at a word boundary', () => {
    const titleOf = (line: string) => describeClientFailure(failuresIn([line])[0]!).title;
    assert.match(titleOf('Cfm2LoginHSM returned 206'), /^Cfm2LoginHSM: .*206.*user doesn't exist$/);
    for (let length = 1; length < 10; length++) {
      const message = `${'x'.repeat(length)} ${'certificate '.repeat(90)}`;
      assert.match(titleOf(`CloudHsmServiceException: ${message}`), / certificate…$/);
    }
  });

  it('count a JSON record once, however many of its members have the error', () => {
    const error = { message: 'CKR_PIN_INCORRECT', stack: 'Error: CKR_PIN_INCORRECT\n  at login' };
    const record = { level: 50, err: error, msg: 'login: CKR_PIN_INCORRECT' };
    const counts = (...values: readonly unknown[]) =>
      failuresIn(values.map((one) => JSON.stringify(one))).map(({ count }) => count);
    assert.deepEqual(counts(record), [1]);
    assert.deepEqual(counts(record, record), [2]);
    assert.deepEqual(counts({ events: [record, record, record] }), [3]);
    assert.deepEqual(counts({ log: JSON.stringify(record) }), [1]);
  });

  it('count each of several exceptions below one log message', () => {
    const exception = 'PKCS11Exception: CKR_DEVICE_ERROR';
    const failures = failuresIn(['sign: CKR_DEVICE_ERROR', exception, exception]);
    assert.deepEqual(
      failures.map(({ count }) => count),
      [2],
    );
  });

  it('are counted with their start time if they repeat', () => {
    const lines = Array.from({ length: 30 }, (_, at) =>
      clientRecord({ time: timeAtMinute(at), message: unavailable(at) }),
    );
    const [failure, ...others] = failuresIn(lines);
    assert.ok(failure);
    assert.deepEqual(others, []);
    assert.equal(formatFailureCount(failure), '30 times since 08:00');
    assert.equal(failure.first.at, 0);
    assert.equal(failure.last.at, 29);
  });

  it('are grouped if they are unknown and differ only in numbers', () => {
    const failures = failuresIn([
      clientRecord({ message: 'Slot 3 burnt at 0x12' }),
      clientRecord({ message: 'Slot 4 burnt at 0x9f' }),
      clientRecord({ message: 'Slot 4 froze' }),
    ]);
    assert.deepEqual(
      failures.map(({ count }) => count),
      [2, 1],
    );
  });

  it('count an error once even if two parts of the client log it', () => {
    const [failure, ...others] = failuresIn([
      clientRecord({ message: 'Received error response code from Server. Response Code: 187' }),
      clientRecord({
        module: 'cloudhsm_pkcs11::decryption::aes_gcm',
        message: 'Received error from the server. Internal error code: 0x000000BB',
      }),
    ]);
    assert.equal(failure?.count, 1);
    assert.deepEqual(others, []);
  });

  it('say since when an HSM is unreachable, and after how many attempts', () => {
    const tries = Array.from({ length: 412 }, (_, at) =>
      connectingLine('10.0.1.10', { time: timeAtMinute(at % 60, at < 60 ? '08' : '09') }),
    );
    const [failure, ...others] = failuresIn(tries);
    assert.ok(failure);
    assert.deepEqual(others, []);
    assert.equal(formatFailureTitle(failure), '10.0.1.10: connecting since 08:00, 412 attempts');
    const [ended] = failuresIn([
      ...tries,
      connectedLine('10.0.1.10', { time: timeAtMinute(59, '09') }),
    ]);
    assert.ok(ended);
    assert.equal(
      formatFailureTitle(ended),
      '10.0.1.10: connected at 09:59, after 412 attempts since 08:00',
    );
    const again = connectedLine('10.0.1.10', { time: timeAtMinute(0, '09') });
    const [both] = failuresIn([...tries.slice(0, 3), again, ...tries.slice(3, 6)]);
    assert.ok(both);
    assert.equal(formatFailureTitle(both), '10.0.1.10: connecting since 08:00, 6 attempts');
  });

  it('do not include an HSM that each process reached at the first attempt', () => {
    const handshake = {
      level: 'INFO',
      message: 'Version handshake with server succeeded.',
    } as const;
    const lines = [1, 2, 3].flatMap((process) => [
      connectingLine('10.0.1.10', { process }),
      connectingLine('10.0.1.11', { process, thread: 8 }),
      clientRecord({ ...handshake, process }),
      connectedLine('10.0.1.11', { process, thread: 9 }),
    ]);
    assert.deepEqual(failuresIn([...lines, ...lines]), []);
  });

  it('do not count a much later attempt as a retry', () => {
    const attempts = (...times: string[]) =>
      failuresIn(
        times.map((time) => connectingLine('10.0.1.10', { time: `2026-03-${time}:00.000Z` })),
      );
    assert.deepEqual(attempts('12T08:00', '12T09:00', '14T08:00', '10T08:00'), []);
    assert.deepEqual(
      attempts('10T08:00', '12T08:00', '12T08:08', '12T08:16', '14T08:00').map((one) =>
        formatFailureTitle(one),
      ),
      ['10.0.1.10: connecting since 08:00, 3 attempts'],
    );
  });

  it('include the date if they span more than one day', () => {
    const [failure] = failuresIn([
      connectingLine('10.0.1.10', { time: '2026-03-12T23:59:00.000Z' }),
      connectingLine('10.0.1.10', { time: '2026-03-13T00:01:00.000Z' }),
    ]);
    assert.ok(failure);
    assert.equal(
      formatFailureTitle(failure),
      '10.0.1.10: connecting since 2026-03-12 23:59, 2 attempts',
    );
  });

  it('include those of tools and libraries among an application’s lines', () => {
    const failures = failuresIn([
      'INFO starting',
      '\tCfm3DeleteKey returned: 0xc6 : HSM Error: Key Access is denied',
      '\tNode id 1 and err state 0x000000c6 : HSM Error: Key Access is denied',
      '\tCfm3FindKey returned: 0x00 : HSM Return: SUCCESS',
      'java.lang.Exception: Underlying connection to provider was lost',
      'ERROR AuthenticationException: LDAP said no',
    ]);
    assert.deepEqual(
      failures.map((one) => formatFailureTitle(one)),
      [
        'Cfm3DeleteKey: HSM Error: Key Access is denied',
        'java.lang.Exception: Underlying connection to provider was lost',
      ],
    );
  });

  it('get the advice for the call in a Java stack trace', () => {
    const trace = (call: string) => [
      'java.security.ProviderException: sun.security.pkcs11.wrapper.PKCS11Exception: CKR_ARGUMENTS_BAD',
      '\tat a.B.c(B.java:1)',
      'Caused by: sun.security.pkcs11.wrapper.PKCS11Exception: CKR_ARGUMENTS_BAD',
      `\tat sun.security.pkcs11.wrapper.PKCS11.${call}(Native Method)`,
    ];
    const failures = failuresIn(['C_Login', 'C_Encrypt', 'C_Login'].flatMap(trace));
    assert.deepEqual(
      failures.map((one) => [one.count, describeClientFailure(one).facts.join().includes('colon')]),
      [
        [2, true],
        [1, false],
      ],
    );
  });

  it('count a daemon’s message as the same whether or not its line is broken', () => {
    const head = '2019-02-03T04:05:06Z liquidSecurity ERR: print_node_ts_status:';
    const rest = '[create_object_min_nodes]Key: 77 failed to tombstone on node:2';
    assert.deepEqual(
      failuresIn([head, rest, `${head} ${rest}`]).map(({ count }) => count),
      [2],
    );
  });
});

describe('a long client log', () => {
  it('has every failure counted when there are too many kinds to list @slow', () => {
    const failures = failuresIn(
      Array.from({ length: 2000 }, (_, at) =>
        clientRecord({ module: `part${at}`, thread: at, message: 'Unknown' }),
      ),
    );
    assert.ok(failures.length < 1000);
    assert.equal(
      failures.reduce((sum, { count }) => sum + count, 0),
      2000,
    );
  });
});
