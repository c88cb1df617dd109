import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import * as path from 'node:path';
import { AuditLog } from '../../../../src/log/table/auditLog';
import { guideLog } from '../../../fixtures/guideEvents';
import { fieldHovers } from '../../../fixtures/hoverText';
import { projectRoot } from '../../../host/projectPaths';

/** Every field with its line number and its hover. A repeated hover refers to its first line. */
function printHovers(log: AuditLog): string {
  const firstLines = new Map<string, number>();
  const events = Array.from({ length: log.length }, (_, row) =>
    fieldHovers(log, row).map(({ field, text }) => {
      const [line, first] = [field.labelSpan.line + 1, firstLines.get(text)];
      if (first !== undefined) return `${line} ${field.label}: as on line ${first}\n`;
      firstLines.set(text, line);
      return `${line} ${field.label}\n${text.replace(/^/gm, '    ')}\n`;
    }),
  );
  return events.map((fields) => fields.join('')).join('\n');
}

describe('the stored hovers', () => {
  it('match the hover of every field of the events that AWS documents', () => {
    const file = path.join(projectRoot, 'test/fixtures/guideHovers.txt');
    const text = printHovers(AuditLog.of(guideLog()));
    if (process.env.CLOUDHSM_TEST_UPDATE === '1') writeFileSync(file, text);
    const hint = 'A hover has changed. CLOUDHSM_TEST_UPDATE=1 stores the new text.';
    assert.deepEqual(
      [hint, ...text.split('\n')],
      [hint, ...readFileSync(file, 'utf8').split(/\r?\n/)],
    );
  });
});
