/** How much a finding matters, as Sigma has it, the least first. */
export const levels = ['informational', 'low', 'medium', 'high', 'critical'] as const;
export type Level = (typeof levels)[number];

/** What is wanted of a column of a table: the value itself, one of several, or a comparison. */
export type Condition =
  | string
  | number
  | boolean
  | readonly (string | number)[]
  | {
      /** Anything but this, or these. */
      readonly not?: string | number | readonly (string | number)[];
      /** A number, or a length of time such as `90d`. */
      readonly atLeast?: number | string;
      readonly lessThan?: number | string;
      /** Of events that were before: only those so shortly before, such as `10m`. */
      readonly within?: string;
    };

/** Conditions by column: a row has to meet all of them. What is not known of a row meets none. */
export type Where = Readonly<Record<string, Condition>>;

/** What to look for in the record of a cluster. A rule is data, with the words of Sigma. */
export interface Rule {
  readonly id: string;
  readonly level: Level;
  readonly title: string;
  readonly description: string;
  /** What looks the same and is harmless. */
  readonly falsepositives: readonly string[];
  readonly references: readonly string[];
  /** One of `tableColumns`. */
  readonly table: string;
  readonly where: Where;
  /** Where these are met too, the finding has another level. */
  readonly raise?: { readonly level: Level; readonly where: Where } | undefined;
}

/** Findings that a team knows of: they stand in the report with the reason, and alarm nobody. */
export interface Exception {
  /** The id of a rule. */
  readonly rule: string;
  /** Which rows of the rule's table; left out: all. */
  readonly where: Where;
  readonly reason: string;
  /** Unix µs: it holds for what happened before. */
  readonly until: number;
  /** Unix µs: and not before this; left out: from the beginning on. */
  readonly since?: number | undefined;
}

/** The rules that are in force. */
export interface RuleSet {
  readonly rules: readonly Rule[];
  readonly exceptions: readonly Exception[];
}

/** The rules in force, and the file that some of them are from. */
export interface GivenRules {
  readonly rules: RuleSet;
  readonly rulesFile: { readonly name: string; readonly sha256: string } | undefined;
}
