import { isEventStart } from '../syntax/fieldLine';
import { splitSegments } from '../syntax/segments';
import type { Container } from './container';
import type { Damage } from './notes/describeDamage';
import type { ContainerHead } from './containerHead';

/** Column names of CHSMManagementAuditLogs that no other log combines. */
const azureNames = /\b(?:MemberId|OperationName|SequenceNo|RebootCounter|AdditionalFields)\b/g;
const minNames = 3;

/**
 * Detects an Azure Cloud HSM log by its JSON keys or CSV header. A user name is too short to fake
 * enough of them.
 * Source: Azure Monitor Logs reference, CHSMManagementAuditLogs.
 */
function isAzure({ text, isJson }: ContainerHead): boolean {
  const names = isJson
    ? (text.match(/"\w{1,32}"/g) ?? []).join()
    : (text.split('\n', 8).find((line) => /\bMemberId\b/.test(line)) ?? '');
  return new Set(names.match(azureNames)).size >= minNames;
}

/** An event as a value in a printed Python dictionary. */
export const pythonMessage = /': '(?:\\n)?Time ?:/;

/** Unsupported formats, parts of which may look like events. */
export const refusedFiles: readonly Container[] = [
  createRefusal('tar', ({ text }) => text.startsWith('ustar', 257)),
  createRefusal('parquet', ({ text }) => text.startsWith('PAR1')),
  createRefusal('azure', isAzure),
  createRefusal('python', ({ text }) => /^\[*\{'/.test(text) && pythonMessage.test(text)),
];

/** A container that reads nothing and reports the whole file as `damage`. */
function createRefusal(damage: Damage, recognises: Container['recognises']): Container {
  return {
    name: 'refused',
    isText: false,
    recognises,
    unwrap: (sink) => {
      let length = 0;
      return {
        push: (bytes) => void (length += bytes.length),
        end: () => sink.note({ kind: 'damaged', location: undefined, damage, lost: length }),
      };
    },
  };
}

/** Magic numbers of unsupported archives: zip, bzip2, xz, zstd, 7z. */
const archives = ['PK\x03\x04', 'BZh', '\xfd7zXZ\0', '\x28\xb5\x2f\xfd', '7z\xbc\xaf\x27\x1c'];

/** Excel and OpenDocument workbooks are zip files, recognised by the name of their first entry. */
const workbook =
  /^PK.{28}(?:\[Content_Types\]|_rels\/|docProps\/|xl\/|mimetype.{0,64}\.spreadsheet)/s;

/** Tokens unique to audit events. In a text without events, they indicate reformatted lines. */
const eventTokens =
  /usecs\W{1,4}\d{13}|\bCN_[A-Z_]{3,40}\W{1,3}0x|HSM (?:Return|Error)\b|\bMGMT_\w{3,20}_LOG\b/gi;
const minWords = 4;
/** Events without a `Time` line are still readable. */
const opcodeLine = /^[ \t]*Opcode[ \t]*:/m;

const decodeTableHeader = /^Time \(.{1,40}\) +Outcome +Opcode /m;

/** Detects an unsupported format that may hold a log, in a file that matched no container. */
export function detectUnsupportedFormat(head: Uint8Array): Damage | undefined {
  const text = new TextDecoder('latin1').decode(head);
  if (workbook.test(text)) return 'workbook';
  if (archives.some((magic) => text.startsWith(magic))) return 'archive';
  if (decodeTableHeader.test(text)) return 'table';
  const words = text.match(eventTokens)?.length ?? 0;
  if (words < minWords || opcodeLine.test(text) || hasTimedEvent(text)) return undefined;
  return pythonMessage.test(text) ? 'pythonCells' : 'lines';
}

/** No container is recognised if each event has another prefix, but the events are read. */
function hasTimedEvent(text: string): boolean {
  return [...splitSegments(text)].some(
    ({ kind, start, end }) => kind === 'audit' && isEventStart(text, start, end),
  );
}
