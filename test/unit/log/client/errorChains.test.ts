import assert from 'node:assert/strict';
import { explainArguments } from '../../../../src/answers/questions/explain';
import type { ClientFailure } from '../../../../src/log/client/clientFailures';
import { describeClientFailure } from '../../../../src/log/client/describeClientFailure';
import { findRemedyFromCause } from '../../../../src/log/client/failureCauses';
import { indexClientLog } from '../../../../src/log/client/indexing/clientIndex';
import { looksLikeClientLog } from '../../../../src/log/client/lines/looksLikeClientLog';
import { atOnce } from '../../../../src/log/collections/slices';
import { failuresIn } from '../../../fixtures/clientFailures';
import { clientRecord, connectedLine } from '../../../fixtures/clientLines';
import { runCommand } from '../../cli/fakeIo';

const healthy = connectedLine('10.0.7.7');
const logLine = (level: string, text: string): string =>
  `2026-03-12 03:12:09,250 ${level} [main] shop.Checkout - ${text}`;
const providerFrame = '\tat com.amazonaws.cloudhsm.jce.provider.Signer.run(Signer.java:71)';
const ownFrame = '\tat shop.Checkout.pay(Checkout.java:12)';

function textOf(failure: ClientFailure): string {
  const { title, sentences, facts } = describeClientFailure(failure);
  return [title, ...sentences, ...facts.map((fact) => fact.join(': '))].join('\n');
}

/** The text of each failure, which must be the same when read at once as line by line. */
function failures(...lines: readonly string[]): readonly string[] {
  const text = lines.join('\n');
  const whole = atOnce(indexClientLog(text)).failures.map(textOf);
  assert.deepEqual(failuresIn(lines, text).map(textOf), whole);
  return whole;
}

function onlyFailure(...lines: readonly string[]): string {
  const all = failures(...lines);
  assert.equal(all.length, 1, all.join('\n\n'));
  return all[0] ?? '';
}

