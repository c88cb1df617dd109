import type { Command } from '../audit/record/commands';
import type { EventColumns } from './eventColumns';
import type { EventKind } from './eventKinds';

/** What the events of a line have in common, and in what they differ. */
export interface LineEvents {
  /** The place of the event that speaks for the line, and its kind. */
  readonly face: number;
  readonly kind: EventKind;
  /** The commands of its action: a copy on another HSM has the same one. */
  readonly commands: ReadonlySet<Command>;
  /** How many events there are, and how many actions. */
  readonly count: number;
  readonly actions: number;
  readonly hsms: readonly string[];
  /** Of several actions that are not equal, all their commands. */
  readonly mixed: ReadonlySet<Command> | undefined;
  /** The first and the last event, Unix µs. */
  readonly from: number;
  readonly to: number;
}

/**
 * Looks at the events from one index up to another among those that are shown.
 *
 * @param speaker which of several actions speaks for the line
 */
export function lineEvents(
  { events, shown }: { readonly events: EventColumns; readonly shown: Uint32Array },
  from: number,
  to: number,
  speaker: 'first' | 'last',
): LineEvents {
  const { columns, kinds } = events;
  const { behind, times } = columns;
  // A line may stand for millions of events: the loop only notes their kinds.
  const seen = new Uint8Array(kinds.all.length);
  const all: EventKind[] = [];
  let [actions, root, face, faceKind, firstKind] = [0, -1, shown[from] ?? 0, 0, 0];
  /** The events of the action that speaks. */
  let [start, end] = [from, from];
  let isMixed = false;
  /** A connection is there for the login that comes on it. */
  let awaitsLogin = false;
  for (let index = from; index < to; index++) {
    const place = shown[index] ?? 0;
    const number = columns.kinds[place] ?? 0;
    const kind = kinds.all[number];
    if (kind === undefined) continue;
    if (seen[number] === 0) all.push(kind);
    seen[number] = 1;
    const own = place - (behind[place] ?? 0);
    const isNew = own !== root;
    if (isNew) {
      isMixed ||= faceKind !== firstKind;
      actions++;
      root = own;
    }
    const speaks = speaker === 'last' || actions === 1;
    if (isNew && speaks) start = index;
    if (speaks) end = index + 1;
    if (isNew || awaitsLogin) {
      faceKind = kind.alike;
      if (actions === 1) firstKind = faceKind;
      if (speaks) face = place;
      awaitsLogin = kind.command === 'connect';
    }
  }
  const commandAt = (place: number): Command =>
    kinds.all[columns.kinds[place] ?? 0]?.command ?? 'other';
  const commands = new Set(Array.from(shown.subarray(start, end), commandAt));
  // A client connects to HSMs on which nothing comes of it.
  const hsms = all.filter(({ command }) => command !== 'connect').map(({ hsm }) => hsm);
  const kind = kinds.all[columns.kinds[face] ?? 0];
  if (kind === undefined) throw new RangeError(`no event ${from}`);
  return {
    face,
    kind,
    commands,
    count: to - from,
    actions,
    // The one that executed the command first.
    hsms: [...new Set([kind.hsm, ...hsms])],
    mixed:
      isMixed || faceKind !== firstKind ? new Set(all.map(({ command }) => command)) : undefined,
    from: times[shown[from] ?? 0] ?? NaN,
    to: times[shown[to - 1] ?? 0] ?? NaN,
  };
}
