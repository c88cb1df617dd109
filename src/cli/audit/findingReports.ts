import * as l10n from '@vscode/l10n';
import { rulesHashOf } from '../../answers/questions/rulesHash';
import { formatAssumptions } from '../../cluster/findings/detect/assumptions/assumptions';
import { inGroups } from '../../cluster/findings/incidentGroups';
import { isUrgent } from '../../cluster/findings/rules/rule';
import { formatLevel } from '../../cluster/findings/rules/ruleWords';
import { openIncidents, type Verdict } from '../../cluster/findings/verdict';
import { findingTotals } from '../../cluster/findings/words/describedFinding';
import type { Incident } from '../../cluster/findings/words/incident';
import { formatReview } from '../../cluster/findings/words/incidentFrame';
import { missingEvents } from '../../cluster/record/tables/hsms';
import { missingTotal } from '../../cluster/report/periodFacts';
import { shortHash } from '../../cluster/report/report';
import { groupedBy } from '../../log/maps';
import { formatList } from '../../log/text/lists';
import { countedOrNone, formatInteger } from '../../log/text/quantities';
import { styled } from '../colours';
import { wrapped } from '../terminalText';
import { version } from '../version';
import { shortId } from './incidentOption';
import { aligned, sentenceOf, storyOf, type Style, titleOf } from './incidentText';

type Lines = readonly string[];

/**
 * Renders a verdict as text: incidents first, then changes, routine and what was not tested.
 * @param whole the verdict without a baseline, in which a short id must be unique too
 * @param isBrief prints the steps of the first incident only, and only counts the minor sections
 */
export function findingsText(
  verdict: Verdict,
  whole: Verdict,
  style: Style,
  isBrief: boolean,
): string {
  const open = openIncidents(verdict);
  const idOf = ({ id }: Incident): string => shortId(id, whole);
  const none =
    verdict.isUnmatched === true
      ? l10n.t('No event matches the search, so it says nothing about incidents.')
      : verdict.isNews === true
        ? l10n.t('No new incidents.')
        : l10n.t('No open incidents.');
  const told = (incident: Incident): Lines => [
    titleOf(incident, style),
    ...storyOf(incident, style),
  ];
  const groups = inGroups(open, verdict, style.clock).flatMap(({ title, members, note }) => {
    const [first = [], ...others] = isBrief
      ? [members.flatMap(lister(verdict, idOf, style))]
      : members.map(told);
    const notes = note ? [wrapped(style.io, note, '  ')] : [];
    return [[styled(style.io, 'bold', title), ...notes, ...first], ...others];
  });
  const rules = shortHash(rulesHashOf(verdict));
  const hint = 'Open an incident with --incident {0}, and close it with “cloudhsm-logs review”.';
  const end = [
    findingTotals(verdict.findings).join(' '),
    ...(isBrief
      ? leftOut(verdict)
      : [
          formatAssumptions(verdict.assumptions),
          l10n.t('Audited by cloudhsm-logs {0} with rules {1}.', version, rules),
        ]),
    ...open.slice(0, 1).map((one) => l10n.t(hint, idOf(one))),
    l10n.t('For the full report with its evidence, use --format html.'),
  ];
  return joinBlocks([
    headOf(verdict, style),
    open.length === 0 ? [wrapped(style.io, none)] : [],
    ...groups,
    ...(isBrief ? [] : quietSections(verdict, style)),
    // A rule that cannot be used is a mistake to correct, so it is never only counted.
    notTestedLines(
      verdict.notTested.filter(({ cause }) => !isBrief || cause !== 'log'),
      style,
    ),
    end.map((line) => wrapped(style.io, line)),
  ]);
}

export function joinBlocks(blocks: readonly Lines[]): string {
  const texts = blocks.filter(({ length }) => length > 0).map((lines) => lines.join('\n'));
  return `${texts.join('\n\n')}\n`;
}

