import assert from 'node:assert/strict';
import { BootRows } from '../../../../src/cluster/check/streamRows';
import { AuditLog } from '../../../../src/log/table/auditLog';

describe('the events of one boot of an HSM', () => {
  it('take little memory when there are very many boots', () => {
    const { table } = AuditLog.of('');
    const bufferBytes = (): number => process.memoryUsage().arrayBuffers;
    const before = bufferBytes();
    const boots = Array.from({ length: 20_000 }, (_, index) => {
      const boot = new BootRows(BigInt(index), table);
      boot.add(index, 1, index);
      return boot;
    });
    assert.ok(bufferBytes() - before < 20_000_000);
    assert.equal(boots.at(-1)?.row(0), 19_999);
  });

  it('are all kept when a boot has very many', () => {
    const boot = new BootRows(1n, AuditLog.of('').table);
    for (let row = 0; row < 5000; row++) boot.add(row, row + 7, row);
    assert.deepEqual(
      [boot.length, boot.isAscending, boot.row(4999), boot.number(4999)],
      [5000, true, 4999, 5006],
    );
  });
});
