import * as assert from 'node:assert/strict';
import { describeFieldBriefly } from '../../../../src/cluster/describe/shortMeaning';
import { AuditLog } from '../../../../src/log/table/auditLog';

function hintsOf(...lines: readonly string[]): readonly string[] {
  const text = ['Time: 03/12/26 03:12:07.140812, usecs:1773285127140812', ...lines].join('\n');
  const { fields } = AuditLog.of(text).event(0);
  return fields.flatMap((field) => describeFieldBriefly(field) ?? []);
}

describe('the hint after a value', () => {
  for (const name of [
    'CN_LOGIN',
    'CN_AUTHORIZE_SESSION',
    'CN_ENCRYPT_SESSION_V2',
    'CN_BACKUP_BEGIN',
    'CN_GET_ALL_ATTRIBUTE_SIZE',
  ]) {
    it(`is left out for ${name}, which it would only spell out`, () => {
      assert.deepEqual(hintsOf(`Opcode : ${name} (0x1)`), []);
    });
  }

  for (const [name, hint] of [
    ['CN_GEN_PSWD_ENC_KEY', 'Generate password encryption key'],
    ['CN_INIT_TOKEN', 'Initialisation start'],
    ['CN_CREATE_CO', 'Create admin'],
    ['CN_DESTROY_OBJECT', 'Delete session key'],
    ['CN_NIST_AES_WRAP', 'AES wrap or unwrap'],
    ['CN_SHARE_OBJECT', 'Share or unshare key'],
  ]) {
    it(`stays for ${name}, whose name says less`, () => {
      assert.deepEqual(hintsOf(`Opcode : ${name} (0x1)`), [hint]);
    });
  }

  it('calls a role a role, so that it does not read as a second user', () => {
    assert.deepEqual(
      hintsOf('Opcode : CN_LOGIN (0xd)', 'User Name : secops', 'User Type : CN_CRYPTO_OFFICER (2)'),
      ['role: admin'],
    );
  });
});
