/** One incident as text: its title, its story, why it has its level, and its events. */
import * as l10n from '@vscode/l10n';
import { incidentStories } from '../../answers/explorerModel/story';
import type { LogSet } from '../../answers/logSet';
import type { IncidentStep } from '../../cluster/findings/activity/wording';
import { joinSentences } from '../../cluster/findings/phrases';
import { formatLowering } from '../../cluster/findings/rules/levels';
import { isUrgent } from '../../cluster/findings/rules/rule';
import { formatLevel, ruleText } from '../../cluster/findings/rules/ruleWords';
import { distinct } from '../../cluster/findings/series';
import type { DescribedFinding } from '../../cluster/findings/words/describedFinding';
import type { Incident } from '../../cluster/findings/words/incident';
import { frameOf } from '../../cluster/findings/words/incidentFrame';
import { padToWidth, textWidth } from '../../log/text/textWidth';
import { formatUtc } from '../../log/time/moments';
import { styled } from '../colours';
import type { Io } from '../io';
import { localClock } from '../localClock';
import { watched } from '../progress';
import { storyClock, storyText } from '../record/storyText';
import { wrapped } from '../terminalText';

export interface Style {
  readonly io: Io;
  /** Formats Unix µs. */
  readonly clock: (usecs: number) => string;
  readonly isLocal: boolean;
}

export function styleOf(io: Io, isLocal: boolean): Style {
  const clock = (usecs: number): string =>
    (isLocal ? localClock(usecs, 0)?.replace('.', '') : undefined) ?? formatUtc(usecs);
  return { io, clock, isLocal };
}

/** The line that scripts and mail filters look for: `high: HEADLINE [RULES]`. */
export function titleOf({ level, isOngoing, headline, findings }: Incident, { io }: Style): string {
  const word = isOngoing ? l10n.t('{0}, ongoing', formatLevel(level)) : formatLevel(level);
  const rules = distinct(findings.map(({ rule }) => rule.id)).join(', ');
  const shown = isUrgent(level) ? styled(io, 'red', word) : word;
  return wrapped(io, `${styled(io, 'bold', headline)} [${rules}]`, `${shown}: `);
}

export function storyOf(incident: Incident, style: Style): readonly string[] {
  const { clock, io } = style;
  const { id, steps, extent } = incident;
  const { remarks, explanations } = frameOf(incident);
  const size =
    extent.findings === 1 ? l10n.t('1 finding') : l10n.t('{0} findings', extent.findings);
  const rows = steps.flatMap((step) => [
    [clock(step.time), sentenceOf(step)],
    ...(step.why ? [['', styled(io, 'dim', step.why)]] : []),
  ]);
  const frame = [
    ...remarks.map((remark) => ['', remark]),
    ...explanations.map(({ label, text }) => [`${label}:`, text]),
  ];
  return aligned([...rows, ...frame, [l10n.t('Incident:'), `${id}, ${size}.`]], style);
}

export function sentenceOf({ sentence, sure }: IncidentStep): string {
  return sure === 'inferred' ? l10n.t('{0} (inferred)', sentence) : sentence;
}

/** For each incident: its story, the level and the rule of each finding, and its events. */
export function incidentBlocks(incidents: readonly Incident[], set: LogSet, style: Style) {
  const { io, isLocal } = style;
  const steps = incidentStories(set, incidents, storyClock(isLocal));
  const stories = watched(steps, l10n.t('Finding the events'), io);
  const none = l10n.t('No event in the audit logs belongs to this incident.');
  return incidents.flatMap((incident, at) => {
    const { level, findings } = incident;
    const rows = findings.map((one) => [formatLevel(one.level), one.rule.id, levelReason(one)]);
    const why = l10n.t('Why it is {0}', formatLevel(level));
    const events = stories[at] ? storyText(stories[at], io, isLocal) : [];
    return [
      [titleOf(incident, style), ...storyOf(incident, style)],
      [styled(io, 'bold', why), ...distinct(aligned(rows, style))],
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
    isOngoing && !isSet && l10n.t('It is still going on, which makes it at least high.'),
  );
}

/** Indents rows and lines up their columns. The last column wraps. */
export function aligned(rows: readonly (readonly string[])[], { io }: Style): readonly string[] {
  const widths = (rows[0] ?? []).map((_, at) =>
    rows.reduce((most, row) => Math.max(most, textWidth(row[at] ?? '')), 0),
  );
  return rows.map((row) => {
    const cells = row.slice(0, -1).map((cell, at) => `${padToWidth(cell, widths[at] ?? 0)}  `);
    return wrapped(io, row.at(-1) ?? '', `  ${cells.join('')}`).trimEnd();
  });
}
