import { text } from 'node:stream/consumers';
import * as l10n from '@vscode/l10n';
import { quoted } from '../../audit/text/printable';
import { type LibraryQuery, queryLibrary } from '../../sources/insights/queryLibrary';
import { type CommandWords, type Option, stringValue } from '../command';
import { ByteQueue } from '../../sources/files/byteQueue';
import { Utf8 } from '../../sources/files/utf8';
import type { Io } from '../io';

export const queryOption: Option = {
  choices: () => Object.fromEntries(queryLibrary().map(({ id, title }) => [id, title])),
  value: 'TEXT',
  about: () =>
    l10n.t(
      "a query of your own: 'stats count(*) by @logStream'; - reads it from standard input, including the log groups, range and limit of a saved query (.cwli)",
    ),
};

export function queryMistake(words: CommandWords): string | undefined {
  const query = stringValue(words, 'query');
  const names = queryLibrary().map(({ id }) => id);
  if (query === undefined) {
    return l10n.t('specify --query: one of {0}, or - for standard input', names.join(', '));
  }
  if (query === '-' || names.includes(query) || isText(query)) return undefined;
  return l10n.t(
    'there is no query {0}. --query is one of {1}, the text of a query, or - for standard input.',
    quoted(query),
    names.join(', '),
  );
}

export function askedLibraryQuery(words: CommandWords): LibraryQuery | undefined {
  return queryLibrary().find(({ id }) => id === stringValue(words, 'query'));
}

export async function queryTextOf(words: CommandWords, io: Io): Promise<string> {
  const query = stringValue(words, 'query') ?? '';
  if (query === '-') return text((await Utf8.of(new ByteQueue(io.read('-')))).chunks);
  return askedLibraryQuery(words)?.text ?? query;
}

/** Library ids contain no whitespace, while every valid query does. */
function isText(query: string): boolean {
  return /\s/.test(query.trim());
}
