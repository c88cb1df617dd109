import * as l10n from '@vscode/l10n';
import { hashRulesInEffect } from '../../answers/questions/rulesHash';
import { formatAssumptions } from '../../cluster/findings/detect/assumptions/assumptions';
import { groupIncidents } from '../../cluster/findings/incidentGroups';
import { describeEndedExceptions } from '../../cluster/findings/wording/incidentFooter';
import { isUrgent } from '../../cluster/findings/rules/rule';
import { formatLevel } from '../../cluster/findings/rules/ruleWording';
import { isPartlyTested, openIncidents, type Verdict } from '../../cluster/findings/verdict';
import { formatFindingTotals } from '../../cluster/findings/wording/describedFinding';
import type { Incident } from '../../cluster/findings/wording/incident';
import { formatReview } from '../../cluster/findings/wording/incidentFooter';
import { shortHash } from '../../cluster/report/report';
import { groupBy } from '../../log/collections/maps';
import { formatList } from '../../log/text/lists';
import { pluraliseOrNone, formatInteger } from '../../log/text/quantities';
import { version } from '../version';
import { shortId } from '../../answers/auditText/shortId';
import { joinBlocks, type TextStyle } from '../../answers/auditText/textStyle';
import {
  alignRows,
  formatIncidentStep,
  renderIncidentSteps,
  renderAuditHeader,
  formatIncidentTitle,
} from '../../answers/auditText/incidentText';

type Lines = readonly string[];

/**
 * Renders a verdict as text: incidents first, then changes, routine and what was not tested.
 * @param whole the verdict without a baseline, in which a short id must be unique too
 * @param isBrief prints the steps of the first incident only, and only counts the minor sections
 */
export function renderVerdict(
  verdict: Verdict,
  whole: Verdict,
  style: TextStyle,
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
  const renderIncident = (incident: Incident): Lines => [
    formatIncidentTitle(incident, verdict, style),
    ...renderIncidentSteps(incident, style),
  ];
  const groups = groupIncidents(open, verdict, style.clock).flatMap(({ title, members, note }) => {
    const [first = [], ...others] = isBrief
      ? [members.flatMap(briefFormatter(verdict, idOf, style))]
      : members.map(renderIncident);
    const notes = note ? [style.wrap(note, '  ')] : [];
    return [[style.styled('bold', title), ...notes, ...first], ...others];
  });
  const rules = shortHash(hashRulesInEffect(verdict));
  const hint = 'Open an incident with --incident {0}, and close it with “cloudhsm-logs review”.';
  const end = [
    formatFindingTotals(verdict.findings).join(' '),
    ...(isBrief
      ? describeOmitted(verdict)
      : [
          formatAssumptions(verdict.assumptions),
          l10n.t('Audited by cloudhsm-logs {0} with rules {1}.', version, rules),
        ]),
    ...open.slice(0, 1).map((one) => l10n.t(hint, idOf(one))),
    l10n.t('For the full report with its evidence, use --format html.'),
  ];
  // A rule that cannot be used is a mistake to correct, so it is never only counted.
  const listed = verdict.notTested.filter(({ cause }) => !isBrief || cause !== 'log');
  const partly = listed.filter((one) => isPartlyTested(whole, one));
  return joinBlocks([
    renderAuditHeader(verdict, style),
    open.length === 0 ? [style.wrap(none)] : [],
    ...groups,
    ...(isBrief ? [] : quietSections(verdict, style)),
    notTestedLines(l10n.t('Tested only in part'), partly, style),
    notTestedLines(
      l10n.t('Not tested'),
      listed.filter((one) => !partly.includes(one)),
      style,
    ),
    end.map((line) => style.wrap(line)),
  ]);
}

/** Returns a formatter for the brief list: one line for each incident, followed by the steps for the first. */
function briefFormatter(verdict: Verdict, idOf: (one: Incident) => string, style: TextStyle) {
  const { clock } = style;
  const open = openIncidents(verdict);
  const widest = (textOf: (one: Incident) => string): number =>
    open.reduce((most, one) => Math.max(most, textOf(one).length), 0);
  const [levels, ids] = [widest(({ level }) => formatLevel(level)), widest(idOf)];
  const year = clock(verdict.facts.endUsecs).slice(0, 5);
  const isOneYear = open.every(({ timeUsecs }) => clock(timeUsecs).startsWith(year));
  return (incident: Incident): Lines => {
    const { level, timeUsecs, headline } = incident;
    const word = formatLevel(level).padEnd(levels);
    const cells = [
      isUrgent(level) ? style.styled('red', word) : word,
      style.styled('bold', idOf(incident).padEnd(ids)),
      style.styled(
        'dim',
        clock(timeUsecs)
          .slice(isOneYear ? year.length : 0, 16)
          .replace('T', ' '),
      ),
    ];
    const line = style.wrap(headline, `${cells.join('  ')}  `);
    if (incident === open[0]) return [line, ...renderIncidentSteps(incident, style)];
    return [line, ...describeEndedExceptions(incident).map((text) => style.wrap(text, '  '))];
  };
}

function describeOmitted({ incidents, changes, routine, notTested }: Verdict): Lines {
  const reviewed = incidents.filter(({ review }) => review);
  const untested = notTested.filter(({ cause }) => cause === 'log');
  const parts = [
    pluraliseOrNone(reviewed.length, '', '1 reviewed incident', '{0} reviewed incidents'),
    pluraliseOrNone(changes.length, '', '1 minor change', '{0} minor changes'),
    pluraliseOrNone(routine.length, '', '1 routine', '{0} routines'),
    pluraliseOrNone(untested.length, '', '1 untested rule', '{0} untested rules'),
  ].filter((part) => part !== '');
  return parts.length === 0 ? [] : [l10n.t('Use --all to see {0}.', formatList(parts))];
}

function quietSections(
  { incidents, changes, routine }: Verdict,
  style: TextStyle,
): readonly Lines[] {
  const { clock } = style;
  const reviewed = incidents.flatMap(({ id, headline, review }) =>
    review ? [[id, l10n.t('{0}. Reason: {1}', headline, formatReview(review))]] : [],
  );
  const minor = changes.map((one) => [
    clock(one.timeUsecs),
    `${formatIncidentStep(one)} [${one.rule.id}]`,
  ]);
  const usual = routine.map(({ who, what, howOften, firstUsecs, lastUsecs }) => {
    const [from = '', to = ''] = [firstUsecs, lastUsecs].map((time) => clock(time).slice(0, 10));
    return [l10n.t('{0} to {1}', from, to), `${who} ${what}, ${howOften}`];
  });
  return [
    renderCountedSection(l10n.t('Reviewed'), alignRows(reviewed, style), style),
    renderCountedSection(l10n.t('Minor changes'), alignRows(minor, style), style),
    renderCountedSection(l10n.t('Routine'), alignRows(usual, style), style),
  ];
}

function notTestedLines(title: string, notTested: Verdict['notTested'], style: TextStyle): Lines {
  const lines = Array.from(
    groupBy(notTested, ({ reason }) => reason),
    ([reason, own]) =>
      style.wrap(`${own.map(({ rule }) => rule.id).join(', ')}: ${reason}`, '  ', 4),
  );
  return renderCountedSection(title, lines, style, notTested.length);
}

export function renderCountedSection(
  title: string,
  lines: Lines,
  style: TextStyle,
  count = lines.length,
): Lines {
  return count === 0 ? [] : [style.styled('bold', `${title} (${formatInteger(count)})`), ...lines];
}
