import { isEventStart, lineEnd, skipBlanks } from '../text/fieldLine';
import { segments } from '../text/segments';
import { ByteText } from './records/byteText';
import type { ContainerName } from './container';
import { JsonCutter, type JsonPiece } from './json/jsonCutter';
import { findFormMatches } from './json/formMatches';
import { JsonValue } from './json/jsonValue';
import { readPrefix, type LinePrefix } from './text/linePrefix';

/** The start of a file, for detectors. Caches what several of them need. */
export class ContainerHead {
  private prefix: { readonly first: LinePrefix | undefined } | undefined;
  private json: { readonly form: ContainerName | undefined } | undefined;

  /** @param text one character per byte, without a byte order mark */
  constructor(readonly text: string) {}

  /** Whether it looks like JSON. A bracketed time or multi-line quoted text does not. */
  get isJson(): boolean {
    return json.test(this.text);
  }

  /** The prefix of the first event, if any. */
  get firstPrefix(): LinePrefix | undefined {
    this.prefix ??= { first: findPrefix(this.text) };
    return this.prefix.first;
  }

  /** The form of the first recognised JSON value, even if truncated. */
  get firstForm(): ContainerName | undefined {
    this.json ??= { form: this.isJson ? findForm(this.text) : formAfterText(this.text) };
    return this.json.form;
  }
}

/**
 * An event as a JSON string, as `jq` prints it. The key is included if `grep` took the line from a
 * response.
 */
const quotedEvent =
  /(?:"[^"\\\n]{1,64}"[ \t]{0,8}:[ \t]{0,8}(?="(?:Time[ \t]*:[ \t]*\d\d\/|\{)))?"(?:\\[nrt]|[ \t])*(?:Time(?:\\t|[ \t])*:[^"\\\n]{1,4096}["\\]|\{(?:\\[nrt]|[ \t])*\\"(?:object_handle|op_code)\\")/
    .source;
/** Rules out a quoted cell followed by another: that is CSV. */
const noCells = /(?!"[^"\n]{0,4096}"[,;\t][^\r\n])/.source;
const json = new RegExp(`^\\s*${noCells}(?:[[{]\\s*(?:["[\\]{}]|$)|${quotedEvent})`);
const jsonLine = new RegExp(`^[ \\t]*${noCells}(?:[[{]\\s*["[{]|${quotedEvent})`, 'm');

function findPrefix(text: string): LinePrefix | undefined {
  for (const { kind, start } of segments(text)) {
    if (kind === 'between') continue;
    return readPrefix(text, skipBlanks(text, start, lineEnd(text, start)));
  }
  return undefined;
}

/**
 * Allows for a command line and its warnings before JSON. Anything longer is a different document.
 */
const maxText = 4096;

/** Detects JSON after other text, such as the command that printed it or a damaged first record. */
function formAfterText(text: string): ContainerName | undefined {
  const start = text.slice(0, maxText).search(jsonLine);
  if (start <= 0) return undefined;
  for (let at = 0; at < start; at = lineEnd(text, at) + 1) {
    if (isEventStart(text, at, lineEnd(text, at))) return undefined;
  }
  const form = findForm(text.slice(start));
  return form === 'certificates' ? undefined : form; // such events are read in place
}

function findForm(text: string): ContainerName | undefined {
  // Only ASCII matters for detection.
  const ascii = text.trimStart().replace(/[^\0-\x7f]/g, '?');
  const bytes = new ByteText(new TextEncoder().encode(ascii));
  let form: ContainerName | undefined;
  const look = ({ kind, start, end }: JsonPiece): void => {
    if (kind === 'lost' || kind === 'text' || form !== undefined) return;
    const { value } = JsonValue.read(bytes, start, end, () => undefined);
    form = value && findFormMatches(value, true).find(({ form }) => form !== undefined)?.form;
  };
  // Skip the rest once the form is known.
  new JsonCutter().cut(ascii, true, look, (at) => (form === undefined ? at : ascii.length));
  return form;
}
