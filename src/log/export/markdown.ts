import * as l10n from '@vscode/l10n';
import type { LogEvent } from '../event/auditEvent';
import { byCell, decodedCell, type EventContext } from './decodedCell';
import { defaultColumns } from './decodedColumns';
import { printable } from '../text/printable';

/** An event's default decoded cells, separated by two spaces, without a newline. */
export function oneLine(event: LogEvent, context: EventContext): string {
  return defaultColumns.map((column) => decodedCell(event, column, context)).join('  ');
}

/** Formats an event as a Markdown table of its printed fields, escaping Markdown and HTML. */
export function markdownText(event: LogEvent, context: EventContext): string {
  const { stream, who } = context;
  const meaning = decodedCell(event, 'meaning', context);
  const time = decodedCell(event, 'time', context);
  const unlabelled = event.kind === 'audit' ? event.unparsed : [];
  const rows: (readonly [string, string])[] = [
    ...(stream === undefined ? [] : [[l10n.t('Log stream'), stream] as const]),
    ...(who?.name === undefined ? [] : [[l10n.t('By'), byCell(who)] as const]),
    ...event.fields.map(({ label, value }) => [label, value] as const),
    ...unlabelled.map(({ text }) => [l10n.t('Without a label'), text] as const),
  ];
  return [
    `**${escapeMarkdown(meaning)}**, ${escapeMarkdown(time)}`,
    '',
    `| ${l10n.t('Field')} | ${l10n.t('Value')} |`,
    '| --- | --- |',
    ...rows.map(([label, value]) => `| ${escapeMarkdown(label)} | ${escapeMarkdown(value)} |`),
    '',
  ].join('\n');
}

/**
 * Characters that could start Markdown, HTML or an autolink. Harmless ones, as in `CN_LOGIN` or a
 * time, are skipped because backslashes show when the result is pasted as plain text.
 */
const marks =
  /(?<![a-z\d])_|_(?![a-z\d])|(?<!\d)\.|\.(?!\d)|(?<!\d):(?!\d)|^[-+=]|[!#$&*<>@[\\\]^`{|}~]/gi;

export function escapeMarkdown(text: string): string {
  return printable(text, 1024).replace(marks, '\\$&');
}
