import * as l10n from '@vscode/l10n';
import type { ClusterNames } from '../../cluster/record/names/clusterNames';
import { kmsKeyId, type LabelledKey } from '../../log/event/keyLabel';
import { groupBy } from '../../log/collections/maps';
import {
  needsLabels,
  type Search,
  type SearchFault,
  type Term,
  mapLeaves,
  termOf,
} from '../../log/search/search';
import { hasWildcard, type TypedValue } from '../../log/search/searchTokens';
import { allTimes } from '../../log/search/searchTimes';
import type { KnownValue } from '../../log/search/suggestions';
import { parseTypedNumber, wholeNameTest } from '../../log/search/valueMatching';
import { quoted } from '../../log/text/printable';
import { formatInteger } from '../../log/text/quantities';
import { noteText } from '../input/note';
import { findNearValues } from '../../log/search/corrections';
import type { Listing } from '../../log/listings/listing';

/** The keys with a label, and what the user must know about them. */
export interface FoundLabel {
  readonly keys: readonly LabelledKey[];
  /** Why there is no key, or that there are several. */
  readonly sentence: string | undefined;
}

/** Up to this many handles are named. */
const maxHandles = 5;

/**
 * Looks up the labels of a search's `key:` terms. An unknown label is a fault and matches nothing.
 * @param names undefined if the logs have no listings, or are not those of one cluster
 */
export function withLabels(search: Search, names: ClusterNames | undefined): Search {
  if (!needsLabels(search)) return search;
  const faults: SearchFault[] = [...search.faults];
  const notes: string[] = [];
  const terms = mapLeaves(search.terms, (term): Term => {
    const { wanted, from, to } = term;
    if (wanted.kind !== 'key' || wanted.labels === undefined) return term;
    const labelled = wanted.labels.flatMap((label) => {
      const { keys, sentence } = findLabel(label, names);
      if (sentence === undefined) return keys;
      if (keys.length > 0) notes.push(sentence);
      // `key: not found` may be a client's words.
      else if (term.clientWords === undefined)
        faults.push({ from, to, sentence, isLeftOut: false, isUnknownLabel: true });
      return keys;
    });
    return { ...term, wanted: { ...wanted, labelled } };
  });
  return { ...search, terms, faults, notes };
}

/** Finds the keys with a whole label or the id of a KMS key. Without quotes, `*` is a wildcard. */
export function findLabel(label: TypedValue, names: ClusterNames | undefined): FoundLabel {
  const quotedLabel = quoted(label.text, 64);
  if (!names?.listings.some(({ keys }) => keys.length > 0)) {
    const sentence = l10n.t(
      '{0} is not a key handle, such as 262152. To find a key by its label, add the output of “cloudhsm-cli key list” to the logs of one cluster.',
      quotedLabel,
    );
    return { keys: [], sentence };
  }
  const isWanted = wholeNameTest([label]);
  const keys = hasWildcard(label)
    ? names.filterByLabel((one) => isWanted(one) || isWanted(kmsKeyId(one) ?? one))
    : names.findByLabel(label.text);
  if (keys.length === 0) return { keys, sentence: unknownMessage(label, names) };
  if (keys.length === 1 || hasWildcard(label)) return { keys, sentence: undefined };
  const sentence = l10n.t(
    'The label {0} is not unique. All {1} keys that have it are included: {2}.',
    quotedLabel,
    formatInteger(keys.length),
    formatHandles(keys),
  );
  return { keys, sentence };
}

/** The search for the events of the keys that were found for a label. */
export function labelSearch(label: TypedValue, labelled: readonly LabelledKey[]): Search {
  const wanted = { kind: 'key', numbers: [], labels: [label], labelled } as const;
  return {
    text: '',
    terms: [termOf(wanted)],
    time: allTimes,
    faults: [],
  };
}

function unknownMessage(label: TypedValue, names: ClusterNames): string {
  const fact = l10n.t('No listed key has the label {0}.', quoted(label.text, 64));
  const [near] = hasWildcard(label) ? [] : findNearValues(label.text, knownLabels(names));
  if (near !== undefined)
    return `${fact} ${l10n.t('Did you mean {0}?', quoted(near.known.value, 64))}`;
  const unused = names.notes.find(({ kind }) => kind === 'unmatched');
  const remedy =
    unused === undefined
      ? l10n.t('Use a whole label or the handle, or add a key list that has the key.')
      : noteText(unused);
  return `${fact} ${remedy}`;
}

/**
 * The labels as they are typed in a search: that of a KMS key is its id.
 * @param eventsOf counts the events of the keys that have a label
 */
export function knownLabels(
  names: ClusterNames,
  eventsOf: (label: string) => number = () => 0,
): readonly KnownValue[] {
  const labelled = names.filterByLabel((label) => parseTypedNumber(label) === undefined);
  const byLabel = groupBy(labelled, ({ label }) => label);
  return Array.from(byLabel, ([label, keys]) => ({
    field: 'key',
    value: kmsKeyId(label) ?? label,
    count: eventsOf(label),
    handles: formatHandles(keys),
  }));
}

/** The labels that listings have, whether or not their keys are in the log. */
export function listedLabels(listings: readonly Pick<Listing, 'keys'>[]): readonly KnownValue[] {
  const labels = new Set(
    listings.flatMap(({ keys }) => keys.flatMap(({ facts }) => facts.label ?? [])),
  );
  return Array.from(labels, (label) => ({
    field: 'key',
    value: kmsKeyId(label) ?? label,
    count: 0,
    handles: '',
  }));
}

/** A text that changes whenever a label does, or the time for which it holds. */
export function labelsVersion(names: ClusterNames | undefined): string {
  return JSON.stringify(names?.filterByLabel(() => true) ?? []);
}

function formatHandles(keys: readonly LabelledKey[]): string {
  const handles = keys.slice(0, maxHandles).map(({ handle }) => String(handle));
  return [...handles, ...(keys.length > maxHandles ? ['…'] : [])].join(', ');
}
