import assert from 'node:assert/strict';
import { explainArguments } from '../../../../src/answers/questions/explain';
import { indexClientLog } from '../../../../src/log/client/indexing/clientIndex';
import { looksLikeClientLog } from '../../../../src/log/client/lines/looksLikeClientLog';
import { atOnce } from '../../../../src/log/collections/slices';
import { auditText } from '../../../extension/auditTexts';
import { failuresIn } from '../../../fixtures/clientFailures';
import { clientRecord } from '../../../fixtures/clientLines';
import { SimulatedCluster } from '../../../fixtures/cluster/simulatedCluster';
import { emptyExplorer, eventLinesOf, shownTexts } from '../../../fixtures/exploredCluster';
import { typedPasswords } from '../../../fixtures/typedPasswords';
import { runCommand } from '../fakeIo';

const run = (args: readonly string[], log: string) =>
  runCommand([...args, 'app.log'], { 'app.log': log });

function buildExplorer(text: string) {
  const model = emptyExplorer(new SimulatedCluster(1));
  const clients = [{ log: atOnce(indexClientLog(text)), name: 'app.log' }];
  atOnce(model.setLogs([], false, { clients }));
  return model;
}

const cliResponse = (error_code: number, data: unknown): string[] =>
  JSON.stringify({ error_code, data }, undefined, 2).split('\n');
const jce = 'com.amazonaws.cloudhsm.jce.jni.exception';
const inconsistent = { 'cluster-coverage': 'inconsistent' };

interface PastedLog {
  readonly lines: readonly string[];
  /** The lines that `is:failed` finds, from 1. */
  readonly failed: readonly number[];
  /** For each failure, which occurs once: its line, and words of its title or remedy. */
  readonly failures: readonly (readonly [line: number, expectedText: RegExp])[];
  /** The explorer has one finding for all failures with the same explanation, or with none. */
  readonly findings?: number;
}

const pastedLogs: Readonly<Record<string, PastedLog>> = {
  'responses of the CloudHSM CLI': {
    lines: [
      ...cliResponse(1, 'Nobody has seen this'),
      ...cliResponse(0, 'Fine'),
      ...cliResponse(1, 'HSM is disconnected'),
    ],
    failed: [2, 3, 10, 11],
    failures: [
      [3, /^Nobody has seen this /],
      [11, /mTLS/],
    ],
  },
  'responses on one line, and one that is cut off': {
    lines: [
      JSON.stringify({ error_code: 2, data: 'Nobody has seen this' }),
      '{',
      '  "error_code": 1,',
    ],
    failed: [1, 3],
    failures: [
      [1, /^Nobody has seen this /],
      [3, /answered with an error/],
    ],
  },
  'responses that a script printed again': {
    lines: [
      "the CLI said {'error_code': 1, 'data': 'As Python prints it'}",
      `FAILED! => ${JSON.stringify({ stdout: cliResponse(1, 'As Ansible prints it').join('\n') })}`,
      JSON.stringify({ data: 'With sorted members', error_code: 1 }),
      "the CLI said {'error_code': 0, 'data': 'Fine'}",
    ],
    failed: [1, 2, 3],
    findings: 1,
    failures: [
      [1, /^As Python prints it /],
      [2, /^As Ansible prints it /],
      [3, /^With sorted members /],
    ],
  },
  'calls that Python and Go name in their own way': {
    lines: [
      '  File "/usr/lib/python3/PyKCS11/__init__.py", line 900, in login',
      '    raise PyKCS11Error(rv)',
      'PyKCS11.PyKCS11Error: CKR_ARGUMENTS_BAD (0x00000007)',
      'PyKCS11.PyKCS11Error: CKR_ARGUMENTS_BAD (0x00000007)',
      'OpenSession: pkcs11: 0x7: CKR_ARGUMENTS_BAD',
      'C_Login returned CKR_OK, C_Sign returned CKR_ARGUMENTS_BAD',
    ],
    failed: [3, 4, 5, 6],
    findings: 1,
    failures: [
      [3, /^C_Login: .*a colon.*Pass the PIN/],
      [4, /^PyKCS11.* null$/],
      [5, /callbacks/],
      [6, / null$/],
    ],
  },
  'a build that signs with CloudHSM': {
    lines: [
      'signtool sign /csp "CloudHSM Key Storage Provider" a.exe',
      'Error information: "Error: SignerSign() failed." (-2146893802/0x80090016)',
    ],
    failed: [2],
    failures: [[2, /certutil -error/]],
  },
  'lists of a user, a key and a trust anchor': {
    lines: [
      ...cliResponse(0, { username: 'bob', mfa: [], ...inconsistent }),
      ...cliResponse(0, { 'key-reference': '0x1', username: 'bob', ...inconsistent }),
      ...cliResponse(0, { 'certificate-reference': '0x01', ...inconsistent }),
    ],
    failed: [6, 14, 21],
    failures: [
      [6, /deleted the user/],
      [14, /List the key again/],
      [21, /register-trust-anchor/],
    ],
  },
  'errors of Go, Python and OpenSSL': {
    lines: [
      'C_Initialize: CKR_OK',
      'sign: pkcs11: 0x82: CKR_OBJECT_HANDLE_INVALID',
      'GET /health Response Code: 404, returning 0x10 bytes',
      'pkcs11.exceptions.UserNotLoggedIn',
      'error:418000A0:PKCS#11 module:ERR_CKR_error:PIN incorrect:p11_slot.c:240:',
    ],
    failed: [2, 4, 5],
    failures: [
      [2, /CKR_OBJECT_HANDLE_INVALID/],
      [4, /CKR_USER_NOT_LOGGED_IN/],
      [5, /CKR_PIN_INCORRECT/],
    ],
  },
  'Java’s stack traces': {
    lines: [
      `ERROR ${'a.very.long.name.of.Logger '.repeat(8)}java.security.ProviderException: CKR_DEVICE_ERROR`,
      '\tat a.B.c(B.java:1)',
      'Caused by: sun.security.pkcs11.wrapper.PKCS11Exception: CKR_DEVICE_ERROR',
      `${jce}.InternalException: Nobody has seen this`,
      `\tat ${jce}.Thrower.run(Thrower.java:1)`,
    ],
    failed: [1, 3, 4],
    failures: [
      [1, /CKR_DEVICE_ERROR/],
      [4, /Nobody has seen this/],
    ],
  },
  'the error log of nginx': {
    lines: ['[notice] 1#1: start', '[emerg] 1#1: ENGINE_by_id("cloudhsm") failed (SSL: error)'],
    failed: [2],
    failures: [[2, /CLOUDHSM_PIN/]],
  },
  'a command of Client SDK 3 that fails on one HSM': {
    lines: [
      'Cfm3DeleteKey returned: 0x00 : HSM Return: SUCCESS',
      'Node id 1 and err state 0x000000c6 : HSM Error: Key Access is denied',
    ],
    failed: [2],
    failures: [[2, /key’s owner/]],
  },
  'a log message with its stack trace': {
    lines: [
      'ERROR login failed: CKR_PIN_INCORRECT',
      'sun.security.pkcs11.wrapper.PKCS11Exception: CKR_PIN_INCORRECT',
      '\tat com.example.Signer.start(Signer.java:12)',
    ],
    failed: [1, 2],
    failures: [[1, /user:password/]],
  },
  'text from a web page': {
    lines: [
      clientRecord({ message: 'Key 7 does not meet the availability requirements' }),
      'Error: HSM is disconnected',
    ].map((line) => line.replaceAll(' ', '\u00a0')),
    failed: [1, 2],
    failures: [
      [1, /Add an HSM/],
      [2, /mTLS/],
    ],
  },
};

