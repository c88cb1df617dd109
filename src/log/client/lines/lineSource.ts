/** Which container, host or log stream wrote a line, in a log that mixes several. */
import { parseAwsCliRow } from '../../containers/text/awsCliText';
import { withoutDecoration } from './looksLikeClientLog';
import { findRecordSource, parseJsonRecord } from './jsonRecord';
import { csvCells } from './tableRows';
import { isJsonLine } from './wrappedRecords';

const time = String.raw`(?:\d{4}-\d\d-\d\dT\S{8,24}|\S{2,6} [ \d]\d \d\d:\d\d:\d\d\S{0,7}) `;
const stream = String.raw`([\w$[\].-]{0,128}\/[\w$[\]./-]{1,256})`;
const streamCell = new RegExp(`^${stream}$`);

/** Each has the name in its only group. */
const inText = new RegExp(
  [
    // docker compose, kubectl --prefix
    String.raw`([\w.-]{1,128}) +\| `,
    String.raw`\[([a-z]\w{0,64}[/-][\w./-]{1,256})\] `,
    // The journal, whose time has fewer digits than a runtime's, and aws logs tail
    String.raw`(?!\S*\.\d{7})${time}(?!ERROR |Caused )([\w.-]{1,128}) [\w./-]{1,64}(?:\[\d+\])?: `,
    String.raw`${time}${stream} `,
    // Any other names before a record of the SDK
    String.raw`(?:${time})?([a-z/][\w./-]{0,128}(?: [\w./-]{1,128})?)[ :]+\d{4}-\S+ [A-Z]+ +\[\d+\] Thr`,
  ]
    .map((form) => `^${form}`)
    .join('|'),
);

export function findSourceName(printed: string): string | undefined {
  const line = withoutDecoration(printed);
  const cells = csvCells(line);
  if (cells.length > 1) return cells.find((cell) => streamCell.test(cell));
  if (isJsonLine(line)) return findRecordSource(parseJsonRecord(line));
  return parseAwsCliRow(line)?.stream ?? inText.exec(line)?.slice(1).find(Boolean);
}

/** A hash of a name, as a fraction that is added to a `threadKey`; 0 for none. Must match assembly/client.ts. */
export function hashSourceName(name: string | undefined): number {
  if (name === undefined) return 0;
  let hash = 0;
  for (let at = 0; at < name.length; at++) hash = Math.imul(hash + name.charCodeAt(at), 0x9e3779b1);
  return ((hash >>> 14) | 1) / 2 ** 18;
}

/** The source key in a thread's key. */
export const sourceKeyOfThread = (key: number): number => key - Math.floor(key);

/** Whether two keys may be of one source: most lines do not name theirs. */
export function isSameSource(one: number, other: number): boolean {
  const source = sourceKeyOfThread(one);
  const otherSource = sourceKeyOfThread(other);
  return source === 0 || otherSource === 0 || source === otherSource;
}
