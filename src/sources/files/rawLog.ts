import { headLength, detectContainer } from '../../log/containers/containers';
import { ByteText } from '../../log/syntax/byteText';
import { withoutFreeText } from '../../log/syntax/freeText';
import { hasBareReturns } from '../../log/containers/text/bareReturns';
import { findLastSplitPoint } from '../../log/scan/splitPoints';
import { MemoryBytes } from '../../log/scan/logBytes';
import { Has, type ShapeFacts } from '../../log/scan/shape';
import type { EventTable } from '../../log/table/eventTable';
import { indexBytes } from '../../log/table/indexLog';
import { tallyOf } from '../../log/table/pieceTally';
import { beginsClientLog } from '../../log/client/indexing/clientIndex';
import { detectEncoding } from './textEncoding';
import { hasEscapeByte } from './lateColours';

/**
 * Whether a file is in the HSM's own format, and so can be indexed in place and in parallel.
 * @param head the first `headLength` bytes, or the whole file
 * @param indexed returns the index of the whole file, if the caller will need it anyway
 */
export function isRawLogFile(head: Uint8Array, indexed?: () => EventTable | undefined): boolean {
  const { name, mark } = detectEncoding(head);
  if (name !== 'utf-8') return false;
  const text = head.subarray(mark);
  const first = String.fromCharCode(text.find((byte) => byte > 0x20) ?? 0);
  const mayBeFlawless = first === 'T' && !hasColourCodes(text);
  if (mayBeFlawless && isFlawless(indexed?.() ?? indexWholeEvents(text, head.length < headLength)))
    return true;
  const begin = new ByteText(text).text;
  return (
    !beginsClientLog(begin) &&
    detectContainer(begin)?.name === 'raw' &&
    hasBareReturns(head, true) !== true
  );
}

/** The scanner takes a tool's colour codes for a part of an opcode or a response, and skips a coloured handle. */
function hasColourCodes(head: Uint8Array): boolean {
  return hasEscapeByte(head) && withoutFreeText(new ByteText(head).text).includes('\u001b');
}

/** Indexes the head, except for a last event that may be incomplete. */
function indexWholeEvents(head: Uint8Array, isWhole: boolean): EventTable {
  const bytes = new MemoryBytes(head);
  const { length } = head;
  return indexBytes(bytes, isWhole ? length : (findLastSplitPoint(bytes, length) ?? 0));
}

/** Whether the scanner understood everything. This is faster than ruling out each other format. */
function isFlawless(table: EventTable): boolean {
  const parts = [...table.parts()];
  return (
    parts.length > 0 &&
    parts.every(
      ({ piece, rows }) =>
        piece.form.isUnbroken &&
        tallyOf(piece, rows).kinds.every(({ shape }) => isUsual(shape.facts)),
    )
  );
}

const unusual = Has.column | Has.repeated | Has.otherText | Has.otherLabel;

function isUsual({
  isCertificate,
  opcode,
  responseCode,
  timeFault,
  bare,
  has,
}: ShapeFacts): boolean {
  return (
    !isCertificate &&
    opcode !== undefined &&
    responseCode !== undefined &&
    timeFault === undefined &&
    bare === 0 &&
    (has & unusual) === 0 &&
    (has & Has.sequence) !== 0
  );
}
