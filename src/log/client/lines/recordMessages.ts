/** Chooses the members of a JSON record that are shown. The others may be cookies or tokens, which masking does not recognise. */
import { unescapeJson } from '../../containers/json/jsonTree';
import { announcesSecret, maskSecrets } from '../../text/secrets';
import { findClientMessage } from '../reference/messages';
import {
  hasHsmName,
  hasHsmOrPkcs11Name,
  isErrorLevel,
  isErrorText,
  isTraceText,
  mayReportError,
} from './errorForms';
import { isIndentedLayout, type JsonLayout } from './fileHead';
import {
  findMainMessage,
  findRecordLevel,
  hasMessageName,
  type JsonRecord,
  type RecordMember,
} from './jsonRecord';
import { hasClientMark } from './looksLikeClientLog';
import {
  findKnownError,
  hasHeader,
  hasWords,
  isClientText,
  isErrorWithName,
  isForwarded,
  isKnownError,
  isLineMember,
} from './recordMembers';

export interface RecordMessage {
  readonly member: RecordMember;
  /** Without escapes. It may have several lines, or be JSON in turn. */
  text: string;
  /** Whether the text is the whole member instead, with its name and its escapes. */
  isNamed?: boolean;
  isAboutHsm?: boolean;
}

/** A record, and what the choice of its members depends on. */
interface RecordContext {
  readonly record: JsonRecord;
  /** Whether each member is on its own line of the file. Then errors and timed lines are shown at any depth. */
  readonly isIndented: boolean;
  /** Its main message, unless that may be the body of a request. */
  readonly lead: RecordMember | undefined;
  readonly level: string | undefined;
  /** Whether no member is a line by itself, so that any may tell what happened. */
  readonly lacksLine: boolean;
}

