/** Names the incidents that an earlier audit reported and this one does not. */
import * as l10n from '@vscode/l10n';
import { secondUsecs } from '../../../log/time/units';
import type { AuditContext } from '../activity/auditContext';
import type { NotTested } from '../detect/needs';
import { idFromFinding } from '../incidents/incidentIds';
import { formatSome } from '../../phrases';
import { incidentIdUsecs, type RuleId } from '../rules/rule';
import { distinct } from '../../series';
import type { Incident } from './incident';

interface Audit {
  readonly incidents: readonly Incident[];
  readonly context: AuditContext;
  readonly notTested: readonly NotTested[];
}

/** @param ids of earlier incidents; those that this audit still has, or that are outside its period, are skipped */
export function noteFormerIncidents(
  { incidents, context, notTested }: Audit,
  ids: readonly string[],
): readonly string[] {
  const { facts } = context;
  const { fromUsecs, isPart } = facts;
  const own = new Set(incidents.flatMap(({ id, formerIds }) => [id, ...formerIds]));
  const isInTime = (time: number): boolean =>
    time + secondUsecs > Math.max(fromUsecs, facts.firstUsecs) && time <= facts.endUsecs;
  // An observation counts as resolved only if its rule was tested in this audit.
  const isTested = (id: string): boolean => {
    const rule = context.rule(id.replace(/-[\da-f]{8}$/, '') as RuleId);
    return rule !== undefined && notTested.every((one) => one.rule.id !== rule.id);
  };
  const absent = distinct(ids).filter(
    (id) => !own.has(id) && (isInTime(incidentIdUsecs(id)) || isTested(id)),
  );
  if (isPart || absent.length === 0) return [];
  const names = new Set(incidents.flatMap((incident) => incident.record.possibleIds()));
  for (const { plain } of incidents.flatMap(({ findings }) => findings))
    for (const former of plain.formerFindings?.flat() ?? [])
      names.add(idFromFinding(former, context));
  const gone = absent.filter((id) => !names.has(id));
  if (gone.length === 0) return [];
  return [l10n.t('Reported earlier, and no longer an incident: {0}.', formatSome(gone, String))];
}