describe('an error that is not in the reference tables', () => {
  const hsmErrors: Readonly<Record<string, readonly string[]>> = {
    'a level and an HSM': [logLine('ERROR', 'The HSM went quiet')],
    'a warning that says what failed': [logLine('WARN', 'PKCS#11 login failed and went quiet')],
    'Serilog’s level': ['[03:12:09 ERR] The HSM went quiet'],
    logfmt: ['level=fatal msg="the pkcs11 module went quiet"'],
    'a JSON record, with its reason': [
      JSON.stringify({ level: 'error', msg: 'failed to reach the HSM', error: 'it went quiet' }),
    ],
    'a level beside the message': [JSON.stringify({ level: 50, message: 'HSM went quiet' })],
    'a member of an indented record': ['    "msg": "failed to reach the HSM, it went quiet",'],
    'a frame of the provider': ['java.io.IOException: it went quiet', ownFrame, providerFrame],
    'reasons joined by colons': ["ca [AUDIT] Couldn't load the key: pkcs11key: it went quiet"],
    'an exception that ends a C++ program': ["it went quiet after throwing 'PKCS11::ReturnError'"],
    'a frame of Node.js': ['Error: it went quiet', '    at /srv/node_modules/pkcs11js/a.js:3:4'],
    'a panic of Go': ['panic: it went quiet', '', '\t/go/miekg/pkcs11/pkcs11.go:807 +0x1a'],
    'a traceback of Python': [
      '  File "/srv/PyKCS11/__init__.py", line 80, in sign',
      '    check(result)',
      'ValueError: it went quiet',
    ],
    'a traceback that ends with a module’s own error': [
      '  File "/srv/pkcs11/types.py", line 80, in sign',
      'socket.error: it went quiet',
    ],
    'a traceback that ends with a class of any name': [
      '  File "/srv/pkcs11/types.py", line 80, in sign',
      'shop.errors.NoKey: it went quiet',
    ],
    'a panic of Rust': ['called `Result::unwrap()` on an `Err` value: Pkcs11(it went quiet)'],
    'a crash in a library': ['# A fatal error: it went quiet', '# C  [libcloudhsm_jce.so+0x1f]'],
    'an indented message': ['fail: Shop.Worker[0]', '      The HSM went quiet'],
    'a critical indented message': ['crit: Shop.Host[0]', '      The HSM went quiet'],
    'a crash of a tool': ['Loading the PKCS#11 engine', 'Segmentation fault: it went quiet'],
    'the words of a tool': ['signer: cannot use libcloudhsm_pkcs11.so, it went quiet'],
  };
  for (const [name, lines] of Object.entries(hsmErrors)) {
    it(`is quoted if it has ${name}`, () => {
      assert.match(onlyFailure(healthy, ...lines), /went quiet/);
      assert.match(onlyFailure(healthy, ...lines), /not known[^]*What to do/);
      if (!name.endsWith('indented message')) assert.ok(looksLikeClientLog(lines.join('\n')));
    });
  }

  it('is combined with its log message, stack frame and causes into one failure', () => {
    const text = onlyFailure(
      logLine('ERROR', 'Payment 7 was not signed'),
      'java.lang.IllegalStateException: no signature',
      providerFrame,
      'Caused by: java.io.EOFException: cut short',
      ownFrame,
    );
    assert.match(text, /^java.lang.IllegalStateException[^]*Before it: .*Payment 7/);
    assert.match(text, /After it: Caused by: .*cut short[^]*cloudhsm-jce\.log/);
  });

  it('is one failure with the exceptions that it wraps or suppresses', () => {
    const [outer, inner] = ['java.io.IOException: no signature', 'java.io.IOException: no HSM'];
    onlyFailure(inner, ownFrame, `Wrapped by: ${outer}`, providerFrame);
    const suppressed = '\tSuppressed: java.io.EOFException';
    assert.match(onlyFailure(outer, ownFrame, suppressed, `Caused by: ${inner}`), /no signature/);
    const dotNet = [
      'System.InvalidOperationException: no signature',
      ' ---> Shop.HsmException: it went quiet',
      '   at Shop.Signer.Run()',
      '   --- End of inner exception stack trace ---',
    ];
    assert.match(onlyFailure(...dotNet), /went quiet[^]*no signature/);
  });

  it('is shown by its last PKCS #11 frame if a traceback ends without an error message', () => {
    const frames = ['open', 'sign'].map((name) => `  File "/srv/pkcs11/a.py", line 8, in ${name}`);
    assert.match(onlyFailure(...frames, 'Silence: 30 s'), /^File .* in sign/);
    assert.match(
      onlyFailure(...frames, 'Silence: 30 s', logLine('ERROR', 'No order')),
      /^File .* in sign/,
    );
    assert.match(onlyFailure(...frames, 'PyKCS11Error: CKR_PIN_LOCKED'), /^PyKCS11Error/);
  });

  it('is shown with its own reason, however long its structured record is', () => {
    const request = 'c0ffee'.repeat(60);
    const json = (error: string) => JSON.stringify({ level: 'error', request, error });
    const logfmt = (error: string) => `level=error request=${request} error="${error}"`;
    for (const record of [json, logfmt]) {
      const reasons = ['HSM 1 went quiet', 'HSM 2 went quiet', 'the HSM lost its way'];
      const all = failures(...reasons.map(record));
      assert.equal(all.length, 2);
      assert.match(all.join(), /went quiet.*2 times[^]*lost its way/);
    }
  });

  it('is shown as the cause of a failure that is known', () => {
    const known = 'java.security.ProviderException: Failed to create a SunPKCS11 provider';
    assert.match(
      onlyFailure(known, ownFrame, 'Caused by: java.io.IOException: bad ELF'),
      /bad ELF/,
    );
  });

  it('is shown if it ends a tool’s output, and each repeat that names the HSM is counted', () => {
    const ending = ['Unable to enumerate private keys', 'Invalid image: setup.exe'];
    assert.match(failures(...ending).join(), /Invalid image/);
    assert.match(onlyFailure('Error: the HSM went quiet', 'Error: the HSM went quiet'), /2 times/);
  });

  it('is counted under “Other errors” if it is unrelated to the HSM', async () => {
    const others = [
      logLine('ERROR', 'The order table is locked'),
      logLine('ERROR', 'Invalid token: the JWT has no subject'),
      logLine('ERROR', 'Cannot read the PKCS12 file'),
      'java.sql.SQLException: closed',
      ownFrame,
      logLine('INFO', 'HSM errors so far: none. Handler: HsmException').replace(',250', ',900'),
      '   pkcs11 is loaded',
    ];
    const log = [healthy, ...others].join('\n');
    const { stdout } = await runCommand(['summary', 'a.log'], { 'a.log': log });
    assert.match(stdout, /No failure was found in 8 lines of the client\.\n +Other errors.*: 3\./);
  });

  it('does not turn prose, audit events or another application’s log into a client log', () => {
    assert.ok(!looksLikeClientLog('If the login fails, ask who runs the HSM.'));
    assert.ok(!looksLikeClientLog('Response : 163:HSM Error: RET_USER_LOGIN_FAILURE'));
    assert.ok(!looksLikeClientLog('opcode,result\nCN_LOGIN,RET_USER_LOGIN_FAILURE'));
    assert.ok(looksLikeClientLog('login: RET_USER_LOGIN_FAILURE'));
    assert.ok(!looksLikeClientLog(logLine('ERROR', 'Invalid token')));
  });

  it('is quoted by explain even if it names no HSM, but does not count as explained', async () => {
    const { descriptions, isExplained } = await explainArguments(['Cannot stamp the invoice']);
    assert.deepEqual([descriptions[0]?.title, isExplained], ['Cannot stamp the invoice', false]);
  });
});

