import { sectionIds, type AuditReport, type ReportPart, type ReportSection } from './report';

/** Per table, in HTML and Markdown. */
const mostRows = 500;

export interface ShownTable {
  readonly name: string;
  readonly columns: Required<ReportPart>['table']['columns'];
  readonly rows: Required<ReportPart>['table']['rows'];
  /** The number of omitted rows. */
  readonly more: number;
}

interface ShownPart extends Omit<ReportPart, 'table'> {
  readonly table?: ShownTable;
}

export interface ShownSection extends Omit<ReportSection, 'parts'> {
  readonly parts: readonly ShownPart[];
}

/** A report for HTML and Markdown: long tables are truncated, along with their evidence. */
export interface ShownReport extends Omit<AuditReport, 'sections' | 'controls' | 'evidence'> {
  readonly controls: ShownTable;
  readonly sections: readonly ShownSection[];
  /** The numbers of the events, in ascending order. */
  readonly events: readonly number[];
}

export function shownReport(report: AuditReport): ShownReport {
  const events = new Set<number>();
  const shown = (table: Required<ReportPart>['table']): ShownTable => {
    const { name, columns, forPrograms = [], rows } = table;
    const some = rows.slice(0, mostRows);
    for (const { evidence: numbers } of some) {
      for (const number of (numbers ?? []) as readonly number[]) events.add(number);
    }
    const left = Object.entries(columns).filter(([key]) => !forPrograms.includes(key));
    return {
      name,
      columns: Object.fromEntries(left),
      rows: some,
      more: rows.length - some.length,
    };
  };
  const sections = report.sections.map((section) => ({
    ...section,
    parts: section.parts
      .filter(({ isForPrograms }) => isForPrograms !== true)
      .map(({ table, ...part }) => ({ ...part, ...(table && { table: shown(table) }) })),
  }));
  const controls = shown(report.controls);
  return {
    ...report,
    controls,
    sections,
    events: [...events].sort((one, other) => one - other),
  };
}

/** `3. Users` */
export function numberedTitle({ id, title }: Pick<ReportSection, 'id' | 'title'>): string {
  return `${sectionIds.indexOf(id) + 1}. ${title}`;
}
