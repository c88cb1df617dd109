/** One incident as text: its title, its story, and why it has its level. */
import * as l10n from '@vscode/l10n';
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
import { wrapped } from '../terminalText';

export interface Style {
  readonly io: Pick<Io, 'hasColours' | 'width' | 'isTerminal'>;
  /** Formats Unix µs. */
  readonly clock: (usecs: number) => string;
  /** Follows a time that does not show its zone. */
  readonly zone: string;
}

export function styleOf(io: Style['io'], isLocal: boolean): Style {
  const clock = (usecs: number): string =>
    (isLocal ? localClock(usecs, 0)?.replace('.', '') : undefined) ?? formatUtc(usecs);
  return { io, clock, zone: isLocal ? '' : ' UTC' };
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

/** Its story, then the level and the rule of each finding. The first gives the incident its level. */
export function incidentBlocks(incident: Incident, style: Style): readonly (readonly string[])[] {
  const { level, findings } = incident;
  const rows = findings.map((one) => [formatLevel(one.level), one.rule.id, levelReason(one)]);
  const why = styled(style.io, 'bold', l10n.t('Why it is {0}', formatLevel(level)));
  return [
    [titleOf(incident, style), ...storyOf(incident, style)],
    [why, ...distinct(aligned(rows, style))],
  ];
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
