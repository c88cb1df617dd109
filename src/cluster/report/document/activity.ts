/** All that is not an open incident: routine, minor changes, and what has been accepted. */
import * as l10n from '@vscode/l10n';
import { groupBy } from '../../../log/collections/maps';
import { capitalised } from '../../../log/text/printable';
import { shortHsm, isHsmName } from '../../../log/syntax/hsmId';
import { formatInteger } from '../../../log/text/quantities';
import { msToUsecs } from '../../../log/time/units';
import type { Routine } from '../../findings/activity/routine';
import { byTime, dayOf } from '../../series';
import type { Verdict } from '../../findings/verdict';
import type { DescribedFinding } from '../../findings/wording/describedFinding';
import type { EventRef } from '../../record/recordLog';
import { hsmsInPeriod } from '../periodFacts';
import { type Inline, inlinesOf, type DocSection, type DocText } from './document';
import { type DocumentFacts, isDated, markInferred } from './documentFacts';
import { formatIncidentDays } from './incidents';
import { column, evidenceColumn, muted, note, buildDocTable } from './wording';
import { formatHsm } from '../../phrases';

const maxRoutine = 60;
const maxChanges = 60;
/** With more changes than this, each rule and user gets one line. */
const maxSingleChanges = 25;
const maxSparkPoints = 100;

export function routineInPeriod({ routine, from }: Verdict): readonly Routine[] {
  return routine.filter(({ lastUsecs }) => lastUsecs >= from);
}

export function buildRoutineSection(input: DocumentFacts): DocSection {
  const routine = routineInPeriod(input.verdict);
  const table = buildDocTable(
    [
      column(l10n.t('Who'), 'name'),
      column(l10n.t('Does what')),
      column(l10n.t('How often')),
      column(l10n.t('When'), 'short'),
      column(l10n.t('In this period'), 'number'),
    ],
    [...groupBy(routine, ({ who }) => who).values()].flat(),
    (one) => [
      one.who,
      capitalised(one.what),
      capitalised(one.howOften),
      input.calendar.days(one.firstUsecs, one.lastUsecs),
      buildSparkline(one, input),
    ],
    maxRoutine,
  );
  const remark = l10n.t(
    'Check each row: someone who was there from the first day looks routine too.',
  );
  return {
    id: 'routine',
    title: l10n.t('Routine'),
    aside: l10n.t('Regular activity, without the commands of incidents'),
    blocks: routine.length === 0 ? table : [...table, note(remark)],
  };
}

function buildSparkline({ perDay }: Routine, { beginUsecs, facts }: DocumentFacts): Inline {
  const first = dayOf(beginUsecs);
  const days = dayOf(facts.endUsecs) - first + 1;
  const each = Math.ceil(days / maxSparkPoints);
  const counts = Array.from({ length: Math.ceil(days / each) }, () => 0);
  for (const { dayStartUsecs, count } of perDay) {
    const at = Math.floor((dayOf(dayStartUsecs) - first) / each);
    if (at >= 0) counts[at] = (counts[at] ?? 0) + count;
  }
  const active = perDay.filter(({ dayStartUsecs }) => dayOf(dayStartUsecs) >= first).length;
  return { kind: 'spark', counts, text: l10n.t('{0} of {1} days', active, days) };
}

interface Change {
  readonly time: number;
  readonly isDated: boolean;
  readonly text: DocText;
  readonly events: readonly EventRef[];
}

export function buildChangesSection(input: DocumentFacts): DocSection {
  const { verdict, calendar, evidence } = input;
  const groupOf = (finding: DescribedFinding): unknown =>
    verdict.changes.length > maxSingleChanges
      ? `${finding.rule.id} ${finding.users[0] ?? ''}`
      : finding;
  const changes = [...groupBy(verdict.changes, groupOf).values()]
    .flatMap((group) => describeLatest(group, input))
    .concat(listHsmChanges(input))
    .sort((one, other) => other.time - one.time);
  return {
    id: 'changes',
    title: l10n.t('Minor changes'),
    aside: [
      `${l10n.t('Minor findings and changes to the HSMs, newest first. See also')} `,
      { kind: 'link', target: 'history', text: l10n.t('Appendix A') },
    ],
    blocks: buildDocTable(
      [column(l10n.t('Date'), 'short'), column(l10n.t('What changed')), evidenceColumn()],
      changes,
      (one) => [one.isDated ? calendar.day(one.time) : '', one.text, evidence.cite(one.events)],
      maxChanges,
    ),
  };
}

