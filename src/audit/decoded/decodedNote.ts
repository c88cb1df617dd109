import * as l10n from '@vscode/l10n';
import type { AuditLog } from '../table/auditLog';
import { firstOtherLine, firstWord } from '../table/otherText';
import { printable } from '../text/printable';
import { withoutSecrets } from '../text/secrets';

/** How a line of a decoded view begins that is no event. */
const mark = '! ';

/** A line of a decoded view that is no event. */
export function noteLine(sentence: string): string {
  return `${mark}${sentence}`;
}

/** Whether a line that has no event is such a one; the header is not. */
export function isNoteLine(line: string): boolean {
  return line.startsWith(mark);
}

/**
 * What stands between a row's event and the one before it, where that is more than blanks; for the
 * row behind the last one, what stands at the end.
 */
export function noteBefore(log: AuditLog, row: number): string | undefined {
  const { content, table } = log;
  const start = row === 0 ? 0 : table.end(row - 1);
  const end = row < table.length ? table.start(row) : content.length;
  const first = firstWord(content, start, end);
  if (first === end) return undefined;
  const line = firstOtherLine(log, row, first, end).line + 1;
  const text = content.slice(first, end).trimEnd();
  return noteLine(
    l10n.t('line {0} is no audit event: {1}', line, printable(withoutSecrets(text), 80)),
  );
}
