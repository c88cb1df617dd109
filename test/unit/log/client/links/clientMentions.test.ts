import assert from 'node:assert/strict';
import { atOnce } from '../../../../../src/log/collections/slices';
import { indexClientLog } from '../../../../../src/log/client/indexing/clientIndex';
import { clientRecord } from '../../../../fixtures/clientLines';

const loginLines = (...lines: string[]) =>
  atOnce(indexClientLog(lines.join('\n'))).mentions.failedLogins.map(({ line }) => line);

describe('the failed logins of a client log', () => {
  const application = '2026/03/12 03:12:08 login: pkcs11: 0xA0: CKR_PIN_INCORRECT';

  it('are those of the application if the SDK logged none', () => {
    assert.deepEqual(loginLines('started', application), [1]);
  });

  it('are counted once if both the SDK and the application logged them', () => {
    const record = clientRecord({ message: 'C_Login failed, returning 0x000000A0' });
    assert.deepEqual(loginLines(record, application), [0]);
  });
});
