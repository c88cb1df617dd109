import { blankClass } from '../../text/blanks';
import { splitSegments } from '../../syntax/segments';

const time = `Time${blankClass}*:${blankClass}*\\d\\d/\\d\\d/\\d\\d${blankClass}{1,3}\\d\\d:\\d\\d:\\d\\d\\.\\d{1,6},${blankClass}*usecs:\\d{1,19}`;
const lineEnd = String.raw`(?:\\{1,4}[nr]|#01[25])`;
const firstKey = '"(?:object_handle|op_code)';

/**
 * The start of an event whose newlines are escaped as in JSON (possibly twice) or as `#012` by
 * syslog. Only an escape next to the time or brace decides: user input cannot appear there,
 * and a normal event has none.
 * Source: RFC 8259, section 7; rsyslog, `escapeControlCharactersOnReceive`.
 */
export const escapedEvent = `(?:${lineEnd}{0,4}(?:${time}(?=${lineEnd})|\\{[\\\\#][\\\\nrt#0-5 ]{0,40}${firstKey})|${lineEnd}{1,4}\\{${firstKey})`;

const escapedStart = new RegExp(`^\\s*${escapedEvent}`);

/** Unescapes a one-line event. Other text is returned unchanged. */
export function unescapeEvent(text: string): string {
  if (!escapedStart.test(text)) return text;
  if (/[\\#]/.exec(text)?.[0] === '#') return syslogMessage(text);
  const before = text.replace(/\\(?:["\\/bfnrt]|u[\da-fA-F]{4})/g, (escape) =>
    String(JSON.parse(`"${escape}"`)),
  );
  return before === text ? text : unescapeEvent(before);
}

/**
 * Syslog does not escape `#`, so what looks like a second event on the line is a value, such as a
 * user name.
 */
function syslogMessage(line: string): string {
  const text = line.replace(/#01[125]/g, (escape) =>
    String.fromCharCode(parseInt(escape.slice(1), 8)),
  );
  const [first, another] = Array.from(splitSegments(text)).filter(({ kind }) => kind !== 'between');
  if (first === undefined || another === undefined) return text;
  const value = text.slice(first.end);
  return (
    text.slice(0, first.end) +
    value.replace(/[\t\n\r]/g, (character) => `#01${character.charCodeAt(0).toString(8).at(-1)}`)
  );
}