/** The values that cannot be secret: an address, and a code or function of PKCS #11. */
const fact = /^(?:(\d{1,3}(?:\.\d{1,3}){3}(?::\d+)?)|CKR_[A-Z_]+|C_[A-Z][A-Za-z]+)$/;
/** Text to which nothing may be appended: several lines, or a record of the SDK. */
const ownStructure = /[\r\n][^\r\n]|\] ThreadId\(|liquidSecurity /;

/** @returns in the order of the text */
export function chooseMessages(record: JsonRecord, layout: JsonLayout): readonly RecordMessage[] {
  const isIndented = isIndentedLayout(layout);
  const lacksLine = !record.members.some(isLineMember);
  const main = findMainMessage(record);
  const isLead =
    main?.role !== 'body' ||
    (lacksLine && (main.isListed || isForwarded(main) || hasHsmName(main.value)));
  const lead = isLead ? main : undefined;
  const level = findRecordLevel(record)?.value;
  const context = { record, isIndented, lead, level, lacksLine };
  const found = findMessages(context);
  const isShown = (one: RecordMessage): boolean => isShownAlone(one, lead, layout);
  const doubtful = found.filter((one) => !isShown(one));
  const isRoutine = doubtful.length > 0 && !isFailure(context, found, doubtful);
  const messages = isRoutine ? found.filter(isShown) : found;
  const joined = joinErrors(context, messages) ?? nameErrors(context, messages);
  if (!isRoutine) completeError(context, joined);
  return joined;
}

function findMessages(context: RecordContext): RecordMessage[] {
  const { record, isIndented, lead, level, lacksLine } = context;
  const mayHaveCause = !isIndented && (lacksLine || mayReportError(level));
  const messages: RecordMessage[] = [];
  let hasCause: boolean | undefined;
  for (const member of record.members) {
    if (!member.isString || member.value === '') continue;
    if (member === lead || isLineMember(member) || isFurtherLine(context, member))
      messages.push({ member, text: unescapeJson(member.value) });
    else if (isIndented && isErrorWithName(member)) messages.push(withName(member));
    else if (mayHaveCause) {
      const error = findKnownError(member);
      if (error === undefined) continue;
      hasCause ??= !lacksLine && record.members.some(isClientText);
      if (!hasCause) messages.push({ ...withName(error), member });
    }
  }
  return messages;
}

/** Whether a member belongs beside the main message. */
function isFurtherLine(
  { isIndented, lead, lacksLine }: RecordContext,
  member: RecordMember,
): boolean {
  const { role, value, depth, isListed } = member;
  if (isListed && isClientText(member)) return true;
  if (role === 'message') {
    if (isIndented) return hasWords(member) || hasMessageName(member);
    return depth === 0 && hasWords(member) && hasHsmName(value);
  }
  if (role === 'error') {
    if ((isIndented && !isListed) || findClientMessage(value) !== undefined) return true;
    return (
      depth === 0 && (hasHsmName(value) || (lacksLine && !isListed && lead?.role === 'message'))
    );
  }
  if (isListed) return (isIndented || lead === undefined) && hasHeader(member);
  return (
    isIndented && hasWords(member) && (role === 'line' || role === 'body' || hasHeader(member))
  );
}

/** In a document, any other message is shown only as part of a failure. It may be a request with a token. */
function isShownAlone(
  { member, text }: RecordMessage,
  lead: RecordMember | undefined,
  layout: JsonLayout,
): boolean {
  if (layout === 'lines' || layout === 'mixed' || isLineMember(member)) return true;
  if (layout === 'indented' && !member.isListed)
    return member !== lead || hasWords(member) || hasMessageName(member);
  if (member.isListed && (hasHeader(member) || isClientText(member))) return true;
  return isKnownError(member) || (member === lead && !text.startsWith('{') && isTraceText(text));
}

/** Whether one of the `doubtful` messages is an error, and the record is about the HSM. */
function isFailure(
  context: RecordContext,
  messages: readonly RecordMessage[],
  doubtful: readonly RecordMessage[],
): boolean {
  const texts = doubtful.map(({ member, text }) => {
    const firstLine = text.replace(/[\r\n].*/s, '');
    return member.role === 'error' ? `${member.name}: ${firstLine}` : firstLine;
  });
  if (isJudgedWhole(context, messages)) texts.push(context.record.text);
  if (!texts.some((text) => isErrorText(text, context.level))) return false;
  const isAboutHsm = ({ member, text }: RecordMessage): boolean =>
    hasHsmOrPkcs11Name(text) || isClientText(member) || isKnownError(member);
  return (
    messages.some(isAboutHsm) || namesHsmBeside(context, messages) || findFacts(context).length > 0
  );
}

/** All but the plain messages, with their names. A search finds these even if their rows show only a part. */
export function listNamedMembers(messages: readonly RecordMessage[]): string {
  const named = messages.filter(({ member: { role, value } }) =>
    role === 'message' || role === 'body' ? value.startsWith('{') : role !== 'line',
  );
  return named.map(({ member }) => withName(member).text).join('\n');
}

function withName(member: RecordMember): RecordMessage {
  const { name, value } = member;
  if (name === '') return { member, text: unescapeJson(value) };
  return { member, text: `"${name}": "${value}"`, isNamed: true };
}

function hasSecret(text: string): boolean {
  return maskSecrets(text) !== text || announcesSecret(text);
}

/** Puts its member's name before each one-line error, because nothing else may show that the text is an error. */
function nameErrors(
  { isIndented }: RecordContext,
  messages: readonly RecordMessage[],
): RecordMessage[] {
  return messages.map((one, at) => {
    const { role, value } = one.member;
    if (role !== 'error' || isLineMember(one.member) || ownStructure.test(one.text)) return one;
    const isMaskedByLine =
      (!isIndented && value.startsWith('{')) ||
      (value.includes('\\n') && hasSecret(one.text)) ||
      announcesSecret(messages[at - 1]?.text ?? '');
    return isMaskedByLine ? one : withName(one.member);
  });
}

/** Makes one line of a message and its one-line errors. A text with a secret stays apart, to be masked by itself. */
function joinErrors(
  { lead, isIndented }: RecordContext,
  messages: readonly RecordMessage[],
): RecordMessage[] | undefined {
  const first = messages.find(({ member }) => member === lead);
  if (first === undefined || messages.length === 1) return undefined;
  const others = messages.filter((one) => one !== first);
  // In indented JSON, a known error keeps its own row, so that its line of the file has a hover.
  if (isIndented && others.some(({ member }) => isLineMember(member) || isKnownError(member)))
    return undefined;
  const known = messages.filter((one) => isLineMember(one.member));
  if (known.length > 1 || hasHeader(first.member)) return undefined;
  if (!others.every((one) => one.member.role === 'error' || one === known[0])) return undefined;
  if (
    messages.some(({ text }) => text.startsWith('{') || ownStructure.test(text) || hasSecret(text))
  )
    return undefined;
  // A failure keeps the place of the member that reports it.
  const { member } =
    known.find((one) => one !== first || isClientText(one.member)) ??
    [first, ...others].find(({ text }) => hasHsmName(text)) ??
    first;
  const added = others.filter(({ text }) => !first.text.endsWith(text));
  return [{ member, text: appendMembers(first.text, added) }];
}

function appendMembers(text: string, added: readonly RecordMessage[]): string {
  const parts = [text, ...added.map((one) => `${one.member.name}: ${one.text}`)];
  return added.length === 0 ? text : parts.map((part) => part.trimEnd()).join(' - ');
}

/** The other members beside a line that a shipper has stored are the shipper's, and say nothing about the line. */
function isJudgedWhole({ lacksLine }: RecordContext, messages: readonly RecordMessage[]): boolean {
  return lacksLine && messages[0]?.member.role !== 'body';
}

/** Whether a member that is not shown names the HSM. The logger and the message of a nested exception always count. */
function namesHsmBeside(context: RecordContext, messages: readonly RecordMessage[]): boolean {
  const { record } = context;
  const listed = messages.length > 0 ? record.nested[0]?.members : undefined;
  if (listed?.some(({ role, value }) => role === 'line' && hasHsmName(value))) return true;
  const isWhole = isJudgedWhole(context, messages);
  const isJudged = ({ role, depth }: RecordMember): boolean =>
    role === 'logger' || (role === 'line' && depth > 0) || (isWhole && role !== 'source');
  const parts = isWhole && messages.length > 0 ? [record, ...record.nested] : [record];
  return parts.some(({ members }) =>
    members.some((one) => isJudged(one) && hasHsmName(`${one.name} ${one.value}`)),
  );
}

function findFacts({ record, lacksLine }: RecordContext): RecordMember[] {
  return record.members.filter(({ name, value, depth }) => {
    const found = depth === 0 || lacksLine ? fact.exec(value) : null;
    return found !== null && (found[1] === undefined || hasHsmName(name));
  });
}

/** Marks an error whose other members name the HSM, and appends their facts, as in `{"msg":"connect failed","hsm":"10.0.1.10"}`. */
function completeError(context: RecordContext, messages: RecordMessage[]): void {
  const { record } = context;
  // Without a known name for the message, that of the level may be unknown too.
  const isLevel = ({ value, depth }: RecordMember): boolean =>
    messages.length === 0 && depth === 0 && /^(?:error|fatal)$/i.test(value);
  const level = findRecordLevel(record) ?? record.members.find(isLevel);
  if (!mayReportError(level?.value)) return;
  const facts = findFacts(context);
  if (facts.length === 0 && !namesHsmBeside(context, messages)) return;
  if (isForwarded(messages[0]?.member)) return;
  const texts = isJudgedWhole(context, messages) ? [record.text] : [];
  if (level !== undefined && messages.length === 0 && isErrorLevel(level.value))
    messages.push({ member: level, text: level.value });
  const error = messages.find(({ text }) => hasClientMark(text)) ?? messages[0];
  if (error === undefined || isForwarded(error.member)) return;
  if (![error.text, ...texts].some((text) => isErrorText(text, level?.value))) return;
  error.isAboutHsm = true;
  if (hasSecret(error.text) || messages.some(({ text }) => ownStructure.test(text))) return;
  const added = facts.slice(0, 8).filter(({ value }) => !error.text.includes(value));
  error.text = appendMembers(
    error.text,
    added.map((member) => ({ member, text: member.value })),
  );
}
