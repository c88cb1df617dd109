import type { Finding } from '../../findings/finding';
import type { RecordFacts } from '../../findings/recordFacts';
import type { RuleSet } from '../../findings/rule';
import type { Citations } from '../citations';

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
