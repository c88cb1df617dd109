import { explainHiddenNames } from '../../../log/table/hiddenNames';
import type { RecordFacts } from '../activity/recordFacts';
import type { Incident } from './incident';

/** Explains hidden names, if one was refused in the audited period or is part of an incident, which may begin earlier. */
export function noteHiddenNames(
  incidents: readonly Incident[],
  facts: RecordFacts,
): readonly string[] {
  const { hiddenNames } = facts.record;
  if (hiddenNames.isEmpty) return [];
  const refused = [...facts.refusedLogins.byUser].flatMap(([name, refusals]) =>
    refusals.some(({ timeUsecs }) => facts.isInPeriod(timeUsecs)) ? name : [],
  );
  const names = refused.concat(incidents.flatMap(({ users }) => users));
  return names.some((name) => hiddenNames.hides(name)) ? [explainHiddenNames()] : [];
}
