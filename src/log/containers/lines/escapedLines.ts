import { type RecordOrigin, findOriginInCells, findOriginInPrefix } from '../fields/recordOrigin';
import { findLine, lineEnd } from '../../syntax/fieldLine';
import { alwaysStartsEvent } from '../../syntax/segments';
import type { Container } from '../container';
import { RecordReader } from '../records/recordReader';
import { escapedEvent } from '../records/escapedEvents';
import { isoTimePattern } from '../../syntax/prefixForms';

/** The syslog header: time, host and program. A non-ASCII space takes two or three bytes. */
const header = `(?:[A-Z][a-z]{2} {1,6}\\d{1,2} {1,3}\\d\\d:\\d\\d:\\d\\d|${isoTimePattern}) {1,3}\\S{1,255} {1,3}\\S{1,128}: {0,3}`;
/** The same in RFC 5424, with a process, a message id and structured data. */
const newHeader = String.raw`<\d{1,3}>1 (?:\S{1,255} ){5}(?:-|\[[^\n]{0,400}?\]) {1,3}`;
/** The other columns of `jq @tsv`: times, ids and names. */
const column = String.raw`(?:[\w/][\w.:/+-]{0,511}(?: \d\d:[\d:.]{5,15})?)?`;
const columnsAtEnd = new RegExp(`(?<![: \\t])(?:\\t${column}){1,8}(?=\\r?$)`);
const certificate = '\\{"(?:object_handle|op_code)"';

/**
 * The text before an event on its line. A certificate event may have no escapes, and then only a
 * syslog header shows this form.
 */
const beforeEvent = `^(?:${header}|${newHeader}|(?:${column}\\t){0,8})(?=${escapedEvent}|${certificate})`;
const plainCertificate = new RegExp(`^(?:${column}\\t){0,8}${certificate}`);
const firstOnLine = new RegExp(beforeEvent);
const onAnyLine = new RegExp(beforeEvent, 'm');
/** A bare CR ends a line only if an event follows. */
const endOfLine = new RegExp(`\\n|\\r(?=${beforeEvent})`, 'm');

/**
 * One event per line, with escaped newlines: `\n` in JSON strings copied without their quotes and
 * in `jq @tsv`, `#012` in syslog. Only the first event decides, so no value in a normal log can
 * trigger this form.
 */
export const escapedLines: Container = {
  name: 'escaped-lines',
  isText: false,
  recognises: ({ text }) => isFirstEscaped(text),
  unwrap: (sink, options) => new EscapedLines(sink, options),
};

/** Escaped lines that begin with a certificate event, and would otherwise be taken for JSON. */
export const escapedAfterCertificate: Container = {
  ...escapedLines,
  recognises: ({ text }) => plainCertificate.test(text) && isFirstEscaped(text),
};

function isFirstEscaped(text: string): boolean {
  const isEscaped = (at: number): boolean => firstOnLine.test(text.slice(at, lineEnd(text, at)));
  const first = findLine(
    text,
    (_, at, end) =>
      (isEscaped(at) || alwaysStartsEvent(text, at, end)) &&
      !plainCertificate.test(text.slice(at, end)),
  );
  return first !== undefined && isEscaped(first);
}

/** Streams the escaped events. Text between them is parsed too, as it may hold plain events. */
class EscapedLines extends RecordReader {
  private readonly templates = this.newTemplates(escapedLines.unwrap);

  protected override read(ended: boolean): number {
    const { text } = this.window;
    const whole = this.completeLines(ended).length;
    let at = this.emitMatching(this.templates, 0);
    for (let found; (found = onAnyLine.exec(text.slice(at, whole))) !== null;) {
      const start = at + found.index;
      const end = start + (endOfLine.exec(text.slice(start))?.index ?? whole - start);
      this.emit(at, start);
      this.emitLine(found[0], start + found[0].length, end);
      at = this.emitMatching(this.templates, Math.min(end + 1, whole), start);
    }
    return ended ? this.emit(at, whole) : at;
  }

  /** Emits a long stretch without events as other text, not damage: syslog has many writers. */
  protected override readOverlong(): number {
    const whole = this.window.text.lastIndexOf('\n') + 1;
    return whole === 0 ? this.read(true) : this.emit(0, whole);
  }

  private emitLine(before: string, start: number, end: number): void {
    const after = columnsAtEnd.exec(this.window.text.slice(start, end));
    const columns = (before + (after?.[0] ?? '')).split('\t');
    const origin =
      columns.length > 1
        ? findOriginInCells(columns.filter((one) => /hsm-|cluster-/.test(one)))
        : findOriginInPrefix(before);
    this.emit(start, after === null ? end : start + after.index, origin);
  }

  /** @returns `end` */
  private emit(start: number, end: number, origin: RecordOrigin = {}): number {
    if (end > start)
      this.output.message(this.window.decode(start, end), this.locate(start, end), origin, true);
    return end;
  }
}
