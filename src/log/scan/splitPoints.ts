import { lineEnd } from '../syntax/fieldLine';
import { isPrefixOfObject, alwaysStartsEvent } from '../syntax/segments';
import type { LogBytes } from './logBytes';

/** Initial and maximum size of the search window. */
const firstWindowLength = 4096;
const maxWindowLength = 1 << 20;

const brace = 0x7b;

/** Whether an event starts on the line [line, end), independent of the previous line. */
function isSplitPoint(text: string, line: number, end: number): boolean {
  if (!alwaysStartsEvent(text, line, end)) return false;
  if (text.charCodeAt(line) !== brace) return true;
  // A tool's prefix for a JSON object may be on the previous line.
  const before = line < 2 ? 0 : text.lastIndexOf('\n', line - 2) + 1;
  return before > 0 && !isPrefixOfObject(text, before, line - 1);
}

/**
 * Finds the next line that starts an event regardless of what precedes it. Splitting a log there
 * and indexing the parts separately gives the same rows as a single pass.
 * @param from the earliest offset of the line; greater than 0
 * @returns undefined if there is no such line nearby
 */
export function findSplitPoint(log: LogBytes, from: number, to: number): number | undefined {
  const start = from - 1; // include a preceding newline
  for (let size = firstWindowLength; ; size *= 2) {
    const end = Math.min(to, start + size);
    const part = log.text(start, end);
    const { text } = part;
    for (let line = text.indexOf('\n') + 1; line > 0; line = text.indexOf('\n', line) + 1) {
      const stop = lineEnd(text, line);
      if (stop === text.length) break; // the line may be truncated
      if (isSplitPoint(text, line, stop)) return part.sourceOffsetOf(line);
    }
    if (end === to || size >= maxWindowLength) return undefined;
  }
}

/**
 * Like `findSplitPoint`, but searches backward from `to`. Appending to the log cannot
 * change the rows before the result.
 */
export function findLastSplitPoint(log: LogBytes, to: number): number | undefined {
  for (let size = firstWindowLength; ; size *= 2) {
    const start = Math.max(0, to - size);
    const part = log.text(start, to);
    const { text } = part;
    for (let end = text.lastIndexOf('\n'); end > 0;) {
      const line = text.lastIndexOf('\n', end - 1) + 1;
      if (line === 0) break; // the line starts before the window
      if (isSplitPoint(text, line, end)) return part.sourceOffsetOf(line);
      end = line - 1;
    }
    if (start === 0 || size >= maxWindowLength) return undefined;
  }
}
