import type { Damage } from '../../audit/containers/container';

/** Magic numbers of unsupported archives: zip, bzip2, xz, zstd, 7z. */
const archives: readonly (readonly number[])[] = [
  [0x50, 0x4b, 0x03, 0x04],
  [0x42, 0x5a, 0x68],
  [0xfd, 0x37, 0x7a, 0x58, 0x5a, 0x00],
  [0x28, 0xb5, 0x2f, 0xfd],
  [0x37, 0x7a, 0xbc, 0xaf, 0x27, 0x1c],
];

/** Excel and OpenDocument workbooks are zip files, recognised by the name of their first entry. */
const workbook =
  /^PK.{28}(?:\[Content_Types\]|_rels\/|docProps\/|xl\/|mimetype.{0,64}\.spreadsheet)/s;

/** Tokens unique to audit events. In a text without events, they indicate reformatted lines. */
const wordsOfEvents =
  /usecs\W{1,4}\d{13}|\bCN_[A-Z_]{3,40}\W{1,3}0x|HSM (?:Return|Error)\b|\bMGMT_\w{3,20}_LOG\b/gi;
const leastWords = 4;
/** Events without a `Time` line are still readable. */
const ownLine = /^[ \t]*Opcode[ \t]*:/m;

const ownTable = /^Time \(.{1,40}\) +Outcome +Opcode /m;

/** Detects an unsupported format that may hold a log, in a file that matched no container. */
export function otherForm(head: Uint8Array): Damage | undefined {
  if (workbook.test(new TextDecoder('latin1').decode(head.subarray(0, 256)))) return 'workbook';
  const starts = (bytes: readonly number[]): boolean =>
    bytes.every((byte, at) => head[at] === byte);
  if (archives.some(starts)) return 'archive';
  const text = new TextDecoder('latin1').decode(head);
  if (ownTable.test(text)) return 'table';
  const words = text.match(wordsOfEvents)?.length ?? 0;
  return words < leastWords || ownLine.test(text) ? undefined : 'lines';
}
