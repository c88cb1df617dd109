/** One incident as text: its title, its story, why it has its level, and its events. */
import * as l10n from '@vscode/l10n';
import { buildIncidentHistories } from '../../answers/explorerModel/eventHistory';
import type { LogSet } from '../../answers/logSet/logSet';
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
import { formatUtc } from '../../log/time/moments';
import { styled } from '../terminal/colours';
import type { Io } from '../io';
import { formatLocalIso } from '../terminal/localTime';
import { runWithStatus } from '../terminal/progress';
import { storyClock, renderStory } from '../record/storyText';
import { wrapParagraph } from '../terminal/terminalText';
import type { Verdict } from '../../cluster/findings/verdict';

export interface AuditTextStyle {
  readonly io: Io;
  /** Formats Unix µs. */
  readonly clock: (usecs: number) => string;
  readonly isLocal: boolean;
}

export function createAuditStyle(io: Io, isLocal: boolean): AuditTextStyle {
  const clock = (usecs: number): string =>
    (isLocal ? formatLocalIso(usecs, 0)?.replace('.', '') : undefined) ?? formatUtc(usecs);
  return { io, clock, isLocal };
}

/** The line that scripts and mail filters look for: `high: HEADLINE [RULES]`. */
export function formatIncidentTitle(
  { level, isOngoing, headline, findings }: Incident,
  { endsAt }: Verdict,
  { io }: AuditTextStyle,
): string {
  const isHappening = isOngoing && endsAt === 'now';
  const word = isHappening ? l10n.t('{0}, ongoing', formatLevel(level)) : formatLevel(level);
  const rules = distinct(findings.map(({ rule }) => rule.id)).join(', ');
  const label = isUrgent(level) ? styled(io, 'red', word) : word;
  return wrapParagraph(io, `${styled(io, 'bold', headline)} [${rules}]`, `${label}: `);
}

export function renderIncidentSteps(incident: Incident, style: AuditTextStyle): readonly string[] {
  const { clock, io } = style;
  const { id, steps, extent } = incident;
  const { remarks, explanations } = buildIncidentFooter(incident);
  const size =
    extent.findings === 1 ? l10n.t('1 finding') : l10n.t('{0} findings', extent.findings);
  const rows = steps.flatMap((step) => [
    [clock(step.timeUsecs), formatIncidentStep(step)],
    ...(step.why ? [['', styled(io, 'dim', step.why)]] : []),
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

/** For each incident: its story, the level and the rule of each finding, and its events. */
export function incidentBlocks(
  incidents: readonly Incident[],
  verdict: Verdict,
  set: LogSet,
  style: AuditTextStyle,
) {
  const { io, isLocal } = style;
  const steps = buildIncidentHistories(set, incidents, storyClock(isLocal));
  const stories = runWithStatus(steps, l10n.t('Finding the events'), io);
  const none = l10n.t('No event in the audit logs belongs to this incident.');
  return incidents.flatMap((incident, at) => {
    const { level, findings } = incident;
    const rows = findings.map((one) => [formatLevel(one.level), one.rule.id, levelReason(one)]);
    const why = l10n.t('Why it is {0}', formatLevel(level));
    const events = stories[at] ? renderStory(stories[at], io, isLocal) : [];
    return [
      [formatIncidentTitle(incident, verdict, style), ...renderIncidentSteps(incident, style)],
      [styled(io, 'bold', why), ...distinct(alignRows(rows, style))],
      [styled(io, 'bold', l10n.t('Events')), events.join('\n').trimEnd() || none],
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
  { io }: AuditTextStyle,
): readonly string[] {
  const widths = (rows[0] ?? []).map((_, at) =>
    rows.reduce((most, row) => Math.max(most, textWidth(row[at] ?? '')), 0),
  );
  return rows.map((row) => {
    const cells = row.slice(0, -1).map((cell, at) => `${padToWidth(cell, widths[at] ?? 0)}  `);
    return wrapParagraph(io, row.at(-1) ?? '', `  ${cells.join('')}`).trimEnd();
  });
}
