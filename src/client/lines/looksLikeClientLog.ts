import { looksLikeAuditLog } from '../../audit/text/looksLikeAuditLog';

/** The Client SDK 5 and SDK 3 daemon headers, and text unique to CloudHSM tools and libraries. */
const marks =
  /\[\d{1,10}\] ThreadId\(\d{1,10}\) \[|\bliquidSecurity [A-Z]{3}: |\bLIQUIDSECURITY: |\bCfm[23]\w{1,64}(?:\(\))? returned|\baws-cloudhsm ?>|\bCommand: +loginHSM|\bNode id \d+ (?:and err state|status:)| failed with error CKR_\w+ : 0x|\bcloudhsm\.jce\.jni\.exception\.|\bcavium\.cfm2\.CFM2Exception/;

/** ANSI escape sequences, raw or JSON-escaped. */
// eslint-disable-next-line no-control-regex -- the escape character
const colours = /(?:\u001b|\\{1,4}u001[bB])\[[\d;]*[A-Za-z]/g;

export function withoutColours(text: string): string {
  return text.includes('\u001b') || text.includes('\\u001') ? text.replace(colours, '') : text;
}

/** Whether a text contains a CloudHSM client line, possibly among application output. */
export function looksLikeClientLog(text: string): boolean {
  return marks.test(withoutColours(text));
}

/**
 * Whether a text has audit events in any format. A user name in one could imitate a client line.
 */
export function hasEvents(text: string): boolean {
  // A client's own message may name an opcode too.
  return (
    namesOpcode(text) && namesOpcode(text.replace(/^\d\S+ [A-Z]+ +\[\d+\] ThreadId\(.*/gm, ''))
  );
}

function namesOpcode(text: string): boolean {
  return text.includes('op_code') || (text.includes('CN_') && /opcode/i.test(text));
}

/** Whether a text begins as a client log, and not as an audit log. */
export function beginsClientLog(head: string): boolean {
  if (!looksLikeClientLog(head) || hasEvents(head)) return false;
  return !/op.?code/i.test(head) || !looksLikeAuditLog(head);
}
