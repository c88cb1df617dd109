/** Replaces the findings that a failed assumption explains with one finding about that assumption. */
import * as l10n from '@vscode/l10n';
import { groupBy } from '../../../log/collections/maps';
import { formatInteger } from '../../../log/text/quantities';
import type { AuditContext } from '../activity/auditContext';
import type { FactRow } from '../activity/tables/factRow';
import { formatHeldCount, type Assumption } from '../detect/assumptions/assumptions';
import { listInvolved, type ExceptionLookup, type Finding } from '../detect/finding';
import { joinSentences, formatHsmNames } from '../../phrases';
import { gradeFinding } from '../rules/levels';
import { atLeast, byLevel, isRule, type Rule } from '../rules/rule';
import { guidanceOf } from '../rules/ruleWording';
import { byTime, distinct, endUsecsOf, firstOfEach } from '../../series';

/**
 * The new finding has the highest level of those that it replaces, so that an attacker gains nothing
 * by making an assumption fail.
 * @param rule the rule for a failed assumption; undefined if it is off
 */
export function foldFailedAssumptions(
  findings: readonly Finding[],
  assumptions: readonly Assumption[],
  rule: Rule | undefined,
  exceptionOf: ExceptionLookup,
  context: AuditContext,
): readonly Finding[] {
  const failing = assumptions.filter(({ result }) => result === 'fails');
  if (rule === undefined || failing.length === 0) return findings;
  const causeOf = (finding: Finding): Assumption | undefined =>
    finding.exception === undefined && finding.rule.method !== undefined
      ? failing.find((one) => isRule(finding.rule, ...one.rules) && one.explains(finding, context))
      : undefined;
  const byCause = groupBy(findings, causeOf);
  // Assumptions that have the same explanations fail for the same reason.
  const failures = firstOfEach(failing, ({ readings }) => readings).flatMap((assumption) => {
    const explained = (byCause.get(assumption) ?? []).filter(
      ({ rows }) => endUsecsOf(rows) >= context.facts.fromUsecs,
    );
    const failure = reportFailure(rule, assumption, explained, context);
    return failure.rows.map((row) => ({ ...failure, exception: exceptionOf(failure, row) }));
  });
  return [...(byCause.get(undefined) ?? []), ...failures];
}

function reportFailure(
  rule: Rule,
  assumption: Assumption,
  folded: readonly Finding[],
  context: AuditContext,
): Finding {
  const { facts } = context;
  const { id, claim, failure: headline, readings, isMild } = assumption;
  const least = isMild ? 'low' : rule.level;
  const level = atLeast(folded.toSorted(byLevel)[0]?.level ?? least, least);
  const rules = distinct(folded.map((one) => one.rule.id)).join(', ');
  const hsms = distinct(
    folded.flatMap((one) => (one.joins === 'hsm' ? listInvolved(one).hsms : [])),
  );
  const rows = folded.flatMap((one) => one.rows).sort(byTime);
  const missing = rows.reduce((sum, { amounts }) => sum + (amounts?.missing ?? 0), 0);
  const sentence = joinSentences(
    l10n.t('The audit assumes that {0}, which holds for {1}.', claim, formatHeldCount(assumption)),
    missing > 0 &&
      l10n.t('Missing events: {0}. Gaps: {1}.', formatInteger(missing), formatInteger(rows.length)),
    folded.length === 1 && l10n.t('This stands for 1 finding ({0}).', rules),
    folded.length > 1 &&
      missing === 0 &&
      l10n.t('This stands for {0} findings ({1}).', formatInteger(folded.length), rules),
    hsms.length > 0 && l10n.t('It concerns {0}.', formatHsmNames(hsms)),
  );
  const adviser = assumption.adviceFrom && context.rule(assumption.adviceFrom);
  const guidance = adviser && guidanceOf(adviser);
  const row: FactRow = {
    timeUsecs: facts.endUsecs,
    events: distinct(rows.map(({ event, events }) => event ?? events.at(-1))).slice(-maxEvents),
    involved: { hsms, keys: distinct(folded.flatMap((one) => listInvolved(one).keys)) },
    value: (column) => (column === 'subject' ? id : undefined),
    amounts: { missing },
    sure: 'recorded',
  };
  return {
    ...gradeFinding(rule, [], level),
    rows: [row],
    joins: 'none',
    evidence: rows,
    anchor: { subject: id, isDated: false },
    measure: { unit: 'occasions', measured: assumption.held, usual: assumption.occasions },
    describe: () => ({ headline, sentence, guidance }),
    why: () => readings,
  };
}

/** How many of the latest events are cited. */
const maxEvents = 5;