const wrappers: Readonly<Record<string, (line: string) => string>> = {
  'as printed': (line) => line,
  'from Kubernetes': (line) => `2026-03-12T03:12:07.140123456Z stdout F ${line}`,
  'from Docker': (line) => JSON.stringify({ log: `${line}\n`, time: '2026-03-12T03:12:07.140Z' }),
};

describe('pasted client output', () => {
  const explain = async (...lines: readonly string[]): Promise<readonly string[]> =>
    (await explainArguments([lines.join('\n')])).descriptions.map((one) => JSON.stringify(one));

  for (const header of [
    '2026/05/04 14:30:00 [emerg] 7#7:',
    '[Mon May 04 14:30:00.000123 2026] [ssl:emerg]',
  ]) {
    it(`merges an OpenSSL engine’s messages with the cause that its server logs: ${header}`, async () => {
      const [only = '', ...others] = await explain(
        'Login to token failed, returning NULL...',
        'The private key was not found at: pkcs11:token=hsm1;object=tls',
        'PKCS11_get_private_key returned NULL',
        `${header} ENGINE_load_private_key() failed (SSL: error:418000A0:PKCS#11 module::PIN incorrect)`,
      );
      assert.deepEqual(others, []);
      assert.match(only, /"The login failed because the PIN is wrong.*key was not found/);
    });
  }

  it('keeps the arguments that a usage error lists, without a password', async () => {
    const [only = '', ...others] = await explain(
      'error: the following required arguments were not provided:',
      '  --role <ROLE>',
      '  --hsm-ca-cert <FILE>',
      '  --password Maple7Quartz',
      '',
      '  unrelated',
    );
    assert.deepEqual(others, []);
    assert.match(only, /--role <ROLE>.*--hsm-ca-cert <FILE>.*--password/);
    assert.doesNotMatch(only, /unrelated|Maple/);
    const wrong = ["error: invalid value 'cu' for '--role <ROLE>'", '  [possible values: admin]'];
    assert.match((await explain(...wrong)).join(), /possible values: admin/);
  });

  it('explains the response of a failed audit event once', async () => {
    const all = await explain(
      'Opcode : CN_LOGIN (0xd)',
      'Response : 163:HSM Error: RET_USER_LOGIN_FAILURE',
    );
    assert.equal(all.filter((one) => one.includes('Usual cause')).length, 1);
  });

  for (const [name, { lines, failed, failures, findings }] of Object.entries(pastedLogs)) {
    for (const [form, wrap] of Object.entries(wrappers)) {
      it(`has the same failures in every view: ${name}, ${form}`, async () => {
        const text = `${lines.map(wrap).join('\n')}\n`;
        const expected = failures.map(([line]) => line);

        const summary = await run(['summary', '--format', 'json'], text);
        assert.deepEqual([summary.code, summary.stderr], [0, '']);
        const { client } = JSON.parse(summary.stdout) as {
          client: { what: string; remedy: string | null; line: number; count: number }[];
        };
        assert.deepEqual(
          client.map(({ line, count }) => [line, count]),
          expected.map((line) => [line, 1]),
        );
        client.forEach(({ what, remedy }, at) =>
          assert.match(`${what} ${remedy}`, failures[at]![1]),
        );

        const { stdout } = await run(
          ['decode', '--format', 'ndjson', '--where', 'is:failed'],
          text,
        );
        assert.deepEqual(stdout.match(/(?<="line":)\d+/g)?.map(Number), failed);

        // Problems lists what the reader finds in the editor's lines.
        assert.deepEqual(
          failuresIn(lines.map(wrap), text).map(({ first }) => first.at + 1),
          expected,
        );

        const { descriptions } = await explainArguments([text]);
        assert.deepEqual(
          descriptions.map(({ title }) => title),
          client.map(({ what }) => what),
        );

        const model = buildExplorer(text);
        assert.equal(model.overview.findings.length, findings ?? failures.length);
        atOnce(model.search('is:failed'));
        assert.equal(shownTexts(model).length, failures.length);
        assert.ok(eventLinesOf(model).every(({ isFailed }) => isFailed));
      });
    }
  }

  it('has its passwords masked in every format, in explanations and in the explorer @slow', async () => {
    // Often enough for the lines around the passwords to be matched instead of decoded.
    const lines = typedPasswords.flatMap((one) => [...one.split('\n'), 'done']);
    const failing = typedPasswords.map((one) => `CKR_GENERAL_ERROR ${one.split('\n')[0]}`);
    const text = `${clientRecord()}\n${`${lines.join('\n')}\n`.repeat(4)}`;
    const results = [
      ...(await Promise.all(
        ['table', 'ndjson', 'csv'].map((format) => run(['decode', '--format', format], text)),
      )),
      await run(['decode', '--where', 'Tr0ub'], text),
      await run(['summary'], failing.map((message) => clientRecord({ message })).join('\n')),
    ];
    for (const { stdout, stderr } of results.toSpliced(3, 1))
      assert.doesNotMatch(stdout + stderr, /Tr0ub/);
    assert.doesNotMatch(results[3]!.stdout, /\*{4}/);
    for (const one of typedPasswords) {
      const explanation = await explainArguments([clientRecord({ message: one })]);
      assert.doesNotMatch(JSON.stringify(explanation), /Tr0ub/);
    }
    const model = buildExplorer(lines.join('\n'));
    assert.doesNotMatch(JSON.stringify([shownTexts(model), eventLinesOf(model)]), /Tr0ub/);
  });

  it('has its passwords masked in the note on text before an audit event @slow', async () => {
    for (const one of typedPasswords) {
      const { stdout, stderr } = await run(['decode'], `${one}\n\n${auditText({})}`);
      assert.doesNotMatch(stdout + stderr, /Tr0ub/, one);
    }
  });

  it('has its passwords masked directly after an audit event @slow', async () => {
    for (const one of typedPasswords) {
      const text = `${auditText({})}\n${one}\n`;
      const { stdout, stderr } = await run(['decode', '--format', 'ndjson'], text);
      assert.doesNotMatch(stdout + stderr, /Tr0ub/, one);
    }
  });

  it('is not a client log if it has nothing to do with an HSM', () => {
    for (const text of [
      '{"ok":false,"error_code":400,"description":"Bad Request"}',
      'AuthenticationException: USER_NOT_FOUND, Response Code: 401',
      'SignTool Error: No certificates were found that met all the given criteria.',
      'nginx: SSL_do_handshake() failed: no shared signature algorithms',
      '{"eventVersion":"1.08","errorCode":"CustomKeyStoreInvalidStateException"}',
    ])
      assert.equal(looksLikeClientLog(text), false, text);
  });
});
