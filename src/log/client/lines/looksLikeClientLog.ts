import { withoutColours } from '../../text/printable';
import { hsmFailurePattern, sharedFailurePattern } from '../reference/messages';
import { failedAnswer } from './cliAnswers';
import { hasHsmError } from './errorForms';

function anyOf(patterns: readonly RegExp[]): RegExp {
  return new RegExp(patterns.map(({ source }) => source).join('|'));
}

/** Line formats that only CloudHSM's clients and the users of PKCS #11 print. */
export const ownFormat = anyOf([
  // Client SDK 5, with or without the start of its header
  /\[\d{1,10}\] ThreadId\(\d{1,10}\) \[|\[cloudhsm_\w+::/,
  // The daemon and tools of Client SDK 3
  /\bliquidSecurity [A-Z]{3}: |\bLIQUIDSECURITY: |\bCfm[23]\w{1,64}(?:\(\))? returned/,
  /\bCommand: +loginHSM|\bfailed: HSM Error: |\b(?:key|cloudhsm)_mgmt_util: error /,
  // The CloudHSM CLI
  /\baws-cloudhsm ?>|"(?:cluster|key)-coverage\\?":/,
  // Applications
  /\bpkcs11: 0x[\dA-F]+: |\bPKCS11Exception: 0x|\bpkcs11\.exceptions\.[A-Z]/,
  /:PKCS#11 module:|:pkcs11:p11prov_|\bC_\w{1,32} failed, returning 0x/,
]);

/** How the clients report a response, in words that other software might use too. */
export const responseFormat = anyOf([
  /"error_code\\?": ?[1-9]\d*,(?:\s{0,16}|\\n {2}|\r?\n[^\n"]{1,200})\\?"data\\?": ?\\?"/,
  /\\"error_code\\": [1-9]\d*,(?:\\n)?"/,
  failedAnswer,
  /from Server\. Response Code: \d|\bNode id \d+ (?:and err state|status:)/,
]);

const marks = anyOf([
  ownFormat,
  responseFormat,
  /\bcloudhsm-cli(?:\.exe"?)? [a-z]|\bCKR_(?!OK\b)[A-Z]{3}/,
]);

/** No-break and typographic spaces. Characters without width stay: they can be part of a word. */
const webSpaces = /[\u00a0\u2000-\u200a\u202f\u205f]/g;

/** Removes colours, and replaces the special spaces of web pages with plain ones. */
export function withoutDecoration(text: string): string {
  return withoutColours(text).replace(webSpaces, ' ');
}

/** A failed audit event, in any export, has the form of an error too. */
const auditWords = /\bCN_[A-Z]|\d:HSM Error|Response : |"response": ?\{|responseText/;

/** Whether a text contains a CloudHSM client line or failure, possibly among application output. */
export function looksLikeClientLog(text: string): boolean {
  const plain = withoutDecoration(text);
  if (hasClientMark(plain)) return true;
  const hasError =
    hasHsmError(plain) || hasIndentedError(plain) || /\bRET_(?:USER|MXN)_/.test(plain);
  return hasError && !isTrail(plain) && !auditWords.test(plain);
}

/** In a logger's indented JSON, the level and the name of the HSM are on different lines. */
function hasIndentedError(text: string): boolean {
  if (!text.includes('\n') || !/\n[ \t]+"level" ?: +(?:"(?:error|fatal)"|[56]0)/i.test(text))
    return false;
  return (
    /"(?:msg|message|event)" ?: +"/.test(text) && hasHsmError(text.replace(/\r?\n[ \t]+"/g, '"'))
  );
}

/** Like `looksLikeClientLog`, but accepts only known wordings. */
export function hasClientMark(plain: string): boolean {
  if (marks.test(plain)) return true;
  const hasFailure =
    hsmFailurePattern.test(plain) ||
    (sharedFailurePattern.test(plain) && /cloudhsm|cavium/i.test(plain));
  return hasFailure && !isTrail(plain);
}

/** CloudTrail records the errors of CloudHSM and KMS too. */
export function isTrail(text: string): boolean {
  return text.includes('eventVersion');
}
