import { lineEnd } from '../../text/fieldLine';
import { surelyBegins } from '../../text/segments';
import type { Container } from '../container';
import { WindowedRecords } from '../records/windowedRecords';
import { escapedEvent } from '../records/escapedEvents';
import { isoTime } from '../text/prefixForms';

/** The syslog header: time, host and program. A non-ASCII space takes two or three bytes. */
const header = `(?:[A-Z][a-z]{2} {1,6}\\d{1,2} {1,3}\\d\\d:\\d\\d:\\d\\d|${isoTime}) {1,3}\\S{1,255} {1,3}\\S{1,128}: {1,3}`;

/**
 * The text before an event on its line. A certificate event may have no escapes, so the header is
 * enough.
 */
const beforeEvent = `^(?:(?:${header})?(?=${escapedEvent})|${header}(?=\\{"(?:object_handle|op_code)"))`;
const firstOnLine = new RegExp(beforeEvent);
const eachLine = new RegExp(beforeEvent, 'gm');

/**
 * One event per line, with escaped newlines: `\n` in JSON strings copied without their quotes,
 * `#012` in syslog. Only the first event decides, so no value in a normal log can trigger this
 * form.
 */
export const escapedLines: Container = {
  name: 'escaped-lines',
  isText: false,
  recognises: ({ text }) => isFirstEscaped(text),
  unwrap: (sink, options) => new EscapedLines(sink, options, maxTextLength),
};

function isFirstEscaped(text: string): boolean {
  for (let at = 0; at < text.length;) {
    const end = lineEnd(text, at);
    if (firstOnLine.test(text.slice(at, end))) return true;
    if (surelyBegins(text, at, end)) return false;
    at = end + 1;
  }
  return false;
}

/** Flush after this many bytes without an event: a syslog file may be mostly other text. */
const maxTextLength = 4 << 20;

/** Streams the escaped events. Text between them is parsed too, as it may hold plain events. */
class EscapedLines extends WindowedRecords {
  protected override read(ended: boolean): void {
    const { bytes, text, placeOf } = this.window.peek();
    const isFull = ended || this.window.isTooLong;
    const lines = ended ? 0 : text.lastIndexOf('\n') + 1;
    const whole = lines === 0 && isFull ? text.length : lines;
    let consumed = 0;
    const emit = (start: number, end: number): void => {
      if (end > start) this.output.message(bytes.decode(start, end), placeOf(start, end), {});
      consumed = end;
    };
    for (const { index, 0: before } of text.slice(0, whole).matchAll(eachLine)) {
      emit(consumed, index);
      const end = lineEnd(text, index);
      emit(index + before.length, end);
      consumed = Math.min(end + 1, whole); // resume on the next line
    }
    if (ended || (isFull && consumed === 0)) emit(consumed, whole);
    this.window.drop(consumed);
  }
}
