import { looksLikeAuditLog } from '../audit/text/looksLikeAuditLog';

/** The headers of Client SDK 5 and of the daemon of Client SDK 3, and what only CloudHSM's tools and libraries print. */
const marks =
  /\[\d{1,10}\] ThreadId\(\d{1,10}\) \[|\bliquidSecurity [A-Z]{3}: |\bLIQUIDSECURITY: |\bCfm[23]\w{1,64}(?:\(\))? returned|\baws-cloudhsm ?>|\bCommand: +loginHSM|\bNode id \d+ (?:and err state|status:)| failed with error CKR_\w+ : 0x|\bcloudhsm\.jce\.jni\.exception\.|\bcavium\.cfm2\.CFM2Exception/;

/** As a terminal gets them, and as JSON escapes them. */
// eslint-disable-next-line no-control-regex -- the escape character
const colours = /(?:\u001b|\\{1,4}u001[bB])\[[\d;]*[A-Za-z]/g;

export function withoutColours(text: string): string {
  return text.includes('\u001b') || text.includes('\\u001') ? text.replace(colours, '') : text;
}

/** Whether a text holds a line of a CloudHSM client, alone or among those of an application. */
export function looksLikeClientLog(text: string): boolean {
  return marks.test(withoutColours(text));
}

/** In any form of export. A user name in an event may look like a line of a client. */
export function hasEvents(text: string): boolean {
  return text.includes('op_code') || (text.includes('CN_') && /opcode/i.test(text));
}

/** Whether a text begins as a client log, and not as an audit log. */
export function beginsClientLog(head: string): boolean {
  if (!looksLikeClientLog(head) || hasEvents(head)) return false;
  return !/op.?code/i.test(head) || !looksLikeAuditLog(head);
}
