import * as l10n from '@vscode/l10n';
import { rulesHashOf } from '../../answers/questions/rulesHash';
import type { Routine } from '../../cluster/findings/activity/routine';
import type { IncidentStep } from '../../cluster/findings/activity/wording';
import { formatAssumptions } from '../../cluster/findings/detect/assumptions/assumptions';
import { inGroups } from '../../cluster/findings/incidentGroups';
import { writtenReview } from '../../cluster/findings/incidents/reviews';
import { rankOf } from '../../cluster/findings/rules/rule';
import { formatLevel } from '../../cluster/findings/rules/ruleWords';
import { distinct } from '../../cluster/findings/series';
import { latestChanges, openIncidents, type Verdict } from '../../cluster/findings/verdict';
import { findingTotals } from '../../cluster/findings/words/describedFinding';
import type { Incident } from '../../cluster/findings/words/incident';
import { formatReview, frameOf } from '../../cluster/findings/words/incidentFrame';
import type { ClusterRecord } from '../../cluster/record/clusterRecord';
import { missingEvents } from '../../cluster/record/tables/hsms';
import { missingTotal } from '../../cluster/report/periodFacts';
import { shortHash } from '../../cluster/report/report';
import { groupedBy } from '../../log/maps';
import { formatInteger } from '../../log/text/quantities';
import { padToWidth, textWidth } from '../../log/text/textWidth';
import { formatUtc } from '../../log/time/moments';
import { styled } from '../colours';
import type { Io } from '../io';
import { localClock } from '../localClock';
import { version } from '../version';

/** The incidents that are told in full, more of them if they are high, and those that are listed at all. */
const minTold = 3;
const maxTold = 5;
const maxIncidents = 20;
const maxRoutine = 10;
const maxReviews = 5;

interface Style {
  readonly io: Pick<Io, 'hasColours'>;
  /** Formats Unix µs. */
  readonly clock: (usecs: number) => string;
}

/** Renders a verdict as text: incidents first, then changes, routine and what was not tested. */
export function findingsText(
  verdict: Verdict,
  record: ClusterRecord,
  io: Pick<Io, 'hasColours'>,
  isLocal: boolean,
): string {
  const clock = (usecs: number): string =>
    (isLocal ? localClock(usecs, 0)?.replace('.', '') : undefined) ?? formatUtc(usecs);
  const style = { io, clock };
  const begin = Math.max(verdict.from, record.first);
  const end = Math.min(verdict.to, record.last);
  const open = openIncidents(verdict);
  const isWhole = !record.isMixed && missingEvents(verdict.facts.gapsBetween(begin, end)) === 0n;
  const totals = findingTotals(verdict.findings);
  const none =
    verdict.isUnmatched === true
      ? l10n.t('No event matches the search, so it says nothing about incidents.')
      : verdict.isNews === true
        ? l10n.t('No new incidents.')
        : l10n.t('No open incidents.');
  const blocks = [
    [l10n.t('From {0} to {1}', clock(begin), clock(end)), ...verdict.notes],
    open.length === 0 ? [none] : [],
    ...incidentBlocks(verdict, style),
    reviewLines(verdict, style),
    changeLines(verdict, style),
    routineLines(verdict, style),
    notTestedLines(verdict, style),
    [
      [...totals, ...(isWhole ? [] : [missingTotal(verdict.facts)])].join(' '),
      formatAssumptions(verdict.assumptions),
      l10n.t(
        'Audited by cloudhsm-logs {0} with rules {1}.',
        version,
        shortHash(rulesHashOf(verdict)),
      ),
      ...open.slice(0, 1).map(reviewHint),
      l10n.t('The whole report, with its evidence: --format html'),
    ],
  ];
  const texts = blocks.filter(({ length }) => length > 0).map((lines) => lines.join('\n'));
  return `${texts.join('\n\n')}\n`;
}

function incidentBlocks(verdict: Verdict, style: Style): readonly (readonly string[])[] {
  const open = openIncidents(verdict);
  const high = open.filter(({ level }) => rankOf(level) >= rankOf('high')).length;
  const count = Math.min(Math.max(high, minTold), maxTold);
  return inGroups(open, verdict, style.clock).flatMap(({ title, members, note }) => {
    const ranks = (from: number, to: number) =>
      open.slice(from, to).filter((one) => members.includes(one));
    const told = ranks(0, count).map((one) => [titleOf(one, style), ...storyOf(one, style)]);
    const listed = ranks(count, maxIncidents).map(
      (one) => `${titleOf(one, style)}  ${style.clock(one.time)}`,
    );
    const rest = more(members.length - told.length - listed.length);
    const [first, ...others] = [...told, [...listed, ...rest]];
    return [[styled(style.io, 'bold', title), ...(note ? [`  ${note}`] : []), ...first], ...others];
  });
}

