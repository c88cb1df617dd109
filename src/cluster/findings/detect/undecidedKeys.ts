/** Says for which keys the log and the lists cannot decide a rule on `listCurrentKeys`. */
import * as l10n from '@vscode/l10n';
import type { Steps } from '../../../log/collections/slices';
import type { ComparedListing } from '../../record/names/comparedListings';
import { inventoryAtEnd, type ClusterInventory } from '../activity/inventory/inventory';
import { keyListCommand } from '../../record/names/listingNotes';
import { formatKeys } from '../activity/keyWording';
import { findGaplessSince } from '../activity/completeness';
import type { RecordFacts } from '../activity/recordFacts';
import { listCurrentKeys, type CurrentKeyRow } from '../activity/tables/currentKeyTable';
import { joinSentences } from '../../phrases';
import type { Rule } from '../rules/rule';
import {
  compileMayMatch,
  compileWhere,
  compileCondition,
  type FactValue,
  type Where,
} from '../rules/values';
import { visitInSteps } from '../../series';
import type { NotTested } from './needs';

export function* explainUndecidedKeys(
  { where, raise }: Rule,
  facts: RecordFacts,
): Steps<Pick<NotTested, 'cause' | 'reason'> | undefined> {
  const [openIn, openInRaise] = [
    compileUndecidedTest(where),
    compileUndecidedTest(raise?.where ?? {}),
  ];
  const isMet = compileWhere(where);
  const keys: CurrentKeyRow[] = [];
  const open = new Set<string>();
  yield* visitInSteps(
    yield* listCurrentKeys(facts),
    (key) => {
      const own = isMet(key) ? openInRaise(key) : openIn(key);
      if (own.length > 0) keys.push(key);
      for (const column of own) open.add(column);
    },
    256,
  );
  const { listings } = facts.record.names;
  const lists = listings.filter((one) => one.isApplied && one.keys.length > 0);
  const unseen = { least: 0, most: maxUnseenAge(facts) };
  const mayLackKeys =
    unseen.most >= 0 &&
    (where.age === undefined || compileMayMatch(where.age)(unseen)) &&
    !hasAllLists(lists, yield* inventoryAtEnd(facts), where, facts);
  const lacksList = [...open].some(needsKeyList);
  const reason = joinSentences(
    keys.length > 0 &&
      l10n.t('It cannot be decided for {0}.', formatKeys(keys.map(({ mention }) => mention))),
    open.has('age') &&
      l10n.t('Without its creation in the log, only the least age of a key is known.'),
    open.has('lastExport') && l10n.t('Events that are not in the log may include an export.'),
    mayLackKeys && l10n.t('The cluster may have keys that no event in the log names.'),
    (lacksList || mayLackKeys) &&
      l10n.t('It needs the output of “{0}” from each crypto user.', keyListCommand()),
  );
  if (reason === '') return undefined;
  const needsList = lacksList || (mayLackKeys && Object.keys(where).some(needsKeyList));
  return { cause: needsList && lists.length === 0 ? 'input' : 'log', reason };
}

/** Whether a column needs a key list, at least for a key whose creation is not in the log. */
function needsKeyList(column: string): boolean {
  return !['key', 'age', 'lastExport'].includes(column);
}

/** Whether each crypto user that a rule is about has a whole list that is not older than the log. */
function hasAllLists(
  listings: readonly ComparedListing[],
  { users }: ClusterInventory,
  { owner = '*' }: Where,
  { firstUsecs }: RecordFacts,
): boolean {
  const lists = listings.flatMap(({ time, lists: own }) => (time.at >= firstUsecs ? own : []));
  const listed = new Set(lists.flatMap(({ isWhole, owners }) => (isWhole ? owners : [])));
  const isWanted = compileCondition(owner);
  return (
    listed.size > 0 &&
    users.every(({ name, role }) => role !== 'crypto user' || listed.has(name) || !isWanted(name))
  );
}

/** How old a key can be that no event names, in µs; negative if there can be none. */
function maxUnseenAge(facts: RecordFacts): number {
  const { record, endUsecs } = facts;
  if (!record.isFromStart || findGaplessSince(facts, endUsecs) === Infinity) return Infinity;
  const unseen = [...facts.gapsBetween(-Infinity, endUsecs), ...record.blind.holes.ranges];
  return unseen.reduce((most, { from }) => Math.max(most, endUsecs - from), -1);
}

/**
 * Returns a function that lists the conditions that cannot be decided for a row. The list is empty if
 * the row certainly fails one.
 */
function compileUndecidedTest(
  where: Where,
): (row: { value(column: string): FactValue }) => readonly string[] {
  const tests = Object.entries(where).map(([column, condition]) => ({
    column,
    isMet: compileWhere({ [column]: condition }),
    mayBeMet: compileMayMatch(condition),
  }));
  return (row) =>
    tests.every(({ column, mayBeMet }) => mayBeMet(row.value(column)))
      ? tests.filter(({ isMet }) => !isMet(row)).map(({ column }) => column)
      : [];
}
