import assert from 'node:assert/strict';
import { ClusterRecord } from '../../../../src/cluster/record/clusterRecord';
import { AuditLog } from '../../../../src/log/table/auditLog';
import { scriptedLogs } from '../../../fixtures/cluster/scriptedLog';
import { contextOfLines } from '../findings/scriptedAudit';

const exportKey = 'WRAP_KEY 7';

function afterLogin(...commands: string[]): string {
  return scriptedLogs(...['LOGIN bob', ...commands].map((one, at) => `${at} a 1.1 ${one}`))[0]!.log
    .text;
}

function exporters(text: string): readonly (string | undefined)[] {
  const { table } = AuditLog.of(text);
  const record = new ClusterRecord([{ table, name: 'hsm-aaaaaaaaaaa' }]);
  return Array.from({ length: table.length }, (_, row) => row)
    .filter((row) => table.opcode(row) === 'CN_WRAP_KEY')
    .map((row) => record.senderAt(0, row).name);
}

describe('the sender of a command after a gap', () => {
  it('is confirmed by a named logout only back to the last gap', () => {
    const text = afterLogin(exportKey, '-', exportKey, '-', exportKey, 'LOGOUT bob');
    assert.deepEqual(exporters(text), ['bob', undefined, 'bob']);
  });

  it('is not confirmed by a nameless logout, which still ends the login', () => {
    assert.deepEqual(exporters(afterLogin(exportKey, '-', exportKey, 'LOGOUT')), [
      'bob',
      undefined,
    ]);
    assert.deepEqual(exporters(afterLogin(exportKey, 'LOGOUT', exportKey)), ['bob', undefined]);
  });

  it('is not taken for another user who does the same every day', () => {
    const lines = Array.from({ length: 30 }, (_, day) => {
      const routine = ['LOGIN cleaner', `TOMBSTONE_OBJECT ${day + 1}`, 'LOGOUT cleaner'];
      const other = day === 25 ? ['LOGIN bob', '-', 'TOMBSTONE_OBJECT 99', '-', 'LOGOUT bob'] : [];
      return [...routine, ...other].map((one, at) => `${day * 86_400 + at} a 1.1 ${one}`);
    });
    const deletions = contextOfLines(lines.flat()).activities.filter(
      ({ verb }) => verb === 'delete',
    );
    assert.deepEqual(
      deletions.map(({ count }) => count),
      [30, 1],
    );
  });

  it('is never wrong, wherever the logout of another user is cut off @slow', () => {
    const text = afterLogin('-', exportKey, 'LOGOUT mallory');
    const names = new Set<string | undefined>();
    for (let end = text.lastIndexOf('Time'); end <= text.length; end++)
      names.add(exporters(text.slice(0, end))[0]);
    assert.deepEqual([...names], [undefined, 'mallory']);
  });
});