/** @param findings newest first */
function describeLatest(
  [latest, ...earlier]: readonly DescribedFinding[],
  { facts }: DocumentFacts,
): readonly Change[] {
  if (latest === undefined) return [];
  const text = [...inlinesOf(markInferred(latest, facts))];
  if (earlier.length > 0)
    text.push(
      ' ',
      muted(l10n.t('The latest of {0} such findings.', formatInteger(earlier.length + 1))),
    );
  return [{ time: latest.timeUsecs, isDated: isDated(latest, facts), text, events: latest.events }];
}

function formatShortHsm(name: string): string {
  return isHsmName(name) ? l10n.t('HSM {0}', shortHsm(name)) : formatHsm(name);
}

/** Lists the HSMs that replaced another or left. Restarts and restores are left out, because they are findings. */
function listHsmChanges({ facts }: DocumentFacts): readonly Change[] {
  const change = (time: number, text: string): Change[] =>
    facts.isInPeriod(time) ? [{ time, isDated: true, text, events: [] }] : [];
  return hsmsInPeriod(facts).flatMap(({ name, firstUsecs, endedUsecs = NaN, replaces }) => {
    const hsm = capitalised(formatShortHsm(name));
    return [
      ...(replaces === undefined
        ? []
        : change(
            firstUsecs,
            l10n.t('{0} joined the cluster after {1} had left.', hsm, formatShortHsm(replaces)),
          )),
      ...change(endedUsecs, l10n.t('{0} left the cluster.', hsm)),
    ];
  });
}

/** Reviewed incidents and known exceptions. There is no such section without them. */
export function buildAcceptedSections(input: DocumentFacts): readonly DocSection[] {
  const { verdict, evidence } = input;
  const reviewed = verdict.incidents.flatMap((incident) => {
    const { review, headline, events } = incident;
    if (review === undefined) return [];
    const who = review.by === undefined ? l10n.t('Review') : l10n.t('Review by {0}', review.by);
    const time = msToUsecs(Date.parse(review.date ?? ''));
    const by = Number.isNaN(time)
      ? who
      : l10n.t('{0} on {1}', who, input.calendar.days(time, time, true));
    return {
      days: formatIncidentDays(incident, input),
      what: headline,
      reason: review.reason,
      by,
      events,
    };
  });
  const excepted = [...groupBy(verdict.findings, ({ exception }) => exception)].flatMap(
    ([exception, findings]) => {
      const own = findings.toSorted(byTime);
      const [first, latest] = [own[0], own.at(-1)];
      if (exception === undefined || first === undefined || latest === undefined) return [];
      const days = formatIncidentDays(
        { findings, timeUsecs: first.timeUsecs, lastUsecs: latest.lastUsecs },
        input,
      );
      const what =
        own.length === 1
          ? latest.headline
          : l10n.t('{0}, the latest of {1} findings', latest.headline, formatInteger(own.length));
      return {
        days,
        what,
        reason: exception.reason,
        by: l10n.t('Exception'),
        events: latest.events,
      };
    },
  );
  if (reviewed.length + excepted.length === 0) return [];
  const columns = [
    column(l10n.t('Date'), 'short'),
    column(l10n.t('What happened')),
    column(l10n.t('Reason')),
    column(l10n.t('Accepted in')),
    evidenceColumn(),
  ];
  return [
    {
      id: 'accepted',
      title: l10n.t('Reviewed and accepted'),
      aside: l10n.t('The reasons are from the rules file'),
      blocks: buildDocTable(
        columns,
        [...reviewed, ...excepted],
        ({ days, what, reason, by, events }) => [days, what, reason, by, evidence.cite(events)],
      ),
    },
  ];
}
