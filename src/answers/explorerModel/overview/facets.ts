import * as l10n from '@vscode/l10n';
import { shortHsm } from '../../../log/syntax/hsmId';
import { capitalised, printable } from '../../../log/text/printable';
import { formatTerm } from '../../../log/search/searchTerms';
import type { Facet } from '../viewModel';
import type { CountedValues } from '../columns/valueCounts';
import { formatKeyLabel } from '../../../log/event/keyLabel';
import type { Search } from '../../../log/search/search';
import { hasWildcard } from '../../../log/search/searchTokens';
import { toExactNumber } from '../../../log/text/exactNumber';
import { labelOfHandle } from '../columns/keyLabels';
import type { ExplorerFacts } from '../explorerFacts';
import { findTermState } from '../../../log/search/searchEdits';

/** In display order. */
export const facetFields = ['is', 'by', 'what', 'hsm', 'key'] as const;
export type FacetField = (typeof facetFields)[number];

const maxValues = 5;

const titles: Readonly<Record<FacetField, () => string>> = {
  is: () => l10n.t('Outcome'),
  by: () => l10n.t('Who'),
  what: () => l10n.t('What'),
  hsm: () => l10n.t('HSM'),
  key: () => l10n.t('Key'),
};

/** Lists the values named in the search first, then the most frequent. Undefined if there are none. */
export function buildFacet(
  field: FacetField,
  { values, all }: CountedValues,
  search: Search,
  facts: ExplorerFacts,
): Facet | undefined {
  if (all === 0) return undefined;
  const searched = labelTerms(search);
  // Tokenizing the search for each of a thousand keys would take longer than running it.
  const candidates = values.filter(
    ([value], index) =>
      field !== 'key' || index < maxValues || search.text.includes(value) || searched.has(value),
  );
  const stated = candidates.map(([value, count]) => {
    const term = (field === 'key' ? searched.get(value) : undefined) ?? formatTerm(field, value);
    return { value, count, term, state: findTermState(search.text, term) };
  });
  const chosen = stated.filter(({ state }) => state !== 'none');
  const others = stated.filter(({ state }) => state === 'none');
  if (field === 'is')
    others.sort((one, other) => Number(other.value === 'failed') - Number(one.value === 'failed'));
  return {
    title: titles[field](),
    values: [...chosen, ...others].slice(0, maxValues).map(({ value, count, term, state }) => ({
      label: field === 'key' ? keyText(value, facts) : labelOf(field, value),
      count: facts.format.count(count),
      term: field === 'hsm' ? facts.events.kinds.hsmTerm(value) : term,
      state,
      ...(field === 'is' && value === 'failed' && { isFailed: true }),
    })),
    more: Math.max(0, all - maxValues),
  };
}

/** Formats a key with its handle before its label, because the narrow column cuts off the end. */
function keyText(handle: string, facts: ExplorerFacts): string {
  const label = labelOfHandle(facts, toExactNumber(BigInt(handle)));
  return label === undefined ? handle : `${handle} ${formatKeyLabel(label)}`;
}

/** By handle, the term of a search that names the key by its label alone. */
function labelTerms({ terms }: Search): ReadonlyMap<string, string> {
  return new Map(
    terms.flatMap(({ wanted }) => {
      if (wanted.kind !== 'key') return [];
      const [label, other] = wanted.labels ?? [];
      if (label === undefined || other !== undefined || hasWildcard(label)) return [];
      return (wanted.labelled ?? []).map(
        ({ handle }) => [String(handle), `key:${label.typed}`] as const,
      );
    }),
  );
}

/** Adds further counts to those of a field. */
export function mergeValueCounts(counted: CountedValues, more: CountedValues): CountedValues {
  const sums = new Map(counted.values);
  for (const [value, count] of more.values) sums.set(value, (sums.get(value) ?? 0) + count);
  return {
    values: [...sums].sort(([, one], [, other]) => other - one),
    all: sums.size + counted.all - counted.values.length + more.all - more.values.length,
  };
}

function labelOf(field: FacetField, value: string): string {
  if (field === 'is')
    return { ok: l10n.t('Succeeded'), failed: l10n.t('Failed') }[value] ?? l10n.t('Unknown');
  if (field === 'hsm') return shortHsm(value);
  const label = printable(value, 64);
  return field === 'what' ? capitalised(label) : label;
}
