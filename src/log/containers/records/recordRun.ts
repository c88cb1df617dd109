import { blankLine, type TextRun } from '../../table/joinedLog';
import type { FormerReading } from '../../table/formerReading';
import type { SourceLocation } from '../sourceLocation';

/** One event, taken out of its container. */
export interface EventRecord {
  readonly kind: 'audit' | 'certificate';
  /** The event's own text, as CloudWatch Logs stores it: without prefix, indentation or escapes. */
  readonly message: string;
  /** The log stream, if known: an HSM id, or the cluster id for certificate events. */
  readonly stream: string | undefined;
  /** See `RecordOrigin`. */
  readonly isGuess?: true | undefined;
  /** `cluster-…`, if known. */
  readonly cluster: string | undefined;
  /**
   * The event's place in the original; for JSON and CSV, the enclosing string with its quotes.
   * Undefined in compressed or re-encoded containers.
   */
  readonly source: SourceLocation | undefined;
  /** The number of the event in its file, from 0. */
  readonly record: number;
  readonly former?: FormerReading;
}

/** Consecutive events in columns, without an object or a string for each. */
export interface RecordRun extends TextRun {
  /** The number of the first event in its file. */
  readonly record: number;
  /** Offset, length and line of each event. The length is 0 if it has no place. */
  readonly locations: Float64Array;
  /** The total size of the events in the file, or of their text where they have no place. */
  readonly bytes: number;
  /** Run-length encoded: `origins[n]` applies from event `firsts[n]` on. */
  readonly origins: readonly RunOrigin[];
  readonly firsts: readonly number[];
}

export interface RunOrigin extends Pick<EventRecord, 'kind' | 'stream' | 'isGuess' | 'cluster'> {
  readonly hasLocation: boolean;
}

/** Events in file order: single ones from a parser, and runs from its templates. */
export type ReadEvents = readonly (EventRecord | RecordRun)[];

/** Reads one event's place from the `places` column. */
export function readRunLocation(
  locations: Float64Array,
  index: number,
): SourceLocation | undefined {
  const length = locations[3 * index + 1] ?? 0;
  if (length === 0) return undefined;
  return { offset: locations[3 * index] ?? 0, length, line: locations[3 * index + 2] ?? 0 };
}

/** Expands runs into single events. */
export function expandRuns(events: ReadEvents): readonly EventRecord[] {
  const records: EventRecord[] = [];
  for (const one of events) {
    if ('message' in one) {
      records.push(one);
      continue;
    }
    const { starts, locations, firsts } = one;
    const text = one.text.toString() + blankLine;
    one.origins.forEach(({ kind, stream, isGuess, cluster }, number) => {
      for (let at = firsts[number] ?? 0; at < (firsts[number + 1] ?? starts.length); at++) {
        const message = text.slice(starts[at], (starts[at + 1] ?? text.length) - blankLine.length);
        const source = readRunLocation(locations, at);
        const event = { kind, message, stream, cluster, source, record: one.record + at };
        records.push(isGuess ? { ...event, isGuess } : event);
      }
    });
  }
  return records;
}
