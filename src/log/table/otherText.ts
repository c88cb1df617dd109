import type { Span } from '../event/auditEvent';
import type { Steps } from '../slices';
import { lineEnd } from '../text/fieldLine';
import { LinePlaces } from '../text/linePlaces';
import { announcer, withoutSecrets } from '../text/secrets';
import type { AuditLog } from './auditLog';
import { otherTextStart } from '../text/filler';

/** A summary of the text that belongs to no event. */
export interface OtherText {
  readonly places: number;
  /** The first line of the first place. */
  readonly first: Span;
}

/** Text outside events, from its first word to the start of event `row` or the end of the log. */
export interface OtherPlace {
  readonly row: number;
  readonly start: number;
  readonly end: number;
}

/** Finds the text outside events, in steps. Returns undefined if there is none. */
export function* otherTextSteps(log: AuditLog): Steps<OtherText | undefined> {
  let places = 0;
  let first: Span | undefined;
  for (const place of otherPlaces(log)) {
    if (place === undefined) {
      yield;
      continue;
    }
    places++;
    first ??= firstOtherLine(log, place.row, place.start, place.end);
  }
  return first && { places, first };
}

/** Yields each range of text outside events, and undefined where the caller may pause. */
export function* otherPlaces({
  content,
  table,
}: AuditLog): Generator<OtherPlace | undefined, void, undefined> {
  const placeBefore = (row: number): OtherPlace | undefined => {
    const end = row < table.length ? table.start(row) : content.length;
    const start = otherTextStart(content, row === 0 ? 0 : table.end(row - 1), end);
    return start === end ? undefined : { row, start, end };
  };
  let row = 0;
  for (const { piece, rows } of table.parts()) {
    yield undefined;
    for (const behind = row + rows; row < behind; row = piece.form.isUnbroken ? behind : row + 1) {
      const place = placeBefore(row);
      if (place !== undefined) yield place;
    }
  }
  const last = placeBefore(table.length);
  if (last !== undefined) yield last;
}

/** How many characters before stray text are searched for a line that announces a password. */
const maxAboveLength = 2048;

/**
 * The text in [start, end), which follows event `row - 1`, trimmed and without passwords. A blank line
 * ends an event, but not a YAML block that began directly below it.
 */
export function shownOtherText(log: AuditLog, row: number, start: number, end: number): string {
  const from = row === 0 ? start : Math.max(log.table.start(row - 1), start - maxAboveLength);
  const lines = log.content.slice(from, start).split('\n');
  const indent = lines.pop() ?? '';
  const above = lines.reduce<string | undefined>(
    (soFar, line) => announcer(line, soFar),
    undefined,
  );
  const text = log.content.slice(start, end);
  return withoutSecrets(above === undefined ? text : indent + text, above).trim();
}

/** The first line of [start, end), a range that follows event `row - 1`. */
export function firstOtherLine(log: AuditLog, row: number, start: number, end: number): Span {
  const from = row === 0 ? { offset: 0, line: 0, column: 0 } : log.eventPlace(row - 1);
  const text = log.content.slice(from.offset, end);
  const at = start - from.offset;
  const line = text.slice(at, lineEnd(text, at));
  return new LinePlaces(text, 0, from).span(at, at + line.trimEnd().length);
}
