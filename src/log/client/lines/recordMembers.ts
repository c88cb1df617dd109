/** What one member of a JSON record is, whatever the others say. */
import { unescapeJson } from '../../containers/json/jsonTree';
import { maskSecrets } from '../../text/secrets';
import { findClientMessage } from '../reference/messages';
import { hasHsmName, isErrorText } from './errorForms';
import { matchHeaderTime, stripHeaderTime } from './headerTime';
import { hasMessageName, listMembers, parseJsonRecord, type RecordMember } from './jsonRecord';
import { hasClientMark, looksLikeClientLog } from './looksLikeClientLog';

/** Most values are ids and names. The text of an error has a space, or is a code or an exception. */
const prose = /[ \\]|[A-Z]_[A-Z]|xception|rror|::|[Hh]sm|HSM|kcs|KCS/;
/** A longer value is more than a time, as where two records have run together. */
const maxTimeLength = 40;

/** Whether it is a line of the log: by its name, or as a failure of the client. */
export function isLineMember(member: RecordMember): boolean {
  if (!member.isString || member.isListed) return false;
  return (member.role === 'line' && hasMessageName(member)) || isClientText(member);
}

/** Whether the value alone shows that it is a line or a failure of the CloudHSM client. */
export function isClientText(member: RecordMember): boolean {
  return (member.isClientText ??= hasClientText(member));
}

function hasClientText(member: RecordMember): boolean {
  const { role, value } = member;
  if ((role === 'time' && value.length <= maxTimeLength) || !prose.test(value)) return false;
  if (role === 'trace' && findClientMessage(value) !== undefined) return true;
  // Go's loggers put the reason in another member, so an unknown `msg` needs its whole record.
  const needsMark = role === 'message' && hasMessageName(member);
  if (!needsMark && looksLikeClientLog(value)) return true;
  return (needsMark || value.includes('\\')) && hasClientMark(unescapeJson(value));
}

/** Whether it is a member such as `error` about the HSM. On a line of its own, any word for trouble is enough. */
export function isHsmError(member: RecordMember, isIndented: boolean): boolean {
  const { role, value } = member;
  if (role !== 'error') return false;
  return isClientText(member) || (isIndented && hasHsmName(value) && isErrorText(value));
}

/** Whether it names the host or the service, as `hsm-rotate` does, and so says nothing about an error. */
export function isServiceName({ role, depth, value }: RecordMember): boolean {
  return role === 'source' || (depth === 0 && /^(?:[a-z\d]+-)*hsm(?:-[a-z\d]+)*$/.test(value));
}

/** Whether a message is what another logger wrote: a line with a header, a line of a trace, or JSON. */
export function isForwarded(member: RecordMember | undefined): boolean {
  return (
    member !== undefined &&
    (/^(?:\{|\\t| +at |Caused by: )/.test(member.value) || hasHeader(member))
  );
}

/** Whether it begins with a time, as a logger's line does. A password may look like one. */
export function hasHeader({ name, value }: RecordMember): boolean {
  if (matchHeaderTime(value) === undefined) return false;
  const sample = `"${name}": "some text"`;
  return /\p{L}{4}/u.test(stripHeaderTime(value)) && maskSecrets(sample) === sample;
}

/** Whether it is a sentence rather than a token, a number or JSON. */
export function hasWords({ value }: RecordMember): boolean {
  return /^[^" ]* /.test(value) && /\p{L}{4}/u.test(value);
}

/** Whether it has one of the client's known messages, although it may not name the HSM. */
export function isKnownError(member: RecordMember): boolean {
  return findKnownError(member) !== undefined;
}

/** Of quoted JSON, returns only the member that has the error. */
export function findKnownError(member: RecordMember): RecordMember | undefined {
  const { value } = member;
  if (!value.includes(' ') || findClientMessage(value) === undefined) return undefined;
  if (!value.startsWith('{')) return member;
  const quoted = listMembers(parseJsonRecord(unescapeJson(value)));
  return quoted.map(findKnownError).find(Boolean);
}

/** Some values report an error only with their name, as in `"cluster-coverage": "inconsistent"`. */
export function isErrorWithName({ name, role, value }: RecordMember): boolean {
  if ((role ?? 'wrapper') !== 'wrapper' || !(prose.test(value) || /hsm|kcs|err|fail|-/i.test(name)))
    return false;
  const text = ` "${name}": "${value}"`;
  return looksLikeClientLog(text) || findClientMessage(text) !== undefined;
}
