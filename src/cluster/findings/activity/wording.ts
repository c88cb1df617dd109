import { capitalised } from '../../../log/text/printable';
import type { EventRef } from '../../record/recordLog';
import type { Guidance } from '../rules/ruleWording';
import { isHsmName } from '../../../log/syntax/hsmId';
import { formatHsm } from '../../phrases';

/** One line in the story of an incident. */
export interface IncidentStep {
  readonly timeUsecs: number;
  readonly sentence: string;
  /** Why this step stands out, and what led up to it. */
  readonly why?: string | undefined;
  /** The evidence, in time order. */
  readonly events: readonly EventRef[];
  /** The event that it is about. Something that was observed outside the events may have none. */
  readonly event: EventRef | undefined;
  readonly sure: 'recorded' | 'inferred';
}

/** Copies the members of a step into a plain object, which unlike a class with getters can be spread. */
export function toStep({ timeUsecs, sentence, events, event, sure }: IncidentStep): IncidentStep {
  return { timeUsecs, sentence, events, event, sure };
}

/** How a finding reads. The optional parts let two headlines be joined without cutting either. */
export interface Wording {
  /** Without a full stop. */
  readonly headline: string;
  readonly sentence: string;
  /** The subject and the predicate of the headline: `alice` and `exported key 7`. */
  readonly who?: string;
  readonly action?: string;
  /** `who` in the middle of a sentence, if that differs: `someone`. */
  readonly laterWho?: string;
  /** A shorter `action`, for a headline that also gives the change to the user. */
  readonly actionAfterChange?: string;
  /** What follows “after” in a headline about the same user: `4 refused logins`. */
  readonly asCause?: string;
  /** Whether the headline already covers the incident's other findings of the same rule. */
  readonly isOfAll?: boolean;
  /** By default, the evidence of the first and the last row. */
  readonly events?: readonly EventRef[];
  /** By default, one step with the sentence. */
  readonly steps?: readonly IncidentStep[];
  /** Replaces the advice or the innocent explanation of the rule where those do not fit. */
  readonly guidance?: Guidance | undefined;
}

/** Someone or something as the subject of a clause. A plain string is a name, whose case never changes. */
export type Doer = string | { readonly phrase: string };

/** An HSM as the subject of a clause. */
export function nameHsm(name: string): Doer {
  return isHsmName(name) ? formatHsm(name) : { phrase: formatHsm(name) };
}

/** @param isFirst whether it begins a sentence */
export function formatDoer(doer: Doer, isFirst = false): string {
  return typeof doer === 'string' ? doer : isFirst ? capitalised(doer.phrase) : doer.phrase;
}

/** Builds the wording of a finding whose sentence is the same as its headline. */
export function describeClause(doer: Doer, action: string): Wording {
  const [who, laterWho] = [formatDoer(doer, true), formatDoer(doer)];
  return { who, laterWho, action, headline: `${who} ${action}`, sentence: `${who} ${action}.` };
}
