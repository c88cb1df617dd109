import { TextBytes } from '../scan/logBytes';
import { ChainedText, lastAtOrBefore } from '../text/chainedText';
import { contentStart, lineEnd } from '../text/fieldLine';
import { AuditLog } from './auditLog';
import { indexBytes, type LogSeries } from './indexLog';

/** About so much is joined into one string: one above 128 kB gets new pages from the kernel, which is slow. */
const joinedLength = 1 << 16;

/** Texts as one log, which knows of each event the text that it was in. */
export class JoinedTexts {
  readonly log: AuditLog;
  /** Where each text begins in the log's. */
  private readonly starts: Float64Array;

  constructor(texts: readonly string[], series?: LogSeries) {
    this.starts = new Float64Array(texts.length);
    const joined = new ChainedText();
    let parts: string[] = [];
    let length = 0;
    texts.forEach((text, index) => {
      const parting = index === 0 ? '' : partingBefore(text);
      length += parting.length;
      this.starts[index] = length;
      parts.push(parting, text);
      length += text.length;
      if (length - joined.length < joinedLength && index + 1 < texts.length) return;
      joined.add(parts.join(''));
      parts = [];
    });
    this.log = new AuditLog(joined, indexBytes(new TextBytes(joined), joined.length, { series }));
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

const eventBeginning = /Time|\{/y;

/** What keeps a text apart from the one before it: no event may take lines of the next one. */
function partingBefore(text: string): string {
  if (text.startsWith('Time')) return '\n\n';
  eventBeginning.lastIndex = contentStart(text, 0, lineEnd(text, 0));
  return eventBeginning.test(text) ? '\n\n' : '\n--\n';
}
