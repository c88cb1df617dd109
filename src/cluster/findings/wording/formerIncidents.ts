/** Names the incidents that an earlier audit reported and this one does not. */
import * as l10n from '@vscode/l10n';
import { secondUsecs } from '../../../log/time/units';
import type { AuditContext } from '../activity/auditContext';
import { callRules } from '../detect/calls/callRules';
import type { NotTested } from '../detect/needs';
import { idFromFinding } from '../incidents/incidentIds';
import type { EarlierIncident } from '../incidents/outgrownIds';
import { formatSome } from '../../phrases';
import { incidentIdUsecs, ruleOfIncidentId, type RuleId } from '../rules/rule';
import { distinct } from '../../series';
import type { Incident } from './incident';

interface Audit {
  readonly incidents: readonly Incident[];
  readonly context: AuditContext;
  readonly notTested: readonly NotTested[];
}

const rulesOnCalls: ReadonlySet<RuleId> = new Set([
  ...callRules,
  'log-deleted',
  'retention-changed',
  'protection-turned-off',
]);

/** @param earlier those that this audit may still have, or that are outside its period, are skipped */
export function noteFormerIncidents(
  { incidents, context, notTested }: Audit,
  earlier: readonly EarlierIncident[],
): readonly string[] {
  const { facts } = context;
  const { fromUsecs, isPart } = facts;
  const own = new Set(incidents.flatMap(({ id, formerIds }) => [id, ...formerIds]));
  const isInTime = (time: number): boolean =>
    time + secondUsecs > Math.max(fromUsecs, facts.firstUsecs) && time <= facts.endUsecs;
  const mayRemain = (rule: RuleId, timeUsecs: number): boolean =>
    incidents.some(
      ({ findings: [first] }) => first?.rule.id === rule && first.plain.growth?.spans(timeUsecs),
    );
  const wouldBeSeen = ({ id, timeUsecs }: EarlierIncident): boolean => {
    const rule = ruleOfIncidentId(id) as RuleId | undefined;
    if (rule === undefined) return isInTime(incidentIdUsecs(id));
    // An observation counts as resolved only if its rule was tested in this audit.
    if (!context.rule(rule) || notTested.some((one) => one.rule.id === rule)) return false;
    return !rulesOnCalls.has(rule) || (isInTime(timeUsecs) && !mayRemain(rule, timeUsecs));
  };
  const missed = earlier.filter((one) => !own.has(one.id) && wouldBeSeen(one));
  const absent = distinct(missed.map(({ id }) => id));
  if (isPart || absent.length === 0) return [];
  const names = new Set(incidents.flatMap((incident) => incident.record.possibleIds()));
  for (const { plain } of incidents.flatMap(({ findings }) => findings))
    for (const former of plain.formerFindings?.flat() ?? [])
      names.add(idFromFinding(former, context));
  const gone = absent.filter((id) => !names.has(id));
  if (gone.length === 0) return [];
  return [l10n.t('Reported earlier, and no longer an incident: {0}.', formatSome(gone, String))];
}
