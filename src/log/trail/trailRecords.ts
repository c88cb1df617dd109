import { LineCount } from '../text/linePlaces';
import { parsed, objectsIn } from './jsonObjects';
import { isTrailRecord, trailEvent, type TrailEvent } from './trailEvent';

export interface TrailRecords {
  readonly events: readonly TrailEvent[];
  /** One-based numbers of the non-empty lines without a record. */
  readonly otherLines: readonly number[];
  /** Whether the text ends in the middle of a JSON object. */
  readonly isCut: boolean;
}

/** Limits recursion into nested wrappers. */
const maxDepth = 8;

/** The members that hold records in the known wrappers. */
const wrapperKeys = [
  'Records', // a file that CloudTrail delivers
  'Events', // aws cloudtrail lookup-events
  'CloudTrailEvent', // one of those, as a string
  'events', // aws logs filter-log-events and get-log-events
  'logEvents', // a CloudWatch Logs subscription
  'message', // one of those, as a string
  '@message', // a Logs Insights row
  'results', // aws logs get-query-results
  'value', // a cell of one of its rows
  'detail', // EventBridge
] as const;

/**
 * Extracts CloudTrail records from a delivered log file, JSON lines, or the output of `aws
 * cloudtrail` or `aws logs`, with or without a timestamp before each line.
 */
export function trailRecords(text: string): TrailRecords {
  const whole = parsed(text);
  if (whole !== undefined) return { events: recordsIn(whole, 0), otherLines: [], isCut: false };
  const events: TrailEvent[] = [];
  const otherLines: number[] = [];
  for (const [index, line] of text.split(/\r?\n/).entries()) {
    if (line.trim() === '') continue;
    // A line of `aws logs tail` has a time and a stream before the record.
    const start = line.indexOf('{');
    const found = start < 0 ? [] : recordsIn(parsedLine(line.slice(start)), 0);
    if (found.length === 0) otherLines.push(index + 1);
    for (const event of found) events.push(event);
  }
  if (otherLines.length === 0) return { events, otherLines, isCut: false };
  // Try multi-line, concatenated and truncated objects.
  const { objects, isCut } = objectsIn(text);
  const apart: TrailEvent[] = [];
  const others: number[] = [];
  for (const { text: object, start, isInside } of objects) {
    const value = parsed(object);
    const found = recordsIn(value, 0);
    for (const event of found) apart.push(event);
    // Objects nested in a truncated record are not worth reporting.
    if (found.length === 0 && (!isInside || value === undefined)) others.push(start);
  }
  return apart.length > events.length
    ? { events: apart, otherLines: linesOf(text, others), isCut }
    : { events, otherLines, isCut: false };
}

/**
 * The distinct one-based lines of some offsets.
 * @param places ascending, in UTF-16 code units
 */
function linesOf(text: string, places: readonly number[]): readonly number[] {
  const count = new LineCount(text);
  const lines = new Set<number>();
  for (const place of places) {
    count.goTo(place);
    lines.add(count.line + 1);
  }
  return [...lines];
}

/** Also accepts a CSV cell, which has doubled quotes and may be followed by other cells. */
function parsedLine(line: string): unknown {
  return parsed(line) ?? parsed(line.slice(0, line.lastIndexOf('}') + 1).replaceAll('""', '"'));
}

/** Whether the start of a file contains a CloudTrail record. */
export function looksLikeTrail(head: string): boolean {
  return /\\?"eventSource\\?"\s*:\s*\\?"[a-z0-9.-]+\.amazonaws\.com\\?"/.test(head);
}

function recordsIn(value: unknown, depth: number): readonly TrailEvent[] {
  if (depth > maxDepth) return [];
  if (isTrailRecord(value)) return [trailEvent(value)];
  if (Array.isArray(value)) return value.flatMap((item) => recordsIn(item, depth + 1));
  if (typeof value === 'string') {
    const start = value.indexOf('{');
    return start < 0 ? [] : recordsIn(parsed(value.slice(start)), depth + 1);
  }
  if (typeof value !== 'object' || value === null) return [];
  const members = value as Readonly<Record<string, unknown>>;
  return wrapperKeys.flatMap((name) =>
    name in members ? recordsIn(members[name], depth + 1) : [],
  );
}
