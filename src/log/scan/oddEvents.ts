import { lineEnd, skipBlanks } from '../syntax/fieldLine';
import { splitSegments, type Segment } from '../syntax/segments';

export interface OddEvents {
  readonly events: readonly Segment[];
  /** Offset of the line to resume at; 0 if more text is needed. */
  readonly next: number;
}

/**
 * Finds the leading events of a text that no following text could change.
 * @param text starts on a line outside any event
 * @param isLast whether the log ends with this text
 * @param most the search may stop after this many events
 */
export function findOddEvents(text: string, isLast: boolean, most: number): OddEvents {
  const limit = isLast ? text.length : certainEnd(text);
  const events: Segment[] = [];
  let certain = 0;
  let next = 0;
  let end = -1; // end of the last event's line, cached
  const resumeAt = (at: number): void => {
    certain = events.length;
    next = at;
  };
  for (const segment of splitSegments(text)) {
    if (segment.kind === 'between') {
      const until = Math.min(segment.end, limit);
      // Search only this segment: one line may hold very many events.
      const own = text.slice(segment.start, until);
      const length = until === text.length ? own.length : own.lastIndexOf('\n') + 1;
      if (length > 0) resumeAt(segment.start + length);
    } else {
      if (segment.end > limit) break;
      events.push(segment);
      if (segment.end > end) end = lineEnd(text, segment.end);
      if (skipBlanks(text, segment.end, end) === end) resumeAt(Math.min(end + 1, text.length));
    }
    if (certain >= most || segment.end > limit) break;
  }
  if (isLast && certain < most) resumeAt(text.length);
  return { events: events.slice(0, certain), next };
}

/** The offset up to which parsing is final. No parser looks ahead more than two non-blank lines. */
function certainEnd(text: string): number {
  let lines = 0;
  let end = text.lastIndexOf('\n');
  while (end > 0) {
    const start = text.lastIndexOf('\n', end - 1) + 1;
    if (/\S/.test(text.slice(start, end)) && ++lines === 2) return start;
    end = start - 1;
  }
  return 0;
}
