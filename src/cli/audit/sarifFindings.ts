import * as l10n from '@vscode/l10n';
import { byLevel, type Level, type Rule } from '../../cluster/findings/rules/rule';
import { guidanceOf, ruleText } from '../../cluster/findings/rules/ruleWording';
import { isPartlyTested, type Verdict } from '../../cluster/findings/verdict';
import type { DescribedFinding } from '../../cluster/findings/wording/describedFinding';
import type { EventRef } from '../../cluster/record/recordLog';
import { groupBy } from '../../log/collections/maps';
import { formatInteger } from '../../log/text/quantities';
import type { SarifLevel, SarifResult, SarifRule, SarifRun } from '../sarif/sarifLog';
import { type Alert, reportedProperties } from './alerts';

/** A SARIF result whose events are not yet located in their files. */
export interface SarifFinding extends Omit<SarifResult, 'origin' | 'sequence' | 'related'> {
  readonly event: EventRef | undefined;
  readonly related: readonly EventRef[];
}

export interface SarifFindings extends Omit<SarifRun, 'results' | 'files'> {
  readonly results: readonly SarifFinding[];
}

const sarifLevels: Readonly<Record<Level, SarifLevel>> = {
  informational: 'note',
  low: 'note',
  medium: 'warning',
  high: 'error',
  critical: 'error',
};

/** Within code scanning's bands: low to 3.9, medium to 6.9, high to 8.9, and critical above. */
const securitySeverities: Readonly<Record<Level, string>> = {
  informational: '1.0',
  low: '3.0',
  medium: '5.5',
  high: '8.0',
  critical: '9.5',
};

const maxRoutine = 50;

/**
 * Converts a verdict to SARIF results in rank order, each with its incident. Code scanning ignores `suppressions`, so
 * excepted and reviewed findings become notices instead.
 */
export function buildSarifFindings(verdict: Verdict, alerts: readonly Alert[]): SarifFindings {
  const { rules, notTested, notes, incidents } = verdict;
  const headlines = new Map(incidents.map(({ id, headline }) => [id, headline]));
  const messageOf = ({ sentence, why, incident }: DescribedFinding): string => {
    const headline = headlines.get(incident ?? '');
    const part =
      headline === undefined ? '' : l10n.t('Incident {0}: {1}.', incident ?? '', headline);
    return [sentence, why, part].filter((text) => text !== '').join(' ');
  };
  const warnings = [
    ...notTested.map((one) =>
      isPartlyTested(verdict, one)
        ? l10n.t('Tested only in part: {0}. {1}', one.rule.id, one.reason)
        : l10n.t('Not tested: {0}. {1}', one.rule.id, one.reason),
    ),
    ...notes,
    ...routineNotice(verdict),
  ];
  const byRule = groupBy(alerts.map(({ finding }) => finding).sort(byLevel), ({ rule }) => rule.id);
  return {
    rules: rules.rules.map((rule) => sarifRule(rule, byRule.get(rule.id)?.[0]?.level)),
    results: alerts.map((alert) => {
      const { finding, fingerprint, novelty } = alert;
      const { rule, level, event, events } = finding;
      return {
        rule: rule.id,
        level: sarifLevels[level],
        sentence: messageOf(finding),
        fingerprint,
        baselineState: novelty,
        properties: reportedProperties(alert),
        event,
        related: events.filter((one) => one !== event),
      };
    }),
    notices: [
      ...warnings.map((text) => ({ level: 'warning', text }) as const),
      ...closedNotices(verdict).map((text) => ({ level: 'note', text }) as const),
    ],
  };
}

/** @param highest the highest level of the rule's results. Code scanning ranks by rule, so none ranks too low. */
function sarifRule(rule: Rule, highest = rule.level): SarifRule {
  const { id, title, description, references, level } = rule;
  const { advice, innocent } = guidanceOf(rule);
  return {
    id,
    title: ruleText(title),
    description: ruleText(description),
    help: `${advice} ${innocent && l10n.t('Could be innocent: {0}', innocent)}`.trim(),
    link: references.find((one) => one.startsWith('https://')),
    level: sarifLevels[level],
    securitySeverity: securitySeverities[highest],
  };
}

function routineNotice({ routine }: Verdict): readonly string[] {
  if (routine.length === 0) return [];
  const usual = routine
    .slice(0, maxRoutine)
    .map(({ who, what, howOften }) => `${who} ${what}, ${howOften}`);
  if (routine.length > maxRoutine) usual.push(l10n.t('and {0} more', routine.length - maxRoutine));
  return [l10n.t('Routine, which is not counted as a finding: {0}.', usual.join('; '))];
}

function closedNotices({ incidents, findings }: Verdict): readonly string[] {
  const reviewed = incidents.flatMap(({ id, headline, review }) =>
    review === undefined
      ? []
      : l10n.t('Reviewed: incident {0}. {1}. Reason: {2}', id, headline, ruleText(review.reason)),
  );
  const excepted = [...groupBy(findings, ({ exception }) => exception)].flatMap(
    ([exception, { length }]) =>
      exception === undefined
        ? []
        : l10n.t(
            'Known exceptions to {0}: {1}. Reason: {2}',
            exception.rule,
            formatInteger(length),
            ruleText(exception.reason),
          ),
  );
  return [...reviewed, ...excepted];
}