describe('the output of a tool', () => {
  const noKey = [
    'The private key was not found at: pkcs11:object=web',
    'PKCS11_get_private_key returned NULL',
    'Could not read the key',
  ];
  const refused = [
    'Login failed',
    ...noKey,
    '00AB:error:418000A0:PKCS#11 module:ERR_CKR_error:PIN incorrect:p11_slot.c:1:',
  ];
  const wrappers: Readonly<Record<string, (line: string) => string>> = {
    'as printed': (line) => line,
    'from a build server': (line) => `2026-03-12T03:12:07.1401234Z ${line}`,
    'from the journal': (line) => `Mar 12 03:12:07 web sign[1]: ${line}`,
    'from aws logs tail': (line) => `2026-03-12T03:12:07.140000+00:00 ecs/web/7 ${line}`,
  };

  for (const [form, wrap] of Object.entries(wrappers)) {
    it(`is one failure that leads with its cause and quotes the rest once, ${form}`, () => {
      const text = onlyFailure(...refused.map(wrap));
      assert.match(text, /^.*PIN incorrect[^]*Before it: .*Login failed[^]*user:password/);
      assert.equal(text.match(/Before it/g)?.length, 4);
      assert.doesNotMatch(text, /not known|key list/);
    });

    it(`takes its cause from Java’s last exception, ${form}`, () => {
      const failed = 'java.security.ProviderException: Initialization failed';
      const cause = 'Caused by: sun.security.pkcs11.wrapper.PKCS11Exception: CKR_SLOT_ID_INVALID';
      const text = onlyFailure(...[`keytool error: ${failed}`, failed, ownFrame, cause].map(wrap));
      assert.match(text, /^.*CKR_SLOT_ID_INVALID/);
      assert.equal(text.match(/Initialization failed/g)?.length, 1);
    });
  }

  it('counts a missing token once, although libp11 says it twice', () => {
    const line = 'No matching initialized token was found for private key';
    assert.match(onlyFailure(line, line, ...noKey), /^No matching.*key\n[^]*hsm1/);
  });

  it('is split into two failures at a prompt, at a blank line or by different error codes', () => {
    for (const between of ['$ openssl req -new', '[web@host ~]$ ./sign', '', 'Engine set.'])
      assert.equal(failures(...refused, between, ...noKey.slice(0, 2)).length, 2, between);
    assert.equal(failures('login: CKR_PIN_LOCKED', 'open: CKR_SLOT_ID_INVALID').length, 2);
    assert.equal(failures('$ sign', 'Cannot stamp it', '$ sign', ...refused).length, 2);
  });

  const noObject = 'No matching objects found';
  const wrongSlot = 'PyKCS11.PyKCS11Error: CKR_SLOT_ID_INVALID (0x00000003)';
  const traceback = [
    'Traceback (most recent call last):',
    '  File "/srv/PyKCS11/a.py", line 8, in open',
  ];
  const keytool = 'keytool error: java.io.IOException: load failed';
  const javaTrace = [
    'java.io.IOException: load failed',
    ownFrame,
    'Caused by: a.PKCS11Exception: CKR_PIN_LOCKED',
  ];
  const pairs: Readonly<Record<string, readonly [readonly string[], readonly string[]]>> = {
    'a symptom below the errors of OpenSSL': [refused, [noObject]],
    'a traceback below another cause': [refused, [...traceback, wrongSlot]],
    'a stack trace below another cause': [['open: CKR_SLOT_ID_INVALID'], [keytool, ...javaTrace]],
    'a cause below a tool’s final message': [
      [noObject],
      ['libssl.so.1: cannot open shared object file of the HSM'],
    ],
    'a code below a symptom': [['error: Failed to load pkcs11 module'], ['login: CKR_PIN_LOCKED']],
    'a keytool error below a tool that has aborted': [
      ['open: CKR_SLOT_ID_INVALID', 'Aborting.'],
      [keytool],
    ],
  };
  for (const [name, [first, second]] of Object.entries(pairs)) {
    it(`gives both remedies for two tools without a prompt between them: ${name}`, () => {
      const remedy = (text: string) => /What to do.*/.exec(text)?.[0];
      const alone = [onlyFailure(...first), onlyFailure(...second)];
      assert.deepEqual(failures(...first, ...second).map(remedy), alone.map(remedy));
    });
  }

  it('is combined into one failure with a stack trace that results from it', () => {
    assert.match(onlyFailure(keytool, ...javaTrace), /^.*CKR_PIN_LOCKED/);
    onlyFailure('C_OpenSession failed with error CKR_SLOT_ID_INVALID', ...traceback, wrongSlot);
    const missing = 'libcloudhsm_pkcs11.so: cannot open shared object file';
    assert.match(
      onlyFailure(missing, ...traceback, 'PyKCS11.PyKCS11Error: Load (a.so)'),
      /^libcloudhsm/,
    );
  });

  it('treats a wrong NSS password as a failed login only if the token is not NSS’s own database', () => {
    const line = (token: string) =>
      `certutil: could not authenticate to token ${token}.: SEC_ERROR_BAD_PASSWORD: The password is incorrect.`;
    assert.match(onlyFailure(line('hsm1')), /PASSWORD: The password[^]*user:password/);
    assert.match(onlyFailure(line('NSS Certificate DB')), /not known/);
  });

  it('explains an alias that keytool does not find', () => {
    assert.match(
      onlyFailure('keytool error: java.lang.Exception: Alias <web> does not exist'),
      /keytool -list/,
    );
  });

  it('keeps an unknown error that follows only a later occurrence of a known one', () => {
    const line = 'login: CKR_PIN_LOCKED';
    assert.match(onlyFailure(line, line, 'The HSM cannot hum'), /2 times[^]*cannot hum/);
  });

  it('is not headed by a failed attempt that may be harmless', () => {
    assert.match(onlyFailure('Unable to enumerate private keys', 'Corrupt file'), /^Corrupt file/);
  });

  it('is combined into one failure with the SDK’s own log lines among it', () => {
    const sdkMessages = [
      'Incorrect authentication credentials',
      'C_Login failed, returning 0x000000a0',
    ];
    const records = sdkMessages.map((message) => clientRecord({ message }));
    assert.match(
      onlyFailure(...records, ...refused),
      /^C_Login: Incorrect auth[^]*After it: Login failed/,
    );
    assert.equal(failures(...records, 'C_Sign failed: CKR_DATA_INVALID').length, 2);
  });

  it('gets the key store advice only if the latest login above it is that of kmsuser', () => {
    const login = (user: string) => [
      `aws-cloudhsm > login --username ${user} --role crypto-user`,
      'Enter password:',
    ];
    const answer = ['{', '  "error_code": 1,', '  "data": "Incorrect authentication credentials."'];
    assert.match(onlyFailure(...login('kmsuser'), ...answer), /key store is connected/);
    assert.doesNotMatch(onlyFailure(...login('kmsuser'), ...login('bob'), ...answer), /key store/);
  });
});

