import * as l10n from '@vscode/l10n';
import { partitionPoint } from '../../../log/ordering/binarySearch';
import type { Steps } from '../../../log/slices';
import { formatInteger } from '../../../log/text/quantities';
import { formatUtc } from '../../../log/time/moments';
import type { KeyLife } from '../../record/tables/keys';
import type { Baseline } from '../baseline';
import { formatKeys } from '../keyWords';
import { formatLength } from '../names';
import type { Level } from '../rule';
import { addTo, day, dayOf, daysOf, hour, startOf, visitInSteps, type Timed } from '../series';
import type { ActionRow } from '../tables/actionTable';

/** Finds the commands of a routine that break with how it always goes. */

export interface Departure {
  readonly rows: readonly ActionRow[];
  readonly why: string;
  /** Lower than the level of the activity's rule. */
  readonly atMost?: Level;
}

/** HSMs reuse handles, so a key is known by its creation where the log has it. */
export function identityOf(key: KeyLife | undefined): number | string | undefined {
  return key && (key.made?.event ?? String(key.handle));
}

/** A routine with more days of novelty than this has no pattern, unless they are few among many. */
const maxNovelDays = 2;
const usualDaysPerNovelDay = 4;
/** A value that is used on this many days has become part of the routine. */
const adoptionDays = 3;

interface Novelty extends Pick<Departure, 'rows' | 'atMost'> {
  /** The first command of each value that was used before. */
  readonly usual: readonly ActionRow[];
  readonly earlier: number;
}

/**
 * The first use of each value that a routine did not begin with. Where new values are normal, as
 * with a key for each tenant, there is none.
 * @param needsRepeat whether the routine must have kept to its values on at least one day
 */
function* novelties(
  rows: readonly ActionRow[],
  valueOf: (row: ActionRow) => unknown,
  needsRepeat: boolean,
  baseline: Baseline,
): Steps<readonly Novelty[]> {
  const uses = new Map<unknown, ActionRow[]>();
  yield* visitInSteps(rows, (row) => addTo(uses, valueOf(row), row), 256);
  uses.delete(undefined);
  const began = startOf(rows);
  const isOriginal = (own: readonly ActionRow[]): boolean =>
    startOf(own) - began < baseline.thresholds.learningPeriod && baseline.isRoutine(own);
  const isFirstDay = (own: readonly ActionRow[]): boolean => startOf(own) - began < day / 2;
  const groups = [...uses.values()];
  const novel = groups.filter((own) => !isFirstDay(own) && !isOriginal(own));
  const isAdopted = (own: readonly ActionRow[]): boolean => daysOf(own) >= adoptionDays;
  const novelDays = new Set(novel.map((own) => dayOf(startOf(own)))).size;
  const usualDays = daysOf(rows) - 1 - novelDays;
  const isSteady = novelDays <= maxNovelDays || novelDays * usualDaysPerNovelDay <= usualDays;
  if (!isSteady || (needsRepeat && usualDays < 1)) return [];
  const adopted = new Set<ActionRow | undefined>(novel.filter(isAdopted).map(([first]) => first));
  const firstUses = novel.flatMap(
    (own) => baseline.occasionsOf(own)[0]?.filter(({ time }) => time - startOf(own) < day) ?? [],
  );
  const known = groups.flatMap((own) => own.slice(0, 1));
  let rotations = 0;
  return baseline.occasionsOf(firstUses.sort((one, other) => one.time - other.time)).map((own) => {
    // Once a routine has moved on to a new value, doing so again is a rotation.
    const isRotation = own.some((row) => adopted.has(row)) && rotations++ > 0;
    const isBefore = ({ time }: Timed): boolean => time < startOf(own);
    const earlier = partitionPoint(rows.length, (at) => isBefore(rows[at] as Timed));
    return {
      rows: own,
      usual: known.filter(isBefore),
      earlier,
      ...(isRotation && { atMost: 'low' }),
    };
  });
}

/** How long after an export its wrapping key may be logged, in µs. */
const wrapDelay = 2e6;

/** Exports under a wrapping key that the routine has not used before. */
export function* newWrappingKeys(
  rows: readonly ActionRow[],
  baseline: Baseline,
): Steps<readonly Departure[]> {
  const { facts } = baseline;
  const valueOf = ({ wrappingKey, time, event }: ActionRow): unknown => {
    if (wrappingKey !== undefined)
      return identityOf(facts.record.keys.withHandleAt(wrappingKey, time));
    // Not every mechanism logs its key, so a missing one is a change unless it may have been lost.
    const table = facts.record.tableOf(event);
    const isAtEdge = [0, table.length - 1].some(
      (row) => Math.abs(table.time(row) - time) <= wrapDelay,
    );
    return isAtEdge || facts.gapsBetween(time, time + wrapDelay).length > 0 ? undefined : 'none';
  };
  return (yield* novelties(rows, valueOf, false, baseline)).map(({ usual, earlier, ...found }) => {
    const keys = usual.flatMap(({ labelledWrappingKey }) => labelledWrappingKey ?? []);
    const why =
      keys.length === 0
        ? l10n.t(
            'The log names no wrapping key for the earlier exports, {0} in all.',
            formatInteger(earlier),
          )
        : l10n.t(
            'The earlier exports, {0} in all, were wrapped with {1}. This one was not.',
            formatInteger(earlier),
            formatKeys(keys),
          );
    return { ...found, why };
  });
}

