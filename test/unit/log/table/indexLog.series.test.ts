import assert from 'node:assert/strict';
import { TextBytes } from '../../../../src/log/scan/logBytes';
import { AuditLog } from '../../../../src/log/table/auditLog';
import type { EventTable } from '../../../../src/log/table/eventTable';
import { indexBytes, LogSeries } from '../../../../src/log/table/indexLog';
import { changedLog } from '../../../fixtures/changedLog';

function rowsOf(table: EventTable): readonly unknown[] {
  return Array.from({ length: table.length }, (_, row) => [
    [table.start(row), table.end(row), table.line(row), table.timeUsecs(row), table.bootKey(row)],
    [table.opcode(row), table.responseCode(row), table.user(row), table.key(row)],
  ]);
}

describe('a series of logs', () => {
  it('gives each log the same rows as when it is indexed alone, with many names and other logs in between @slow', () => {
    let users = 0;
    const texts = Array.from({ length: 60 }, (_, seed) =>
      changedLog(200, seed).replaceAll('User Name : ', (label) => `${label}u${users++}`),
    );
    const series = new LogSeries();
    const tables = texts.map((text, index) => {
      if (index === 3) AuditLog.of(text);
      return indexBytes(new TextBytes(text), text.length, { series });
    });
    assert.deepEqual(
      tables.map(rowsOf),
      texts.map((text) => rowsOf(AuditLog.of(text).table)),
    );
    const { size } = new Set(tables.map((table) => [...table.parts()][0]?.piece.vocabulary));
    assert.ok(size > 2 && size < 10, `${size} vocabularies`);
  });
});
