import assert from 'node:assert/strict';
import { ClusterRecord } from '../../../../src/cluster/record/clusterRecord';
import { toEventRef } from '../../../../src/cluster/record/recordLog';
import { findWrappingEvent } from '../../../../src/cluster/record/wrappingKeys';
import { AuditLog } from '../../../../src/log/table/auditLog';
import { scriptedTexts } from '../../../fixtures/cluster/scriptedLog';

/** The wrapping key of an export, with a file for each event. */
function findKey(...following: string[]) {
  const logs = [...scriptedTexts(['0 a 1.3 WRAP_KEY 7', ...following])].flatMap(([name, text]) =>
    text.split(/(?=Time)/).map((event) => ({ name, table: AuditLog.of(event).table })),
  );
  const record = new ClusterRecord(logs);
  const step = findWrappingEvent(record, toEventRef(0, 0));
  return step && record.fieldsOf(step).key;
}

describe('a wrapping key in another file', () => {
  it('is found even if events of other sessions come between', () => {
    assert.equal(findKey('0.1 a 2.4 NIST_AES_WRAP 5', '0.2 a 1.3 NIST_AES_WRAP 6'), 6);
  });

  it('is not taken from another HSM, a later time or an import', () => {
    assert.equal(findKey('0.1 b 1.3 NIST_AES_WRAP 6'), undefined);
    assert.equal(findKey('9 a 1.3 NIST_AES_WRAP 6'), undefined);
    assert.equal(findKey('0.1 a 1.3 NIST_AES_WRAP 6', '0.2 a 1.3 UNWRAP_KEY 8'), undefined);
  });
});
