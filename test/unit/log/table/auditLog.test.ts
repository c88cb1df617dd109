import assert from 'node:assert/strict';
import fc from 'fast-check';
import { AuditLog } from '../../../../src/log/table/auditLog';
import { auditLogText } from '../../../bench/fixtures/auditLog';
import { auditLogs } from '../../../fixtures/auditLogs';
import { tableRows } from '../../../fixtures/tableRows';
import { caseCount } from '../../../host/caseCount';

describe('a log that is re-indexed after its text has changed', () => {
  it('has the same rows as a fresh index, wherever the texts diverge @slow', () => {
    fc.assert(
      fc.property(
        fc.array(auditLogs, { minLength: 1, maxLength: 3 }),
        fc.nat(),
        fc.nat(),
        fc.constantFrom('', '\n', 'x', '\\', '{', 'Time: 0', '\nOpcode : A\n', 'é'),
        (logs, cut, from, inserted) => {
          const text = logs.map((log) => log.text).join('');
          const older = text.slice(0, cut % (text.length + 1)) + inserted;
          const newer = older.slice(0, from % (older.length + 1)) + text;
          for (const [one, other] of [
            [older, text],
            [text, older],
            [older, newer],
          ] as const) {
            const grown = AuditLog.of(other, AuditLog.of(one));
            assert.equal(grown.text, other);
            assert.deepEqual(tableRows(grown.table), tableRows(AuditLog.of(other).table));
          }
        },
      ),
      { numRuns: caseCount(200) },
    );
  });

  it('is the same object if the text is unchanged', () => {
    const log = AuditLog.of('Time: x\nOpcode : A\n');
    assert.equal(AuditLog.of(log.text, log), log);
  });

  it('has the same rows as a fresh index after growing in many small steps', () => {
    const text = auditLogText(60, 4);
    let log = AuditLog.of('');
    for (let end = 0; end <= text.length; end += 97) log = AuditLog.of(text.slice(0, end), log);
    log = AuditLog.of(text, log);
    assert.deepEqual(tableRows(log.table), tableRows(AuditLog.of(text).table));
  });
});

describe('a log indexed in steps', () => {
  it('has the first events after the first step, and all of them at the end @slow', () => {
    const text = auditLogText(5000, 3);
    const steps = AuditLog.inSteps(text);
    const first = steps.next();
    assert.equal(first.done, false);
    const firstCount = first.value.length;
    assert.ok(firstCount > 0 && firstCount < 5000);
    const rows = tableRows(first.value.table);
    let step = steps.next();
    while (step.done !== true) step = steps.next();
    assert.equal(step.value.length, 5000);
    const all = tableRows(AuditLog.of(text).table);
    assert.deepEqual(tableRows(step.value.table), all);
    assert.deepEqual(rows, all.slice(0, firstCount));
  });
});
