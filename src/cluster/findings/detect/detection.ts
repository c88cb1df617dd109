import * as l10n from '@vscode/l10n';
import type { Steps } from '../../../log/collections/slices';
import type { AuditContext } from '../activity/auditContext';
import { formatKeys } from '../activity/keyWording';
import type { RecordFacts } from '../activity/recordFacts';
import { mergeKeyOf, ruleForAct } from '../activity/actRules';
import { actionsIn, type ActionRow } from '../activity/tables/actionTable';
import { gradeFinding } from '../rules/levels';
import { atLeast } from '../rules/rule';
import { ruleText } from '../rules/ruleWording';
import { endUsecsOf } from '../../series';
import type { Detection, Detector } from './detector';
import type { Finding } from './finding';
import { findUnmetNeed } from './needs';
import { detectors } from './registry';

/** Runs every detector that has what it needs. The findings are in the order of the registry. */
export function* runDetectors(context: AuditContext): Steps<readonly Finding[]> {
  const findings: Finding[] = [];
  for (const detector of detectors) {
    const isWanted = detector.rules.some((id) => context.rule(id) !== undefined);
    if (!isWanted || findUnmetNeed(detector.needs, context) !== undefined) continue;
    for (const found of detector.find(context)) {
      const finding = found && toFinding(detector, found, context);
      if (finding === undefined || findings.push(finding) % 256 === 0) yield;
    }
  }
  return findings;
}

/** Adds the level, and lowers it during the cluster's set-up. Undefined if the rule is off. */
function toFinding(
  detector: Detector,
  found: Detection,
  context: AuditContext,
): Finding | undefined {
  const rule = context.rule(found.rule);
  if (rule === undefined) return undefined;
  const { activity, lowered = [], isOngoing = false } = found;
  const ruleOfAct = activity && ruleForAct(activity);
  const isExport = ruleOfAct === 'key-exported';
  const isSetUp =
    activity !== undefined && !isExport && !isOngoing && context.isInSetUp(endUsecsOf(found.rows));
  const grade = gradeFinding(rule, [...lowered, isSetUp && 'set-up'], found.level);
  const isRaised = isOngoing && rule.isLevelSet !== true;
  return {
    alsoExcusedBy: ruleOfAct,
    mergeKey: activity && found.question !== 'stopped' ? mergeKeyOf(activity) : undefined,
    ...found,
    ...grade,
    ...(isRaised && { level: atLeast(grade.level, 'high') }),
    isCircumstantial: detector.isCircumstantial,
    why(rows) {
      if (isSetUp && ruleOfAct !== undefined) return l10n.t('It is part of the cluster’s set-up.');
      const reasons = found.why?.(rows) ?? ruleText(rule.description);
      return [reasons, isExport && describeExposure(actionsIn(rows), context.facts)].flat();
    },
  };
}

/**
 * Says that a listing shows exported keys to be open to any wrapping key.
 * That is the default for a new key, so it is no finding by itself.
 * Source: AWS CloudHSM User Guide, cloudhsm_cli-key-attributes-table.
 */
function describeExposure(rows: readonly ActionRow[], { record }: RecordFacts): string | undefined {
  const exposed = rows.filter(({ key, timeUsecs }) => {
    const listed = key && record.names.key(key.handle, timeUsecs);
    return listed?.isExtractable === true && listed.needsTrustedWrap === false;
  });
  if (exposed.length === 0) return undefined;
  return l10n.t(
    'The key list shows that any wrapping key can export {0}: wrap-with-trusted is not set.',
    formatKeys(
      exposed.flatMap(({ labelledKeys }) => labelledKeys),
      true,
    ),
  );
}
