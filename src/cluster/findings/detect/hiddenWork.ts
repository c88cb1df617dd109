/** Events that may be forged could make a theft look routine. So the detectors also run without them. */
import * as l10n from '@vscode/l10n';
import type { UnprovedEvents } from '../activity/recordFacts';
import { isSerious, rankOf } from '../rules/rule';
import { type Departure, type Finding, listReasons } from './finding';

/** The findings that earlier work of the same kind can explain away. */
const unusualWork = new Set<Departure | undefined>(['new', 'more', 'off-hours', 'back']);

/**
 * The serious findings that are absent or milder with the unproved events.
 * @param found with those events
 * @param proved without them
 */
export function selectHiddenWork(
  found: readonly Finding[],
  proved: readonly Finding[],
  unproved: UnprovedEvents,
): readonly Finding[] {
  const ranks = new Map<string, number>();
  for (const finding of found)
    for (const act of identifyActs(finding))
      ranks.set(act, Math.max(rankOf(finding.level), ranks.get(act) ?? -1));
  const isReported = (finding: Finding): boolean =>
    identifyActs(finding).every((act) => (ranks.get(act) ?? -1) >= rankOf(finding.level));
  // Some detectors read the record, and so see the unproved events in both runs.
  const hasProvedEvent = ({ rows }: Finding): boolean =>
    rows.some(({ events }) => events.some((event) => !unproved.events.has(event)));
  const caveat = l10n.t(
    'That does not count cached events which CloudWatch has lost, and which the checkpoint cannot confirm.',
  );
  return proved
    .filter((one) => isSerious(one.level) && unusualWork.has(one.question))
    .filter((one) => hasProvedEvent(one) && !isReported(one))
    .map((one) => ({ ...one, why: (rows) => [...listReasons(one, rows), caveat] }));
}

function identifyActs({ rule, rows }: Finding): readonly string[] {
  return rows.map(({ event, timeUsecs }) => `${rule.id} ${event} ${timeUsecs}`);
}
