import * as l10n from '@vscode/l10n';
import { parseSearch } from '../../log/search/parseSearch';
import { type Search, searchedStreams } from '../../log/search/search';
import { appendTerms, withTerm } from '../../log/search/searchEdits';
import { formatAnyOfTerm } from '../../log/search/searchText';
import { clockOfNow } from '../../log/search/searchTimes';
import type { PageAction } from './viewModel';

/** The streams that a tab shows, out of the cluster that it has loaded. Every search is limited to them. */
export class StreamScope {
  /** The search term that finds the same events outside the tab. */
  readonly term: string;
  readonly search: Search;

  constructor(readonly streams: readonly string[]) {
    this.term = formatAnyOfTerm('hsm', streams);
    this.search = parseSearch(this.term, clockOfNow(0));
  }

  /** The scope that a stored search has as its text; undefined unless it names whole streams. */
  static fromText(text: string): StreamScope | undefined {
    const streams = searchedStreams(parseSearch(text, clockOfNow(0)));
    return streams.length === 0 ? undefined : new StreamScope(streams);
  }

  /** Writes the scope into a search that leaves the tab: for an export, a link or a saved search. */
  addTo(text: string): string {
    return appendTerms(text, this.term);
  }

  /** Undoes `addTo`. A search for other streams, or for only some of these, stays as it is. */
  removeFrom(text: string): string {
    const named = StreamScope.fromText(text)?.streams ?? [];
    if (JSON.stringify(named.toSorted()) !== JSON.stringify(this.streams.toSorted())) return text;
    return named.reduce(
      (rest, name) => withTerm(rest, formatAnyOfTerm('hsm', [name]), 'none'),
      text,
    );
  }
}

export const leaveScopeId = 'leaveScope';

/** The action that shows the same search in the tab of the cluster. */
export function leaveScopeAction(): PageAction {
  return { id: leaveScopeId, label: l10n.t('Show the whole cluster') };
}