/** Commands on another key than the few that the routine always works on. */
export function* otherKeys(
  rows: readonly ActionRow[],
  baseline: Baseline,
): Steps<readonly Departure[]> {
  const found = yield* novelties(rows, ({ key }) => identityOf(key), true, baseline);
  const added = found.length === 0 ? new Set() : yield* additions(rows, baseline);
  return found.map(({ usual, earlier, ...own }) => {
    if (own.rows.every((row) => added.has(row)))
      return {
        ...own,
        atMost: 'low',
        why: l10n.t('The routine has taken in keys that were created since its last run.'),
      };
    const why = l10n.t(
      'The earlier commands of this routine, {0} in all, were only on {1}.',
      formatInteger(earlier),
      formatKeys(usual.flatMap(({ labelledKeys }) => labelledKeys)),
    );
    return { ...own, why };
  });
}

/**
 * The commands with which a full run of a routine takes in keys that were created since the last
 * one, as an escrow of all master keys does. A key that an earlier run passed over is no addition.
 */
function* additions(rows: readonly ActionRow[], baseline: Baseline): Steps<ReadonlySet<ActionRow>> {
  const added = new Set<ActionRow>();
  let [usual, lastRun] = [new Set<unknown>(), NaN];
  const visit = (run: readonly ActionRow[]): void => {
    const keys = new Set(run.map(({ key }) => identityOf(key)));
    if (2 * [...keys].filter((key) => usual.has(key)).length < usual.size) return;
    const latest = startOf(run) - baseline.thresholds.occasionPause;
    for (const row of run) {
      const made = row.key?.made?.time ?? NaN;
      if (made > lastRun && made < latest) added.add(row);
    }
    [usual, lastRun] = [keys, startOf(run)];
  };
  yield* visitInSteps(baseline.occasionsOf(rows), visit, 64);
  return added;
}

/** How many keys of known age it takes to show that a routine works on young ones. */
const minAges = 10;

/** Commands on a key that is far older than any that the routine worked on before. */
export function* olderKeys(
  rows: readonly ActionRow[],
  baseline: Baseline,
): Steps<readonly Departure[]> {
  const odd: ActionRow[] = [];
  const usual = new Map<
    ActionRow | undefined,
    { readonly oldest: number; readonly keys: number }
  >();
  const seen = new Set<unknown>();
  let [oldest, keys, days, today] = [0, 0, 0, NaN];
  yield* visitInSteps(rows, (row) => {
    const { keyAge = 0, key } = row;
    const isKnown = keys >= minAges && days >= baseline.thresholds.routineDays;
    // A key that the routine has worked on before is simply growing older.
    const isNew = !seen.has(identityOf(key));
    if (isKnown && isNew && keyAge > Math.max(day, baseline.thresholds.keyAgeFactor * oldest)) {
      odd.push(row);
      usual.set(row, { oldest, keys });
      return;
    }
    oldest = Math.max(oldest, keyAge);
    seen.add(identityOf(key));
    if (isNew && key?.made !== undefined) keys++;
    if (dayOf(row.time) !== today) [days, today] = [days + 1, dayOf(row.time)];
  });
  const occasions = baseline.occasionsOf(odd);
  const isUsual = baseline.isRoutine(odd);
  return (isUsual ? occasions.slice(0, 1) : occasions).map((own) => ({
    rows: own,
    why: l10n.t(
      'The key was at least {0} old. None of the {1} earlier keys in this routine was older than {2}.',
      formatLength(own[0]?.keyAge ?? 0),
      formatInteger(usual.get(own[0])?.keys ?? 0),
      formatLength(usual.get(own[0])?.oldest ?? 0),
    ),
    ...(isUsual && { atMost: baseline.isEarly(startOf(own)) ? 'low' : 'medium' }),
  }));
}

/** How many days it takes to show at which hours something happens. */
const minHourDays = 20;

/**
 * What happened hours away from any time of day at which it had happened before. If that went on to
 * happen on other days as well, only its first occasion is a change.
 */
export function* oddHours<Item extends Timed>(
  items: readonly Item[],
  baseline: Baseline,
): Steps<
  { readonly rows: readonly Item[]; readonly why: string; readonly atMost: Level } | undefined
> {
  const reach = Math.ceil(baseline.thresholds.unusualHours / hour);
  const isNear = new Uint8Array(24);
  const odd: Item[] = [];
  let [days, today, daysBefore] = [0, NaN, 0];
  yield* visitInSteps(items, (item) => {
    // People set up a cluster by hand, at hours that say nothing about its later work.
    if (baseline.isSetUp([item])) return;
    const own = Math.floor((item.time - dayOf(item.time) * day) / hour);
    if (days >= minHourDays && isNear[own] === 0) {
      if (odd.push(item) === 1) daysBefore = days;
      return;
    }
    if (dayOf(item.time) !== today) [days, today] = [days + 1, dayOf(item.time)];
    if (reach >= 12) isNear.fill(1);
    else for (let near = own - reach; near <= own + reach; near++) isNear[(near + 24) % 24] = 1;
  });
  const [rows] = baseline.occasionsOf(odd);
  if (rows === undefined) return undefined;
  const why = l10n.t(
    'On {1} earlier days, this never happened within {2} of {0} UTC.',
    formatUtc(startOf(rows)).slice(11, 16),
    daysBefore,
    formatLength(reach * hour),
  );
  return { rows, why, atMost: daysOf(odd) === 1 ? 'medium' : 'low' };
}