function titleOf({ level, isOngoing, headline, findings }: Incident, { io }: Style): string {
  const word = isOngoing ? l10n.t('{0}, ongoing', formatLevel(level)) : formatLevel(level);
  const rules = distinct(findings.map(({ rule }) => rule.id)).join(', ');
  const shown = rankOf(level) >= rankOf('high') ? styled(io, 'red', word) : word;
  return `${shown}: ${styled(io, 'bold', headline)} [${rules}]`;
}

function storyOf(incident: Incident, { clock, io }: Style): readonly string[] {
  const { id, steps, extent } = incident;
  const { remarks, explanations } = frameOf(incident);
  const size =
    extent.findings === 1 ? l10n.t('1 finding') : l10n.t('{0} findings', extent.findings);
  return [
    ...steps.flatMap((step) => {
      const time = clock(step.time);
      const why = step.why ? [`  ${' '.repeat(time.length)}  ${styled(io, 'dim', step.why)}`] : [];
      return [`  ${time}  ${sentenceOf(step)}`, ...why];
    }),
    ...remarks.map((remark) => `  ${remark}`),
    ...aligned([
      ...explanations.map(({ label, text }) => [`${label}:`, text]),
      [l10n.t('Incident:'), `${id}, ${size}.`],
    ]),
  ];
}

function sentenceOf({ sentence, sure }: IncidentStep): string {
  return sure === 'inferred' ? l10n.t('{0} (inferred)', sentence) : sentence;
}

function reviewHint(incident: Incident): string {
  const review = JSON.stringify(writtenReview(incident, '…'));
  return l10n.t(
    'To close the first incident, add this to "reviews" in the rules file: {0}',
    review,
  );
}

function reviewLines({ incidents }: Verdict, style: Style): readonly string[] {
  const reviewed = incidents.filter(({ review }) => review !== undefined);
  const lines = reviewed.slice(0, maxReviews).map(({ time, headline, review }) => {
    const said = review === undefined ? '' : formatReview(review);
    return `  ${style.clock(time)}  ${l10n.t('{0}. Reason: {1}', headline, said)}`;
  });
  return section(
    l10n.t('Reviewed'),
    reviewed.length,
    [...lines, ...more(reviewed.length - maxReviews)],
    style,
  );
}

function changeLines({ changes }: Verdict, style: Style): readonly string[] {
  const lines = latestChanges(changes).map(({ latest, count }) => {
    const { id } = latest.rule;
    const rule = count === 1 ? id : l10n.t('{0}, the latest of {1}', id, formatInteger(count));
    return `  ${style.clock(latest.time)}  ${sentenceOf(latest)} [${rule}]`;
  });
  return section(l10n.t('Minor changes'), changes.length, lines, style);
}

function routineLines({ routine }: Verdict, style: Style): readonly string[] {
  // Where there is no room for all, one line stands for each user's work with session keys.
  const isSpare = (one: Routine): boolean =>
    routine.length > maxRoutine && one.object === 'session keys' && one !== typical.get(one.user);
  const typical = new Map<string | undefined, Routine>();
  for (const one of routine.filter(({ object }) => object === 'session keys')) {
    if (one.verb === 'export' || !typical.has(one.user)) typical.set(one.user, one);
  }
  const shown = routine.filter((one) => !isSpare(one)).slice(0, maxRoutine);
  const rows = shown.map(({ who, what, howOften, first, last }) => {
    const [from = '', to = ''] = [first, last].map((time) => style.clock(time).slice(0, 10));
    return [who, what, howOften, l10n.t('{0} to {1}', from, to)];
  });
  return section(
    l10n.t('Routine'),
    routine.length,
    [...aligned(rows), ...more(routine.length - shown.length)],
    style,
  );
}

function notTestedLines({ notTested }: Verdict, style: Style): readonly string[] {
  const lines = Array.from(
    groupedBy(notTested, ({ reason }) => reason),
    ([reason, own]) => `  ${own.map(({ rule }) => rule.id).join(', ')}: ${reason}`,
  );
  return section(l10n.t('Not tested'), notTested.length, lines, style);
}

function section(
  title: string,
  count: number,
  lines: readonly string[],
  { io }: Style,
): readonly string[] {
  return count === 0 ? [] : [styled(io, 'bold', `${title} (${formatInteger(count)})`), ...lines];
}

function more(count: number): readonly string[] {
  return count > 0 ? [`  ${l10n.t('and {0} more', formatInteger(count))}`] : [];
}

/** Indents rows and lines up their columns. */
function aligned(rows: readonly (readonly string[])[]): readonly string[] {
  const widthOf = (column: number): number =>
    Math.max(...rows.map((row) => textWidth(row[column] ?? '')));
  const line = (row: readonly string[]): string =>
    row.map((cell, column) => `  ${padToWidth(cell, widthOf(column))}`).join('');
  return rows.map((row) => line(row).trimEnd());
}
