import assert from 'node:assert/strict';
import { atOnce } from '../../../../../src/log/collections/slices';
import { AuditLog } from '../../../../../src/log/table/auditLog';
import { EventColumns } from '../../../../../src/answers/explorerModel/columns/eventColumns';
import { auditLogText } from '../../../../bench/fixtures/auditLog';

describe('the columns of many small logs', () => {
  it('hold each event once and in order, without a merge for each log @slow', () => {
    const texts = auditLogText(600, 3).trim().split('\n\n');
    // Newest first, and each overlaps the next.
    const logs = texts
      .map((_, at) => AuditLog.of(texts.slice(at, at + 2).join('\n\n')))
      .map((log) => ({ log, table: log.table, name: 'hsm' }))
      .reverse();
    const events = new EventColumns();
    atOnce(events.read(logs));
    const shown = Array.from({ length: events.length }, (_, place) => events.eventAt(place));
    assert.deepEqual(
      shown.map(({ log, row }) => logs[log]?.log.eventText(row)),
      texts,
    );
    assert.equal(events.repeats, 599);
    assert.ok(events.moves < 100, `${events.moves} merges`);
  });
});

describe('the columns of a log without times', () => {
  it('include all events in an unbounded time range', () => {
    const log = AuditLog.of(auditLogText(20, 3).replace(/^Time:.*\n/gm, ''));
    const events = new EventColumns();
    atOnce(events.read([{ log, table: log.table, name: 'hsm' }]));
    assert.deepEqual([events.positionAt(-Infinity), events.positionAt(Infinity)], [0, 20]);
  });
});
