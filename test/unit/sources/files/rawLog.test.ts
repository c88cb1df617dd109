import assert from 'node:assert/strict';
import { isRawLogFile } from '../../../../src/sources/files/rawLog';
import { auditLog, loginOf } from '../../../extension/auditTexts';
import { grepMatch } from '../../../fixtures/containers/changedForms';
import { readBytes } from '../../../fixtures/containers/readBytes';

const logins = Array.from({ length: 100 }, (_, sequence) => loginOf('alice', { sequence }));
const isRaw = (text: string): boolean => isRawLogFile(Buffer.from(text));

describe('a file in the format of the HSM', () => {
  for (const label of ['Command Type', 'Opcode', 'Session Handle', 'Response', 'User Type']) {
    it(`is not read in place if grep has coloured only its ${label}, however far down`, () => {
      const value = new RegExp(`(?<=^${label}.*: )(?:[A-Z_]{5,}|0x\\w+)`, 'm');
      for (const row of [0, 99]) {
        const event = logins[row]!.replace(value, grepMatch('$&'));
        const text = auditLog(...logins.with(row, event));
        assert.equal(isRaw(text), false);
        const { records, reading } = readBytes(text);
        assert.equal(records[row]?.message, logins[row]);
        assert.equal(reading.foreignCount, 0);
      }
    });
  }

  it('is read in place if the only colour codes are in a user name', () => {
    assert.equal(isRaw(auditLog(...logins, loginOf(grepMatch('mallory')))), true);
  });
});
