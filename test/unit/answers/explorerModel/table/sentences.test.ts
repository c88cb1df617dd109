import assert from 'node:assert/strict';
import { ExplorerModel } from '../../../../../src/answers/explorerModel/explorerModel';
import { findWrappingKey } from '../../../../../src/cluster/record/wrappingKeys';
import { atOnce } from '../../../../../src/log/collections/slices';
import { AuditLog } from '../../../../../src/log/table/auditLog';
import {
  scriptedLogs,
  scriptedTexts,
  scriptStartUsecs,
} from '../../../../fixtures/cluster/scriptedLog';
import { eventLinesOf, textOf } from '../../../../fixtures/exploredCluster';

/** The sentences of the rows, oldest first. */
function rowSentences(...lines: readonly string[]): readonly string[] {
  const model = new ExplorerModel({ nowMs: () => scriptStartUsecs / 1000, locale: 'en-GB' });
  atOnce(model.setLogs(scriptedLogs(...lines)));
  atOnce(model.replay());
  model.sort('oldest');
  return eventLinesOf(model).map(({ what }) => textOf(what));
}

describe("the explorer's rows", () => {
  it('tell imported session keys from created ones in a fold', () => {
    const foldOf = (...opcodes: readonly string[]) =>
      rowSentences(
        '0 a 1.1 LOGIN app',
        '0 b 1.1 LOGIN app',
        ...opcodes.flatMap((opcode, at) => [
          `${4000 + at * 10} a 1.1 ${opcode} ${7 + at}`,
          `${4005 + at * 10} a 1.1 DESTROY_OBJECT ${7 + at}`,
        ]),
        '9000 b 1.1 LOGOUT app',
      )[1];
    assert.equal(
      foldOf('UNWRAP_KEY', 'UNWRAP_KEY', 'UNWRAP_KEY'),
      'Imported and deleted session keys',
    );
    assert.equal(
      foldOf('UNWRAP_KEY', 'GENERATE_KEY', 'UNWRAP_KEY'),
      'Created, imported and deleted session keys',
    );
  });

  it('name the wrapping key of an export and an import, from their own session', () => {
    assert.deepEqual(
      rowSentences(
        '0 a 1.3 WRAP_KEY 7',
        '0.01 a 2.3 NIST_AES_WRAP 5',
        '0.04 a 1.3 NIST_AES_WRAP 6',
        '0.05 a 2.3 UNWRAP_KEY 8',
        '9 a 1.3 WRAP_KEY 9',
      ),
      ['Exported key 7 · wrapping key 6', 'Imported key 8 · wrapping key 5', 'Exported key 9'],
    );
  });

  it('show the extra fields of newer firmware', () => {
    assert.deepEqual(
      rowSentences(
        '0 a 1.3 CHANGE_PSWD | Target User Name : admin | Target User Type : CN_CRYPTO_PRE_OFFICER (6)',
        '9 a 1.3 WRAP_KEY 7 | Key Handle : 6',
        '19 a 1.3 SHARE_OBJECT 6 | UserIDs : 4',
      ),
      ['Activated the cluster', 'Exported key 7 or 6', 'Shared or unshared key 6 with user id 4'],
    );
  });

  it('name no wrapping key if it could belong to either an export or an import', () => {
    assert.deepEqual(
      rowSentences('0 a 1.3 WRAP_KEY 7', '0.1 a 1.3 NIST_AES_WRAP 6', '0.2 a 1.3 UNWRAP_KEY 8'),
      ['Exported key 7', 'Used wrapping key 6', 'Imported key 8'],
    );
  });

  it('find the wrapping key in a log that begins with its newest event', () => {
    const [text = ''] = scriptedTexts(['0 a 1.3 WRAP_KEY 7', '0.1 a 1.3 NIST_AES_WRAP 6']).values();
    const { table } = AuditLog.of(
      text
        .split(/(?=Time)/)
        .reverse()
        .join(''),
    );
    assert.equal(findWrappingKey(table, 1), 6);
  });

  it('merge a disconnection logged by three HSMs, and keep another user’s separate', () => {
    const model = new ExplorerModel({ nowMs: () => scriptStartUsecs / 1000, locale: 'en-GB' });
    const logs = scriptedLogs(
      ...['0 a 1.3 LOGIN bob', '0.02 b 1.3 LOGIN bob', '0.04 c 1.3 LOGIN bob'],
      ...['30 a 2.3 LOGIN eve', '60 a 1.3 APP_FINALIZE bob', '60.01 a 2.3 APP_FINALIZE eve'],
      ...['60.02 b 1.3 APP_FINALIZE bob', '60.04 c 1.3 APP_FINALIZE bob'],
    );
    atOnce(model.setLogs(logs));
    atOnce(model.replay());
    atOnce(model.search('opcode:CN_APP_FINALIZE'));
    assert.deepEqual(
      eventLinesOf(model).map(({ who, hsms, repeated }) => [textOf(who), hsms.length, repeated]),
      [
        ['eve', 1, undefined],
        ['bob', 3, undefined],
      ],
    );
  });

  it('say that a key reached another HSM only if one received it', () => {
    assert.deepEqual(
      rowSentences(
        '0 a 1.3 EXTRACT_MASKED_OBJECT_USER 7',
        '20 a 1.3 EXTRACT_MASKED_OBJECT_USER 8',
        '20.1 b 1.3 INSERT_MASKED_OBJECT_USER 8',
        '40 b 1.3 INSERT_MASKED_OBJECT_USER 9',
      ),
      [
        'Copied key 7 for another HSM · not seen to arrive',
        'Synchronised key 8 · copied to bbbb',
        'Received a copy of key 9',
      ],
    );
  });

  it('call a key a session key only if the log shows that it is one', () => {
    assert.deepEqual(
      rowSentences(
        '0 a 1.3 DESTROY_OBJECT 6',
        '1 a 1.3 GENERATE_KEY 7',
        '3 a 1.3 DESTROY_OBJECT 7',
      ),
      ['Deleted key 6', 'Created session key 7', 'Deleted session key 7 · after 2.0 s'],
    );
  });

  it('keep a command and its copy together although a slow clock puts the copy first', () => {
    assert.deepEqual(
      rowSentences(
        '2 a 1.2 LOGIN admin',
        '0.03 b 1.2 LOGIN admin',
        '12 a 1.2 GENERATE_KEY 7',
        '12.01 a 1.2 EXTRACT_MASKED_OBJECT_USER 7',
        '10.1 b 1.2 INSERT_MASKED_OBJECT_USER 7',
        '20 a 1.2 LOGOUT admin',
      ),
      ['Logged in', 'Created key 7 · copied to bbbb', 'Logged out'],
    );
  });

  it('claim no lockout if the user then logs in without a new password', () => {
    const refused = ['app', 'APP', 'app', 'App', 'app'].map(
      (name, second) => `${second} a 1.2 LOGIN ${name} !163`,
    );
    const isLocked = (...later: readonly string[]): boolean =>
      rowSentences(...refused, ...later).some((row) => row.includes('locks the user'));
    assert.equal(isLocked(), true);
    assert.equal(isLocked('8 a 1.2 LOGIN app'), false);
    assert.equal(isLocked('8 a 2.2 CHANGE_PSWD app', '12 a 1.2 LOGIN app'), true);
  });
});
