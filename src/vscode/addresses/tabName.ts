import * as l10n from '@vscode/l10n';
import type * as vscode from 'vscode';
import { printable } from '../../log/text/printable';

/** Anything with a slash-separated path, such as a URI. */
interface Addressed {
  readonly path: string;
}

/** The last path segment, which is the tab's title. */
export function baseName({ path }: Addressed): string {
  return path.slice(path.lastIndexOf('/') + 1);
}

/** The base name without its extension: `logins` for `logins.cwli`. */
export function bareName(address: Addressed): string {
  return baseName(address).replace(/\.\w+$/, '');
}

/** Base names, each with as many parent folders as it takes to be unique. */
export function distinctNames(addresses: readonly Addressed[]): readonly string[] {
  const parts = addresses.map(({ path }) => path.split('/').filter((part) => part !== ''));
  const nameOf = (one: readonly string[], length: number): string => one.slice(-length).join('/');
  return parts.map((own) => {
    let length = 1;
    const isShared = (other: readonly string[]): boolean =>
      other.join('/') !== own.join('/') && nameOf(other, length) === nameOf(own, length);
    while (length < own.length && parts.some(isShared)) length++;
    return nameOf(own, length);
  });
}

/**
 * Makes untrusted text safe as a tab's title, the last segment of a path: no slashes, invisible
 * characters or icons. For display only; the URI's query identifies the content.
 * @param limit in characters; longer text is visibly truncated
 */
export function tabName(text: string, limit = 520): string {
  return printable(text, limit).replace(/[/\\]/g, '_').replaceAll('$(', '$ (');
}

/** The path of a log without its extension. */
export function logPath(source: vscode.Uri): string {
  return source.path.replace(/\.(hsmaudit|log|txt|jsonl?|ndjson|csv|gz)$/i, '');
}

/** The number of logs named in a merged view's title. */
const maxNamedLogs = 2;

/** The tab title for several logs. */
export function mergedName(sources: readonly vscode.Uri[]): string {
  const titles = distinctNames(sources.map((source) => ({ path: logPath(source) })));
  // A stream's time range follows a space and is usually the same for all.
  const range = /(?: .*)?$/.exec(titles[0] ?? '')?.[0] ?? '';
  const isOne = range !== '' && titles.every((title) => title.endsWith(range));
  const names = titles
    .slice(0, maxNamedLogs)
    .map((title) => tabName(isOne ? title.slice(0, -range.length) : title, maxNameLength));
  const more = sources.length - maxNamedLogs;
  if (more > 0) names.push(l10n.t('{0} more', more));
  return `${names.join(' + ')}${isOne ? tabName(range, maxNameLength) : ''}`;
}

/** Longer names make a tab that is wider than the window. */
export const maxNameLength = 100;
