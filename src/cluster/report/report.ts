import type { CheckpointTest } from '../checkpoints/checkpointTest';
import type { LoadedRules } from '../findings/rules/rule';
import type { Verdict } from '../findings/verdict';
import type { EventRefs, EventRef } from '../record/recordLog';

export interface ReportFile {
  /** As given. Untrusted. */
  readonly name: string;
  readonly events: number;
  readonly bytes: number | null;
  /** In hexadecimal; null if it could not be read. */
  readonly sha256: string | null;
  /** Whether the size and checksum are those of its events' text, because it is not a file. */
  readonly isOfEvents?: boolean;
  /** The reasons why parts could not be read. */
  readonly unread: readonly string[];
}

/** Whose logs these are, as far as the input says. Untrusted. */
export interface ReportSubject {
  readonly cluster: string | undefined;
  /** Only for the title, where the logs name no cluster. It identifies nothing. */
  readonly folder: string | undefined;
  readonly account: string | undefined;
  readonly region: string | undefined;
}

export interface ReportRequest extends Pick<LoadedRules, 'rulesFile'> {
  readonly verdict: Verdict;
  readonly subject: ReportSubject;
  readonly files: readonly ReportFile[];
  /** The files beside them that are not logs. Untrusted. */
  readonly skipped?: readonly string[];
  /** By HSM, the number of its events in the audited period. */
  readonly eventCounts: ReadonlyMap<string, number>;
  readonly uncounted: { readonly duplicates: number; readonly untimed: number };
  /** Undefined if the logs were not verified. */
  readonly checkpoint?: CheckpointTest | undefined;
  /** The product version. */
  readonly version: string;
  /** The SHA-256 of the rules in effect, in hexadecimal. */
  readonly rulesHash: string;
}

/** Enough of the rules' hash to tell two reports apart at a glance. */
export function shortHash(rulesHash: string): string {
  return rulesHash.slice(0, 12);
}

/** A cited event. */
export interface EvidenceEvent {
  readonly event: number;
  /** Unix µs. */
  readonly time: number | null;
  readonly hsm: string;
  readonly rebootCounter: bigint | null;
  readonly sequence: bigint | null;
  readonly file: string | null;
  readonly line: number | null;
  /** The record index, if the file has no lines. */
  readonly record: number | null;
  /** As printed. Hostile text. */
  readonly text: string;
}

/** Renders a report. Cited events are streamed one by one because there may be very many. */
export interface ReportWriter {
  /** The refs of the events to pass to `event`. Their numbers start at 1. */
  readonly evidence: readonly EventRef[] | EventRefs;
  /** Everything before the events, in chunks. */
  head(): Iterable<string>;
  event(event: EvidenceEvent): string;
  tail(): string;
}
