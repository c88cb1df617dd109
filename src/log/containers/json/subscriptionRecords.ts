/**
 * The fast path for subscription records, which Firehose, Lambda and Kinesis deliver. It takes only
 * a sound record of CloudHSM with AWS's own members, in AWS's order. `jsonForms.ts` reads all others.
 */
import type { ByteText } from '../../syntax/byteText';
import { fieldLabels, labelPattern } from '../../syntax/labels';
import { findClusterId } from '../../syntax/streamNames';
import { findMatchEnd } from '../../text/matchAt';
import type { RecordOrigin } from '../fields/recordOrigin';
import { findStringEnd } from './jsonCutter';
import { tryParseJson } from './parsedJson';

interface SubscriptionRecord {
  readonly origin: RecordOrigin;
  /** Each with the place of its string, including the quotes. */
  readonly messages: readonly { text: string; start: number; end: number }[];
  readonly end: number;
}

/** Joins the patterns of JSON tokens, between which there may be whitespace. */
function tokens(...patterns: readonly string[]): string {
  return patterns.join('[ \\t\\r\\n]*');
}

function member(name: string, value: string): string {
  return tokens(`"${name}"`, ':', value, ',', '');
}

/** A name that cannot be mistaken for a piece of an event. */
const name = String.raw`(?![^"]*[hH]andle)[\w ./#@$+=-]*`;

const recordStart = new RegExp(
  tokens(
    '\\{',
    member('messageType', '"DATA_MESSAGE"') +
      member('owner', `"${name}"`) +
      member('logGroup', `"(?=[^"]*/aws/cloudhsm/)(${name})"`) +
      member('logStream', `"(${name})"`) +
      member('subscriptionFilters', tokens('\\[', `(?:"${name}"(?:, ?"${name}"){0,9})?`, '\\]')) +
      `(?:${member('policyLevel', `"${name}"`)})?"logEvents"`,
    ':',
    '\\[',
  ),
  'y',
);

const beforeMessage = new RegExp(
  tokens(
    '',
    '\\{',
    `${member('id', '"\\d*"')}${member('timestamp', '[1-9]\\d*')}"message"`,
    ':',
    '(?=")',
  ),
  'y',
);
const afterMessage = new RegExp(tokens('', '\\}', `(?:,|${tokens('\\]', '\\}')})`), 'y');

export function startsSubscriptionRecord(text: string): boolean {
  return findMatchEnd(recordStart, text, 0) >= 0;
}

/** Reads the record at an offset; undefined if it has another form, or does not end in the window. */
export function readSubscriptionRecord(
  window: ByteText,
  from: number,
): SubscriptionRecord | undefined {
  const { text } = window;
  recordStart.lastIndex = from;
  const [head, group, stream] = recordStart.exec(text) ?? [];
  if (head === undefined) return undefined;
  const messages = [];
  let at = from + head.length;
  while (text[at - 1] !== '}') {
    const start = findMatchEnd(beforeMessage, text, at);
    if (start < 0) return undefined;
    const end = findStringEnd(text, start);
    if (typeof end !== 'number') return undefined;
    const message = tryParseJson(window.decode(start, end));
    const next = findMatchEnd(afterMessage, text, end);
    if (typeof message !== 'string' || next < 0) return undefined;
    messages.push({ text: message, start, end });
    at = next;
  }
  const cluster = findClusterId(group) ?? findClusterId(stream);
  return { origin: { stream, cluster }, messages, end: at };
}

const moment = String.raw`\d\d/\d\d/\d\d \d\d:\d\d:\d\d\.\d{6}, usecs:\d{16}`;
const otherLabels = labelPattern(fieldLabels.filter(({ id }) => id !== 'time'));
/** Known labels, with values in which no other event can begin. */
const plainEvent = new RegExp(
  String.raw`^\n?(Time: ${moment}(?:\r?\n(?:${otherLabels})[ \t]*:[\w ().:@-]*){1,32})(?:\r?\n){0,2}$`,
);

/** The event in a message that plainly holds one audit event, and nothing else. */
export function findPlainEvent(message: string): string | undefined {
  const event = plainEvent.exec(message)?.[1];
  return event === undefined || mayRepeatLabel(event) ? undefined : event;
}

const [space, colon] = [0x20, 0x3a];

/** A repeated label starts another event. Labels are compared by a hash, which spares a string for each. */
function mayRepeatLabel(event: string): boolean {
  const seen: number[] = [];
  for (let at = event.indexOf('\n'); at >= 0; at = event.indexOf('\n', at)) {
    let hash = 0;
    for (let code; (code = event.charCodeAt(++at)) !== colon;)
      if (code > space) hash = (31 * hash + code) & 0xffffff;
    if (seen.includes(hash)) return true;
    seen.push(hash);
  }
  return false;
}
