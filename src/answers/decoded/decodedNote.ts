import * as l10n from '@vscode/l10n';
import type { AuditLog } from '../../log/table/auditLog';
import { firstStrayLine, readStrayText } from '../../log/table/strayRanges';
import { otherTextStart } from '../../log/syntax/filler';
import { printable } from '../../log/text/printable';

/** The prefix of a note: a line in a decoded view that is not an event. */
const notePrefix = '! ';

export function formatNoteLine(sentence: string): string {
  return `${notePrefix}${sentence}`;
}

export function isNoteLine(line: string): boolean {
  return line.startsWith(notePrefix);
}

/** A note about any non-blank text before a row's event. Pass `log.length` for the text after the last event. */
export function describeTextBefore(log: AuditLog, row: number): string | undefined {
  const { content, table } = log;
  const start = row === 0 ? 0 : table.end(row - 1);
  const end = row < table.length ? table.start(row) : content.length;
  const first = otherTextStart(content, start, end);
  if (first === end) return undefined;
  const line = firstStrayLine(log, row, first, end).line + 1;
  const text = readStrayText(log, row, first, end);
  return formatNoteLine(l10n.t('line {0} is not an audit event: {1}', line, printable(text, 80)));
}
