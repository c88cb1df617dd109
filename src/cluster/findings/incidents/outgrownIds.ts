/** Recognises the ids that an incident had before it gained calls. They lead to it, but never close it. */
import * as l10n from '@vscode/l10n';
import { pluralise } from '../../../log/text/quantities';
import { secondUsecs } from '../../../log/time/units';
import type { Finding } from '../detect/finding';
import type { Review } from '../rules/rule';

/** An incident that a review or a baseline names. */
export interface EarlierIncident {
  readonly id: string;
  /** A time at which it happened, Unix µs; NaN if that is unknown. */
  readonly timeUsecs: number;
}

export function incidentOfReview({ incident, through = NaN }: Review): EarlierIncident {
  return { id: incident, timeUsecs: through - secondUsecs };
}

/** Whether a finding has the calls of an earlier incident, and further ones. */
export function hasOutgrown({ growth }: Finding, { id, timeUsecs }: EarlierIncident): boolean {
  return growth?.findAdded(id, timeUsecs) !== undefined;
}

/** Describes the calls of a finding that none of the incidents had which it has outgrown. Empty if there is no such incident. */
export function describeAddedCalls(
  finding: Finding,
  earlier: readonly EarlierIncident[],
): readonly string[] {
  const { growth } = finding;
  if (growth === undefined) return [];
  const gains = earlier.flatMap(({ id, timeUsecs }) => {
    const added = growth.findAdded(id, timeUsecs);
    return added === undefined ? [] : [new Set(added)];
  });
  if (gains.length === 0) return [];
  const rows = [...gains.reduce((common, added) => common.intersection(added))];
  if (rows.length === 0) return [l10n.t('its calls were separate incidents before')];
  const count = pluralise(rows.length, '1 more call', '{0} more calls');
  return [l10n.t('{0} ({1})', count, finding.describe(rows).headline)];
}
