import * as l10n from '@vscode/l10n';
import { formatList } from '../../../log/text/lists';
import { printable } from '../../../log/text/printable';
import { counted, formatInteger } from '../../../log/text/quantities';
import type { Routine } from '../../findings/activity/routine';
import { inGroups } from '../../findings/incidentGroups';
import { formatLength, formatLostUsers, formatNames, joinSentences } from '../../findings/phrases';
import { isSerious, isUrgent } from '../../findings/rules/rule';
import { day, distinct } from '../../findings/series';
import { openIncidents } from '../../findings/verdict';
import type { Change } from '../../record/tables/presence';
import { routineInPeriod } from './activity';
import { completenessSection, eventsInPeriod, hsmLines } from './completeness';
import { type FrontPage, inlinesOf, type Section, type Text } from './document';
import { type DocumentFacts, isDated } from './documentFacts';
import { incidentLines } from './incidents';
import { keyCount } from './inventory';
import { daysWithoutLog, isPartlyRead, logSentences } from './logSentence';
import { rulesTurnedOff, testedRules } from './rules';
import { muted } from './wording';

/** Printed heights, in rem. The verdict, the incidents and the HSMs share `page`. */
const heights = { page: 47, paragraph: 0.4, verdictLine: 1.45, row: 0.4, line: 1.38 };
/** In characters. */
const lineLength = 70;
const verdictLineLength = 98;
const maxIncidents = 15;
const maxHeadline = 160;
const maxRoutine = 3;

export function folderTitle({ cluster, folder }: DocumentFacts['subject']): string | undefined {
  return cluster === undefined && folder !== undefined ? printable(folder, 36) : undefined;
}

export function frontPage(known: DocumentFacts): FrontPage {
  const { subject, calendar, begin, facts } = known;
  const length = facts.end - begin;
  const days =
    length < 2 * day ? formatLength(length) : l10n.t('{0} days', Math.round(length / day));
  const given = (term: string, text: string | undefined): FrontPage['scope'] =>
    text === undefined ? [] : [[term, printable(text, 40)]];
  const lacking = formatList(daysWithoutLog(known));
  const leading = [incidentSentence(known), ...logSentences(known)];
  const verdict = [
    // A changed log comes first, because every other statement depends on the log.
    ...(known.checkpoint?.result === 'changed' ? leading.toReversed() : leading),
    inventorySentence(known),
    ...lostUsers(known),
    routineSentence(known),
    ...unknownCommands(known),
  ];
  return {
    scope: [
      ...(folderTitle(subject) === undefined
        ? given(l10n.t('Cluster'), subject.cluster ?? l10n.t('Not named in the logs'))
        : given(l10n.t('Report'), l10n.t('AWS CloudHSM audit'))),
      ...given(l10n.t('Account'), subject.account),
      ...given(l10n.t('Region'), subject.region),
      [l10n.t('Period'), [`${calendar.days(begin, facts.end, true)} `, muted(`(${days})`)]],
      ...(lacking === ''
        ? []
        : [[l10n.t('Requested, but not in the log'), { kind: 'alarm', text: lacking }] as const]),
    ],
    verdict,
    sections: [incidentList(known, roomBeside(verdict, known)), completenessSection(known)],
    attestation: l10n.t(
      'I have reviewed this report on the period above: its incidents, the log’s completeness and what was not tested.',
    ),
    blanks: [l10n.t('Reviewed by'), l10n.t('Signature'), l10n.t('Date')],
  };
}

function statement(lead: string, rest: string): Text {
  return [{ kind: 'strong', text: lead }, ` ${rest}`];
}

function quietSentence(known: DocumentFacts): Text {
  const { verdict } = known;
  const lead = isPartlyRead(known)
    ? l10n.t('No incident needs attention in the part that was read:')
    : l10n.t('No incident needs attention:');
  if (eventsInPeriod(known) === 0)
    return statement(lead, l10n.t('no HSM logged an event in this period.'));
  const tested = testedRules(verdict).length;
  const untested = verdict.notTested.length;
  const unfed = verdict.rulesWithoutInput.length;
  const off = rulesTurnedOff(verdict).length;
  const found = verdict.findings.some(({ level }) => isSerious(level))
    ? l10n.t('all that the {0} tested rules found is minor or has been accepted', tested)
    : l10n.t('the {0} rules that were tested found nothing serious', tested);
  const others = formatList(
    [
      untested > 0 ? l10n.t('{0} more could not be tested', untested) : [],
      unfed > 0 ? l10n.t('{0} had no input', unfed) : [],
      off > 0 ? l10n.t('the rules file turns off {0} more', off) : [],
    ].flat(),
  );
  return statement(lead, others === '' ? `${found}.` : l10n.t('{0}; {1}.', found, others));
}