describe('a command that succeeds', () => {
  const transcripts: Readonly<Record<string, readonly string[]>> = {
    key_mgmt_util: [
      'Command: genSymKey -t 31 -s 32 -l ledger',
      '\tCfm3GenerateSymmetricKey returned: 0x00 : HSM Return: SUCCESS',
      '\tCluster Error Status',
      '\tNode id 4 and err state 0x00000000 : HSM Return: SUCCESS',
    ],
    cloudhsm_mgmt_util: [
      'aws-cloudhsm>shareKey 9 4 1',
      '*********CAUTION*********',
      'Run this on every node. Nothing copies it to a node where it',
      'has failed, so check each of them.',
      '*************************',
      'Go on (y/n)?Invalid answer, type y or n',
      'shareKey success on server 0(10.0.7.7)',
    ],
    'the CloudHSM CLI': [
      'aws-cloudhsm > key list',
      '{',
      '  "error_code": 0,',
      '  "data": "Done"',
      '}',
    ],
    configure: ['$ sudo /opt/cloudhsm/bin/configure-pkcs11 -a 10.0.7.7 --log-level error'],
    pkpspeed: ['SDK Version: 2.03', 'HSM failures : 0', 'Error count: 0', 'HSM error code = 0x00'],
    'the key storage provider': [
      'C:\\> certutil -csp "CloudHSM Key Storage Provider" -key 2>error',
      'CertUtil: -key command completed successfully.',
    ],
    'pkcs11-tool': [
      'warning: PKCS11 function C_GetAttributeValue(VALUE) failed: rv = CKR_ATTRIBUTE_SENSITIVE (0x11)',
    ],
    'a tool that warns': ['warning: the HSM cannot name its vendor', 'Signed 3 files'],
    PyKCS11: ['flags: CKF_RW_SESSION', 'ulDeviceError: 0'],
    'a list of keys': ['Private Key Object; RSA', '  label:      invalid token test'],
    'the help of a tool': ['  -s, --strict  Fail if the HSM cannot be reached'],
    Error2String: [
      'Command: Error2String -r 0xdb',
      '\tError Code db maps to HSM Error: Invalid User Type.',
    ],
    jarsigner: ['jar verified.', 'Warning:', 'A chain is invalid. Reason: a.b.PathException: no'],
  };
  for (const [tool, lines] of Object.entries(transcripts)) {
    it(`is not reported as a failure in the output of ${tool}`, async () => {
      assert.deepEqual(failures(...lines), []);
      const { descriptions, note } = await explainArguments([lines.join('\n')]);
      assert.doesNotMatch(JSON.stringify([descriptions, note]), /not known|Other errors/);
    });
  }

  it('is not counted as a failure for “HSM errors: 0”, even among lines with other counts @slow', () => {
    const log = ['5', '0'].map((count) => `HSM errors: ${count}\nSigned\n`.repeat(3000)).join('');
    assert.deepEqual(
      atOnce(indexClientLog(log)).failures.map(({ count }) => count),
      [3000],
    );
  });

  it('does not hide a real failure that resembles its output', () => {
    assert.match(onlyFailure('Warning:', 'Cannot reach the HSM'), /Cannot reach/);
    assert.match(onlyFailure('HSM error code: 5'), /code: 5/);
    assert.match(onlyFailure('Invalid HSM slot: 0'), /slot: 0/);
    assert.match(onlyFailure('warning: the HSM cannot sign'), /cannot sign/);
  });
});

