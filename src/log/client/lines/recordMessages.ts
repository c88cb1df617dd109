/** Chooses the members of a JSON record that are shown. The others may be cookies or tokens, which masking does not recognise. */
import { unescapeJson } from '../../containers/json/jsonTree';
import { announcesSecret, maskSecrets } from '../../text/secrets';
import { findClientMessage } from '../reference/messages';
import { hasHsmName, isErrorText } from './errorForms';
import { matchHeaderTime, stripHeaderTime } from './headerTime';
import {
  findMainMessage,
  findMember,
  parseJsonRecord,
  type JsonRecord,
  type RecordMember,
} from './jsonRecord';
import { hasClientMark, looksLikeClientLog } from './looksLikeClientLog';

export interface RecordMessage {
  readonly member: RecordMember;
  /** Without escapes. It may have several lines, or be JSON in turn. */
  text: string;
  /** Whether the text is the whole member instead, with its name and its escapes. */
  isNamed?: boolean;
  isAboutHsm?: boolean;
}

/** A word, one of pino's numbers, or syslog's number for notice, info or debug. */
const levelValue = /^(?!default)(?:[a-z]{1,12}|[1-6]0|[5-7])$/i;
/** The values that cannot be secret: an address, and a code or function of PKCS #11. */
const fact = /^(?:(\d{1,3}(?:\.\d{1,3}){3}(?::\d+)?)|CKR_[A-Z_]+|C_[A-Z][A-Za-z]+)$/;
/** Most values are ids and names. The text of an error has a space, or is a code or an exception. */
const prose = /[ \\]|[A-Z]_[A-Z]|xception|rror|::|[Hh]sm|HSM|kcs|KCS/;
/** Text to which nothing may be appended: several lines, or a record of the SDK. */
const ownStructure = /[\r\n][^\r\n]|\] ThreadId\(|liquidSecurity /;

export function findRecordLevel(record: JsonRecord): string | undefined {
  return findMember(record, 'level', levelValue)?.value;
}

/** Whether a member is a line whatever the rest of its record says: by its name, or as a failure of the client. */
export function isLineMember(member: RecordMember): boolean {
  const { role, name, isString, isListed } = member;
  // Shippers write `message` or `MESSAGE`. A `Message` is part of an error from AWS, which needs its code too.
  return (
    isString && !isListed && ((role === 'line' && !/[A-Z][a-z]/.test(name)) || isClientText(member))
  );
}

/** Whether the value alone shows that it is a line or a failure of the CloudHSM client. */
export function isClientText({ role, value }: RecordMember): boolean {
  if (role === 'time' || !prose.test(value)) return false;
  if (role === 'trace' && findClientMessage(value) !== undefined) return true;
  if (role !== 'message' && looksLikeClientLog(value)) return true;
  return (role === 'message' || value.includes('\\')) && hasClientMark(unescapeJson(value));
}

/** Whether a message is what another logger wrote: a line with a header, a line of a trace, or JSON. */
export function isForwarded(member: RecordMember | undefined): boolean {
  return (
    member !== undefined &&
    (/^(?:\{|\\t| +at |Caused by: )/.test(member.value) || hasHeader(member))
  );
}

function hasHeader({ name, value }: RecordMember): boolean {
  if (matchHeaderTime(value) === undefined) return false;
  return /\p{L}{4}/u.test(stripHeaderTime(value)) && !hasSecret(`"${name}": "some text"`);
}

function hasSecret(text: string): boolean {
  return maskSecrets(text) !== text || announcesSecret(text);
}

/**
 * @param lines its members for which `isLineMember` holds
 * @param isIndented whether each member is on its own line of the file. Then errors and timed lines are shown at any depth.
 * @returns in the order of the text
 */
export function chooseMessages(
  record: JsonRecord,
  lines: ReadonlySet<RecordMember>,
  isIndented: boolean,
): readonly RecordMessage[] {
  const main = findMainMessage(record);
  const isLogged =
    main?.role !== 'body' ||
    (lines.size === 0 && (main.isListed || isForwarded(main) || hasHsmName(main.value)));
  const lead = isLogged ? main : undefined;
  const level = findRecordLevel(record);
  const lacksCause =
    lines.size === 0 ||
    (level !== undefined && isErrorText('', level) && ![...lines].some(isClientText));
  const messages: RecordMessage[] = [];
  for (const member of record.members) {
    const { value, isString } = member;
    if (!isString || value === '') continue;
    if (
      member === lead ||
      lines.has(member) ||
      isFurtherLine(member, lead, isIndented, lines.size === 0)
    )
      messages.push({ member, text: unescapeJson(value) });
    else if (isIndented && isErrorWithName(member)) messages.push(withName(member));
    else if (!isIndented && lacksCause) {
      const error = findKnownError(member);
      if (error !== undefined) messages.push({ ...withName(error), member });
    }
  }
  // In indented JSON, a known error keeps its own row, so that its line of the file has a hover.
  const isApart =
    isIndented &&
    messages.some(({ member }) => member !== lead && (lines.has(member) || isKnownError(member)));
  const joined = isApart ? messages : joinErrors(messages, lead, lines);
  if (joined === messages) nameErrors(messages, lines, isIndented);
  addFacts(record, joined, lines.size === 0);
  return joined;
}

/**
 * Whether a member is shown beside the main message.
 * @param isUnknown whether no member is a line by itself, so that the error may be all that tells what happened
 */
function isFurtherLine(
  member: RecordMember,
  lead: RecordMember | undefined,
  isIndented: boolean,
  isUnknown: boolean,
): boolean {
  const { role, value, depth, isListed } = member;
  if (isListed && isClientText(member)) return true;
  const hasWords = /^[^" ]* /.test(value);
  if (role === 'message')
    return isIndented ? hasWords || depth > 0 : depth === 0 && hasWords && hasHsmName(value);
  if (role === 'error') {
    if ((isIndented && !isListed) || findClientMessage(value) !== undefined) return true;
    return (
      depth === 0 && (hasHsmName(value) || (isUnknown && !isListed && lead?.role === 'message'))
    );
  }
  if (isListed) return (isIndented || lead === undefined) && hasHeader(member);
  return isIndented && hasWords && (role === 'line' || role === 'body' || hasHeader(member));
}

/** Whether a member has one of the client's known messages, although it may not name the HSM. */
export function isKnownError(member: RecordMember): boolean {
  return findKnownError(member) !== undefined;
}

/** Of quoted JSON, returns only the member that has the error. */
function findKnownError(member: RecordMember): RecordMember | undefined {
  const { value } = member;
  if (!value.includes(' ') || findClientMessage(value) === undefined) return undefined;
  if (!value.startsWith('{')) return member;
  const search = ({ members, nested }: JsonRecord): RecordMember | undefined =>
    members.map(findKnownError).find(Boolean) ?? nested.map(search).find(Boolean);
  return search(parseJsonRecord(unescapeJson(value)));
}

/** Whether it is a logger's message about neither an error nor the HSM. It may be a request with a token. */
export function isRoutineMessage(
  { member, text, isAboutHsm }: RecordMessage,
  level?: string,
): boolean {
  const isLogged =
    member.role === 'message' ||
    (member.role === 'line' && !member.isListed && !isLineMember(member));
  if (!isLogged || isAboutHsm === true || isForwarded(member)) return false;
  return !(
    isErrorText(text, level) ||
    hasHsmName(text) ||
    isClientText(member) ||
    isKnownError(member)
  );
}

/** All but the plain messages, with their names. A search finds these even if their rows show only a part. */
export function listNamedMembers(messages: readonly RecordMessage[]): string {
  const named = messages.filter(({ member: { role, value } }) =>
    role === 'message' || role === 'body' ? value.startsWith('{') : role !== 'line',
  );
  return named.map(({ member }) => withName(member).text).join('\n');
}

/** Some values report an error only with their name, as in `"cluster-coverage": "inconsistent"`. */
function isErrorWithName({ name, role, value }: RecordMember): boolean {
  if ((role ?? 'wrapper') !== 'wrapper' || !(prose.test(value) || /hsm|kcs|err|fail|-/i.test(name)))
    return false;
  const text = ` "${name}": "${value}"`;
  return looksLikeClientLog(text) || findClientMessage(text) !== undefined;
}

function withName(member: RecordMember): RecordMessage {
  const { name, value } = member;
  if (name === '') return { member, text: unescapeJson(value) };
  return { member, text: `"${name}": "${value}"`, isNamed: true };
}

/** Puts its member's name before each one-line error, because nothing else may show that the text is an error. */
function nameErrors(
  messages: RecordMessage[],
  lines: ReadonlySet<RecordMember>,
  isIndented: boolean,
): void {
  for (const [at, one] of messages.entries()) {
    const { role, value } = one.member;
    if (role !== 'error' || lines.has(one.member) || ownStructure.test(one.text)) continue;
    const mayHaveSecret =
      (!isIndented && value.startsWith('{')) ||
      (value.includes('\\n') && hasSecret(one.text)) ||
      announcesSecret(messages[at - 1]?.text ?? '');
    if (!mayHaveSecret) messages[at] = withName(one.member);
  }
}

/** Makes one line of a message and its one-line errors. A text with a secret stays apart, to be masked by itself. */
function joinErrors(
  messages: RecordMessage[],
  lead: RecordMember | undefined,
  lines: ReadonlySet<RecordMember>,
): RecordMessage[] {
  const first = messages.find(({ member }) => member === lead);
  if (first === undefined || messages.length === 1) return messages;
  const others = messages.filter((one) => one !== first);
  const known = messages.filter((one) => lines.has(one.member));
  if (known.length > 1 || messages.some(({ text }) => text.startsWith('{'))) return messages;
  if (messages.some(({ text }) => ownStructure.test(text) || hasSecret(text))) return messages;
  // A failure keeps the place of the member that reports it.
  const { member } =
    known.find((one) => one !== first || isClientText(one.member)) ??
    [first, ...others].find(({ text }) => hasHsmName(text)) ??
    first;
  const added = others.filter(({ text }) => !first.text.endsWith(text));
  const isError = (one: RecordMessage): boolean => one.member.role === 'error' || one === known[0];
  return others.every(isError) ? [{ member, text: appendMembers(first.text, added) }] : messages;
}

function appendMembers(text: string, added: readonly RecordMessage[]): string {
  const parts = [text, ...added.map((one) => `${one.member.name}: ${one.text}`)];
  return added.length === 0 ? text : parts.map((part) => part.trimEnd()).join(' - ');
}

/**
 * Completes an error with what its other members say, as in `{"msg":"connect failed","hsm":"10.0.1.10"}`.
 * @param isUnknown whether no member is a line by itself, so that any may show that the error concerns the HSM
 */
function addFacts(record: JsonRecord, messages: RecordMessage[], isUnknown: boolean): void {
  if (isForwarded(messages[0]?.member)) return;
  const facts = record.members.filter(({ name, value, depth }) => {
    const [isFact, address] = (depth === 0 || isUnknown ? fact.exec(value) : null) ?? [];
    return address === undefined ? isFact : hasHsmName(name);
  });
  const isJudgedWhole = isUnknown && messages[0]?.member.role !== 'body';
  // The message of a nested exception belongs to the error, and so does the name of the logger.
  const isJudged = ({ role, depth }: RecordMember): boolean =>
    role === 'logger' || (role === 'line' && depth > 0) || (isJudgedWhole && role !== 'source');
  const parts = isJudgedWhole && messages.length > 0 ? [record, ...record.nested] : [record];
  const isAboutHsm = parts.some(({ members }) =>
    members.some((one) => isJudged(one) && hasHsmName(`${one.name} ${one.value}`)),
  );
  if (facts.length === 0 && !isAboutHsm) return;
  // Without a known name for the message, that of the level may be unknown too.
  const level =
    findMember(record, 'level', levelValue) ??
    record.members.find(
      ({ value, depth }) =>
        messages.length === 0 && depth === 0 && /^(?:error|fatal)$/i.test(value),
    );
  if (level !== undefined && messages.length === 0 && isErrorText('', level.value))
    messages.push({ member: level, text: level.value });
  const error = messages.find(({ text }) => hasClientMark(text)) ?? messages[0];
  if (error === undefined || isForwarded(error.member)) return;
  const texts = isJudgedWhole ? [error.text, record.text] : [error.text];
  if (!texts.some((text) => isErrorText(text, level?.value))) return;
  error.isAboutHsm = isAboutHsm;
  if (hasSecret(error.text) || messages.some(({ text }) => ownStructure.test(text))) return;
  const added = facts.slice(0, 8).filter(({ value }) => !error.text.includes(value));
  error.text = appendMembers(
    error.text,
    added.map((member) => ({ member, text: member.value })),
  );
}