function incidentSentence(known: DocumentFacts): Text {
  const { verdict, calendar, facts } = known;
  const open = openIncidents(verdict);
  const [first] = open;
  if (first === undefined) return quietSentence(known);
  const urgent = open.filter(({ level }) => isUrgent(level)).length;
  const headline = printable(first.headline, maxHeadline);
  // A silence, a gap or a shortage lasts, so it has no day on which it happened.
  const { last = 0, time = 0 } = first.lead?.plain.rows[0] ?? {};
  const isOnOneDay = last <= time && first.findings.some((one) => isDated(one, facts));
  const rest = isOnOneDay
    ? l10n.t('{0} ({1}).', headline, calendar.day(first.lead?.time ?? first.time))
    : `${headline}.`;
  return [
    { kind: urgent > 0 ? 'alarm' : 'strong', text: openCount(open.length, urgent) },
    ` ${open.length === 1 ? rest : l10n.t('The first: {0}', rest)}`,
  ];
}

function openCount(open: number, urgent: number): string {
  if (open === 1)
    return urgent ? l10n.t('One urgent incident is open:') : l10n.t('One incident is open:');
  const lead = l10n.t('{0} incidents are open', formatInteger(open));
  return urgent ? l10n.t('{0}, {1} of them urgent.', lead, formatInteger(urgent)) : `${lead}.`;
}

function inventorySentence(known: DocumentFacts): Text {
  const { facts, state } = known;
  const users = (count: number): string => counted(count, '1 user', '{0} users');
  const isIn = (change: Change | undefined): boolean => facts.isInTime(change?.time ?? NaN);
  const unseen = facts.lastingKeys.filter((key) => key.wentUnseen && isIn(key.ended)).length;
  const changed = (end: 'made' | 'ended', without = 0): string => {
    const ofUsers = facts.record.users.filter((user) => isIn(user[end])).length;
    const ofKeys = facts.lastingKeys.filter((key) => isIn(key[end])).length - without;
    if (ofUsers + ofKeys === 0) return '';
    const keys = counted(ofKeys, '1 key', '{0} keys');
    const what = formatList([ofUsers > 0 ? users(ofUsers) : [], ofKeys > 0 ? keys : []].flat());
    if (ofUsers + ofKeys === 1)
      return end === 'made' ? l10n.t('{0} was created', what) : l10n.t('{0} was deleted', what);
    return end === 'made' ? l10n.t('{0} were created', what) : l10n.t('{0} were deleted', what);
  };
  const [made, ended] = [changed('made'), changed('ended', unseen)];
  const keys = keyCount(state.keys.map(({ kind }) => kind));
  // The log may lack idle users and keys that are older than it, or were created in a gap.
  const isAll =
    facts.isWhole &&
    facts.gapsBetween(-Infinity, facts.end).length === 0 &&
    !isPartlyRead(known) &&
    !known.facts.isOneOfSeveral &&
    known.verdict.history.unseenCopies.length === 0;
  // A key of unknown kind may have gone with its connection.
  const isUpperLimit = isAll && state.keys.some(({ kind }) => kind === null);
  const most = isUpperLimit ? l10n.t('up to {0}', keys) : keys;
  const held = formatList([users(state.users.length), most]);
  let lead = l10n.t('The log shows {0}, and there may be more:', held);
  if (isAll) {
    lead =
      state.at < facts.end
        ? l10n.t('The cluster’s last HSM had {0} when it was deleted:', held)
        : l10n.t('The cluster has {0}:', held);
  }
  if (facts.record.isMixed)
    return statement(
      lead,
      l10n.t('changes cannot be counted, because the HSMs cannot be told apart.'),
    );
  const faults = facts.faultsSince();
  if (faults.some(({ opcode, kind }) => opcode !== undefined || kind === 'unknown-opcodes'))
    return statement(
      lead,
      l10n.t('changes cannot be counted, because not all events were audited.'),
    );
  const second = made === '' ? l10n.t('none was created') : ended || l10n.t('none was deleted');
  const changes =
    made === '' && ended === ''
      ? l10n.t('none was created or deleted in this period')
      : l10n.t('in this period, {0}, and {1}', made || ended, second);
  const gone = counted(unseen, '1 key', '{0} keys');
  const hasPairs = known.verdict.history.activities.some(({ isOfPairs }) => isOfPairs);
  const rest = joinSentences(
    `${changes}.`,
    unseen > 0 && l10n.t('{0} went without a deletion, as session keys do.', gone),
    facts.sessionKeys > 0 && l10n.t('Session keys are not counted.'),
    hasPairs && l10n.t('A key pair counts as two keys.'),
  );
  return statement(lead, rest);
}

