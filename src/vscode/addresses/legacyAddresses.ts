import type * as vscode from 'vscode';
import { searchOfTime } from '../../log/search/searchText';
import { formatTerm } from '../../log/search/searchTerms';
import { convertStoredFilter } from '../../log/search/storedFilter';
import { type SearchQuery, toQueryFilter } from '../../log/cloudwatchSearch/searchQuery';
import { type InclusiveUsecsRange, msToSeconds, secondsToUsecs } from '../../log/time/units';
import { clusterUri, parseUris } from './explorerAddress';
import { rangeScheme, searchScheme } from './schemes';
import type { StreamAddress } from './streamAddress';
import { appendTerms } from '../../log/search/searchEdits';

// Parses the URIs of tabs restored from version 0.1.0. Nothing creates them any more.

/** A restored tail starts this long before the window opened, in ms. */
const tailLookbackMs = 600_000;

/** A tail is restored as the text view of its cluster's explorer. */
export function parseTailUri({
  query,
}: vscode.Uri): { readonly sources: readonly vscode.Uri[]; readonly search: string } | undefined {
  const { connection, logGroup, stream, filter = '' } = parseQuery(query);
  const search = convertStoredFilter(filter);
  if (connection === undefined || logGroup === undefined || search === undefined) return undefined;
  const from = secondsToUsecs(Math.floor(msToSeconds(performance.timeOrigin - tailLookbackMs)));
  return {
    sources: [clusterUri(connection, logGroup)],
    search: appendTerms(
      search,
      stream === undefined ? '' : formatTerm('hsm', stream),
      searchOfTime({ from, to: Infinity }),
    ),
  };
}

/** A time range of a file on disk. */
export interface RangeAddress {
  readonly source: vscode.Uri;
  readonly span: InclusiveUsecsRange;
}

export function parseRangeUri({ scheme, query }: vscode.Uri): RangeAddress | undefined {
  if (scheme !== rangeScheme) return undefined;
  const [, from, to, file = ''] = /^(\d{1,16}) (\d{1,16}) (\S+)$/.exec(query) ?? [];
  const [source] = parseUris([file]) ?? [];
  return source && { source, span: { from: Number(from), to: Number(to) } };
}

/** The results of a search in one stream. */
export interface SearchResultAddress extends Required<StreamAddress> {
  /** The stream that was searched; undefined for the whole cluster. */
  readonly searched: string | undefined;
  readonly query: SearchQuery;
  /** The key of the stored result. */
  readonly key: string;
}

export function parseSearchUri({
  scheme,
  path,
  query,
}: vscode.Uri): SearchResultAddress | undefined {
  if (scheme !== searchScheme || !path.endsWith('.hsmaudit')) return undefined;
  const { connection, logGroup, stream, searched, text, pattern, ...rest } = parseQuery(query);
  const filter = convertStoredFilter(rest.filter ?? '');
  const range = { from: Number(rest.from), to: Number(rest.to) };
  if (connection === undefined || logGroup === undefined || stream === undefined) return undefined;
  if (filter === undefined || !Object.values(range).every(Number.isSafeInteger)) return undefined;
  return {
    connection,
    logGroup,
    stream,
    searched,
    range,
    query: {
      ...toQueryFilter(filter),
      ...(text !== undefined && { text }),
      ...(pattern !== undefined && { pattern }),
    },
    key: query.replace(/^stream=[^&]*&/, ''),
  };
}

function parseQuery(query: string): Partial<Record<string, string>> {
  return Object.fromEntries(new URLSearchParams(query));
}
