import assert from 'node:assert/strict';
import { findIrregularEvents } from '../../../../src/log/table/irregularity';
import { AuditLog } from '../../../../src/log/table/auditLog';
import { smallCluster } from '../../../fixtures/cluster/clusterStory';

describe('an irregular event in a large log', () => {
  it('is found even if it is the last of 20,001 events', () => {
    const { text = '' } =
      smallCluster()
        .events.flat()
        .find((one) => one.text.includes(': admin')) ?? {};
    const irregularEvents = (last: string) => [
      ...findIrregularEvents(AuditLog.of(`${text}\n\n`.repeat(20_000) + last).table),
    ];
    assert.deepEqual(irregularEvents(text), []);
    assert.deepEqual(irregularEvents(text.replace(/Opcode.*\n/, '')), [
      { row: 20_000, doubt: 'no-command' },
    ]);
    assert.deepEqual(irregularEvents(text.replace('admin', 'adm\ufffdn')), [
      { row: 20_000, doubt: 'lost-letters' },
    ]);
  });
});
