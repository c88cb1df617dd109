import { lineEnd } from '../../syntax/fieldLine';
import type { Container } from '../container';
import { findRecordOrigin } from '../fields/recordOrigin';
import { RecordReader } from '../records/recordReader';

const eventSign = /Time[ \t]*:[ \t]*\d\d\/|"(?:object_handle|op_code)"/;

/** A row up to the cell with a whole event. A frame around each line of an event is another form. */
const rowStart =
  /^[ \t]*\|(?:[^|\n]*\|){0,32}?(?: \r?\n|[ \t]*)(?=Time ?:[^|\n]{1,40}usecs:\d+(?:\s+[A-Z]|<br|\\+[nr])|\{\s*"(?:object_handle|op_code)")/m;
/** The bar that closes a row. A user name may end in a bar too, but then another field follows. */
const rowEnd = /\|[ \t\r]*(?:$|\n(?![\w ]{1,24}\t*: ))/;

const header = /^ *\|(.*)\|\s*\n *[|+][ :]*-[-|+: ]*\r?$/gm;
/** Rules, fences, and the query that Logs Insights puts above its table. */
const decoration =
  /^\*\*CloudWatch Logs Insights\*\*(?:(?!usecs:\d)[^]){0,12000}?^---+|^[-+| :]+\r?$|^```\w*/gm;

/** The ASCII and Markdown tables that the CloudWatch console and Logs Insights copy to the clipboard. */
export const copiedTable: Container = {
  name: 'copied-table',
  isText: false,
  // Only the first event decides, so no value in a log can trigger this form.
  recognises: ({ text }) => {
    const event = Math.max(0, text.search(eventSign));
    const line = text.slice(0, event).trimEnd().lastIndexOf('\n') + 1;
    return text.slice(line, event + 128).search(rowStart) === 0;
  },
  unwrap: (sink, options) => new TableRows(sink, options),
};

function guessedName(cell: string): string {
  return /^ *(?:hsm|cluster)-\w+ *$/.test(cell) ? '@logStream' : '@log';
}

class TableRows extends RecordReader {
  private names: readonly string[] = [];

  protected override read(ended: boolean): number {
    const { text } = this.window;
    for (let at = 0; at < text.length;) {
      const below = lineEnd(text, at) + 1;
      const next = text.slice(below).search(rowStart);
      if (next < 0 && !ended) return at;
      const end = next < 0 ? text.length : below + next;
      this.emitOther(this.emitRow(at, end), end);
      at = end;
    }
    return text.length;
  }

  /** @returns the offset after the row at `at`, if there is one */
  private emitRow(at: number, limit: number): number {
    const { text } = this.window;
    const [before] = rowStart.exec(text.slice(at, limit)) ?? [];
    if (before === undefined) return at;
    const start = at + before.length;
    const close = text.slice(start, limit).search(rowEnd);
    const cells = text.slice(start, close < 0 ? limit : start + close).split('|');
    // The console does not escape a bar in a message.
    const own = cells.splice(0, cells.findLastIndex((cell) => /\s:\s|\}\s*$/.test(cell)) + 1 || 1);
    const end = start + own.join('|').trimEnd().length;
    const values = [...before.split('|').slice(1), ...cells];
    const names = this.names.length === values.length ? this.names : values.map(guessedName);
    const origin = findRecordOrigin(values.map((value, column) => [names[column] ?? '', value]));
    const message = this.window.decode(start, end);
    const lines = /^[^,]*, usecs:\d+<br/.test(message) ? message.split(/<br ?\/?>/) : [message];
    this.output.message(lines.join('\n'), this.locate(start, end), origin);
    if (close < 0) this.reportDamage('cut', end, end);
    return close < 0 ? limit : start + close + 1;
  }

  /** The text between rows may hold a header, and plain events. */
  private emitOther(start: number, end: number): void {
    const text = this.window.decode(start, end);
    for (const [, names = ''] of text.matchAll(header)) this.names = names.split('|');
    const other = text.replace(header, '').replace(decoration, '').trim();
    if (other !== '') this.output.message(other, this.locate(start, end), {});
  }
}
