import * as vscode from 'vscode';
import type { NamedLog } from '../../audit/decoded/decodedView';
import type { WantedEvents } from '../../audit/decoded/foundOrder';
import { parseSearch } from '../../audit/search/parseSearch';
import { clockOfNow } from '../../audit/search/searchTimes';
import { parsedUris } from '../explorerAddress';
import { explorerScheme } from '../explorerScheme';
import { tabName, logPath, mergedName, longestName } from '../files/tabName';
import { tailAddress, releasedSearch } from './releasedAddresses';
import { decodedScheme, tailScheme } from './textSchemes';

const extension = '.hsmdecoded';

/** What a decoded view is of. */
export interface DecodedAddress {
  /** One log or several, which are merged by time; or the address of an explorer. */
  readonly sources: readonly vscode.Uri[];
  /** With fixed times; '' for all events. */
  readonly search: string;
}

/**
 * The address of a view. Everything that makes the view stands in it, so that its tab survives a reload
 * of the window; the name is what the tab shows.
 */
export function viewUri({ sources, search }: DecodedAddress): vscode.Uri {
  const [first] = sources;
  const name = sources.length === 1 && first !== undefined ? logPath(first) : mergedName(sources);
  const words = search === '' ? '' : ` (${tabName(search, longestName)})`;
  const parts = sources.map((source) => source.toString());
  if (search !== '') parts.push(`?${new URLSearchParams({ search }).toString()}`);
  return vscode.Uri.from({
    scheme: decodedScheme,
    path: `${name.startsWith('/') ? '' : '/'}${name}${words}${extension}`,
    query: parts.join(' '), // no address has a blank in it
  });
}

/** What a decoded view is of; undefined for any other URI. */
export function decodedAddress(uri: vscode.Uri): DecodedAddress | undefined {
  if (uri.scheme === tailScheme) return uri.path.endsWith(extension) ? tailAddress(uri) : undefined;
  if (uri.scheme !== decodedScheme || uri.query === '') return undefined;
  const parts = uri.query.split(' ');
  const query = parts.at(-1)?.startsWith('?') === true ? (parts.pop()?.slice(1) ?? '') : '';
  const search = new URLSearchParams(query).get('search') ?? releasedSearch(query);
  const sources = parsedUris(parts);
  return search === undefined || sources === undefined || sources.length === 0
    ? undefined
    : { sources, search };
}

/** The events that an address selects of its logs. @param now Unix ms */
export function wantedEvents(
  { sources, search }: DecodedAddress,
  logs: readonly NamedLog[],
  now: number,
): WantedEvents {
  return {
    logs,
    isExplored: sources.some(({ scheme }) => scheme === explorerScheme),
    ...(search !== '' && { search: parseSearch(search, clockOfNow(now * 1000)) }),
  };
}
