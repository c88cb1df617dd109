import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { hasClientLogForm } from '../../../../../src/log/client/lines/logForm';
import { looksLikeClientLog } from '../../../../../src/log/client/lines/looksLikeClientLog';
import { clientRecord } from '../../../../fixtures/clientLines';

const exception = 'sun.security.pkcs11.wrapper.PKCS11Exception: CKR_PIN_INCORRECT';
const sentences = 'Waiting for the next request\n'.repeat(20);

const mentions = {
  'a comment': 'project(x)\n# the token answers CKR_PIN_INCORRECT here',
  'a comment that quotes an error': `// ${exception}\nretry()`,
  'a changelog': '1.2.0\n* Login is repeated after\n  error: CKR_USER_NOT_LOGGED_IN',
  'a changelog with times': '2026-03-12 10:00:00 v1.2\n- handle CKR_ARGUMENTS_BAD',
  'a changelog without bullets': 'Fixed C_Login failed: CKR_PIN_INCORRECT',
  'a GNU changelog':
    'Mon Jan  1 10:00:00 2024  dev <dev@example.org>\n\n\tp11.c: Return CKR_PIN_INCORRECT',
  'release notes with times': 'Version 1.2 (2024-01-01 10:00:00)\nHandle CKR_PIN_INCORRECT',
  'a list with o for bullets': 'v1.2\n o C_Login returned CKR_PIN_INCORRECT (#12)',
  'a sentence': 'To add a user, run cloudhsm-cli user create.',
  'a note': 'Note: CKR_PIN_INCORRECT means a wrong password.',
  instructions: 'List the users:\n\naws-cloudhsm > user list',
  'a document that quotes an exception': `${sentences}${exception}`,
  'a list of codes': 'CKR_PIN_INCORRECT\nCKR_PIN_LOCKED',
  'a README with a time of day': 'Runs daily at 03:00:00 UTC.\nRetries on CKR_DEVICE_ERROR.',
  'a changelog of Perl': '0.12  Mon Jan  1 10:00:00 2024\n      Return CKR_PIN_INCORRECT',
  'a list of tasks': 'retry on CKR_DEVICE_ERROR\nerror handling: better messages',
  'settings with a level': 'level=debug\nretry=CKR_DEVICE_ERROR',
  'a Makefile that expects an error': 'check:\n\t./login | grep -q "failed: CKR_PIN_INCORRECT"',
  'a script that prints an error': 'RUN cloudhsm-cli user list || echo "error: no cluster"',
  'a comment at the end of a line': 'python-pkcs11==0.7.0  # else error: CKR_PIN_INCORRECT',
  Terraform: 'provisioner "local-exec" {\n  command = "cloudhsm-cli user list"\n}',
  Kotlin: 'fun login() {\n  println("error: CKR_PIN_INCORRECT")\n}',
};

const logs = {
  'a record of the SDK': clientRecord(),
  'an exception': exception,
  'an exception between remarks': `Hi, can you look at this?\n${exception}\nIt began today.`,
  'a traceback':
    'Traceback (most recent call last):\n  File "a.py", line 3, in <module>\n    raise PyKCS11Error(rv)\nPyKCS11.PyKCS11Error: CKR_PIN_INCORRECT (0x000000A0)',
  'an application’s log': '2026-03-12 03:12:07 the token answers CKR_PIN_INCORRECT',
  'a log without times': 'WARN the token answers CKR_PIN_INCORRECT',
  'a log with Python’s levels': 'CRITICAL the token answers CKR_PIN_INCORRECT',
  'a record of two lines': 'fail: Signer[0]\n      Login gave CKR_PIN_INCORRECT',
  'an error that quotes a name': 'signing with key "a": pkcs11: 0x30: CKR_DEVICE_ERROR',
  'a record that ends as code does': '[main] ERROR Signer - CKR_PIN_INCORRECT;',
  'a log with Unix times': '1767000000.12 signer sign CKR_DEVICE_ERROR',
  'a log with levels in lower case': `${'info: opening a session\n'.repeat(3)}${exception}`,
  'a panic of Rust':
    "thread 'main' panicked at src/main.rs:10:5:\ncalled `Result::unwrap()` on an `Err` value: Pkcs11(CKR_PIN_INCORRECT)",
  'a panic of an older Rust': "thread 'main' panicked at 'CKR_PIN_INCORRECT', src/main.rs:10:5",
  'a crash of Node.js':
    "  pkcs11.C_Login(s, 1, pin);\nPkcs11Error: CKR_PIN_INCORRECT\n    at login (/app/a.js:5:8) {\n  method: 'C_Login',\n}",
  'a record in JSON': '{"msg":"cannot sign: pkcs11: 0x82: CKR_OBJECT_HANDLE_INVALID"}',
  'a tool’s error': 'error: PKCS11 function C_Login failed: rv = CKR_PIN_INCORRECT (0xa0)',
  'a terminal session': '$ cloudhsm-cli user list\nThe cluster is not active',
  'an exception after much output': `${'request done\n'.repeat(3000)}${exception}`,
};

const time = '2026-06-02 09:00:02';

