import * as l10n from '@vscode/l10n';
import { listUntestedReasons } from '../../findings/verdict';
import { groupBy } from '../../../log/collections/maps';
import { usecsToSeconds } from '../../../log/time/units';
import { formatHexRange } from '../../phrases';
import type { DescribedFinding } from '../../findings/wording/describedFinding';
import type { HsmGap } from '../../record/tables/hsms';
import type { CellObject, RecordRow } from '../recordTable';
import { forms, type ReportTable, type TableFacts } from './tableFacts';

/** The incidents, every finding, the routine, and what was not tested. */
export function buildFindingTables(input: TableFacts): readonly ReportTable[] {
  const { findings, rules } = input.verdict;
  const excepted = findings.filter(({ exception }) => exception !== undefined);
  const others = findings.filter(({ exception }) => exception === undefined);
  return [
    incidentTable(input),
    ...(rules.reviews?.length ? [reviewTable(input)] : []),
    ...(others.length === 0 ? [] : [findingTable(input, others)]),
    routineTable(input),
    notTestedTable(input),
    assumptionTable(input),
    ...(rules.exceptions.length === 0
      ? []
      : [exceptionTable(input, excepted), findingTable(input, excepted)]),
  ];
}

function incidentTable({ verdict, citations }: TableFacts): ReportTable {
  return {
    name: 'incidents',
    columns: {
      ...forms('id', 'level', 'headline', 'time', 'ongoing', 'review', 'last', 'steps', 'why'),
      ...forms('innocent', 'advice', 'users', 'keys', 'hsms', 'findings', 'through', 'evidence'),
    },
    inJson: forms('reasons', 'covers', 'news', 'group'),
    rows: verdict.incidents.map((incident) => {
      const {
        id,
        level,
        headline,
        timeUsecs,
        lastUsecs,
        why,
        innocent,
        advice,
        users,
        keys,
        hsms,
      } = incident;
      const row = {
        ...{
          id,
          level,
          headline,
          time: timeUsecs,
          last: lastUsecs,
          why,
          innocent,
          advice,
          users: users.map((name) => verdict.facts.record.hiddenNames.show(name)),
          keys,
          hsms,
        },
        ...incident.extent,
        reasons: incident.steps.map((step) => step.why ?? ''),
        group: incident.group,
        news: incident.news,
        ongoing: incident.isOngoing,
        review: incident.review?.reason ?? null,
        steps: incident.steps.map(({ sentence }) => sentence),
      };
      return citations.cite(row, incident.events);
    }),
  };
}

function reviewTable({ verdict: { rules, incidents } }: TableFacts): ReportTable {
  const byId = new Map(
    incidents.flatMap((incident) =>
      [incident.id, ...incident.formerIds].map((id) => [id, incident]),
    ),
  );
  return {
    name: 'reviews',
    columns: forms('incident', 'reason', 'by', 'holds', 'date'),
    rows: (rules.reviews ?? []).map((review) => {
      const { incident, reason, by = null, date = null } = review;
      const found = byId.get(incident);
      // Incidents that have grown together are closed by all their reviews.
      const holds = found?.id === incident ? found.review === review : found?.review !== undefined;
      return { incident, reason, by, holds: found === undefined ? null : holds, date };
    }),
  };
}

/** How many gaps of a finding are listed. Further ones are only counted. */
const maxGaps = 5;

function findingTable(
  { verdict, citations }: TableFacts,
  found: readonly DescribedFinding[],
): ReportTable {
  return {
    name: 'findings',
    columns: {
      ...forms('time', 'rule', 'level', 'title', 'sentence', 'sure', 'gaps', 'exception'),
      ...forms('evidence', 'last', 'count', 'why', 'users', 'keys', 'hsms', 'incident', 'review'),
    },
    inJson: forms('basis'),
    rows: found.map((finding): RecordRow => {
      const {
        timeUsecs,
        lastUsecs,
        count,
        rule,
        level,
        sentence,
        why,
        sure,
        gaps,
        users,
        keys,
        hsms,
      } = finding;
      const some = gaps.slice(0, maxGaps).map(formatGap);
      const more = gaps.length - some.length;
      const row = {
        ...{
          time: timeUsecs,
          last: lastUsecs,
          count,
          level,
          sentence,
          why,
          sure,
          users: users.map((name) => verdict.facts.record.hiddenNames.show(name)),
          keys,
          hsms,
        },
        rule: rule.id,
        title: l10n.t(rule.title),
        gaps: more > 0 ? [...some, l10n.t('{0} more', more)] : some,
        exception: finding.exception?.reason ?? null,
        incident: finding.incident ?? null,
        review: finding.review?.reason ?? null,
        basis: basisOf(finding),
      };
      return citations.cite(row, finding.events);
    }),
  };
}

function basisOf({
  plain: { question, measure, lowered },
  isOngoing,
}: DescribedFinding): CellObject {
  const isLength = measure?.unit === 'µs';
  const amount = (value: number | undefined): number | null =>
    value === undefined ? null : isLength ? usecsToSeconds(value) : value;
  return {
    question: question ?? null,
    measured: amount(measure?.measured),
    usual: amount(measure?.usual),
    limit: amount(measure?.limit),
    unit: isLength ? 'seconds' : (measure?.unit ?? null),
    days: measure?.days ?? null,
    lowered,
    ongoing: isOngoing,
  };
}

function formatGap({ hsm, first, last }: HsmGap): string {
  return `${hsm} ${formatHexRange(first, last)}`;
}

function routineTable({ verdict, citations }: TableFacts): ReportTable {
  return {
    name: 'routine',
    columns: {
      ...forms('who', 'user', 'what', 'verb', 'object', 'howOften', 'count', 'days', 'since'),
      ...forms('last', 'evidence'),
    },
    rows: verdict.routine.map(({ user = null, firstUsecs, lastUsecs, perDay, events, ...row }) =>
      citations.cite({ ...row, user, since: firstUsecs, last: lastUsecs, days: perDay.length }, [
        events[0],
        events.at(-1),
      ]),
    ),
  };
}

function notTestedTable({ verdict }: TableFacts): ReportTable {
  return {
    name: 'notTested',
    columns: forms('rule', 'title', 'cause', 'reason'),
    rows: listUntestedReasons(verdict).map(({ rule, ...row }) => ({
      ...row,
      rule: rule.id,
      title: l10n.t(rule.title),
    })),
  };
}

function assumptionTable({ verdict }: TableFacts): ReportTable {
  return {
    name: 'assumptions',
    columns: forms('id', 'claim', 'result', 'occasions', 'held', 'missedDays', 'unit'),
    rows: verdict.assumptions.map(({ explains: _explains, ...row }) => row),
  };
}

function exceptionTable(
  { verdict }: TableFacts,
  excepted: readonly DescribedFinding[],
): ReportTable {
  const covered = groupBy(excepted, ({ exception }) => exception);
  return {
    name: 'exceptions',
    columns: forms('rule', 'reason', 'since', 'until', 'found'),
    rows: verdict.rules.exceptions.map((exception) => ({
      rule: exception.rule,
      reason: exception.reason,
      since: exception.since ?? null,
      until: exception.until,
      found: covered.get(exception)?.length ?? 0,
    })),
  };
}
