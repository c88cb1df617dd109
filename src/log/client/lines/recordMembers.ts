/** What one member of a JSON record is, whatever the others say. */
import { unescapeJson } from '../../containers/json/jsonTree';
import { maskSecrets } from '../../text/secrets';
import { findClientMessage } from '../reference/messages';
import { hasHsmName } from './errorForms';
import { matchHeaderTime, stripHeaderTime } from './headerTime';
import type { RecordMember } from './jsonRecord';
import { hasClientMark, looksLikeClientLog } from './looksLikeClientLog';

/** Most values are ids and names. The text of an error has a space, or is a code or an exception. */
const prose = /[ \\]|[A-Z]_[A-Z]|xception|rror|::|[Hh]sm|HSM|kcs|KCS/;
/** A longer value is more than a time, as where two records have run together. */
const maxTimeLength = 40;
const codeOrCall = /^(?:CKR_(?!OK$)[A-Z_]+|C_[A-Z][A-Za-z]+)$/;
const address = /^\d{1,3}(?:\.\d{1,3}){3}(?::\d+)?$/;

/** Whether the value alone shows that it is a line or a failure of the CloudHSM client. */
export function isClientText(member: RecordMember): boolean {
  return (member.isClientText ??= hasClientText(member));
}

function hasClientText(member: RecordMember): boolean {
  const { role, value } = member;
  if ((role === 'time' && value.length <= maxTimeLength) || !prose.test(value)) return false;
  if (role === 'trace' && findClientMessage(value) !== undefined) return true;
  return looksLikeClientLog(value) || (value.includes('\\') && hasClientMark(unescapeJson(value)));
}

/** Whether a message is what another logger wrote: a line with a header, a line of a trace, or JSON. `{Id}` begins a template. */
export function isForwarded(member: RecordMember | undefined): boolean {
  if (member === undefined) return false;
  return /^(?:\{(?![\w@$])|\\t| +at |Caused by: )/.test(member.value) || hasHeader(member);
}

/** Whether it begins with a time, as a logger's line does. A password may look like one. */
export function hasHeader({ name, value }: RecordMember): boolean {
  if (matchHeaderTime(value) === undefined) return false;
  const sample = `"${name}": "some text"`;
  return /\p{L}{4}/u.test(stripHeaderTime(value)) && maskSecrets(sample) === sample;
}

/** Like `isClientText`, but also accepts a known message that does not name the HSM. */
export function isFromClient(member: RecordMember): boolean {
  const { value } = member;
  return isClientText(member) || (/[ "]/.test(value) && findClientMessage(value) !== undefined);
}

/** Whether it is a code or function of PKCS #11, or the address of an HSM. These cannot be secret. */
export function isFact({ name, value }: RecordMember): boolean {
  return codeOrCall.test(value) || (address.test(value) && hasHsmName(name));
}

/** Some values report an error only with their name, as in `"cluster-coverage": "inconsistent"`. */
export function isErrorWithName({ name, role, value }: RecordMember): boolean {
  if ((role ?? 'wrapper') !== 'wrapper' || !(prose.test(value) || /hsm|kcs|err|fail|-/i.test(name)))
    return false;
  const text = ` "${name}": "${value}"`;
  return looksLikeClientLog(text) || findClientMessage(text) !== undefined;
}