/** Logs of other software that have our names or codes somewhere. */
const foreignLogs = {
  'HSM inside a request id': `${time} ERROR Access Denied (Request ID: zwK8SqGHSM82vNWr=)`,
  'HSM between the signs of Base64': `${time} ERROR login failed, id=Oz/HSM+x9/hsm/Q=`,
  'HSM between the dashes of a token': `${time} ERROR Disconnected with server, trace a7-HSM-q2`,
  'CKR_ inside a token': `${time} ERROR GET /cart 500 trace=aG-CKR_ABCdx9`,
  'a state machine': `${time} ERROR [DoorHsm] unhandled event KEY in state Locked`,
  'hierarchical storage': `${time} LustreError: HSM session failed: rc = -2`,
  'a frame in a package named hsm':
    'java.lang.IllegalStateException: no state\n\tat com.shop.hsm.Door.open(Door.java:3)',
  'an API’s answer beside a request id': `${time} ERROR {"error_code": 4, "data": "x"} id=qHSMz`,
  'the nodes of another cluster': `${time} ERROR Node id 3 status: unreachable`,
  'a build that fails elsewhere': 'Building pkcs11_lib.c.o\ncollect2: error: ld returned 1',
  'a build that fails in PKCS #11':
    "src/pkcs11.c:12:5: error: 'CKR_KEY_NEEDED' undeclared\n   12 |   return CKR_KEY_NEEDED;\nmake: *** [pkcs11.o] Error 1",
  'a build that lacks PKCS #11': 'configure: error: PKCS11 library not found',
  'a build of Java':
    '[ERROR] /src/Signer.java:[3,35] package com.amazonaws.cloudhsm.jce does not exist',
  'a build of Rust': 'error: failed to run custom build command for `cryptoki-sys v0.1.8` (pkcs11)',
  'a build of a Node.js add-on':
    'npm error path /app/node_modules/pkcs11js\nnpm error gyp ERR! build error\nnpm error     at ChildProcess.onExit (/app/node_modules/pkcs11js/node_modules/node-gyp/lib/build.js:194:23)',
  'a build of a Python package':
    'Traceback (most recent call last):\n  File "/tmp/pip/pkcs11/setup.py", line 3, in <module>\nImportError: Cython',
  'a build that make ends': 'Error: failed to build pkcs11 provider\nmake: *** [all] Error 1',
  'CKR_ between the dashes of a token': `${time} INFO token eyJhbGciOiJIUzI1-CKR_QWE4_A-x9 ok`,
  'a table that is named like a call': `${time} ERROR C_Order failed validation, id=qHSMz`,
  'a failed installation': 'ERROR: Failed building wheel for python-pkcs11',
  'a package that is installed': `${time} Installing cloudhsm-cli x86_64\n${time} ERROR disk full`,
  'a VPN’s banner': `OpenVPN 2.6.3 [LZ4] [PKCS11]\n${time} VERIFY ERROR: depth=1, error=CA certificate key too weak`,
  'a web server’s page about CloudHSM': `${time} [error] open() "/docs/CloudHSM/key.html" failed`,
  'a branch’s name': '$ git push origin pkcs11-login\nerror: failed to push some refs',
};

/** Errors whose wording no table has. */
const unknownErrors = {
  'an error that names CloudHSM': `${time} ERROR CloudHSM is unavailable, giving up`,
  'an error in using PKCS #11': `${time} ERROR PKCS#11 login did not work`,
  'an error that names it in lower case': `${time} ERROR cloudhsm login failed for user app`,
  'an error after Go’s file and line': `${time} main.go:42: error: pkcs11: 0xB3: CKR_SESSION_HANDLE_INVALID`,
  'a missing native library':
    'java.lang.UnsatisfiedLinkError: no cloudhsm_jce in java.library.path',
  'an exception of a library': 'Net.Pkcs11Interop.Common.Pkcs11Exception: Method failed',
  'a frame of the JCE provider':
    'java.lang.NullPointerException\n\tat com.amazonaws.cloudhsm.jce.provider.Aes.init(Aes.java:3)',
  'a frame of a Python package':
    'Traceback (most recent call last):\n  File "/lib/pkcs11/types.py", line 3, in open\nKeyError: 4',
  'an error about the client’s files': `${time} ERROR cannot read /opt/cloudhsm/etc/customerCA.crt`,
};

describe('detecting a client log by its evidence of CloudHSM', () => {
  for (const [what, text] of Object.entries(foreignLogs)) {
    it(`rejects a log with ${what}, which the command line still reads`, async () => {
      const found = [await hasClientLogForm(text, true), await hasClientLogForm(text)];
      assert.deepEqual([found, looksLikeClientLog(text)], [[false, false], true]);
    });
  }

  for (const [what, text] of Object.entries(unknownErrors)) {
    it(`accepts ${what}`, async () => {
      assert.ok(await hasClientLogForm(text));
    });
  }

  it('rejects 8,000 errors with random request ids, and accepts them with one PKCS #11 error @slow', async () => {
    const lines = Array.from({ length: 8000 }, (_, index) => {
      const id = createHash('sha512')
        .update(String(index))
        .digest(index % 2 ? 'base64' : 'base64url');
      return `${time} ERROR login failed: Access Denied (Request ID: ${id})\n`;
    }).join('');
    assert.ok(looksLikeClientLog(lines));
    assert.ok(!(await hasClientLogForm(lines, true)));
    assert.ok(await hasClientLogForm(`${lines}${exception}`, true));
  });
});

describe('detecting a client log by its form', () => {
  for (const [what, text] of Object.entries(mentions)) {
    it(`rejects ${what}, which the command line still reads`, async () => {
      assert.deepEqual([await hasClientLogForm(text), looksLikeClientLog(text)], [false, true]);
    });
  }

  for (const [what, text] of Object.entries(logs)) {
    it(`accepts ${what}`, async () => {
      assert.ok(await hasClientLogForm(text));
    });
  }

  it('allows any amount of prose in a file that is named as a log, but requires some program output', async () => {
    assert.ok(await hasClientLogForm(`${sentences}${exception}`, true));
    assert.ok(!(await hasClientLogForm(mentions['a changelog'], true)));
  });
});
