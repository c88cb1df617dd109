import type { AuditLog } from '../table/auditLog';
import { JoinedTexts } from '../table/joinedLog';
import { withSpaces } from '../text/blanks';
import type { EventRecord, SourcePlace, UnwrapOptions } from './container';
import { headLength, detectContainer, unwrapperOf } from './containers';
import { ReadResult } from './notes/readResult';
import { singleRecords } from './records/eventRun';

/** Where a row's event came from in its container. */
export interface EventPlace {
  /** From 1, if known. */
  readonly line?: number | undefined;
  /** The number of its record, from 0. */
  readonly record?: number | undefined;
  /** The cluster named by the record. */
  readonly cluster?: string | undefined;
  /** Offset of the event's own text in the log, after its prefix. */
  readonly start?: number;
}

/** A log built from a container's events, with a mapping back to the container. */
export interface UnwrappedLog {
  /**
   * The events as text, each prefixed with its cluster and stream so that the normal index can read
   * them.
   */
  readonly log: AuditLog;
  readonly reading: ReadResult;
  /** UTF-16 offset of a row's event in the container's text, if it has one. */
  readonly offsetOf: (row: number) => number | undefined;
  readonly placeOf: (row: number) => EventPlace;
}

/** Whether a text starts like a container that needs unwrapping, such as JSON or CSV. */
export function isWrappedLog(text: string): boolean {
  const container = detectContainer(withSpaces(text.slice(0, headLength)));
  return container !== undefined && !container.isText;
}

/**
 * Unwraps a container that cannot be read in place, such as JSON or CSV.
 * @returns undefined for any other text
 */
export function unwrappedLog(
  text: string,
  options: Pick<UnwrapOptions, 'gunzip' | 'stream' | 'cluster'> = {},
): UnwrappedLog | undefined {
  const container = detectContainer(withSpaces(text.slice(0, headLength)));
  if (container === undefined || container.isText) return undefined;
  const bytes = new TextEncoder().encode(text);
  const reading = new ReadResult();
  const unwrapper = unwrapperOf(container, reading, options);
  unwrapper.push(bytes);
  unwrapper.end();

  const records = singleRecords(reading.take());
  const prefixes = records.map(prefixOf);
  const texts = new JoinedTexts(
    records.map(({ message }, index) => `${prefixes[index] ?? ''}${message.trimEnd()}`),
  );
  const { log } = texts;
  let offsets: readonly (number | undefined)[] | undefined;
  return {
    log,
    reading,
    offsetOf: (row) => {
      offsets ??= utf16Offsets(
        bytes,
        records.map(({ source }) => source),
      );
      return offsets[texts.textOf(row)];
    },
    placeOf: (row) => {
      const number = texts.textOf(row);
      const { cluster, record, source } = records[number] ?? {};
      const own = texts.startOf(number) + (prefixes[number]?.length ?? 0);
      return { record, cluster, line: source?.line, start: Math.max(log.table.start(row), own) };
    },
  };
}

/** Converts UTF-8 offsets to UTF-16, in one pass if they ascend. */
function utf16Offsets(
  bytes: Uint8Array,
  places: readonly (SourcePlace | undefined)[],
): readonly (number | undefined)[] {
  const decoder = new TextDecoder('utf-8', { ignoreBOM: true });
  let known = 0;
  let length = 0;
  return places.map((place) => {
    if (place === undefined) return undefined;
    if (place.offset < known) known = length = 0;
    length += decoder.decode(bytes.subarray(known, place.offset)).length;
    known = place.offset;
    return length;
  });
}

const word = /^[^ \t\r\n:*()\u001b]{1,512}$/; // eslint-disable-line no-control-regex -- ESC is intended

/** An awslogs-style prefix, which the text parser already understands. */
function prefixOf({ stream, cluster }: EventRecord): string {
  if (stream === undefined || !word.test(stream)) return '';
  return `/aws/cloudhsm/${cluster ?? '-'} ${stream} `;
}
