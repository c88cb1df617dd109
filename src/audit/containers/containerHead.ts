import { isEventStart, lineEnd, skipBlanks } from '../text/fieldLine';
import { segments } from '../text/segments';
import { ByteText } from './records/byteText';
import type { ContainerName } from './container';
import { JsonCutter } from './json/jsonCutter';
import { formedValues } from './json/formedValues';
import { JsonValue } from './json/jsonValue';
import { readPrefix, type LinePrefix } from './prefixes/linePrefix';

/** The beginning of a file, as the detectors look at it. What several ask for is found once. */
export class ContainerHead {
  private prefix: { readonly first: LinePrefix | undefined } | undefined;
  private json: { readonly form: ContainerName | undefined } | undefined;

  /** @param text a character a byte, without a byte order mark */
  constructor(readonly text: string) {}

  /** Whether it may be JSON: text in brackets, like a time, is not, nor is quoted text with lines of its own. */
  get isJson(): boolean {
    return json.test(this.text);
  }

  /** The prefix of the first event; undefined where no event begins or it has none. */
  get firstPrefix(): LinePrefix | undefined {
    this.prefix ??= { first: findPrefix(this.text) };
    return this.prefix.first;
  }

  /** The form of the first JSON value that has one, whole or cut. */
  get firstForm(): ContainerName | undefined {
    this.json ??= { form: this.isJson ? findForm(this.text) : formBehindText(this.text) };
    return this.json.form;
  }
}

/**
 * A string of JSON that is an event, as `jq` prints messages: its lines end with escapes. Its key is there where `grep`
 * took the line out of an answer.
 */
const quotedEvent =
  /(?:"[^"\\\n]{1,64}"[ \t]{0,8}:[ \t]{0,8}(?="(?:Time[ \t]*:[ \t]*\d\d\/|\{)))?"(?:\\[nrt]|[ \t])*(?:Time(?:\\t|[ \t])*:[^"\\\n]{1,4096}["\\]|\{(?:\\[nrt]|[ \t])*\\"(?:object_handle|op_code)\\")/
    .source;
/** A quoted cell with another one behind it: a record of a table, which JSON does not begin with. */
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

/** More text before JSON than a command line and its complaints is a document of its own. */
const mostText = 4096;

/** The form of JSON behind other text: the command that printed it, or a damaged first record. */
function formBehindText(text: string): ContainerName | undefined {
  const start = text.slice(0, mostText).search(jsonLine);
  if (start <= 0) return undefined;
  for (let at = 0; at < start; at = lineEnd(text, at) + 1) {
    if (isEventStart(text, at, lineEnd(text, at))) return undefined;
  }
  const form = findForm(text.slice(start));
  return form === 'certificates' ? undefined : form; // such events are read in place
}

function findForm(text: string): ContainerName | undefined {
  // Only ASCII is looked at: what other bytes mean makes no difference.
  const ascii = text.trimStart().replace(/[^\0-\x7f]/g, '?');
  const bytes = new ByteText(new TextEncoder().encode(ascii), ascii);
  let form: ContainerName | undefined;
  new JsonCutter().cut(bytes.text, true, ({ kind, start, end }) => {
    if (kind === 'lost' || kind === 'text' || form !== undefined) return;
    const { value } = JsonValue.read(bytes, start, end, () => undefined);
    form = value && formedValues(value, true).find(({ form }) => form !== undefined)?.form;
  });
  return form;
}
