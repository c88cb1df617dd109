import { TablePiece } from '../scan/tablePiece';
import { countLineEnds } from '../text/linePlaces';
import type { LogText } from '../text/logText';
import { AuditLog } from './auditLog';
import { EventTable } from './eventTable';
import { lastAtOrBefore } from './joinedTexts';

/** Logs as one, in their order. It shares their columns and their texts, so it may be longer than any string. */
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
    const parting = rest.endsWith('\n') ? '' : '\n\n';
    text.add(parting);
    line += table.line(last) + countLineEnds(rest, 0, rest.length) + parting.length;
  });
  return new AuditLog(text, joined);
}

class ChainedText implements LogText {
  length = 0;
  private readonly texts: LogText[] = [];
  private readonly starts: number[] = [];

  add(text: LogText): void {
    this.texts.push(text);
    this.starts.push(this.length);
    this.length += text.length;
  }

  charCodeAt(at: number): number {
    const index = lastAtOrBefore(this.starts, at);
    return this.texts[index]?.charCodeAt(at - (this.starts[index] ?? 0)) ?? NaN;
  }

  slice(start = 0, end = this.length): string {
    let text = '';
    for (let index = lastAtOrBefore(this.starts, start); ; index++) {
      const from = this.starts[index] ?? end;
      if (from >= end) return text;
      text += this.texts[index]?.slice(Math.max(0, start - from), end - from) ?? '';
    }
  }

  toString(): string {
    return this.slice();
  }
}
