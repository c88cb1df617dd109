import { hasAuditEvents } from '../client/indexing/clientIndex';
import { type JsonMembers, textsAt } from '../containers/json/parsedJson';
import { type UnwrappedObjects, unwrapObjects } from '../containers/wrappedObjects';
import { parseTrailEvent, type TrailEvent } from './trailEvent';

const mark = /event[ _]?source/i;

/** Finds CloudTrail records in any wrapping. */
export function findTrailRecords(
  text: string,
): UnwrappedObjects & { readonly records: readonly JsonMembers[] } {
  const contents = unwrapObjects(text, { mark, is: isRecord });
  return { ...contents, records: contents.parts.filter((part) => typeof part !== 'string') };
}

export function parseTrailEvents(
  text: string,
): UnwrappedObjects & { readonly events: readonly TrailEvent[] } {
  const contents = findTrailRecords(text);
  return { ...contents, events: contents.records.map(parseTrailEvent) };
}

const recordOrTable =
  /eventVersion[\\"]+: ?[\\"]+1\.\d\d|^(?:\+[+-]+\s+)?.{0,512}event[ _]?source"?(?:[,;\t]| *\|)/i;

/** How a record, a table and the answer of `lookup-events` begin. CloudWatch Logs has `events` in lower case. */
export function beginsTrail(text: string): boolean {
  return recordOrTable.test(text) || /^\s*\{\s*"Events"\s*:\s*\[/.test(text);
}

/** Whether the start of a file may hold a CloudTrail record. */
export function looksLikeTrail(head: string): boolean {
  return beginsTrail(head) || (head.includes('.amazonaws.com') && mark.test(head));
}

/** The members in which a caller could imitate a record. */
const ofCaller = /^(?:user|error|request|response|resources|additional|service)/i;

function isRecord(row: JsonMembers): boolean {
  if (!textsAt(row, 'eventSource')[0]?.includes('.amazonaws.com')) return false;
  if (['eventName', 'eventTime'].some((name) => textsAt(row, name).length === 0)) return false;
  if (typeof row.userIdentity === 'object' && typeof row.readOnly === 'boolean') return true;
  // Beside the whole record, or an audit event, these members are only an excerpt.
  const rest = JSON.stringify(Object.entries(row).filter(([name]) => !ofCaller.test(name)));
  return !/eventTime\\*":/.test(rest) && !hasAuditEvents(rest);
}
