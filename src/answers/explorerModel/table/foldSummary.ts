import type { ReplayCommand } from '../../../log/reference/opcode';
import { isWrappingStep } from '../../../cluster/record/commands';
import type { EventColumns } from '../columns/eventColumns';
import type { EventKind } from '../columns/eventKinds';
import type { InclusiveUsecsRange } from '../../../log/time/units';

/** A line of mixed routine work counts its repetitions by the first of these groups that it contains. */
const countedCommands: readonly (readonly ReplayCommand[])[] = [
  ['login'],
  ['generate-key', 'import-key'],
  ['destroy-key'],
  ['logout'],
  ['finalize'],
];

/** A summary of a line's events. An end of its range is NaN if that event has no time. */
export interface FoldSummary extends InclusiveUsecsRange {
  /** The position of the event that represents the line. */
  readonly representative: number;
  /** Its kind. A sender that only a copy shows counts as inferred, even if the copy prints it. */
  readonly kind: EventKind;
  /** The commands in that event's action. */
  readonly commands: ReadonlySet<ReplayCommand>;
  /** The number of events. */
  readonly count: number;
  readonly actions: number;
  /** The number of repetitions, and the positions of the events counted. A login and its logout count once. */
  readonly rounds: number;
  readonly counted: Uint32Array;
  readonly hsms: readonly string[];
  /** The kinds of all its events, in order of first occurrence. */
  readonly kinds: readonly EventKind[];
  /** All commands in the line, if its actions differ. */
  readonly mixed: ReadonlySet<ReplayCommand> | undefined;
}

/**
 * Summarizes the range [from, to) of `positions`.
 * @param side which action represents the line
 */
export function summariseFold(
  { events, positions: whole }: { readonly events: EventColumns; readonly positions: Uint32Array },
  from: number,
  to: number,
  side: 'first' | 'last',
): FoldSummary {
  const positions = whole.subarray(from, to);
  const numbers: number[] = [];
  const actions = countActions(events, positions, numbers);
  const all = numbers.flatMap((number) => events.kinds.all[number] ?? []);
  const start = side === 'first' ? 0 : edgeOfAction(events, positions, positions.length - 1, -1);
  const end = edgeOfAction(events, positions, start, 1) + 1;
  const lead = findLead(events, positions, start, end);
  const representative = preferNamingCopy(events, positions, lead, end);
  const isMixed =
    all.some(({ foldClass }) => foldClass !== all[0]?.foldClass) &&
    haveMixedActions(events, positions);
  const commandAt = (position: number): ReplayCommand =>
    events.kindAt(position)?.command ?? 'other';
  const commands = new Set(Array.from(positions.subarray(start, end), commandAt));
  // A client also connects to HSMs that it never uses.
  const hsms = all.filter(({ command }) => command !== 'connect').map(({ hsm }) => hsm);
  const kind = events.kindAt(representative);
  if (kind === undefined) throw new RangeError(`no event ${from}`);
  const mixed = isMixed ? new Set(all.map(({ command }) => command)) : undefined;
  const leading = countedCommands.find((some) => some.some((command) => mixed?.has(command)));
  const counted = leading ? filterByCommand(events, positions, leading) : positions;
  return {
    representative,
    kind: representative === positions[lead] ? kind : { ...kind, isInferred: true },
    commands,
    count: to - from,
    actions,
    rounds: leading ? countActions(events, counted, []) : actions,
    counted,
    // The HSM that executed the command comes first.
    hsms: [...new Set([kind.hsm, ...hsms])],
    kinds: all,
    mixed,
    from: events.usecsAt(whole[from] ?? 0),
    to: events.usecsAt(whole[to - 1] ?? 0),
  };
}

/**
 * Counts the actions among events. A line can hold millions, so this loop does as little as possible.
 * @param numbers receives their kinds, in order of first occurrence
 */
function countActions(
  { columns, kinds }: EventColumns,
  positions: Uint32Array,
  numbers: number[],
): number {
  const { rootDistance, kinds: kindOf } = columns;
  const seen = new Uint8Array(kinds.all.length);
  let actions = 0;
  for (let index = 0, last = -1; index < positions.length; index++) {
    const position = positions[index] ?? 0;
    const kind = kindOf[position] ?? 0;
    if (seen[kind] === 0) {
      seen[kind] = 1;
      numbers.push(kind);
    }
    const root = position - (rootDistance[position] ?? 0);
    if (root !== last) actions++;
    last = root;
  }
  return actions;
}

function filterByCommand(
  { columns, kinds }: EventColumns,
  positions: Uint32Array,
  commands: readonly ReplayCommand[],
): Uint32Array {
  const isWanted = kinds.all.map(({ command }) => commands.includes(command));
  const found = new Uint32Array(positions.length);
  let length = 0;
  for (const position of positions)
    if (isWanted[columns.kinds[position] ?? 0]) found[length++] = position;
  return found.subarray(0, length);
}

/** The index of the first (-1) or last (1) event of the action at `index`. */
function edgeOfAction(
  { columns: { rootDistance } }: EventColumns,
  positions: Uint32Array,
  index: number,
  step: -1 | 1,
): number {
  const own = positions[index] ?? 0;
  const root = own - (rootDistance[own] ?? 0);
  let next = index + step;
  for (; next >= 0 && next < positions.length; next += step) {
    const position = positions[next] ?? 0;
    if (position - (rootDistance[position] ?? 0) !== root) break;
  }
  return next - step;
}

/** Whether an event only prepares its action, as a connection does a login, and a wrapping step an import. */
export function isPrelude({ command, facts }: EventKind): boolean {
  return command === 'connect' || isWrappingStep(facts.opcode ?? '');
}

/**
 * The index of the event that leads an action: the first that is neither a prelude nor the arrival of
 * a key, which a slow clock can put before the key's creation.
 */
function findLead(
  events: EventColumns,
  positions: Uint32Array,
  start: number,
  end: number,
): number {
  for (let index = start; index < end - 1; index++) {
    const kind = events.kindAt(positions[index] ?? 0);
    if (kind === undefined || (!isPrelude(kind) && kind.command !== 'insert-key')) return index;
  }
  return end - 1;
}

/**
 * Returns the position of the event that stands for an action. That is normally the event at index `lead`. If that
 * event has no sender, and another HSM's copy of it before index `end` shows one, the copy is chosen instead.
 */
export function preferNamingCopy(
  events: EventColumns,
  positions: Uint32Array,
  lead: number,
  end: number,
): number {
  const own = positions[lead] ?? 0;
  if (events.namingCopies.size === 0 || events.kindAt(own)?.who !== undefined) return own;
  const copy = events.namingCopies.get(events.refAt(own));
  if (copy === undefined) return own;
  return positions.subarray(lead, end).find((position) => events.refAt(position) === copy) ?? own;
}

/** Whether any two of the actions differ. */
function haveMixedActions(events: EventColumns, positions: Uint32Array): boolean {
  let first: number | undefined;
  for (let start = 0; start < positions.length;) {
    const end = edgeOfAction(events, positions, start, 1) + 1;
    const lead = findLead(events, positions, start, end);
    const alike = events.kindAt(preferNamingCopy(events, positions, lead, end))?.foldClass;
    if (alike !== (first ??= alike)) return true;
    start = end;
  }
  return false;
}
