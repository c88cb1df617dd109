import type { KeyEntry } from '../../../cluster/record/tables/keys';
import type { LabelledKey } from '../../../log/event/keyLabel';
import type { KnownValue } from '../../../log/search/suggestions';
import type { ExactNumber } from '../../../log/text/exactNumber';
import { knownLabels } from '../../logSet/labelSearch';
import type { ExplorerFacts } from '../explorerFacts';
import { isLabelledEntry, lastSeenUsecs } from '../../../cluster/record/names/listedKeys';

type Labelled = Pick<ExplorerFacts, 'events' | 'names'>;

/** The keys that have had a handle, oldest first; with `only`, the one that a label names. */
export function keysWithHandle(
  { events }: Pick<ExplorerFacts, 'events'>,
  handle: ExactNumber,
  only?: LabelledKey,
): readonly KeyEntry[] {
  const keys = events.keyHandles.entriesOf(handle);
  return only === undefined ? keys : keys.filter((key) => isLabelledEntry(only, key));
}

/** The label of a key as of its last event. */
export function lastLabelOf({ names }: Labelled, key: KeyEntry): string | undefined {
  return names?.label(key.handle, lastSeenUsecs(key));
}

/** The label of a handle; undefined if the HSM has reused the handle for a key with another label. */
export function labelOfHandle(explored: Labelled, handle: ExactNumber): string | undefined {
  if (explored.names === undefined) return undefined;
  const labels = new Set(keysWithHandle(explored, handle).map((key) => lastLabelOf(explored, key)));
  return labels.size === 1 ? [...labels][0] : undefined;
}

/** The labels that events have, for suggestions and spelling corrections. */
export function countLabels({ events, names }: Labelled): readonly KnownValue[] {
  if (names === undefined) return [];
  const { keyHandles, columns, length } = events;
  const isLabelled = keyHandles.match(names.filterByLabel(() => true).map(({ handle }) => handle));
  const counts = new Map<string | undefined, number>();
  for (let position = 0; position < length; position++) {
    const keys = columns.keys[position] ?? 0;
    if (isLabelled[keys] !== 1) continue;
    const time = events.usecsAt(position);
    for (const label of new Set(keyHandles.handles(keys).map((key) => names.label(key, time))))
      counts.set(label, (counts.get(label) ?? 0) + 1);
  }
  return knownLabels(names, (label) => counts.get(label) ?? 0).filter(({ count }) => count > 0);
}
