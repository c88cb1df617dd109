import assert from 'node:assert/strict';
import { BootRows } from '../../../../src/cluster/check/streamRows';
import { AuditLog } from '../../../../src/log/table/auditLog';

describe('the events of one boot of an HSM', () => {
  it('take little memory when there are very many boots', () => {
    const { table } = AuditLog.of('');
    const taken = (): number => process.memoryUsage().arrayBuffers;
    const before = taken();
    const starts = Array.from({ length: 20_000 }, (_, index) => {
      const start = new BootRows(BigInt(index), table);
      start.add(index, 1, index);
      return start;
    });
    assert.ok(taken() - before < 20_000_000);
    assert.equal(starts.at(-1)?.row(0), 19_999);
  });

  it('are all kept when a boot has very many', () => {
    const start = new BootRows(1n, AuditLog.of('').table);
    for (let row = 0; row < 5000; row++) start.add(row, row + 7, row);
    assert.deepEqual(
      [start.length, start.isAscending, start.row(4999), start.number(4999)],
      [5000, true, 4999, 5006],
    );
  });
});
