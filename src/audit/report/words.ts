import * as l10n from '@vscode/l10n';
import { timeWords } from '../time/moments';
import { cellText, type RecordRow, type RecordTable } from './recordTable';

/** Formats a cell. The result is not escaped and may contain untrusted names from the log. */
export function cellWords(
  { columns }: Pick<RecordTable, 'columns'>,
  row: RecordRow,
  key: string,
): string {
  const { [key]: value = null } = row;
  if (value === null) return '–';
  if (typeof value === 'boolean') return value ? l10n.t('yes') : l10n.t('no');
  const form = columns[key]?.form ?? 'plain';
  if (form === 'time') return timeWords(Number(value));
  const text = cellText(value, form) ?? '';
  return text === '' ? '–' : text;
}
