import * as l10n from '@vscode/l10n';
import type * as vscode from 'vscode';
import { printable } from '../../audit/text/printable';
import { distinctNames } from './baseName';

/**
 * Words as one part of an address, of which a tab shows the last: they hold no slash, hide nothing, and
 * nothing in them is drawn as an icon. Only for people to read; the query of the address says what it is of.
 *
 * @param limit in characters; longer words are cut and say so
 */
export function tabName(words: string, limit = 520): string {
  return printable(words, limit).replace(/[/\\]/g, '_').replaceAll('$(', '$ (');
}

/** The path of a log without its extension. */
export function logPath(source: vscode.Uri): string {
  return source.path.replace(/\.(hsmaudit|log|txt|jsonl?|ndjson|csv|gz)$/i, '');
}

/** How many logs a merged view's name tells. */
const named = 2;

/** What the tab of several logs is called. */
export function mergedName(sources: readonly vscode.Uri[]): string {
  const words = distinctNames(sources.map((source) => ({ path: logPath(source) })));
  // The time range of streams stands behind a blank, and is mostly one.
  const range = /(?: .*)?$/.exec(words[0] ?? '')?.[0] ?? '';
  const isOne = range !== '' && words.every((word) => word.endsWith(range));
  const names = words
    .slice(0, named)
    .map((word) => tabName(isOne ? word.slice(0, -range.length) : word, longestName));
  const more = sources.length - named;
  if (more > 0) names.push(l10n.t('{0} more', more));
  return `${names.join(' + ')}${isOne ? tabName(range, longestName) : ''}`;
}

/** Longer names make a tab that is wider than the window. */
export const longestName = 100;