function lostUsers({ state: { lostUsers: names } }: DocumentFacts): readonly Text[] {
  const lead = counted(names.length, 'A user is gone.', '{0} users are gone.');
  return names.length === 0 ? [] : [statement(lead, formatLostUsers(names))];
}

function routineSentence({ verdict }: DocumentFacts): Text {
  const busiest = new Map<string, Routine>();
  for (const one of routineInPeriod(verdict).toSorted((a, b) => weightOf(b) - weightOf(a)))
    if (!busiest.has(one.who)) busiest.set(one.who, one);
  const told = [...busiest.values()]
    .slice(0, maxRoutine)
    .map(
      ({ who, laterWho = who, what, howOften }) =>
        `${printable(laterWho, 32)} ${what} (${howOften})`,
    );
  if (told.length === 0) {
    return statement(
      l10n.t('Nothing counts as routine:'),
      l10n.t('no work in this period has been repeated for long enough.'),
    );
  }
  return statement(l10n.t('The rest is mostly routine:'), `${formatList(told)}.`);
}

function unknownCommands({ verdict }: DocumentFacts): readonly Text[] {
  const all = verdict.context.activities
    .filter(({ isOfUnknownCommand }) => isOfUnknownCommand)
    .map((one) => ({ detail: one.detail, count: one.between(verdict.from, verdict.to) }))
    .filter(({ count }) => count > 0);
  if (all.length === 0) return [];
  const count = all.reduce((sum, one) => sum + one.count, 0);
  const lead = counted(
    count,
    '1 command is not in AWS’s reference:',
    '{0} commands are not in AWS’s reference:',
  );
  return [statement(lead, `${formatNames(distinct(all.map(({ detail }) => detail)))}.`)];
}

/** Ranks routines for the first page: exports count more than other work, and logins less. */
function weightOf({ verb, count }: Routine): number {
  return count * (verb === 'export' ? 4 : verb === 'login' ? 0.25 : 1);
}

/** The height that the verdict, the HSMs and the remarks on what the log lacks leave for incidents. */
function roomBeside(verdict: readonly Text[], known: DocumentFacts): number {
  const { facts } = known;
  const { page, paragraph, verdictLine, row, line } = heights;
  const sentences = verdict.map((sentence) => {
    const parts = inlinesOf(sentence).map((one) =>
      typeof one === 'string' ? one : 'text' in one ? one.text : '',
    );
    return paragraph + verdictLine * Math.ceil(parts.join('').length / verdictLineLength);
  });
  const beginsLate = facts
    .gapsBetween(facts.from, facts.end)
    .some(({ isBeginning }) => isBeginning);
  const remarks =
    Number(beginsLate) +
    Number(known.checkpoint !== undefined) +
    2 * Math.sign(daysWithoutLog(known).length);
  const others = remarks * line + hsmLines(known) * (row + line);
  return page - sentences.reduce((sum, height) => sum + height, others);
}

function incidentList(known: DocumentFacts, room: number): Section {
  const open = openIncidents(known.verdict);
  const reviewed = known.verdict.incidents.length - open.length;
  const excepted = known.verdict.findings.filter(({ exception }) => exception !== undefined).length;
  const minor = known.verdict.changes.length;
  const remarks = [
    open.length > 0 && l10n.t('Details follow.'),
    open.length === 0 && l10n.t('No open incidents.'),
    reviewed > 0 && l10n.t('Already reviewed: {0}.', formatInteger(reviewed)),
    minor > 0 && l10n.t('Minor changes: {0}.', formatInteger(minor)),
    excepted > 0 && l10n.t('Excepted findings: {0}.', formatInteger(excepted)),
  ];
  const { row, line } = heights;
  const headings = distinct(['now', ...open.map(({ group }) => group)]).length;
  const [now] = inGroups(open, known.verdict, (time) => known.calendar.moment(time));
  const notes = Math.ceil((now?.note?.length ?? 0) / verdictLineLength);
  let left = room - headings * (row + line) - notes * line;
  const shown = open
    .slice(0, maxIncidents)
    .filter(
      ({ headline }, at) =>
        (left -= row + line * Math.ceil(headline.length / lineLength)) >= 0 || at === 0,
    );
  return {
    title: l10n.t('Incidents'),
    aside: joinSentences(...remarks),
    blocks: incidentLines(known, 0, shown.length),
  };
}
