import * as l10n from '@vscode/l10n';
import { parseSearch } from '../../log/search/parseSearch';
import { narrowSearch, type Search } from '../../log/search/search';
import { appendTerms, applyEdits } from '../../log/search/searchEdits';
import { formatAnyOfTerm } from '../../log/search/searchText';
import { clockOfNow } from '../../log/search/searchTimes';
import type { EventKinds } from './columns/eventKinds';
import type { PageAction } from './viewModel';
import { parseSyntax, type TermNode } from '../../log/search/searchSyntax';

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
    const term = findStreamTerms(text).at(-1);
    return term && new StreamScope(term.values.map((value) => value.text));
  }

  /** Tests whether an HSM logs to these streams. One stream may mix several HSMs, whose names are then guessed. */
  createHsmTest(kinds: EventKinds): (hsm: string) => boolean {
    return kinds.hsmTest(findStreamTerms(this.term).flatMap(({ values }) => values));
  }

  /** Writes the scope into a search that leaves the tab: for an export, a link or a saved search. */
  addTo(text: string): string {
    return appendTerms(text, this.term);
  }

  /** Undoes `addTo`. A search for other streams, or for only some of these, stays as it is. */
  removeFrom(text: string): string {
    const own = findStreamTerms(text).findLast(
      ({ values }) =>
        values.length === this.streams.length &&
        values.every((value) => this.streams.includes(value.text)),
    );
    return own === undefined ? text : applyEdits(text, [{ from: own.from, to: own.to, text: '' }]);
  }
}

/** The search that a tab runs for a typed one. */
export function limitToScope(typed: Search, scope: StreamScope | undefined): Search {
  return scope === undefined ? typed : narrowSearch(typed, scope.search);
}

/** The terms that limit a whole search to streams with exactly these names. */
function findStreamTerms(text: string): readonly TermNode[] {
  return (parseSyntax(text) ?? [])
    .filter((node) => node.kind === 'term')
    .filter(({ field, isNot }) => field === 'hsm' && !isNot)
    .filter(({ values }) => values.length > 0 && values.every(({ isQuoted }) => isQuoted));
}

/** The action that shows the same search in the tab of the cluster. */
export function leaveScopeAction(): PageAction {
  return { kind: 'leaveScope', label: l10n.t('Show the whole cluster') };
}
