/** Output that people pass as a log or a listing, but that is neither. */
import * as l10n from '@vscode/l10n';
import { hasAuditEvents } from '../client/indexing/clientIndex';
import { decodeClientLine } from '../client/lines/decodeClientLine';
import { beginsError, namesHsm } from '../client/lines/errorForms';
import { looksLikeClientLog } from '../client/lines/looksLikeClientLog';
import { printable } from '../text/printable';
import { maskSecrets } from '../text/secrets';
import { callCell } from '../reference/trailEvents';
import { beginsReportCalls } from '../trail/reportCalls';
import { type Listing, noListing } from './listing';
import { mayBeTrail } from './trailListing';

/** Each command with a mark of its output. */
const commands: readonly (readonly [string, RegExp])[] = [
  ['cluster hsm-info', /"hsms":\s*\[\s*\{[^{}]{0,1024}"(?:serial-number|fips-state)"/],
  ['getHSMInfo', /\bHSM Info\b[^]{0,2048}\bFIPS state/i],
  ['findKey', /Total number of keys present/],
  ['findAllKeys', /Keys on server \d/],
  ['pkcs11-tool --list-objects', /^(?:Private|Public|Secret) Key Object;/m],
  ['aws cloudhsmv2 describe-clusters', /"Clusters":\s*\[\s*\{[^]{0,4096}?"Hsm(?:s|Type)"/],
  ['aws cloudhsmv2 describe-backups', /"Backups":\s*\[\s*\{[^]{0,1024}?"BackupState"/],
  ['keytool -list', /^Your keystore contains \d/m],
];
const successfulAnswer =
  /^\s*\{\s*"error_code":\s*0,\s*"data":(?![^]*"(?:error_code|inconsistent)")/;
/** A header with just one of the two titles. */
const keyHeader =
  /^(?:[\w "-]{0,32}[,;\t]){0,9}"?(?:key[-_ ]?)?(?:handle|reference|label)"?(?:[,;\t]|\r?\n)/i;
/** A key reference, or a cell with a number of the size of a handle. */
const keyRow =
  /\b0x0{6}[\da-f]{10}\b|^"?\d{3,4}[,. ]?\d{3}"?[,;\t]|[,;\t]"?\d{3,4}[,. ]?\d{3}(?:\.0+)?"?(?:[,;\t]|\r?$)/im;

/** @returns a listing without entries whose problem says what the text is; undefined for any other text */
export function recogniseOtherOutput(text: string): Listing | undefined {
  const problem = hasAuditEvents(text) ? undefined : describeProblem(text);
  return problem ? { ...noListing, problems: [problem], isOtherOutput: true } : undefined;
}

/** Names the commands whose output a text has, but that nothing reads. */
export function describeUnusedOutput(text: string): string | undefined {
  const names = commands.flatMap(([name, mark]) => (mark.test(text) ? `“${name}”` : []));
  if (names.length === 0) return undefined;
  return l10n.t(
    'the output of {0} in it is not used, because it lists neither users nor key handles with labels. Save the output of “key list --verbose” or “user list” of the CloudHSM CLI.',
    names.join(', '),
  );
}

function describeProblem(text: string): string | undefined {
  if (beginsReportCalls(text))
    return l10n.t(
      'it has only the calls that one report rests on, and does not show that there were no others, so it is not read. To audit calls, use the log group, its cache, or a trail’s own files.',
    );
  const unused = describeUnusedOutput(text);
  if (unused !== undefined) return unused;
  if (successfulAnswer.test(text))
    return l10n.t(
      'this answer of the CloudHSM CLI is not used, because it lists no keys or users. Save the output of “key list --verbose” or “user list”.',
    );
  if (looksLikeClientLog(text)) return undefined;
  if (callCell.test(text) || mayBeTrail(text))
    return l10n.t(
      'it has no audit events. It looks like an excerpt or a table of CloudTrail events that cannot be read in this form. Save the query’s result as CSV with all columns, or the whole events as JSON, with “aws cloudtrail lookup-events” or the console’s “Download as JSON”.',
    );
  // Our own tables have handles too.
  const head = text.startsWith('table,') ? '' : text.slice(0, 512);
  if (keyHeader.test(head) || keyRow.test(head))
    return l10n.t(
      'it has no audit events. If it is a table of keys, save it as CSV with the columns “handle” and “label”.',
    );
  // A longer text may name an HSM later, and JSON may be an export of another log group.
  if (text.length >= 1 << 14 || /^[\s[]*\{/.test(text)) return undefined;
  const lines = maskSecrets(text).split('\n');
  const error = lines.map((line) => decodeClientLine(line)).findLast(beginsError);
  if (error === undefined || namesHsm(error)) return undefined;
  return l10n.t(
    'it has no audit events, and its errors name neither PKCS #11 nor an HSM. The last is “{0}”. To look them up, run “cloudhsm-logs explain - < FILE”.',
    printable(error.message.trim(), 200),
  );
}
