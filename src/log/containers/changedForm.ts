import { getOrAdd } from '../collections/maps';
import { findLine, isEventStart, lineEnd } from '../syntax/fieldLine';
import { isOtherText } from '../syntax/filler';
import { nameContextLength, withoutFreeText } from '../syntax/freeText';
import { splitSegments } from '../syntax/segments';
import type { AuditLog } from '../table/auditLog';
import { withSpaces } from '../text/blanks';
import { detectContainer, detectWrappingContainer, headLength } from './containers';
import { findToolColours } from './lines/colouredText';
import { detectLineChange } from './lines/lineChange';
import { withLineFeeds } from './text/bareReturns';

/** What a tool has done to a log. `records` are those of JSON, YAML or a table. */
export type ChangedForm =
  | 'coloured'
  | 'columns'
  | 'escaped'
  | 'joined'
  | 'prefixed'
  | 'quoted'
  | 'records'
  | 'reversed'
  | 'sorted'
  | 'suffixed'
  | 'wrapped';

/**
 * Finds the change that the index of a text, which reads it in place, would take for damage.
 * @returns undefined for a text that can be read in place, whatever its free-text values hold
 */
export function detectChangedForm(text: string): ChangedForm | undefined {
  const head = withoutFreeText(withLineFeeds(withSpaces(text.slice(0, headLength))));
  const name = detectWrappingContainer(head)?.name;
  if (name === undefined) return undefined;
  if (name === 'coloured') return 'coloured';
  if (name === 'aws-cli-text') return isRawAfterFirstEvent(head) ? undefined : 'columns';
  if (name === 'escaped-lines') return isRawAfterFirstEvent(head) ? undefined : 'escaped';
  if (name === 'changed-lines') return detectLineForm(head);
  // Certificate events are JSON themselves, and the index knows some custom prefixes.
  if (beginsWithEvent(head)) return undefined;
  return name === 'affixed' ? 'prefixed' : 'records';
}

/** Like `detectChangedForm`, and also finds colours that begin further down. */
export function detectChangedLog(log: AuditLog): ChangedForm | undefined {
  const form = detectChangedForm(log.content.slice(0, headLength));
  return form ?? (hasColouredEvent(log) ? 'coloured' : undefined);
}

/** Limits the time that a log with ever new shapes takes. */
const maxExamined = 1024;

/** A coloured `Time` label starts no event, so its line stands before the row. */
const timeLineLength = 128;

/**
 * A large document's text is loaded on demand, so only the first event of each shape and start of the HSM is read,
 * and the first without a time. Colour codes change one of these.
 */
function hasColouredEvent({ content, table }: AuditLog): boolean {
  const seen = new Map<unknown, Set<number>>();
  let examined = 0;
  for (const { piece, rows, first } of table.parts()) {
    const kinds = getOrAdd(seen, piece.vocabulary, () => new Set<number>());
    const { shapes, reboots, times } = piece;
    for (let at = 0; at < rows; at++) {
      const kind = Number.isNaN(times[at]) ? -1 : (reboots[at] ?? 0) * 2 ** 20 + (shapes[at] ?? 0);
      if (kinds.has(kind)) continue;
      kinds.add(kind);
      if (++examined > maxExamined) return false;
      const start = Math.max(0, table.start(first + at) - timeLineLength);
      const end = table.end(first + at);
      const from = Math.max(0, start - nameContextLength);
      const text = content.slice(from, end + nameContextLength);
      if (findToolColours(text, start - from, end - from) !== undefined) return true;
    }
  }
  return false;
}

function detectLineForm(head: string): ChangedForm | undefined {
  const change = detectLineChange(head);
  if (change === undefined) return undefined;
  if (change.isSorted) return 'sorted';
  if (change.hasPrefix) return 'prefixed';
  if (change.isReversed) return 'reversed';
  if (change.isQuoted) return 'quoted';
  if (change.suffix !== '') return 'suffixed';
  if (change.isWrapped || change.width !== undefined) return 'wrapped';
  // The index keeps the excerpts of `grep` apart only at its separator.
  return /^--\r?$/m.test(head) ? undefined : 'joined';
}

/** The first event decides about some containers, and one damaged event must not hide all others. */
function isRawAfterFirstEvent(head: string): boolean {
  const first = findLine(head, isEventStart);
  if (first === undefined || head.slice(0, first).trim() !== '') return false;
  const second = findLine(head, isEventStart, lineEnd(head, first) + 1);
  return second !== undefined && detectContainer(head.slice(second))?.name === 'raw';
}

function beginsWithEvent(head: string): boolean {
  for (const { kind, start, end } of splitSegments(head)) {
    if (kind !== 'between') return true;
    if (isOtherText(head.slice(start, end))) return false;
  }
  return false;
}
