import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { checks } from '../../../../src/cluster/check/checks';
import { editorRemarks } from '../../../../src/cluster/check/editorRemarks';
import { clientRecord, connectingLine } from '../../../fixtures/clientLines';
import { hostileTexts } from '../../../fixtures/hostileTexts';
import { auditLog, auditText } from '../../../extension/auditTexts';
import { runCommand, systemError, type Content } from '../fakeIo';

const explain = (args: readonly string[], input: Content = '') =>
  runCommand(['explain', ...args], { '-': input });

describe('the explain command', () => {
  it('shows every meaning of an ambiguous code, and says how to tell them apart', async () => {
    const { code, stdout } = await explain(['0xB3']);
    assert.equal(code, 0);
    assert.match(stdout, /^PKCS #11 code 0xb3: CKR_SESSION_HANDLE_INVALID\n {2}There is no open/);
    assert.match(stdout, /^HSM code 179 \(0xb3\): This operation violates.*\n {2}The policy/m);
    assert.match(stdout, /“returning”.*“Internal error code”/);
  });

  it('accepts the user guide’s alternative spelling of an opcode', async () => {
    const { code, stdout } = await explain(['cn_session_close']);
    assert.equal(code, 0);
    assert.match(stdout, /It is read as CN_CLOSE_SESSION\.\s+Closes one session/);
  });

  it('says what the hover says of an unknown opcode, and exits with 1', async () => {
    const line = 'Opcode : CN_WRAP_KEY3 (0x1f4)';
    for (const text of [line, 'cn_wrap_key3', `Sequence No : 0x1\n${line}\n${line}`]) {
      const { code, stdout } = await explain([text]);
      assert.equal(code, 1);
      assert.equal(stdout.match(/^Unknown opcode CN_WRAP_KEY3/gm)?.length, 1);
      assert.match(stdout, /AWS does not list this opcode\. Category: key \(a guess, from KEY/);
    }
    assert.doesNotMatch((await explain(['CN_CRYPTO_USER'])).stdout, /opcode/);
  });

  it('says where to look for a response that AWS does not publish', async () => {
    const { stdout } = await explain(['Response : 201:HSM Error: Some new error']);
    assert.match(stdout, /AWS does not publish this code\. See what the client logged/);
  });

  it('explains a rule by its id', async () => {
    const { code, stdout } = await explain(['few-hsms']);
    assert.equal(code, 0);
    assert.match(
      stdout,
      /^Rule few-hsms\n {2}The cluster had fewer HSMs[^]*Usual level: +high[^]*DeleteHsm/,
    );
    assert.equal((await explain(['no-such-rule'])).code, 1);
  });

  it('says of every check what it found, and when that is harmless', async () => {
    for (const { code, title, harmless, link } of checks) {
      assert.deepEqual(await explain([code]), {
        code: 0,
        stdout: `Check ${code}\n  ${title}.\n  When it is harmless: ${harmless}.\n  ${link}\n`,
        stderr: '',
      });
    }
  });

  it('explains every code that the manual names, also those that only Problems reports', async () => {
    const [, section = ''] = readFileSync('docs/checks.md', 'utf8').split(
      '## What a check reports',
    );
    const named = new Set(section.match(/(?<=`)[a-z]+(?:-[a-z]+)+(?=`)|(?<=\(`)[a-z]+(?=`\))/g));
    assert.deepEqual(named, new Set([...checks, ...editorRemarks].map(({ code }) => code)));
    for (const name of named) {
      const { code, stdout } = await explain([name]);
      assert.equal(code, 0, name);
      assert.match(stdout, new RegExp(`^(?:Check|Problem) ${name}\\b.*\\n {2}\\S`));
    }
  });

  it('accepts decimal numbers, names and opcodes, several at a time', async () => {
    const args = ['187', 'ckr_pin_incorrect', 'RET_USER_LOGIN_FAILURE', 'CN_LOGIN', 'wrap_key'];
    const { code, stdout } = await explain(args);
    assert.equal(code, 0);
    assert.deepEqual(
      stdout.split('\n').filter((line) => /^\S/.test(line)),
      [
        'HSM code 187 (0xbb): This operation is already in progress',
        'PKCS #11 code 0xa0: CKR_PIN_INCORRECT',
        'HSM code 163 (0xa3): RET_USER_LOGIN_FAILURE',
        'Opcode CN_LOGIN (0xd)',
        'Opcode CN_WRAP_KEY (0x1a)',
      ],
    );
  });

  it('explains the known codes if one is unknown, and exits with 1', async () => {
    const { code, stdout, stderr } = await explain(['0x777', '0x6']);
    assert.equal(code, 1);
    assert.match(stdout, /^PKCS #11 code 0x6: CKR_FUNCTION_FAILED\n/);
    assert.match(stderr, /"0x777" is not a known code/);
  });

  for (const [phrase, code] of Object.entries({
    'HSM Error: Key Access is denied': '198',
    "HSM Error: This user doesn't exist": '206',
    'key access is denied.': '198',
    'error 0xb3': '0xb3',
    'Error code: 187': '187',
    'error 0x777': '0x777',
  })) {
    it(`reads “${phrase}” as ${code}`, async () => {
      const expected = await explain([code]);
      for (const args of [[phrase], phrase.split(' ')]) {
        const result = await explain(args);
        assert.equal(result.code, expected.code);
        assert.ok(expected.stdout.includes(result.stdout));
        assert.equal(result.stderr, expected.stderr);
      }
    });
  }

  it('shows only the HSM or the PKCS #11 meaning if the phrase says which', async () => {
    const titles = async (phrase: string) =>
      (await explain([phrase])).stdout.match(/^\S.*? code \w+/gm);
    assert.deepEqual(await titles('HSM Error: 0xb3'), ['HSM code 179']);
    assert.deepEqual(await titles('Response : 179'), ['HSM code 179']);
    assert.deepEqual(await titles('PKCS #11 error 0xb3'), ['PKCS #11 code 0xb3']);
  });

  it('reads a code from standard input', async () => {
    for (const code of ['0xb3', 'BP000']) {
      assert.deepEqual(await explain(['-'], `${code}\n`), await explain([code]));
    }
  });

  it('reads standard input in UTF-16 and in gzip', async () => {
    const line = `${clientRecord()}\n`;
    const expected = await explain(['-'], line);
    assert.match(expected.stdout, /CKR_FUNCTION_FAILED/);
    assert.deepEqual(await explain(['-'], Buffer.from(`\ufeff${line}`, 'utf16le')), expected);
    assert.deepEqual(await explain(['-'], gzipSync(line)), expected);
  });

  it('recognises a cluster error as the tools print it', async () => {
    const { stdout } = await explain(['HSM CLUSTER ERROR: Server in cluster is unavailable']);
    assert.match(stdout, /^HSM code .*Server in cluster is unavailable/);
  });

  it('finds a response without its number in standard input', async () => {
    const { stdout } = await explain(['-'], 'failed: HSM Error: Key Access is denied\r\n');
    assert.match(stdout, /^ {2}HSM code 198 /m);
  });

  it('says that a message code is undocumented, and marks its meaning as a guess', async () => {
    const { code, stdout } = await explain(['BP000']);
    assert.equal(code, 0);
    assert.match(stdout, /^Message code BP000\n.*AWS does not document.*\n {2}BP000: perhaps/);
    assert.equal((await explain(['ZZ000'])).code, 1);
  });

  it('suggests standard input if its argument is a file', async () => {
    const { code, stderr } = await runCommand(
      ['explain', 'a.log'],
      {},
      { identify: (id) => ({ id, isPipe: false }) },
    );
    assert.equal(code, 1);
    assert.match(stderr, /is a file\. .*explain - < FILE/);
  });

  it('treats pasted text that begins with dashes as text, not as an option', async () => {
    const { code, stdout } = await explain([
      '--- FAIL: TestSign: pkcs11: 0xB3: CKR_SESSION_HANDLE_INVALID',
    ]);
    assert.equal(code, 0);
    assert.match(stdout, /CKR_SESSION_HANDLE_INVALID/);
  });

  it('accepts a pasted line as one argument or as many', async () => {
    const line = clientRecord({ message: 'Key 7 does not meet the availability requirements - x' });
    const { code, stdout } = await explain([line]);
    assert.equal(code, 0);
    assert.match(
      stdout,
      /^The client SDK refuses.*\n {2}Key 7 does not meet.*\n {2}Usual cause.*\n {2}What to do.*\n {2}https.*\n$/,
    );
    assert.deepEqual(await explain(line.split(' ')), { code, stdout, stderr: '' });
  });

  it('explains what failed in a log from standard input, each failure once', async () => {
    const lines = [
      clientRecord({ message: 'IE000: ReadOnly cannot be created by Hsm1 provider' }),
      clientRecord(),
      ...Array.from({ length: 9 }, () => connectingLine('10.0.1.10')),
      'a line of the application',
    ];
    const { code, stdout } = await explain(['-'], lines.join('\r\n'));
    assert.equal(code, 0);
    assert.deepEqual(
      stdout.split('\n').filter((line) => /^\S/.test(line)),
      [
        'The PKCS #11 library does not open read-only sessions.',
        '10.0.1.10: connecting since 03:12, 9 attempts',
      ],
    );
  });

  it('explains a failure beside a harmless line, and beside an audit event', async () => {
    const lines = [
      clientRecord({ level: 'INFO', message: 'Reporting sdk version Jce:5.1.0' }),
      'cannot sign: pkcs11: 0x82: CKR_OBJECT_HANDLE_INVALID',
      auditLog(auditText({})),
    ];
    const { code, stdout } = await explain(['-'], lines.join('\n'));
    assert.equal(code, 0);
    assert.match(stdout, /^ {2}cannot sign: [^]*^ {2}PKCS #11 code 0x82[^]*^Opcode CN_LOGIN/m);
  });

  for (const text of [
    clientRecord({ message: 'Something new' }),
    '{\n  "error_code": 1,\n  "data": "Something new"\n}',
    'com.amazonaws.cloudhsm.jce.jni.exception.InternalException: Something new',
    'Something new: pkcs11: 0x80000123: ',
  ]) {
    it(`lists a failure that it cannot explain, and exits with 1: ${JSON.stringify(text)}`, async () => {
      const { code, stdout, stderr } = await explain([text]);
      assert.equal(code, 1);
      assert.match(stdout, /Something new/);
      assert.match(stderr, /no explanation is known/);
    });
  }

  it('explains an unknown error by the code that its call returned', async () => {
    const lines = ['Something new', 'C_Login failed, returning 0x00000007'];
    const text = lines.map((message) => clientRecord({ message })).join('\n');
    const { code, stdout } = await explain([text]);
    assert.equal(code, 0);
    assert.match(stdout, /^ {2}C_Login: Something new\n.*a colon and the password/m);
  });

  it('lists the causes of a bare code, each with the call that returns it', async () => {
    const { stdout } = await explain(['CKR_ARGUMENTS_BAD']);
    assert.match(stdout, /^ {2}From C_Login: .*colon.*\n {2}From C_OpenSession: .*callback/m);
  });

  it('explains a bare KMS connection error code', async () => {
    assert.match((await explain(['USER_LOCKED_OUT'])).stdout, /locked kmsuser/);
  });

  it('says that its input is cut off', async () => {
    const cut = gzipSync(`${clientRecord()}\n`.repeat(500)).subarray(0, -20);
    const { code, stderr } = await explain(['-'], cut);
    assert.equal(code, 2);
    assert.match(stderr, /cut off/);
  });

  it('explains an event of the audit log', async () => {
    const event = auditText({
      response: { code: 163, verdict: 'error', text: 'RET_USER_LOGIN_FAILURE' },
    });
    const { stdout } = await explain([auditLog(event)]);
    assert.match(stdout, /^Opcode CN_LOGIN/m);
    assert.match(stdout, /^ {2}Response : 163[^]*^ {2}HSM code 163/m);
  });

  it('explains the response of an audit event that succeeded', async () => {
    const { stdout } = await explain(['-'], auditLog(auditText()));
    assert.match(stdout, /^Opcode CN_LOGIN[^]*^HSM code 0 \(0x0\): SUCCESS/m);
  });

  it('reports text that contains nothing known, or cannot be read', async () => {
    const unknown = await explain(['hello', 'world']);
    assert.deepEqual([unknown.code, unknown.stdout], [1, '']);
    assert.match(
      unknown.stderr,
      /this text has no error, code or known message\. If the client SDK ran/,
    );
    const broken = await explain(['-'], systemError('EIO'));
    assert.equal(broken.code, 2);
    assert.match(broken.stderr, /could not be read \(EIO\)/);
  });

  it('lets no control character and no password reach the terminal @slow', async () => {
    const secret = 'HSM_PASSWORD=hunter2hunter2';
    const lines = hostileTexts.map(({ text }) =>
      clientRecord({ message: `${text.replaceAll('\n', ' ')} ${secret}` }),
    );
    const { stdout } = await explain(['-'], lines.join('\n'));
    assert.match(stdout, /evil00/);
    assert.doesNotMatch(stdout, /[^\n\P{Cc}]|\p{Cf}|hunter2/u);
  });
});
