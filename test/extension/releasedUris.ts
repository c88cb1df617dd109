import * as vscode from 'vscode';
import type { RangeAddress, SearchResultAddress } from '../../src/vscode/addresses/legacyAddresses';
import { filterQuery, type StoredFilter } from '../fixtures/filters';

// Addresses in the forms of version 0.1.0. `fixtures/released/` has some that it wrote itself.

export function rangeUri({ source, span }: RangeAddress): vscode.Uri {
  const query = `${span.from} ${span.to} ${source.toString()}`;
  return vscode.Uri.from({ scheme: 'cloudhsm-range', path: '/range.hsmaudit', query });
}

export interface ReleasedSearch extends Omit<SearchResultAddress, 'key' | 'query'> {
  readonly query: { readonly filter: StoredFilter };
}

export function searchUri({
  stream,
  connection,
  logGroup,
  query,
  range,
}: ReleasedSearch): vscode.Uri {
  const [from, to] = [String(range.from), String(range.to)];
  const parts = new URLSearchParams({
    stream,
    connection,
    logGroup,
    filter: filterQuery(query.filter),
    from,
    to,
  });
  return vscode.Uri.from({
    scheme: 'cloudhsm-search',
    path: `/${stream}.hsmaudit`,
    query: parts.toString(),
  });
}
