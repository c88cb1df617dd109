import * as l10n from '@vscode/l10n';
import type { Offsets } from '../../log/search/searchTokens';
import { printable } from '../../log/text/printable';
import { ambiguousTimeMessage } from '../../log/time/ambiguousTimes';
import { parseTypedRange, type ReferenceTimes } from '../model/rangeChoice';
import { type InsightsQuery, maxQueryRows, maxLogGroups } from '../model/insightsSource';
import { logGroupNameOf } from '../model/arn';

/**
 * A query document: header comments that give the connection, log groups and range, then the query.
 * The whole document is a valid query and can be pasted into the console.
 *
 *     # Failed logins by user
 *     #
 *     # connection: prod
 *     # log groups: /aws/cloudhsm/cluster-a,
 *     #   /aws/cloudhsm/cluster-b
 *     # range: 7d
 *     # limit: 100000
 *     fields @timestamp, @message
 */
export const headerKeys = ['connection', 'log groups', 'range', 'limit'] as const;
export type HeaderKey = (typeof headerKeys)[number];

/** A trimmed header value. */
export interface HeaderValue {
  readonly value: string;
  readonly span: Offsets;
}

export interface HeaderError {
  readonly message: string;
  readonly span: Offsets;
}

export interface QueryDocument {
  /** The first comment above the query that is not a header line. */
  readonly title: string | undefined;
  readonly header: ReadonlyMap<HeaderKey, HeaderValue>;
  /** The query without the header. */
  readonly text: string;
  /** Offset of `text` in the document. */
  readonly textAt: number;
}

export interface RunnableQuery extends InsightsQuery {
  /** The connection's name. */
  readonly connection: string;
}

const headerLine = /^#\s*(connection|log\s+groups?|range|limit)\s*[:：](.*)$/i;

/** Parses a document. The header is in the comments above the query. */
export function parseQueryDocument(document: string): QueryDocument {
  const header = new Map<HeaderKey, HeaderValue>();
  let title: string | undefined;
  let at = 0;
  let textAt = 0;
  let isList = false;
  for (const line of document.split('\n')) {
    const trimmed = line.trim();
    if (trimmed !== '' && !trimmed.startsWith('#')) break;
    const list = header.get('log groups');
    const [, name, rest = ''] = headerLine.exec(trimmed) ?? [];
    const more = isList && name === undefined ? moreGroups(trimmed, list?.value) : undefined;
    const key = more === undefined ? keyOf(name) : 'log groups';
    const value = more ?? rest.trim();
    const to = at + line.trimEnd().length;
    at = Math.min(document.length, at + line.length + 1);
    if (key === undefined) {
      title ??= /^#+\s*(.*\S)/.exec(trimmed)?.[1];
      isList &&= /^#*$/.test(trimmed);
      continue;
    }
    textAt = at;
    isList = key === 'log groups';
    // Log groups accumulate. For other repeated keys, the last one wins.
    const before = isList ? list : undefined;
    header.set(key, {
      value: before === undefined ? value : `${before.value}, ${value}`,
      span: { from: before?.span.from ?? to - value.length, to },
    });
  }
  return { title, header, text: document.slice(textAt), textAt };
}

/**
 * Returns the names if a comment continues the log group list: it follows a trailing comma, or it
 * has only names that are indented, bulleted or start with a slash.
 */
