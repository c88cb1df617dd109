/** One incident as text: its title, its story, why it has its level, and its events. */
import * as l10n from '@vscode/l10n';
import { buildIncidentHistories } from '../explorerModel/eventHistory';
import type { LogSet } from '../logSet/logSet';
import type { IncidentStep } from '../../cluster/findings/activity/wording';
import { joinSentences } from '../../cluster/phrases';
import { formatLowering } from '../../cluster/findings/rules/levels';
import { isUrgent } from '../../cluster/findings/rules/rule';
import { formatLevel, ruleText } from '../../cluster/findings/rules/ruleWording';
import { distinct } from '../../cluster/series';
import type { DescribedFinding } from '../../cluster/findings/wording/describedFinding';
import type { Incident } from '../../cluster/findings/wording/incident';
import { buildIncidentFooter } from '../../cluster/findings/wording/incidentFooter';
import { padToWidth, textWidth } from '../../log/text/textWidth';
import type { Steps } from '../../log/collections/slices';
import { countMissingEvents } from '../../cluster/record/tables/hsms';
import { formatMissingTotal } from '../../cluster/report/periodFacts';
import { storyClock, renderStory } from './storyText';
import { joinBlocks, type TextStyle } from './textStyle';
import type { Verdict } from '../../cluster/findings/verdict';

/** What was audited, and what limits the verdict. A saved audit is recognised by its first line. */
export function renderAuditHeader(
  { from, to, facts, notes }: Verdict,
  style: TextStyle,
): readonly string[] {
  const { clock, isLocal } = style;
  const { record } = facts;
  const [begin, end] = [Math.max(from, record.firstUsecs), Math.min(to, record.lastUsecs)];
  const isWhole = !record.isMixed && countMissingEvents(facts.readGapsBetween(begin, end)) === 0n;
  const cluster = record.ids().filter((id) => id.startsWith('cluster-'));
  const period = l10n.t('From {0} to {1}', clock(begin), clock(end));
  const title = [isLocal ? period : `${period} UTC`, ...cluster].join(' · ');
  const lines = [title, ...(isWhole ? [] : [formatMissingTotal(facts)])];
  return [...lines, ...notes].map((line) => style.wrap(line));
}

/** The line that scripts and mail filters look for: `high: HEADLINE [RULES]`. */
export function formatIncidentTitle(
  { level, isOngoing, headline, findings }: Incident,
  { endsAt }: Verdict,
  style: TextStyle,
): string {
  const isHappening = isOngoing && endsAt === 'now';
  const word = isHappening ? l10n.t('{0}, ongoing', formatLevel(level)) : formatLevel(level);
  const rules = distinct(findings.map(({ rule }) => rule.id)).join(', ');
  const label = isUrgent(level) ? style.styled('red', word) : word;
  return style.wrap(`${style.styled('bold', headline)} [${rules}]`, `${label}: `);
}

export function renderIncidentSteps(incident: Incident, style: TextStyle): readonly string[] {
  const { clock } = style;
  const { id, steps, extent } = incident;
  const { remarks, explanations } = buildIncidentFooter(incident);
  const size =
    extent.findings === 1 ? l10n.t('1 finding') : l10n.t('{0} findings', extent.findings);
  const rows = steps.flatMap((step) => [
    [clock(step.timeUsecs), formatIncidentStep(step)],
    ...(step.why ? [['', style.styled('dim', step.why)]] : []),
  ]);
  const frame = [
    ...remarks.map((remark) => ['', remark]),
    ...explanations.map(({ label, text }) => [`${label}:`, text]),
  ];
  return alignRows([...rows, ...frame, [l10n.t('Incident:'), `${id}, ${size}.`]], style);
}

export function formatIncidentStep({ sentence, sure }: IncidentStep): string {
  return sure === 'inferred' ? l10n.t('{0} (inferred)', sentence) : sentence;
}

/** Incidents in full: what was audited, and then each of them. */
export function* renderIncidents(
  incidents: readonly Incident[],
  verdict: Verdict,
  set: LogSet,
  style: TextStyle,
): Steps<string> {
  const blocks = yield* renderIncidentBlocks(incidents, verdict, set, style);
  return joinBlocks([renderAuditHeader(verdict, style), ...blocks]);
}

/** Three blocks of lines for each incident: its title and story, the level of each finding, and its events. */
export function* renderIncidentBlocks(
  incidents: readonly Incident[],
  verdict: Verdict,
  set: LogSet,
  style: TextStyle,
): Steps<readonly (readonly string[])[]> {
  const stories = yield* buildIncidentHistories(set, incidents, storyClock(style.isLocal));
  const none = l10n.t('No event in the audit logs belongs to this incident.');
  return incidents.flatMap((incident, at) => {
    const { level, findings } = incident;
    const rows = findings.map((one) => [formatLevel(one.level), one.rule.id, levelReason(one)]);
    const why = l10n.t('Why it is {0}', formatLevel(level));
    const events = stories[at] ? renderStory(stories[at], style) : [];
    return [
      [formatIncidentTitle(incident, verdict, style), ...renderIncidentSteps(incident, style)],
      [style.styled('bold', why), ...distinct(alignRows(rows, style))],
      [style.styled('bold', l10n.t('Events')), events.join('\n').trimEnd() || none],
    ];
  });
}

function levelReason({ rule, level, isOngoing, plain }: DescribedFinding): string {
  const isSet = rule.isLevelSet === true;
  return joinSentences(
    `${ruleText(rule.title).replace(/\.$/, '')}.`,
    isSet && l10n.t('The rules file sets this level.'),
    level !== rule.level && l10n.t('The usual level is {0}.', formatLevel(rule.level)),
    ...plain.lowered.map(formatLowering),
    isOngoing && !isSet && l10n.t('The log does not show its end, which makes it at least high.'),
  );
}

/** Indents rows and lines up their columns. The last column wraps. */
export function alignRows(
  rows: readonly (readonly string[])[],
  style: TextStyle,
): readonly string[] {
  const widths = (rows[0] ?? []).map((_, at) =>
    rows.reduce((most, row) => Math.max(most, textWidth(row[at] ?? '')), 0),
  );
  return rows.map((row) => {
    const cells = row.slice(0, -1).map((cell, at) => `${padToWidth(cell, widths[at] ?? 0)}  `);
    return style.wrap(row.at(-1) ?? '', `  ${cells.join('')}`).trimEnd();
  });
}
