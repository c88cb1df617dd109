import * as l10n from '@vscode/l10n';
import type { AuditLog } from '../../log/table/auditLog';
import { findStrayRange, firstStrayLine, readStrayText } from '../../log/table/strayRanges';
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
  const range = findStrayRange(log, row);
  if (range === undefined) return undefined;
  const { start, end } = range;
  const line = firstStrayLine(log, row, start, end).line + 1;
  const text = readStrayText(log, row, start, end);
  return formatNoteLine(l10n.t('line {0} is not an audit event: {1}', line, printable(text, 80)));
}
