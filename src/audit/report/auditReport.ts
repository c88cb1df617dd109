import * as l10n from '@vscode/l10n';
import { findingsInSteps } from '../findings/findings';
import { type Finding, findingCounts } from '../findings/finding';
import { RecordFacts } from '../findings/recordFacts';
import type { ClusterRecord } from '../record/clusterRecord';
import { changesBetween } from '../record/stateChanges';
import { controlRows } from './controls';
import { limitRows } from './limits';
import type { AuditReport, ReportSection } from './report';
import { completenessSection } from './sections/completeness';
import { findingsSection } from './sections/findings';
import { keyMoves, keysSection } from './sections/keys';
import { scopeSection } from './sections/scope';
import { type SectionFacts, Citations, periodOf } from './sections/sectionFacts';
import { usersSection } from './sections/users';

export interface ReportRequest extends Pick<
  SectionFacts,
  'rules' | 'rulesFile' | 'files' | 'version'
> {
  readonly record: ClusterRecord;
  /** The period [from, to), in Unix µs. */
  readonly from: number;
  readonly to: number;
}

export interface MadeReport {
  readonly report: AuditReport;
  readonly findings: readonly Finding[];
}

/** Builds an audit report in steps. On large logs a step may exceed 1 ms. */
export function* reportInSteps(
  request: ReportRequest,
): Generator<undefined, MadeReport, undefined> {
  const { record, from, to, rules, version } = request;
  const findings = yield* findingsInSteps(record, rules, from, to);
  const facts = yield* RecordFacts.read(record, from, to, (opcode) =>
    Object.hasOwn(keyMoves, opcode),
  );
  const citations = new Citations();
  const section: SectionFacts = { ...request, facts, findings, citations };
  const { begin, end } = periodOf(section);
  const changes = changesBetween(record, begin, end);
  yield;
  const sections: ReportSection[] = [
    scopeSection(section),
    completenessSection(section),
    usersSection(section, changes),
  ];
  yield;
  sections.push(keysSection(section, changes));
  yield;
  sections.push(findingsSection(section), limitsSection(), evidenceSection());
  const evidence = citations.number();
  const report: AuditReport = {
    from: Math.max(from, begin),
    to: end,
    version,
    summary: summary(section),
    controls: {
      name: 'controls',
      title: l10n.t('Where to find what'),
      columns: {
        standard: { title: l10n.t('Standard') },
        requirement: { title: l10n.t('Requirement') },
        asks: { title: l10n.t('What it asks for') },
        sections: { title: l10n.t('Sections of this report') },
      },
      rows: controlRows().map((control) => ({ ...control })),
    },
    sections,
    evidence,
  };
  return { report, findings };
}

function summary({ facts, findings }: SectionFacts): readonly string[] {
  const { record, from, end } = facts;
  const gaps = record.gaps.filter((gap) => gap.from <= end && gap.to >= from);
  const missing = gaps.reduce((sum, { first, last }) => sum + (last - first + 1n), 0n);
  const known = findings.filter(({ exception }) => exception !== undefined).length;
  return [
    l10n.t('Findings: {0}.', findingCounts(findings)),
    ...(known > 0 ? [l10n.t('Findings that are known exceptions: {0}.', known)] : []),
    l10n.t('Missing events: {0}.', String(missing)),
    l10n.t('HSMs at the end: {0}.', facts.membersAt(end).length),
  ];
}

function limitsSection(): ReportSection {
  return {
    id: 'limits',
    title: l10n.t('What this log cannot show'),
    parts: [
      {
        texts: [l10n.t('No event of this kind is written. Silence here does not mean “no”.')],
        table: {
          name: 'limits',
          title: l10n.t('What this log cannot show'),
          columns: {
            unknown: { title: l10n.t('What is not recorded') },
            ask: { title: l10n.t('Where to ask instead') },
          },
          rows: limitRows().map((limit) => ({ ...limit })),
        },
      },
    ],
  };
}

function evidenceSection(): ReportSection {
  return {
    id: 'evidence',
    title: l10n.t('Evidence'),
    parts: [
      {
        texts: [l10n.t('The events cited above, by number, as the HSMs printed them.')],
      },
    ],
  };
}