function moreGroups(comment: string, list = ''): string | undefined {
  const [, names = ''] = /^#+\s*(?:[-*]\s+)?(.*)$/.exec(comment) ?? [];
  const bare = namesOf(names).map(logGroupNameOf).join();
  const isNames = /^[\w./#,-]+$/.test(bare);
  const isMarked = bare.startsWith('/') || /^#+(?:\s{2}|\s*[-*]\s)/.test(comment);
  const goesOn = /(?:^|,)\s*$/.test(list) || names.startsWith(',') || (isNames && isMarked);
  return names !== '' && goesOn ? names : undefined;
}

function keyOf(name: string | undefined): HeaderKey | undefined {
  const key = name?.toLowerCase();
  return key?.startsWith('log') ? 'log groups' : (key as HeaderKey | undefined);
}

/**
 * Builds a query from a document, or returns the errors in its header.
 * @param given overrides the header
 */
export function buildRunnableQuery(
  { header, text, textAt }: QueryDocument,
  moments: ReferenceTimes,
  given: Partial<Pick<RunnableQuery, 'connection' | 'logGroups' | 'range'>> = {},
): RunnableQuery | readonly HeaderError[] {
  const mistakes: HeaderError[] = [];
  const start = { from: 0, to: Math.max(1, textAt) };
  const mistake = (key: HeaderKey, message: string): void => {
    mistakes.push({ message, span: header.get(key)?.span ?? start });
  };
  const value = (key: HeaderKey): string => header.get(key)?.value ?? '';

  const connection = given.connection ?? value('connection');
  if (connection === '') mistake('connection', connectionAdvice());
  const logGroups = given.logGroups ?? namesOf(value('log groups'));
  const groupMistake = logGroupMistake(logGroups);
  if (groupMistake !== undefined) mistake('log groups', groupMistake);
  const range = given.range ?? parseTypedRange(value('range'), moments);
  if (range === undefined) mistake('range', ambiguousTimeMessage(value('range')) ?? rangeAdvice());
  const limit = limitOf(value('limit'));
  if (limit === undefined) mistake('limit', limitAdvice());
  if (mistakes.length > 0 || range === undefined || limit === undefined) return mistakes;
  return { connection, logGroups, text, range, ...(limit < maxQueryRows && { limit }) };
}

function connectionAdvice(): string {
  return l10n.t('Specify the connection in a line above the query: # connection: NAME');
}

function namesOf(value: string): readonly string[] {
  const names = value.split(',').map((name) => name.trim());
  return [...new Set(names.filter((name) => name !== ''))];
}

/** Returns an error message if the names are invalid. */
function logGroupMistake(names: readonly string[]): string | undefined {
  if (names.length === 0) {
    return l10n.t(
      'Specify the log groups in a line above the query: # log groups: /aws/cloudhsm/cluster-…',
    );
  }
  if (names.length > maxLogGroups) {
    return l10n.t(
      'A query takes {0} log groups at most; this one has {1}.',
      maxLogGroups,
      names.length,
    );
  }
  // Source: CloudWatch Logs API Reference, the pattern of a log group's name.
  const odd = names.find((name) => !/^[\w./#-]{1,512}$/.test(logGroupNameOf(name)));
  if (odd === undefined) return undefined;
  return l10n.t(
    '“{0}” is not a valid log group name. Use only letters, digits and . - _ / #, and separate names with commas.',
    printable(odd, 60),
  );
}

function rangeAdvice(): string {
  return l10n.t(
    'Specify the time range in a line above the query: # range: 7d (the last week), or # range: 2026-03-12 03:00 to 04:00 (UTC).',
  );
}

function limitOf(value: string): number | undefined {
  if (value === '') return maxQueryRows;
  if (!/^\d{1,9}$/.test(value)) return undefined;
  const limit = Number(value);
  return limit >= 1 && limit <= maxQueryRows ? limit : undefined;
}

function limitAdvice(): string {
  return l10n.t('The limit is a number of rows from 1 to {0}.', maxQueryRows);
}

export interface NewQueryDocument {
  readonly connection: string;
  readonly logGroups: readonly string[];
  /** As typed: `7d`. */
  readonly range: string;
  /** Lines that describe the query. */
  readonly comments: readonly string[];
  readonly text: string;
}

/** Formats a new document. Names are untrusted and cannot inject line breaks. */
export function formatQueryDocument(document: NewQueryDocument): string {
  const { connection, logGroups, range, comments, text } = document;
  const lines = [
    ...comments.map((comment) => `# ${printable(comment, 500)}`),
    '#',
    `# connection: ${printable(connection)}`,
    `# log groups: ${printable(logGroups.join(', '), Infinity)}`,
    `# range: ${range}`,
    `# limit: ${maxQueryRows}`,
    '',
    text,
  ];
  return lines.join('\n');
}
