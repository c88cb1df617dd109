/** The numbers of codes that a terminal, a pager or Systems Manager has visibly cut. */
import { truncationMark } from '../../text/truncationMark';

/** The words after which the client SDKs and Java print eight digits. */
const beforeEightDigits = [
  'failed, returning',
  'PKCS11Exception:',
  'Internal error code:',
  String.raw`Node id \d{1,10} (?:and err state|status:)`,
  // The samples of AWS: `CKR_PIN_INCORRECT : 0x000000a0`
  String.raw`CKR_\w{1,60} :`,
].join('|');
/** Seven digits at most of a code such as `0x000000a0`, `0x30000085` or a vendor's `0x80000001`. */
const startOfEightDigits = String.raw`0x(?:[08]0{0,3}|[34]0{2,3}|[0348]0000[\da-f]{0,2})`;
/** What a longer code can begin with: a number, or the one name that is the start of another. */
const shortCode = String.raw`\b(?:0x[\da-f]{1,7}|\d{1,9}|CKR_SESSION_READ_ONLY)`;

const cutNumber = new RegExp(
  [
    // The text of a response follows only a whole number.
    String.raw`(?=0x)(?<=(?:${beforeEightDigits}) )${startOfEightDigits}(?!\w| ?: )`,
    String.raw`(?=0\s*$)(?<=Internal error code: )0`,
    // Client SDK 3 prints at least two digits: `Cfm3LoginHSM returned: 0xa3`
    String.raw`(?=0)(?<=Cfm\w{1,64}(?:\(\))? returned:? )0x[1-9a-f](?=(?:\.{3})?\s*$)`,
    // No program pads a code to five or seven digits.
    String.raw`\b0x00000(?:[\da-f]{2})?(?=\s*$)`,
    // Before the sign of a cut
    String.raw`${shortCode}(?=…\s*$|${truncationMark})`,
    // Three dots end messages of progress too, so they count only after a padded code.
    String.raw`\b0x0[\da-f]{0,6}(?=\.{3}\s*$)`,
  ].join('|'),
  'i',
);
/** `less -S` and `journalctl` end a cut line so. */
const beforePagerSign = new RegExp(String.raw`${shortCode}(?=>\s*$)`, 'i');

/** Finds a number that has lost its last digits, or may have. It need not be a code. */
export function findCutNumber(line: string): RegExpExecArray | undefined {
  const paged = beforePagerSign.exec(line);
  // As in `<Result rv=0x30>`. An arrow closes nothing.
  const closesBracket = paged !== null && line.split('<').length >= line.split(/(?<![-=])>/).length;
  return cutNumber.exec(line) ?? (closesBracket ? undefined : (paged ?? undefined));
}
