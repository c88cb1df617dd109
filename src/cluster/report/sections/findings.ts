import * as l10n from '@vscode/l10n';
import { formatHex } from '../../../log/text/exactNumber';
import { isOpen, type Finding } from '../../findings/finding';
import type { Rule } from '../../findings/rule';
import { distinct, groupedBy } from '../../findings/series';
import { silentRules } from '../../findings/summaries';
import type { Gap } from '../../record/tables/hsms';
import { columns } from '../columns';
import type { RecordRow } from '../recordTable';
import type { ReportPart, ReportSection, ReportTable } from '../report';
import { incidentParts, involvedColumns } from './incidents';
import type { SectionFacts } from './sectionFacts';

/** Lists the incidents, every finding, the routine, and what was and was not tested. */
export function findingsSection(section: SectionFacts): ReportSection {
  const { findings, rules, notes } = section.verdict;
  const known = findings.filter(({ exception }) => exception !== undefined);
  const others = findings.filter(({ exception }) => exception === undefined);
  const firing = distinct(findings.map(({ rule }) => rule.id));
  const silent = silentRules(section.verdict);
  return {
    id: 'findings',
    title: l10n.t('Findings'),
    parts: [
      {
        texts: [
          l10n.t(
            'A finding is a reason to ask, not proof of a fault. Findings that belong together are one incident.',
          ),
          ...notes,
          ...(findings.some(isOpen)
            ? []
            : [l10n.t('The rules that were tested have no open findings.')]),
        ],
      },
      ...incidentParts(section),
      ...(others.length === 0
        ? []
        : [{ title: l10n.t('All findings'), table: findingTable(section, others) }]),
      routinePart(section),
      notTestedPart(section),
      ...(firing.length === 0
        ? []
        : [
            {
              title: l10n.t('What the findings mean'),
              texts: rules.rules.filter(({ id }) => firing.includes(id)).map(formatRule),
            },
          ]),
      {
        title: l10n.t('Looked for and not found'),
        texts: silent.map(({ title, id }) => `${l10n.t(title)} [${id}]`),
      },
      ...(rules.exceptions.length === 0 ? [] : exceptionParts(section, known)),
    ],
  };
}

function formatRule({ id, title, description, falsepositives, references }: Rule): string {
  const causes = falsepositives.map((one) => l10n.t(one)).join('; ');
  return [
    `${l10n.t(title)} [${id}].`,
    l10n.t(description),
    causes === '' ? '' : l10n.t('Could be innocent: {0}.', causes),
    references.length === 0 ? '' : l10n.t('See {0}.', references.join(', ')),
  ]
    .filter((text) => text !== '')
    .join(' ');
}

/** Per finding. Further gaps are only counted. */
const maxGaps = 5;

function findingTable({ citations }: SectionFacts, found: readonly Finding[]): ReportTable {
  const added = {
    last: { title: l10n.t('Last'), form: 'time' },
    count: { title: l10n.t('Count') },
    why: { title: l10n.t('Why it stands out') },
    ...involvedColumns(),
    incident: { title: l10n.t('Incident') },
    review: { title: l10n.t('Review') },
  } as const;
  return {
    name: 'findings',
    columns: {
      ...columns('time'),
      rule: { title: l10n.t('Rule') },
      level: { title: l10n.t('Level') },
      title: { title: l10n.t('Title') },
      sentence: { title: l10n.t('What was found') },
      ...columns('sure'),
      gaps: { title: l10n.t('Missing events that could change it') },
      exception: { title: l10n.t('Exception') },
      ...columns('evidence'),
      ...added,
    },
    added: Object.keys(added),
    forPrograms: [
      'title',
      ...Object.keys(added),
      ...(found[0]?.exception === undefined ? ['exception'] : []),
    ],
    rows: found.map((finding): RecordRow => {
      const { time, last, count, rule, level, sentence, why, sure, gaps, users, keys, hsms } =
        finding;
      const some = gaps.slice(0, maxGaps).map(formatGap);
      const more = gaps.length - some.length;
      const row = {
        ...{ time, last, count, level, sentence, why, sure, users, keys, hsms },
        rule: rule.id,
        title: l10n.t(rule.title),
        gaps: more > 0 ? [...some, l10n.t('{0} more', more)] : some,
        exception: finding.exception?.reason ?? null,
        incident: finding.incident ?? null,
        review: finding.review?.reason ?? null,
      };
      return citations.cite(row, finding.events);
    }),
  };
}

function formatGap({ hsm, first, last }: Gap): string {
  const [from, to] = [first, last].map(formatHex);
  return from === to ? `${hsm} ${from}` : `${hsm} ${from}–${to}`;
}

function routinePart({ verdict, citations }: SectionFacts): ReportPart {
  return {
    title: l10n.t('Routine'),
    texts: [
      l10n.t(
        'Regular work that is not counted as a finding, from the start of the log. Check each row: someone who was there from the first day looks routine too.',
      ),
    ],
    table: {
      name: 'routine',
      columns: {
        who: { title: l10n.t('Who') },
        ...columns('user'),
        what: { title: l10n.t('Does what') },
        verb: { title: l10n.t('Verb') },
        object: { title: l10n.t('Object') },
        howOften: { title: l10n.t('How often') },
        count: { title: l10n.t('Count') },
        days: { title: l10n.t('Days') },
        ...columns('since'),
        last: { title: l10n.t('Last'), form: 'time' },
        ...columns('evidence'),
      },
      added: 'all',
      forPrograms: ['user', 'verb', 'object'],
      rows: verdict.routine.map(({ user = null, first, perDay, events, ...row }) =>
        citations.cite({ ...row, user, since: first, days: perDay.length }, [
          events[0],
          events.at(-1),
        ]),
      ),
    },
  };
}

function notTestedPart({ verdict }: SectionFacts): ReportPart {
  return {
    title: l10n.t('Not tested'),
    table: {
      name: 'notTested',
      columns: {
        rule: { title: l10n.t('Rule') },
        title: { title: l10n.t('Title') },
        cause: { title: l10n.t('Cause') },
        reason: { title: l10n.t('Reason') },
      },
      added: 'all',
      forPrograms: ['cause'],
      rows: verdict.notTested.map(({ rule, cause, reason }) => ({
        rule: rule.id,
        title: l10n.t(rule.title),
        cause,
        reason,
      })),
    },
  };
}

function exceptionParts(section: SectionFacts, known: readonly Finding[]): readonly ReportPart[] {
  const covered = groupedBy(known, ({ exception }) => exception);
  return [
    {
      title: l10n.t('Exceptions'),
      table: {
        name: 'exceptions',
        columns: {
          rule: { title: l10n.t('Rule') },
          reason: { title: l10n.t('Reason') },
          ...columns('since'),
          until: { title: l10n.t('Until'), form: 'time' },
          found: { title: l10n.t('Findings') },
        },
        rows: section.verdict.rules.exceptions.map((exception) => ({
          rule: exception.rule,
          reason: exception.reason,
          since: exception.since ?? null,
          until: exception.until,
          found: covered.get(exception)?.length ?? 0,
        })),
      },
    },
    { title: l10n.t('Known exceptions'), table: findingTable(section, known) },
  ];
}