/** What was audited, and what limits the verdict. A saved audit is recognised by its first line. */
export function headOf({ from, to, facts, notes }: Verdict, { io, clock, isLocal }: Style): Lines {
  const { record } = facts;
  const [begin, end] = [Math.max(from, record.first), Math.min(to, record.last)];
  const isWhole = !record.isMixed && missingEvents(facts.gapsBetween(begin, end)) === 0n;
  const cluster = record.ids().filter((id) => id.startsWith('cluster-'));
  const period = l10n.t('From {0} to {1}', clock(begin), clock(end));
  // Scripts read the first line of a pipe, which therefore has only the period.
  const title = io.isTerminal
    ? [isLocal ? period : `${period} UTC`, ...cluster].join(' · ')
    : period;
  const lines = [title, ...(isWhole ? [] : [missingTotal(facts)])];
  return [...lines, ...notes].map((line) => wrapped(io, line));
}

/** Returns a formatter for the brief list: one line for each incident, followed by the steps for the first. */
function lister(verdict: Verdict, idOf: (one: Incident) => string, style: Style) {
  const { io, clock } = style;
  const open = openIncidents(verdict);
  const widest = (textOf: (one: Incident) => string): number =>
    open.reduce((most, one) => Math.max(most, textOf(one).length), 0);
  const [levels, ids] = [widest(({ level }) => formatLevel(level)), widest(idOf)];
  const year = clock(verdict.facts.end).slice(0, 5);
  const isOneYear = open.every(({ time }) => clock(time).startsWith(year));
  return (incident: Incident): Lines => {
    const { level, time, headline } = incident;
    const word = formatLevel(level).padEnd(levels);
    const cells = [
      isUrgent(level) ? styled(io, 'red', word) : word,
      styled(io, 'bold', idOf(incident).padEnd(ids)),
      styled(
        io,
        'dim',
        clock(time)
          .slice(isOneYear ? year.length : 0, 16)
          .replace('T', ' '),
      ),
    ];
    const line = wrapped(io, headline, `${cells.join('  ')}  `);
    return incident === open[0] ? [line, ...storyOf(incident, style)] : [line];
  };
}

function leftOut({ incidents, changes, routine, notTested }: Verdict): Lines {
  const reviewed = incidents.filter(({ review }) => review);
  const untested = notTested.filter(({ cause }) => cause === 'log');
  const parts = [
    countedOrNone(reviewed.length, '', '1 reviewed incident', '{0} reviewed incidents'),
    countedOrNone(changes.length, '', '1 minor change', '{0} minor changes'),
    countedOrNone(routine.length, '', '1 routine', '{0} routines'),
    countedOrNone(untested.length, '', '1 untested rule', '{0} untested rules'),
  ].filter((part) => part !== '');
  return parts.length === 0 ? [] : [l10n.t('Use --all to see {0}.', formatList(parts))];
}

function quietSections({ incidents, changes, routine }: Verdict, style: Style): readonly Lines[] {
  const { clock } = style;
  const reviewed = incidents.flatMap(({ id, headline, review }) =>
    review ? [[id, l10n.t('{0}. Reason: {1}', headline, formatReview(review))]] : [],
  );
  const minor = changes.map((one) => [clock(one.time), `${sentenceOf(one)} [${one.rule.id}]`]);
  const usual = routine.map(({ who, what, howOften, first, last }) => {
    const [from = '', to = ''] = [first, last].map((time) => clock(time).slice(0, 10));
    return [l10n.t('{0} to {1}', from, to), `${who} ${what}, ${howOften}`];
  });
  return [
    section(l10n.t('Reviewed'), aligned(reviewed, style), style),
    section(l10n.t('Minor changes'), aligned(minor, style), style),
    section(l10n.t('Routine'), aligned(usual, style), style),
  ];
}

function notTestedLines(notTested: Verdict['notTested'], style: Style): Lines {
  const lines = Array.from(
    groupedBy(notTested, ({ reason }) => reason),
    ([reason, own]) =>
      wrapped(style.io, `${own.map(({ rule }) => rule.id).join(', ')}: ${reason}`, '  ', 4),
  );
  return section(l10n.t('Not tested'), lines, style, notTested.length);
}

export function section(title: string, lines: Lines, { io }: Style, count = lines.length): Lines {
  return count === 0 ? [] : [styled(io, 'bold', `${title} (${formatInteger(count)})`), ...lines];
}