describe('the advice on an unknown failure', () => {
  const cases = [
    ['C_Sign failed in a new way', /Read the SDK’s own log/],
    ["cloudhsm-cli: error: unexpected argument '--usr' found", /--help/],
    ['DeleteHsm request failed', /CloudTrail/],
    ['Could not load the PKCS#11 module of the signer', /ls -l[^]*“file”[^]*ldd/],
    ['HSM: cannot list the keys: Invalid argument', /does not show whether/],
    ['ossl-modules/cloudhsm.so: cannot open shared object file', /OpenSSL Provider/],
    ['The HSM cannot hum', /does not show whether the client SDK ran/],
  ] as const;
  for (const [at, [line, advice]] of cases.entries()) {
    it(`suits the source of “${line}”`, () => {
      assert.match(onlyFailure(line), advice);
      assert.equal(onlyFailure(line).includes('Read the SDK’s own log'), at === 0);
    });
  }
});

describe('a message', () => {
  it('is quoted in full if it ends with its own remedy', () => {
    const reason = 'The HSM has refused this request for a reason of some length. '.repeat(4);
    assert.match(onlyFailure(`Error: ${reason}Add a widget.`), /^Error: The HSM.*Add a widget\.\n/);
  });

  const record = clientRecord({ message: 'Key 7 does not meet the availability requirements' });
  const result = clientRecord({ message: 'C_Sign failed, returning 0x00000006' });

  it('is joined from the pieces of a container’s long line @slow', () => {
    const time = '2026-03-12T03:12:07.140123456Z';
    const cut = record.indexOf('availa') + 3;
    const [start, end] = [record.slice(0, cut), record.slice(cut)];
    const cri = [`P ${start}`, `P ${end[0]}`, `F ${end.slice(1)}`, `F ${result}`].map(
      (line) => `${time} stdout ${line}`,
    );
    const docker = [start.replace('Key', `${'x '.repeat(8200)}Key`), `${end}\n`, `${result}\n`].map(
      (log) => JSON.stringify({ log, stream: 'stdout', time }),
    );
    for (const lines of [cri, docker]) {
      assert.match(onlyFailure(...lines), /^C_Sign: .*the availability requirements\n/);
      const log = atOnce(indexClientLog(`${lines.join('\n')}\n`.repeat(300)));
      assert.deepEqual([log.length, log.failures.map(({ count }) => count)], [600, [300]]);
    }
  });

  it('is read from the table of the ECS console, which has the newest first', () => {
    const earlier = connectedLine('10.0.7.7', { time: '2026-03-12T03:12:01.000Z' });
    const rows = [result, record, result, record, earlier].map(
      (line) => `3/12/2026, 3:12:07 AM GMT+1 | ${line} | signer`,
    );
    assert.match(onlyFailure(...rows), /^C_Sign: Key 7 .*requirements \(2 times/);
  });

  it('has the time of a journal in French', () => {
    const line = 'avril 01 15:21:59 web sign[1]: login: CKR_PIN_LOCKED';
    assert.match(failuresIn([line])[0]?.first.line.printedTime ?? '', /-04-01T15:21:59/);
  });
});

describe('an error with more header fields after the time', () => {
  it('is quoted without the process id of Ruby’s logger', () => {
    const line = 'E, [2026-03-12T03:12:09.000 #12] ERROR -- : the HSM went quiet';
    assert.match(onlyFailure(healthy, line), /^ERROR -- : the HSM/);
  });

  it('is quoted without klog’s file and line', () => {
    const line = 'E0312 03:12:09.000000       1 signer.go:88] the HSM went quiet';
    assert.match(onlyFailure(healthy, line), /^the HSM went quiet\n/);
  });
});

describe('an error from a terminal', () => {
  it('is quoted without the escape sequences of tput', () => {
    assert.match(onlyFailure('\u001b[?25lError:\u001b(B\u001b[m no HSM'), /^Error: no HSM\n/);
  });
});

describe('a cause', () => {
  const exception = (text: string) => [`java.security.KeyException: ${text}`, providerFrame];

  it('is recognised from the wording of the SDK and of Java', () => {
    assert.match(onlyFailure(...exception('An IV cannot be given for GCM')), /12 zero bytes/);
    assert.match(onlyFailure(...exception('TemplateIncomplete')), /CKA_VALUE_LEN/);
    assert.match(
      onlyFailure(clientRecord({ message: 'Missing attribute Class' })),
      /CKA_VALUE_LEN/,
    );
    assert.match(
      onlyFailure(clientRecord({ message: 'Session handle 9 is invalid' })),
      /new session/,
    );
  });

  it('is recognised from a few words given to explain, but not in an INFO line', async () => {
    const titleOf = async (text: string) => (await explainArguments([text])).descriptions[0]?.title;
    for (const text of ['PIN incorrect', 'PIN: incorrect', 'the PIN is incorrect.'])
      assert.equal(await titleOf(text), 'CKR_PIN_INCORRECT', text);
    assert.equal(await titleOf('template incomplete'), 'CKR_TEMPLATE_INCOMPLETE');
    assert.equal(await titleOf(logLine('INFO', 'template incomplete')), undefined);
  });

  it('is not inferred from wording that is only similar', () => {
    assert.match(onlyFailure(...exception('GCM needs the IV to decrypt')), /not known/);
    assert.match(onlyFailure(...exception('The IV for CBC is all zero')), /not known/);
    assert.deepEqual(failures(healthy, logLine('ERROR', 'The mail template is incomplete')), []);
  });

  it('is listed among several candidates unless a nearby line identifies it', () => {
    const refused = 'C_OpenSession failed with error CKR_ARGUMENTS_BAD : 0x00000007';
    assert.match(onlyFailure(refused), /Possible causes: \(1\) .*callback.*\(2\) .*sessions/);
    const full = 'HSM Error: Already maximum number of sessions are issued';
    assert.doesNotMatch(failures(refused, full).join(), /callback/);
    assert.doesNotMatch(failures(full, refused).join(), /callback/);
  });

  it('is recognised from the name of a response without its number', () => {
    assert.match(onlyFailure('login: RET_USER_LOGIN_FAILURE'), /password was wrong/);
  });
});

describe('a log of several containers', () => {
  const time = '2026-03-12T03:12:07.140Z';
  const wrappers: Readonly<Record<string, (name: string, line: string) => string>> = {
    'Docker Compose': (name, line) => `${name}  | ${line}`,
    kubectl: (name, line) => `[pod/${name}/app] ${line}`,
    'the journal': (name, line) => `Mar 12 03:12:07 ${name} app[1]: ${line}`,
    'aws logs tail': (name, line) => `${time} ecs/${name}/7 ${line}`,
    'Logs Insights, with the stream first': (name, line) =>
      `2026-03-12 03:12:07.140,ecs/${name}/7,"${line}"`,
    'Logs Insights, with the stream last': (name, line) =>
      `2026-03-12 03:12:07.140,"${line}",ecs/${name}/7`,
    'Logs Insights, with the group and the stream first': (name, line) =>
      `2026-03-12 03:12:07.140,111122223333:/ecs/shop,ecs/${name}/7,"${line}"`,
    'the AWS CLI’s text': (name, line) =>
      `EVENTS\t1\t1773285127140\t${name}\t${line}\t1773285127140`,
    'JSON lines': (name, log) => JSON.stringify({ container_name: name, log }),
    Fluentd: (name, log) =>
      JSON.stringify({ log, kubernetes: { container_name: 'app', pod_name: name } }),
  };
  const busy = clientRecord({ message: 'The HSM could not queue the request for processing' });
  const result = clientRecord({ message: 'C_Sign failed, returning 0x00000006' });

  for (const [form, wrap] of Object.entries(wrappers)) {
    it(`keeps each cause and trace with its own container, from ${form}`, () => {
      assert.match(onlyFailure(wrap('red', busy), wrap('red', result)), /^C_Sign: .*queue/);
      // Repeated lines are matched by patterns instead of being decoded.
      const mixed = Array<string>(3000).fill(`${wrap('red', busy)}\n${wrap('tan', result)}`);
      const log = atOnce(indexClientLog(mixed.join('\n')));
      assert.deepEqual(
        log.failures.map(({ count }) => count),
        [3000, 3000],
      );
      assert.equal(findRemedyFromCause(log.line(5999), log, 5999), undefined);
      const traces = [
        wrap('red', 'java.io.IOException: first'),
        wrap('tan', 'java.io.IOException: second'),
        wrap('red', providerFrame),
      ];
      assert.match(onlyFailure(...traces), /IOException: first/);
    });
  }
});

describe('a row of Logs Insights with the stream before the message', () => {
  it('is shown without its closing quote', () => {
    const line = clientRecord({ message: 'Something new has failed' });
    assert.match(onlyFailure(`2026-03-12 03:12:07.140,ecs/red/7,"${line}"`), /has failed$/m);
  });

  it('is read whatever other columns it has, and its header is skipped', () => {
    const row = `2026-03-12 03:12:07.140,1:/ecs/shop,ecs/red/7,"${logLine('ERROR', 'no ""HSM""')}",7`;
    const lines = ['@timestamp,@log,@logStream,@message,@ptr', row];
    assert.match(onlyFailure(...lines), /^ERROR .* no "HSM"$/m);
    assert.equal(atOnce(indexClientLog(lines.join('\n'))).length, 1);
  });
});

describe('the output of a tool that names PKCS #11 only above its last error', () => {
  const lines = ['Loading the PKCS#11 engine', 'Found 2 slots', 'Error: cannot sign a.xml', ''];

  it('is recognised as a client log with that failure', async () => {
    const { stdout } = await runCommand(['summary', 'a.log'], { 'a.log': lines.join('\n') });
    assert.match(stdout, /\(1\)\s+Error: cannot sign a\.xml/);
  });

  it('is not a client log without that name, or if more output follows', () => {
    assert.equal(looksLikeClientLog(lines.slice(1).join('\n')), false);
    assert.equal(looksLikeClientLog([...lines, 'Done'].join('\n')), false);
  });
});

describe('a line of text', () => {
  it('stays a failure although a mask takes the name of the HSM', () => {
    const line =
      '2026-03-12T03:12:09.000Z ERROR 1 --- [main] a.CredentialService : CloudHSM login failed';
    assert.match(onlyFailure(line), /CredentialService : \*{4}/);
  });

  it('is no failure at the low levels of Serilog’s file format', () => {
    const line = (level: string) => `2026-03-12 03:12:09.055 +00:00 [${level}] HSM key not found`;
    const counts = ['VRB', 'DBG', 'INF', 'WRN', 'ERR', 'FTL'].map(
      (one) => failures(line(one)).length,
    );
    assert.deepEqual(counts, [0, 0, 0, 1, 1, 1]);
  });
});

describe('an error of Python in Lambda, which comes before its traceback', () => {
  const methods = ['login', 'sign', 'login'];
  const linesOf = (method: string): readonly string[] => [
    '[ERROR] PyKCS11Error: CKR_ARGUMENTS_BAD (0x00000007)',
    'Traceback (most recent call last):',
    '\u00a0\u00a0File "/var/task/app.py", line 14, in handler',
    `\u00a0\u00a0File "/var/task/PyKCS11/__init__.py", line 982, in ${method}`,
    '\u00a0\u00a0\u00a0\u00a0raise PyKCS11Error(rv)',
  ];
  for (const [how, save] of Object.entries({
    'in JSON': (lines) => JSON.stringify({ message: lines.join('\r') }),
    'on one line': (lines) => lines.join('\r'),
    'on several lines': (lines) => lines.join('\n'),
  } satisfies Record<string, (lines: readonly string[]) => string>)) {
    it(`has its own call, and not that of the error before it, ${how}`, () => {
      const log = atOnce(indexClientLog(methods.map((one) => save(linesOf(one))).join('\n')));
      assert.deepEqual(
        log.failures.map(({ first, count }) => [first.line.function, count]),
        [
          ['C_Login', 2],
          ['C_Sign', 1],
        ],
      );
    });
  }
});
