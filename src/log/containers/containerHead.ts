import { findLine, isEventStart } from '../syntax/fieldLine';
import { ByteText } from '../syntax/byteText';
import { JsonCutter, type JsonPiece } from './json/jsonCutter';
import { findPayloads } from './json/findPayloads';
import type { Payload } from './json/jsonForms';
import { JsonValue } from './json/jsonValue';

/** The start of a file, for detectors. */
export class ContainerHead {
  /** @param text one character per byte, without a byte order mark */
  constructor(readonly text: string) {}

  /** Whether it looks like JSON. A bracketed time or multi-line quoted text does not. */
  get isJson(): boolean {
    return json.test(this.text);
  }

  /** What the first recognised JSON value holds, even if it is truncated. */
  get firstPayload(): Payload['kind'] | undefined {
    return this.isJson ? findPayload(this.text) : payloadAfterText(this.text);
  }
}

/** The key before an event, if `grep` took the line from a response: `"message": "Time: 03/`. */
const keyOfEvent = String.raw`"[^"\\\n]{1,64}"[ \t]{0,8}:[ \t]{0,8}(?="(?:Time[ \t]*:[ \t]*\d\d\/|\{))`;
const blanks = String.raw`(?:\\[nrt]|[ \t])*`;
/** An audit event's first line, up to an escape or the closing quote: `Time: 03/02/26 08:00:00\n`. */
const timeLine = String.raw`Time(?:\\t|[ \t])*:[^"\\\n]{1,4096}["\\]`;
/** An event that is JSON itself, with its quotes escaped: `{\"op_code\"`. */
const certificateStart = String.raw`\{${blanks}\\"(?:object_handle|op_code)\\"`;
/** An event as a JSON string, as `jq` prints it. */
const quotedEvent = new RegExp(`(?:${keyOfEvent})?"${blanks}(?:${timeLine}|${certificateStart})`)
  .source;
/** Rules out a quoted cell followed by another: that is CSV. */
const noCells = /(?!"[^"\n]{0,4096}"[,;\t][^\r\n])/.source;
const json = new RegExp(`^\\s*${noCells}(?:[[{]\\s*(?:["[\\]{}]|$|1\\d{12},\\s*")|${quotedEvent})`);
const jsonLine = new RegExp(`^[ \\t]*${noCells}(?:[[{]\\s*["[{]|${quotedEvent})`, 'm');

/**
 * Allows for a command line and its warnings before JSON. Anything longer is a different document.
 */
const maxText = 4096;

/** Detects JSON after other text, such as the command that printed it or a damaged first record. */
function payloadAfterText(text: string): Payload['kind'] | undefined {
  const start = text.slice(0, maxText).search(jsonLine);
  if (start <= 0 || findLine(text.slice(0, start), isEventStart) !== undefined) return undefined;
  const found = findPayload(text.slice(start));
  return found === 'certificate' ? undefined : found; // such events are read in place
}

function findPayload(text: string): Payload['kind'] | undefined {
  // Only ASCII matters for detection.
  const ascii = text.trimStart().replace(/[^\0-\x7f]/g, '?');
  const bytes = new ByteText(new TextEncoder().encode(ascii));
  let found: Payload | undefined;
  const look = ({ kind, start, end }: JsonPiece): void => {
    if (kind === 'lost' || kind === 'text' || found !== undefined) return;
    const { value } = JsonValue.read(bytes, start, end, () => undefined);
    found = value && findPayloads(value, true).find((one) => one.kind !== 'foreign');
  };
  // Skip the rest once a payload is found.
  new JsonCutter(look, (at) => (found === undefined ? at : ascii.length)).cut(ascii, true);
  return found?.kind;
}
