/** Turns the faults in the data into findings: one for each kind and HSM. */
import * as l10n from '@vscode/l10n';
import { lastPathPart } from '../../../log/syntax/streamNames';
import { hsmIdIn, isGuessedName } from '../../../log/syntax/hsmId';
import { groupBy } from '../../../log/collections/maps';
import type { AuditContext } from '../activity/auditContext';
import type { Fault } from '../activity/faults';
import type { FactRow } from '../activity/tables/factRow';
import { gradeFinding } from '../rules/levels';
import type { ColumnOf } from '../rules/tableSchemas';
import { byTime, dayOf, distinct } from '../../series';
import { describeFaults } from './faultWording';
import type { ExceptionLookup, Finding } from './finding';
import {
  listFormerFaults,
  listRenamedFaults,
  type RenamedFault,
  toFormerFault,
} from './formerFaults';

type FaultRow = FactRow<ColumnOf<'faults'>> & { readonly fault: RenamedFault };

/** @param exceptionOf applied here, because a finding counts only the days of its own rows */
export function reportFaults(
  context: AuditContext,
  exceptionOf: ExceptionLookup,
): readonly Finding[] {
  const { faults, record } = context.facts;
  const renamedAudits = listRenamedFaults(faults, record).map((some) =>
    groupFaults(some, context, exceptionOf),
  );
  const formerAudits = listFormerFaults(faults).map((some) =>
    groupFaults(some, context, exceptionOf),
  );
  return groupFaults(faults, context, exceptionOf).map((finding) => {
    if (!finding.content) {
      const own = new Set<Fault | undefined>(finding.rows.map(({ fault }) => fault));
      const formerFindings = renamedAudits.map((audit) =>
        audit.filter(({ rows }) => rows.some(({ fault }) => own.has(fault.present ?? fault))),
      );
      // Under an unchanged name, reviews and baselines find it as usual.
      const isRenamed = ({ anchor }: Finding): boolean =>
        anchor?.subject !== finding.anchor?.subject;
      return { ...finding, formerFindings: formerFindings.filter((all) => all.some(isRenamed)) };
    }
    const keys = new Set(finding.rows.map(({ fault }) => groupKeyOf(toFormerFault(fault))));
    const formerFindings = formerAudits.map((audit) =>
      audit
        .filter(
          ({ exception, rows }) =>
            !exception && rows.some(({ fault }) => keys.has(groupKeyOf(fault))),
        )
        .map((one) => ({ ...one, content: '' })),
    );
    return { ...finding, formerFindings: formerFindings.filter(({ length }) => length > 0) };
  });
}

function groupKeyOf(fault: Fault): string {
  return `${fault.kind} ${hsmOf(fault) ?? ''}`;
}

function groupFaults(
  faults: readonly Fault[],
  context: AuditContext,
  exceptionOf: ExceptionLookup,
): readonly Finding<FaultRow>[] {
  const { facts } = context;
  const rule = context.rule('not-audited');
  if (rule === undefined) return [];
  const rows = faults.flatMap((one) =>
    (one.timeUsecs ?? 0) < facts.toUsecs ? toFaultRow(one, facts) : [],
  );
  const groups = groupBy(rows.sort(byTime), ({ fault }) => groupKeyOf(fault));
  return [...groups].flatMap(([key, all]) => {
    const { kind, hsm = '' } = all[0].fault;
    const files = distinct(all.map(({ fault }) => (hsmOf(fault) ? undefined : fileOf(fault))));
    const isGuess = kind === 'mixed-hsms' || (kind === 'renumbered' && isGuessedName(hsm));
    // Nothing shows that such a stream has lost an event.
    const level = kind === 'unended-stream' ? 'medium' : undefined;
    const finding: Finding<FaultRow> = {
      ...gradeFinding(rule, [isGuess && 'excerpt'], level),
      fault: kind,
      rows: all,
      joins: 'none',
      anchor: { subject: [key, ...files.toSorted()].join('\n'), isDated: false, isGroup: true },
      describe: (some) => describeFaults(some.map(({ fault }) => fault)),
      why: () => l10n.t('It could hide a command, since no rule can see it.'),
    };
    const parts = groupBy(
      all,
      (row) =>
        exceptionOf(finding, atEnd(row)) ??
        exceptionOf(finding, atEnd(toFaultRow(toFormerFault(row.fault), facts))),
    );
    return Array.from(parts, ([exception, own]) => {
      const content = own
        .map(({ fault }) => fault.sha256 ?? '')
        .sort()
        .join('');
      return { ...finding, exception, content, rows: addDailyCounts(own) };
    });
  });
}

/** An exception covers a stretch of time only if it lasts to its end. */
function atEnd(row: FaultRow): FaultRow {
  return { ...row, timeUsecs: row.lastUsecs ?? row.timeUsecs };
}

function hsmOf({ hsm, file = '' }: Fault): string | undefined {
  return hsmIdIn(hsm ?? lastPathPart(file));
}

/** The file's name without its folder, which differs between the editor and the command line. */
function fileOf({ hsm, file = hsm }: Fault): string | undefined {
  return file && lastPathPart(file);
}

function toFaultRow(fault: Fault, { firstUsecs, endUsecs }: AuditContext['facts']): FaultRow {
  const { kind, opcode, label, event, timeUsecs = endUsecs, lastUsecs } = fault;
  const hsm = hsmOf(fault);
  const values = { kind, opcode, label, hsm, file: fault.file && fileOf(fault) };
  const events = distinct([event]);
  const involved = { hsms: distinct([hsm]) };
  const row = { fault, timeUsecs, event, events, involved, sure: 'recorded' } as const;
  // `since` makes a review lapse once all events that it saw have expired, so its count cannot cover new faults.
  return {
    ...row,
    ...(lastUsecs !== undefined && { lastUsecs }),
    sinceUsecs: Math.min(fault.timeUsecs ?? 0, firstUsecs),
    value: (name) => values[name],
  };
}

/** Counts one fault for each day, so that a growing fault reopens a review or a baseline only once a day. */
function addDailyCounts(rows: readonly FaultRow[]): readonly FaultRow[] {
  return rows.map((row, at) => {
    const { timeUsecs, lastUsecs = row.timeUsecs, count = 1 } = row.fault;
    const isNewDay = dayOf(row.timeUsecs) !== dayOf(rows[at - 1]?.fault.timeUsecs ?? NaN);
    const days = Number(isNewDay) + dayOf(lastUsecs) - dayOf(row.timeUsecs);
    return { ...row, amounts: { missing: timeUsecs === undefined ? count : days } };
  });
}
