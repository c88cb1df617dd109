import assert from 'node:assert/strict';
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

describe('the form of a client log', () => {
  for (const [what, text] of Object.entries(mentions)) {
    it(`is missing in ${what}, which the command line still reads`, async () => {
      assert.deepEqual([await hasClientLogForm(text), looksLikeClientLog(text)], [false, true]);
    });
  }

  for (const [what, text] of Object.entries(logs)) {
    it(`is found in ${what}`, async () => {
      assert.ok(await hasClientLogForm(text));
    });
  }

  it('allows any number of sentences in a file that is named as a log, but needs some output', async () => {
    assert.ok(await hasClientLogForm(`${sentences}${exception}`, true));
    assert.ok(!(await hasClientLogForm(mentions['a changelog'], true)));
  });
});
