/** Where an assumption fails, the findings that rest on it are one, which gives both readings. */
import * as l10n from '@vscode/l10n';
import { formatInteger } from '../../../log/text/quantities';
import type { AuditContext } from '../activity/auditContext';
import type { FactRow } from '../activity/tables/factTable';
import { formatCounts, type Assumption } from '../detect/assumptions/assumptions';
import { byLevel } from '../detect/finding';
import type { Match, MatchFinding } from '../detect/match';
import { formatNames } from '../phrases';
import { atLeast, isRule, type Rule } from '../rules/rule';
import { byTime, distinct, groupedBy } from '../series';

/**
 * Replaces the findings that a failed assumption explains. They keep their level in the one that
 * replaces them, so that whoever makes an assumption fail gains nothing.
 */
export function withFailuresFolded(
  findings: readonly MatchFinding[],
  assumptions: readonly Assumption[],
  context: AuditContext,
  findingsOf: (match: Match) => readonly MatchFinding[],
): readonly MatchFinding[] {
  const rule = context.rule('assumption-fails');
  const failing = assumptions.filter(({ result }) => result === 'fails');
  if (rule === undefined || failing.length === 0) return findings;
  const causeOf = (finding: MatchFinding): Assumption | undefined =>
    finding.exception === undefined && finding.rule.method !== undefined
      ? failing.find((one) => isRule(finding.rule, ...one.rules) && one.explains(finding, context))
      : undefined;
  const byCause = groupedBy(findings, causeOf);
  // Those with the same readings have the same cause.
  const told = [...groupedBy(failing, ({ readings }) => readings).values()];
  const folds = told.flatMap(([first]) =>
    first === undefined ? [] : findingsOf(matchOf(rule, first, byCause.get(first) ?? [], context)),
  );
  return [...(byCause.get(undefined) ?? []), ...folds];
}

function matchOf(
  rule: Rule,
  assumption: Assumption,
  all: readonly MatchFinding[],
  { facts }: AuditContext,
): Match {
  const { id, claim, failure: headline, readings, isMild } = assumption;
  const folded = all.filter(({ last }) => last >= facts.from);
  const least = isMild ? 'low' : rule.level;
  const level = atLeast(folded.toSorted(byLevel)[0]?.level ?? least, least);
  const rules = distinct(folded.map((one) => one.rule.id)).join(', ');
  const hsms = distinct(folded.flatMap((one) => (one.isAboutHsm ? one.hsms : [])));
  const rows = folded.flatMap((one) => one.rows).sort(byTime);
  const missing = rows.reduce((sum, { amounts }) => sum + (amounts?.missing ?? 0), 0);
  const sentence = [
    l10n.t('The audit assumes that {0}, which holds for {1}.', claim, formatCounts(assumption)),
    missing > 0 &&
      l10n.t(
        '{0} events are missing in {1} gaps.',
        formatInteger(missing),
        formatInteger(rows.length),
      ),
    folded.length === 1 && l10n.t('This stands for 1 finding ({0}).', rules),
    folded.length > 1 &&
      missing === 0 &&
      l10n.t('This stands for {0} findings ({1}).', formatInteger(folded.length), rules),
    hsms.length > 0 && l10n.t('It concerns {0}.', formatNames(hsms)),
  ]
    .filter((part) => part !== false)
    .join(' ');
  const row: FactRow = {
    time: facts.end,
    events: distinct(rows.map(({ event, events }) => event ?? events.at(-1))).slice(-maxEvents),
    involved: { hsms, keys: distinct(folded.flatMap(({ keys }) => keys)) },
    value: (column) => (column === 'subject' ? id : undefined),
    amounts: { missing },
    sure: 'recorded',
    gaps: [],
    sentence,
  };
  return {
    ...{ rule, level, rows: [row], lowered: [], joins: 'none' },
    evidence: rows,
    identity: { subject: id, isDated: false },
    measure: { unit: 'occasions', measured: assumption.held, usual: assumption.occasions },
    tell: () => ({ headline, sentence }),
    why: () => readings,
  };
}

/** How many of the latest events are cited. */
const maxEvents = 5;
