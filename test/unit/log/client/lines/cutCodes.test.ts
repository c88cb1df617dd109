import assert from 'node:assert/strict';
import { clientOutcome } from '../../../../../src/log/client/lineRoles';
import { decodeClientLine } from '../../../../../src/log/client/lines/decodeClientLine';
import {
  describeClientLine,
  describeUnexplained,
} from '../../../../../src/log/client/lines/describeClientLine';
import { failuresIn } from '../../../../fixtures/clientFailures';
import { clientRecord } from '../../../../fixtures/clientLines';

const codesOf = (line: string) => decodeClientLine(line).codes.map(({ code }) => code);
const describeText = (line: string) =>
  JSON.stringify(describeClientLine(decodeClientLine(line)) ?? {});

/** Lines whose code has a fixed width, so that a cut shows without a sign. */
const padded = [
  [clientRecord({ message: 'C_Sign failed, returning 0x00000101' }), 0x101],
  ['C_Login failed, returning 0x000000a0', 0xa0],
  ['C_Sign failed, returning 0x80000001', 0x80000001],
  ['C_Login failed with error CKR_PIN_INCORRECT : 0x000000a0', 0xa0],
  ['sun.security.pkcs11.wrapper.PKCS11Exception: 0x00000101', 0x101],
  ['Node id 0 and err state 0x30000085 : HSM CLUSTER ERROR', 0x30000085],
  ['Cfm3LoginHSM returned: 0xa3 : HSM Error: RET_USER_LOGIN_FAILURE', 0xa3],
] as const;
const unpadded = [
  ['could not sign: pkcs11: 0x101: CKR_USER_NOT_LOGGED_IN', 0x101],
  ['<13> C_Sign gave rv=0x101', 0x101],
  ['Received error from Server. Response Code: 163', 163],
  ['C_Login gave CKR_SESSION_READ_ONLY_EXISTS', 0xb7],
] as const;
const signs = ['>', '…', '--output truncated--'];

describe('a code that is cut', () => {
  for (const [lines, ends] of [
    [padded, ['', '\r', '...', ...signs]],
    [unpadded, signs],
  ] as const)
    for (const [line, code] of lines)
      it(`is never another code, wherever “${line.slice(-60)}” ends`, () => {
        assert.deepEqual(codesOf(line), [code]);
        for (let length = 1; length < line.length; length++)
          for (const end of ends) {
            const cut = line.slice(0, length) + end;
            // These are whole codes too.
            if (/(?:0x30?|(?:state|returned:) 0)(?:\.{3})?\s*$/.test(cut)) continue;
            for (const found of codesOf(cut)) assert.equal(found ?? code, code, cut);
          }
      });

  for (const line of [
    'C_Login failed, returning 0x000000',
    'Cfm3LoginHSM returned: 0xa>',
    'C_Login error rv=0x000000>',
    'C_Login failed rv=0x000001...',
    'C_Sign => failed rv=0x10>',
  ])
    it(`leaves “${line}” a failure, and asks for the whole line`, () => {
      const advice = /cut or wrapped within its code.*Copy the whole line/;
      assert.equal(failuresIn([line]).length, 1);
      assert.match(describeText(line), advice);
      assert.match(JSON.stringify(describeUnexplained(decodeClientLine(line))), advice);
    });

  it('is neither a success nor a failure if only zeros are left', () => {
    for (const line of ['Cfm3LoginHSM returned: 0x0>', 'Node id 0 and err state 0x000000>'])
      assert.equal(clientOutcome(decodeClientLine(line)), 'unknown', line);
  });

  it('is explained by its name, if that is whole', () => {
    assert.deepEqual(codesOf('C_Login failed with error CKR_PIN_INCORRECT : 0x000000'), [0xa0]);
  });
});

describe('a whole code', () => {
  for (const [line, code] of [
    ['C_Login failed rv=0x0000a0', 0xa0],
    ['C_Login failed, returning 0xa0', 0xa0],
    ['C_Login failed, returning 0x00a0', 0xa0],
    ['C_Login failed, returning 0x000000a0>', 0xa0],
    ['sign failed with <Result rv=0x30>', 0x30],
    ['C_Sign failed rv=0x30, retry 1 of 3...', 0x30],
    ['Result => <Err rv=0x30>', 0x30],
    ['-> <Result rv=0x30>', 0x30],
    ['C_Login failed rv=0xa0...', 0xa0],
    ['retry after CKR_SESSION_READ_ONLY...', 0xb5],
    ['C_Finalize: rv = 0x00', 0],
    ['C_Login returned CKR_OK (failedAttempts=0)', 0],
    ['C_Login rv=0x00 failed_logins=0', 0],
    ['self-test: 12 passed, 0 failed, last rv = 0x00', 0],
    ['Cfm3Initialize() returned 0', 0],
    ['Cfm3LoginHSM returned: 0x0', 0],
    ['Node id 0 status: 0', 0],
    ['Cfm3GenerateSymmetricKey returned: 0x00 : HSM Return: SUCCESS label=failed-payments', 0],
    ['C_Sign label="failed-payments" rv=0x0', 0],
    ['C_Sign label: failed-payments returned CKR_OK', 0],
    ['Cfm3LoginHSM returned: 0x00 : HSM Return: SUCCESS', 0],
  ] as const)
    it(`stays in “${line}”`, () => assert.deepEqual(codesOf(line), [code]));
});

