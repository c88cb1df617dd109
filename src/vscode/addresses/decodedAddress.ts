import * as vscode from 'vscode';
import type { TimelineOptions } from '../../answers/input/timeline';
import type { Search } from '../../log/search/search';
import { parseSearch } from '../../log/search/parseSearch';
import { clockOfNow } from '../../log/search/searchTimes';
import { parseUris } from './explorerAddress';
import { tabName, logPath, mergedName, maxNameLength } from './tabName';
import { decodedScheme, tailScheme, explorerScheme } from './schemes';
import { parseTailUri } from './legacyAddresses';
import { convertStoredFilter } from '../../log/search/storedFilter';
import { msToUsecs } from '../../log/time/units';

const extension = '.hsmdecoded';

/** The logs and the search that a decoded view shows. */
export interface DecodedAddress {
  /** One or more logs, merged by time, or an explorer's URI. */
  readonly sources: readonly vscode.Uri[];
  /** With absolute times; '' for all events. */
  readonly search: string;
}

/**
 * The URI holds everything needed to rebuild the view, so its tab survives a reload. The path is
 * only the tab's title.
 */
export function decodedViewUri({ sources, search }: DecodedAddress): vscode.Uri {
  const [first] = sources;
  const name = sources.length === 1 && first !== undefined ? logPath(first) : mergedName(sources);
  const suffix = search === '' ? '' : ` (${tabName(search, maxNameLength)})`;
  const parts = sources.map((source) => source.toString());
  if (search !== '') parts.push(`?${new URLSearchParams({ search }).toString()}`);
  return vscode.Uri.from({
    scheme: decodedScheme,
    path: `${name.startsWith('/') ? '' : '/'}${name}${suffix}${extension}`,
    query: parts.join(' '), // an encoded URI contains no space
  });
}

/** Parses the URI of a decoded view; undefined for any other URI. */
export function parseDecodedUri(uri: vscode.Uri): DecodedAddress | undefined {
  if (uri.scheme === tailScheme)
    return uri.path.endsWith(extension) ? parseTailUri(uri) : undefined;
  if (uri.scheme !== decodedScheme || uri.query === '') return undefined;
  const parts = uri.query.split(' ');
  const query = parts.at(-1)?.startsWith('?') === true ? (parts.pop()?.slice(1) ?? '') : '';
  const search = new URLSearchParams(query).get('search') ?? convertStoredFilter(query);
  const sources = parseUris(parts);
  return search === undefined || sources === undefined || sources.length === 0
    ? undefined
    : { sources, search };
}

/** The URIs of the logs in a tab: the sources of a decoded view, or else its own. */
export function sourceUrisOf(tab: vscode.Uri): readonly vscode.Uri[] {
  return parseDecodedUri(tab)?.sources ?? [tab];
}

/** The events that an address selects from its logs. */
export function timelineOptionsOf(
  { sources, search }: DecodedAddress,
  nowMs: number,
  withIncidents?: IncidentLookup,
): TimelineOptions {
  const parsed = parseSearch(search, clockOfNow(msToUsecs(nowMs)));
  return {
    duplicates: sources.some(({ scheme }) => scheme === explorerScheme) ? 'drop' : 'keep',
    ...(search !== '' && { search: withIncidents?.(parsed) ?? parsed }),
  };
}

/** Looks up the `incident:` terms of a search. May return undefined if it has none. */
export type IncidentLookup = (search: Search) => Search | undefined;
