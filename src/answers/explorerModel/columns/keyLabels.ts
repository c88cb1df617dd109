import type { KeyLife } from '../../../cluster/record/tables/keys';
import type { LabelledKey } from '../../../log/listings/keyLabel';
import type { KnownValue } from '../../../log/search/suggestions';
import type { ExactNumber } from '../../../log/text/exactNumber';
import { knownLabels } from '../../labelSearch';
import type { Explored } from '../explored';
import { isLifeOf, lastSeen } from '../../../cluster/names/listedLives';

type Labelled = Pick<Explored, 'events' | 'names'>;

/** The keys that have had a handle, oldest first; with `only`, the one that a label names. */
export function livesOfKey(
  { events }: Pick<Explored, 'events'>,
  handle: ExactNumber,
  only?: LabelledKey,
): readonly KeyLife[] {
  const lives = events.named.livesOf(handle);
  return only === undefined ? lives : lives.filter((life) => isLifeOf(only, life));
}

/** The label of a key as of its last event. */
export function labelOfLife({ names }: Labelled, life: KeyLife): string | undefined {
  return names?.label(life.handle, lastSeen(life));
}

/** The label of a handle; undefined if the HSM has reused the handle for a key with another label. */
export function labelOfHandle(explored: Labelled, handle: ExactNumber): string | undefined {
  if (explored.names === undefined) return undefined;
  const labels = new Set(livesOfKey(explored, handle).map((life) => labelOfLife(explored, life)));
  return labels.size === 1 ? [...labels][0] : undefined;
}

/** The labels that events have, for suggestions and spelling corrections. */
export function labelValues({ events, names }: Labelled): readonly KnownValue[] {
  if (names === undefined) return [];
  const { named, columns, length } = events;
  const isLabelled = named.marksOf(names.whose(() => true).map(({ handle }) => handle));
  const counts = new Map<string | undefined, number>();
  for (let place = 0; place < length; place++) {
    const keys = columns.keys[place] ?? 0;
    if (isLabelled[keys] !== 1) continue;
    const time = events.timeAt(place);
    for (const label of new Set(named.handles(keys).map((key) => names.label(key, time))))
      counts.set(label, (counts.get(label) ?? 0) + 1);
  }
  return knownLabels(names, (label) => counts.get(label) ?? 0).filter(({ count }) => count > 0);
}
