import * as l10n from '@vscode/l10n';
import { lastNotAbove } from '../../ordering/binarySearch';
import type { Place } from '../../record/recordLog';
import type { Finding } from '../../findings/finding';
import type { RecordFacts } from '../../findings/recordFacts';
import type { RuleSet } from '../../findings/rule';
import type { StateChanges } from '../../record/stateChanges';
import { changeTables } from '../changeTables';
import type { RecordRow } from '../recordTable';
import type { ReportTable, ReportPart } from '../report';

/** An input file of a report. */
export interface ReportFile {
  /** As given. Untrusted. */
  readonly name: string;
  readonly events: number;
  readonly bytes: number | null;
  /** In hexadecimal; null if there is no file to verify against. */
  readonly sha256: string | null;
  /** The reasons why parts could not be read. */
  readonly unread: readonly string[];
}

/** The input shared by all sections. */
export interface SectionFacts {
  readonly facts: RecordFacts;
  readonly findings: readonly Finding[];
  readonly rules: RuleSet;
  /** The user's rules file, if any. */
  readonly rulesFile: { readonly name: string; readonly sha256: string } | undefined;
  readonly files: readonly ReportFile[];
  readonly version: string;
  readonly citations: Citations;
}

/** Collects the events that a report cites and numbers them in file order. */
export class Citations {
  private readonly rows: { evidence: readonly number[] }[] = [];

  /** Attaches evidence to a row. `number` later replaces the places with citation numbers. */
  cite(row: object, events: readonly (Place | undefined)[]): RecordRow {
    const cited = { ...row, evidence: events.filter((event) => event !== undefined) };
    this.rows.push(cited);
    return cited;
  }

  /** Numbers the citations and returns their distinct places. Call once, after the last `cite`. */
  number(): Float64Array {
    const places = Float64Array.from(new Set(this.rows.flatMap(({ evidence }) => evidence))).sort();
    for (const row of this.rows) {
      const numbers = row.evidence.map(
        (event) => lastNotAbove(places.length, (index) => places[index] ?? 0, event) + 1,
      );
      row.evidence = [...new Set(numbers)].sort((one, other) => one - other);
    }
    return places;
  }
}

/** The evidence for the creation of a user or key. */
export function creationEvidence(
  facts: SectionFacts['facts'],
  event: Place | undefined,
): readonly Place[] {
  return event === undefined ? [] : facts.evidenceOf(event);
}

/** The two moments whose states a report compares. */
export function periodOf({ facts }: Pick<SectionFacts, 'facts'>): {
  readonly begin: number;
  readonly end: number;
} {
  return { begin: Math.max(facts.from - 1, facts.record.first), end: facts.end };
}

export function eventColumn(): ReportTable['columns'] {
  return { evidence: { title: l10n.t('Evidence') } };
}

/** A table of changes, each with its evidence. */
export function changePart(
  { facts, citations }: SectionFacts,
  changes: StateChanges,
  of: 'users' | 'keys' | 'quorum',
  name: string,
  title: string,
): ReportPart {
  const table = changeTables(changes).find((one) => one.name === of);
  const rows: readonly { readonly event: number }[] = changes[of];
  return {
    title,
    table: {
      name,
      title,
      columns: { ...table?.columns, ...eventColumn() },
      rows: rows.map((row) => citations.cite(row, facts.evidenceOf(row.event))),
    },
  };
}
