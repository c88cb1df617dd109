import * as l10n from '@vscode/l10n';
import type { LogEvent } from '../syntax/auditEvent';
import { formatByCell, formatEventCell, type CellContext } from './decodedCell';
import { defaultColumns } from './decodedColumns';
import { printable } from '../text/printable';

/** An event's default decoded cells, separated by two spaces, without a newline. */
export function formatEventLine(event: LogEvent, context: CellContext): string {
  return defaultColumns.map((column) => formatEventCell(event, column, context)).join('  ');
}

/** Formats an event as a Markdown table of its printed fields, escaping Markdown and HTML. */
export function formatEventMarkdown(event: LogEvent, context: CellContext): string {
  const { stream, who } = context;
  const meaning = formatEventCell(event, 'meaning', context);
  const time = formatEventCell(event, 'time', context);
  const unlabelled = event.kind === 'audit' ? event.unparsed : [];
  const rows: (readonly [string, string])[] = [
    ...(stream === undefined ? [] : [[l10n.t('Log stream'), stream] as const]),
    ...(who?.name === undefined ? [] : [[l10n.t('By'), formatByCell(who)] as const]),
    ...event.fields.map(({ label, value }) => [label, value] as const),
    ...unlabelled.map(({ text }) => [l10n.t('Without a label'), text] as const),
  ];
  return [
    `**${escapeCopiedMarkdown(meaning)}**, ${escapeCopiedMarkdown(time)}`,
    '',
    `| ${l10n.t('Field')} | ${l10n.t('Value')} |`,
    '| --- | --- |',
    ...rows.map(
      ([label, value]) => `| ${escapeCopiedMarkdown(label)} | ${escapeCopiedMarkdown(value)} |`,
    ),
    '',
  ].join('\n');
}

/**
 * Characters that could start Markdown, HTML or an autolink. Harmless ones, as in `CN_LOGIN` or a
 * time, are skipped because backslashes show when the result is pasted as plain text.
 */
const marks =
  /(?<![a-z\d])_|_(?![a-z\d])|(?<!\d)\.|\.(?!\d)|(?<!\d):(?!\d)|^[-+=]|[!#$&*<>@[\\\]^`{|}~]/gi;

export function escapeCopiedMarkdown(text: string, maxLength = 1024): string {
  return printable(text, maxLength).replace(marks, '\\$&');
}
