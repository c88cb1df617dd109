/** What is shown of a JSON record. Its other members may hold secrets that masking does not recognise. */
import { unescapeJson } from '../../containers/json/jsonTree';
import { hasOpenSecret } from '../../text/secrets';
import { failedAnswer } from './cliAnswers';
import { hasHsmName, hsmInSentence } from './errorForms';
import { findMainMessage, isMessage, type JsonRecord, type RecordMember } from './jsonRecord';
import { hasHeader, isErrorWithName, isFromClient } from './recordMembers';

export interface RecordMessage {
  readonly member: RecordMember;
  /** Without escapes. It may have several lines, or be JSON in turn. */
  readonly text: string;
}

/** Text to which nothing may be appended: JSON, several lines, or a record of the SDK. */
const ownStructure = /^\{(?![\w@$])|[\r\n][^\r\n]|\] ThreadId\(|liquidSecurity /;
/** An indented JSON object at the start of a text. It may be cut off. */
const indentedObject = /^\{[\r\n][^]*?(?:[\r\n]\}|$)/;
/** More would not fit in a row, and each is compared with the whole message. */
export const maxAppended = 8;

/**
 * Its message, an error of one line, and any member that is by itself a line or an error of the client.
 * @param failedBody the body of a response that reports a failure, which is shown too
 * @returns in the order of the text
 */
export function chooseMessages(
  record: JsonRecord,
  failedBody?: RecordMember,
): readonly RecordMessage[] {
  const main = findMainMessage(record);
  // A shipper may put the members of a record beside that record.
  const stored = main?.value.startsWith('{') ? unescapeJson(main.value) : '';
  const copies = new Set(stored.match(/"[^"\\]*(?:\\.[^"\\]*)*"?/g));
  const messages: RecordMessage[] = [];
  // An application may log an answer of the CloudHSM CLI as an object, with its code before or after its data.
  const answer = record.text.includes('error_code') ? failedAnswer.exec(record.text) : null;
  const toCode = answer?.[0].endsWith('}') ? 1 : -1;
  for (const [at, member] of record.members.entries()) {
    const { name, value, isString } = member;
    if (!isString || value === '' || copies.has(`"${value}"`)) continue;
    const code = answer && name === 'data' ? record.members[at + toCode] : undefined;
    if (code?.name === 'error_code' && code.value === '1')
      messages.push({ member, text: `{"error_code":1,"data":"${value}"}` });
    else if (member === failedBody || isShown(member, main))
      messages.push({ member, text: readText(member) });
    else if (isErrorWithName(member)) messages.push({ member, text: `"${name}": "${value}"` });
  }
  // A response's body that is shown stands in for the message.
  const lead = main ?? messages.find(({ member }) => member.isInRequest)?.member;
  return joinErrors(messages, lead) ?? messages;
}

/** An indented object in a body is put on a line of its own, so that it is read as one record. */
function readText({ value, isInRequest }: RecordMember): string {
  const text = unescapeJson(value);
  if (!isInRequest) return text;
  // Apart from its name, a password would not be masked.
  const joined = text.replace(/": *[\r\n]\s*/g, '": ');
  return joined.replace(indentedObject, (json) => `${json.replace(/[\r\n]/g, ' ')}\n`);
}

function isShown(member: RecordMember, main: RecordMember | undefined): boolean {
  if (member === main) return true;
  // Apart from its name or option, a password would not be masked.
  return isWorthShowing(member, main) && (!member.isSecret() || isFromClient(member));
}

function isWorthShowing(member: RecordMember, main: RecordMember | undefined): boolean {
  const { name, role, value, depth, isListed } = member;
  if (isAboutClient(member)) return true;
  const isError = role === 'error' && !isListed && (name !== 'reason' || depth < 2);
  // Without a message, any member may say what happened.
  if (main === undefined)
    return isError || (role !== 'origin' && hsmInSentence.test(value)) || hasHeader(member);
  if (isError) return !/^\{|\\n./.test(value);
  return !isListed && depth <= main.depth && (role === 'line' || name === 'msg');
}

/** Whether it is a line or an error of the client, or a message or error about the HSM. */
export function isAboutClient(member: RecordMember): boolean {
  const { role, value } = member;
  const isText = role === 'line' || role === 'message' || role === 'error';
  return isFromClient(member) || (isText && value.includes(' ') && hasHsmName(value));
}

/** Makes one line of a message and its errors. It keeps the place of the member that reports the failure. */
function joinErrors(
  messages: readonly RecordMessage[],
  main: RecordMember | undefined,
): readonly RecordMessage[] | undefined {
  const first = messages.find(({ member }) => member === main);
  const others = messages.filter((one) => one !== first);
  if (first === undefined || others.length === 0 || others.length > maxAppended) return undefined;
  if (others.some(({ member }) => member.role === 'line' && isMessage(member))) return undefined;
  if (!messages.every(({ member, text }) => isJoinable(text) && !hasHeader(member)))
    return undefined;
  const known = messages.filter(({ member }) => isFromClient(member));
  if (known.length > 1) return undefined;
  const { member } = known[0] ?? [first, ...others].find(({ text }) => hasHsmName(text)) ?? first;
  const added = others.map((one) => one.member);
  return [{ member, text: appendMembers(first.text, added) }];
}

/** A text with a password stays apart, to be masked by itself. */
export function isJoinable(text: string): boolean {
  return !ownStructure.test(text) && !hasOpenSecret(text);
}

/** Leaves out those whose value the text has already. */
export function appendMembers(text: string, members: readonly RecordMember[]): string {
  const added = members.filter(({ value }) => !text.includes(unescapeJson(value)));
  const parts = [text, ...added.map(({ name, value }) => `${name}: ${unescapeJson(value)}`)];
  return added.length === 0 ? text : parts.map((part) => part.trimEnd()).join(' - ');
}
