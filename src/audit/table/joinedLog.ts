import { TablePiece } from '../scan/tablePiece';
import { countLineEnds } from '../text/linePlaces';
import { ChainedText, lastAtOrBefore } from '../text/chainedText';
import { EventTable } from './eventTable';
import { TextBytes } from '../scan/logBytes';
import { contentStart, lineEnd } from '../text/fieldLine';
import { AuditLog } from './auditLog';
import { indexBytes, type LogSeries } from './indexLog';

/**
 * Target length of each joined string. Strings over 128 kB need fresh pages from the kernel, which
 * is slow.
 */
const joinedLength = 1 << 16;

/** Indexes several texts as one log and maps each event back to its text. */
export class JoinedTexts {
  readonly log: AuditLog;
  private readonly starts: Float64Array;

  constructor(texts: readonly string[], series?: LogSeries) {
    this.starts = new Float64Array(texts.length);
    const joined = new ChainedText();
    let parts: string[] = [];
    let length = 0;
    texts.forEach((text, index) => {
      const separator = index === 0 ? '' : separatorBefore(text);
      length += separator.length;
      this.starts[index] = length;
      parts.push(separator, text);
      length += text.length;
      if (length - joined.length < joinedLength && index + 1 < texts.length) return;
      joined.add(parts.join(''));
      parts = [];
    });
    this.log = new AuditLog(joined, indexBytes(new TextBytes(joined), joined.length, { series }));
  }

  /** The index of the text that contains a row's event. */
  textOf(row: number): number {
    return lastAtOrBefore(this.starts, this.log.table.start(row));
  }

  startOf(text: number): number {
    return this.starts[text] ?? 0;
  }
}

const eventBeginning = /Time|\{/y;

/** A separator that keeps the previous event from absorbing lines of this text. */
function separatorBefore(text: string): string {
  if (text.startsWith('Time')) return '\n\n';
  eventBeginning.lastIndex = contentStart(text, 0, lineEnd(text, 0));
  return eventBeginning.test(text) ? '\n\n' : '\n--\n';
}

/**
 * Concatenates logs without copying columns or text. The result may exceed the maximum string
 * length.
 */
export function joinedLog(logs: readonly AuditLog[]): AuditLog {
  const text = new ChainedText();
  const joined = new EventTable();
  let line = 0;
  logs.forEach(({ content, table }, index) => {
    for (const { piece, rows } of table.parts()) {
      joined.add(TablePiece.moved(piece, text.length, line), rows);
    }
    text.add(content);
    if (index === logs.length - 1) return;
    const last = table.length - 1;
    const rest = content.slice(table.start(last));
    const separator = rest.endsWith('\n') ? '' : '\n\n';
    text.add(separator);
    line += table.line(last) + countLineEnds(rest, 0, rest.length) + separator.length;
  });
  return new AuditLog(text, joined);
}