describe('a line that counts no failure', () => {
  for (const line of [
    'C_Sign CKR_OK: 0 failed',
    'C_Sign CKR_OK 0 failed',
    'C_Sign CKR_OK (0 failed)',
    'C_Sign CKR_OK failed=0',
    'C_Sign CKR_OK; 5 passed and 0 failed',
    '0 failed, C_Sign CKR_OK',
    'C_Sign CKR_OK 100 signed 0 failed',
    'C_Sign rv=CKR_OK batch done 0 failed',
    'C_Sign CKR_OK (0x0) Failed: 0',
    'Tests failed: 0, result CKR_OK',
    'Tests run: 5, Failed: 0, rv=0x0',
    'Tests run: 5, Skipped: 0, Failed: 0, rv=0x0',
    'C_Sign rv=0x0 Failed: 0',
    'Summary: 0 failed, returning CKR_OK',
    'Summary: 0 failed rv=CKR_OK',
    'C_Sign rv=0x0 {"failed":0}',
    'C_Initialize CKR_OK. Tests run: 5, Failed: 0',
    'C_Initialize CKR_OK Passed: 5 Failed: 0.',
    'C_Initialize CKR_OK - Failed:     0, Passed:     5',
    'C_Sign batch CKR_OK {"failed":0}',
    "C_Sign batch CKR_OK {'signed': 5, 'failed': 0}",
    String.raw`C_Sign batch CKR_OK "{\"failed\":0}"`,
  ])
    it(`keeps its success: ${line}`, () => assert.deepEqual(codesOf(line), [0]));
});

describe('a line that says “failed”', () => {
  for (const line of [
    'C_Sign failed rv=0x00',
    'C_Login failed-retrying rv=0x0',
    'C_Login status=failed-retrying rv=0x0',
    'slot 0 failed: Cfm3Initialize() returned 0',
    'status=failed rv=0x00',
    'C_Sign failed: 0',
    'C_Sign(): failed: 0 rv=0x0',
    'C_Initialize CKR_OK, but the test run failed: 0',
    'C_Login on slot: 0 failed rv=0x0',
    'C_Login on slot=0 failed rv=0x0',
    'C_Sign(session=1): failed: 0 rv=0x0',
    'C_Sign on key 7, failed: 0 rv=0x0',
    'C_Login reader: 0 failed rv=0x0',
    'C_Login - 0 failed rv=0x0',
    'C_Login on reader: 0 failed with rv=0x0',
    'C_Sign on worker: 0 failed, returning 0x00000000',
    'C_Sign(session=1): failed: 0, rv=0x0',
    'C_Login on reader: 0 failed, rv=0x0',
    'C_Login on reader: 0 failed: rv=0x0',
    'C_Login on reader: 0 failed (rv=0x0)',
    'C_Login on reader: 0 failed; rv=0x0',
    'C_Login on reader: 0 failed - rv=0x0',
    'C_Login on reader: 0 failed,rv=0x0',
    'C_Sign: all requests failed: 0 rv=0x0',
    'session 3 closed, failed: 0 rv=0x0',
    'C_Sign on worker: 0 failed with pkcs11: 0x000',
    'worker: 0 failed: Cfm3Initialize() returned 0',
    'C_Login slot [0 failed] rv=0x0',
    'C_Login at 10.0.0.0 failed rv=0x0',
    'C_Sign CKR_OK: 10 failed',
    'C_Sign CKR_OK, failed: 0.5 %',
    'C_Sign CKR_OK, failed: 0x30',
    'C_Sign CKR_OK {"failed":3}',
    'C_Sign CKR_OK: 0 failed, then C_Logout failed',
    'C_Initialize gave CKR_OK, and then C_OpenSession FAILED',
    'C_Initialize gave CKR_OK, and then C_Sign failed, returning 0x80000fff',
  ])
    it(`is no success: ${line}`, () => {
      assert.notEqual(clientOutcome(decodeClientLine(line)), 'success');
      assert.doesNotMatch(describeText(line), /succeeded/);
    });
});
