import { contentStart, lineEnd } from '../text/fieldLine';
import { AuditLog } from './auditLog';

/** Texts as one log, which knows of each event the text that it was in. */
export class JoinedTexts {
  readonly log: AuditLog;
  /** Where each text begins in the log's. */
  private readonly starts: Float64Array;

  constructor(texts: readonly string[]) {
    this.starts = new Float64Array(texts.length);
    const parts: string[] = [];
    let length = 0;
    texts.forEach((text, index) => {
      const parting = index === 0 ? '' : partingBefore(text);
      length += parting.length;
      this.starts[index] = length;
      parts.push(parting, text);
      length += text.length;
    });
    this.log = AuditLog.of(parts.join(''));
  }

  /** The number of the text that holds a row's event. */
  textOf(row: number): number {
    return lastAtOrBefore(this.starts, this.log.table.start(row));
  }

  /** Where a text begins in the log's. */
  startOf(text: number): number {
    return this.starts[text] ?? 0;
  }
}

/** The index of the last of some ascending numbers that is not above a value; 0 where none is. */
export function lastAtOrBefore(numbers: ArrayLike<number>, value: number): number {
  let low = 0;
  let high = numbers.length - 1;
  while (low < high) {
    const middle = (low + high + 1) >>> 1;
    if ((numbers[middle] ?? 0) <= value) low = middle;
    else high = middle - 1;
  }
  return low;
}

const eventBeginning = /Time|\{/y;

/** What keeps a text apart from the one before it: no event may take lines of the next one. */
function partingBefore(text: string): string {
  if (text.startsWith('Time')) return '\n\n';
  eventBeginning.lastIndex = contentStart(text, 0, lineEnd(text, 0));
  return eventBeginning.test(text) ? '\n\n' : '\n--\n';
}
