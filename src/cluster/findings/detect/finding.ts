import * as l10n from '@vscode/l10n';
import { formatInteger } from '../../../log/text/quantities';
import type { Place } from '../../record/recordLog';
import type { Gap } from '../../record/tables/hsms';
import type { ActionRow } from '../activity/tables/actionTable';
import type { FactRow, LoginEvent } from '../activity/tables/factTable';
import type { Lowering } from '../rules/levels';
import {
  levels,
  rankOf,
  type Exception,
  type Level,
  type Review,
  type Rule,
  type Where,
} from '../rules/rule';
import type { Measure, Question } from './detector';

/** One line in the story of an incident. */
export interface IncidentStep {
  /** Unix µs. */
  readonly time: number;
  readonly sentence: string;
  /** In an incident: why this step stands out, and what led up to it. */
  readonly why?: string | undefined;
  /** The evidence, in time order. */
  readonly events: readonly Place[];
  /** The event that it is about. What was observed outside the events may have none. */
  readonly event: Place | undefined;
  readonly sure: 'recorded' | 'inferred';
}

/** Why something is a finding, and why at its level. */
export interface Basis {
  /** Undefined for a rule that states a fact. */
  readonly question: Question | undefined;
  readonly measure: Measure | undefined;
  readonly lowered: readonly Lowering[];
}

/** What a rule found on one occasion. Its sentences contain names from the log, made printable. */
export interface Finding extends IncidentStep {
  readonly rule: Rule;
  readonly level: Level;
  /** The level that it keeps when it is no longer ongoing. */
  readonly lastingLevel: Level;
  readonly basis: Basis;
  /** Whether it describes the circumstances of an incident, rather than what was done. */
  readonly isCircumstantial: boolean;
  /** Tells it from other findings. Stays the same as the log grows, and whatever the period. */
  readonly identity: string;
  /** Its identity under each of the other rules that found the same. */
  readonly otherIdentities: readonly string[];
  /** A short form of the sentence, without a full stop. */
  readonly headline: string;
  /** The headline for use after that of the change to a user that led up to it. */
  readonly briefHeadline: string;
  /** How the headline names its keys, if it does: `key tls-root 7`. */
  readonly keyPhrase?: string | undefined;
  /** Why it stands out, in numbers where there are any. */
  readonly why: string;
  /** What to do, and what else could explain it; empty if its rule does not say. */
  readonly advice: string;
  readonly innocent: string;
  /** Findings with the same value here can be told as one. */
  readonly deed: string | undefined;
  /** For a habit that it tells once: how often that has happened. Otherwise 1. */
  readonly occasions: number;
  /** Whether it is about an HSM as a whole. */
  readonly isAboutHsm: boolean;
  /** The time of its first event, Unix µs. For a state without a known start, the end of the period. */
  readonly time: number;
  readonly last: number;
  /** How many commands, logins or gaps it covers. */
  readonly count: number;
  /** Whether it is about how things stand at the end of the period. */
  readonly isState: boolean;
  /** Whether it was still going on at the end of the period. */
  readonly isOngoing: boolean;
  /** The evidence for its first and last command, in time order. */
  readonly events: readonly Place[];
  /** The evidence, and every command in between. */
  readonly allEvents: readonly Place[];
  /** Its successful commands. */
  readonly acts: readonly ActionRow[];
  /** Its rows, with those before the audited period. */
  readonly allRows: readonly FactRow[];
  /** For a habit that it tells once: the later rows that no other incident or exception has. */
  readonly laterRows: readonly FactRow[];
  readonly logins: readonly LoginEvent[];
  readonly users: readonly string[];
  /** Key handles in decimal, wrapping keys included. */
  readonly keys: readonly string[];
  readonly hsms: readonly string[];
  /** Gaps that could change the result. */
  readonly gaps: readonly Gap[];
  /** Its subject, as conditions for an exception. */
  readonly subject: Where;
  /** The exception that suppresses it, if any. */
  readonly exception: Exception | undefined;
  /** The id of its incident; undefined for a mere change or a known exception. */
  readonly incident: string | undefined;
  /** The review that has closed its incident, if any. */
  readonly review: Review | undefined;
  /** What it adds to the story of an incident. */
  readonly steps: readonly IncidentStep[];
  /** Itself with the rows of other findings of the same deed. */
  including(others: readonly Finding[]): Finding;
}

/** Whether findings of a level make an incident. Lower ones alone are only changes. */
export function isSerious(level: Level): boolean {
  return rankOf(level) >= rankOf('medium');
}

/** Highest first. */
export function byLevel(one: { readonly level: Level }, other: { readonly level: Level }): number {
  return rankOf(other.level) - rankOf(one.level);
}

/** Whether a finding still calls for attention. */
export function isOpen({ exception, review }: Finding): boolean {
  return exception === undefined && review === undefined;
}

export function formatLevel(level: Level): string {
  return {
    informational: l10n.t('informational'),
    low: l10n.t('low'),
    medium: l10n.t('medium'),
    high: l10n.t('high'),
    critical: l10n.t('critical'),
  }[level];
}

/** Counts the open findings, and the others if there are any. */
export function findingTotals(findings: readonly Finding[]): readonly string[] {
  const known = findings.filter(({ exception }) => exception !== undefined).length;
  const reviewed = findings.filter(({ review }) => review !== undefined).length;
  return [
    l10n.t('Findings: {0}.', levelCounts(findings.filter(isOpen))),
    ...(reviewed > 0 ? [l10n.t('Reviewed findings: {0}.', formatInteger(reviewed))] : []),
    ...(known > 0
      ? [l10n.t('Findings that are known exceptions: {0}.', formatInteger(known))]
      : []),
  ];
}

/** `2 high, 1 low` */
export function levelCounts(all: readonly { readonly level: Level }[]): string {
  const counts = levels.toReversed().flatMap((level) => {
    const { length } = all.filter((one) => one.level === level);
    return length === 0 ? [] : `${formatInteger(length)} ${formatLevel(level)}`;
  });
  return counts.length === 0 ? l10n.t('none') : counts.join(', ');
}
