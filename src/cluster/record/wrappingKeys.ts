import { OutcomeCode } from '../../log/event/outcome';
import type { EventTable } from '../../log/table/eventTable';
import type { ExactNumber } from '../../log/text/exactNumber';
import { documentedName, type CommandFacts } from './commands';
import { EventReader } from './replay/eventReader';

/** The two events of an export or import are at most this far apart: in µs, and in rows. */
const maxDelayUsecs = 2_000_000;
const maxDistanceRows = 128;

/**
 * The wrapping key of a successful export or import, if the log shows it. The same session records
 * it in a CN_NIST_AES_WRAP, right after an export and right before an import.
 */
export function findWrappingKey(table: EventTable, row: number): ExactNumber | undefined {
  const key = moveToWrappingStep(readerAt(table, row))?.key;
  return key === 0 ? undefined : key;
}

/** The row of the export whose wrapping key an event records, if it is such an event. */
export function findExportOfStep(table: EventTable, row: number): number | undefined {
  const event = readerAt(table, row);
  if (!isSuccessfulStep(event.facts) || !moveInSession(event, -1)) return undefined;
  const before = event.row;
  return moveToWrappingStep(event)?.row === row ? before : undefined;
}

/** The row that records the wrapping key of an export or import. */
export function findWrappingStep(table: EventTable, row: number): number | undefined {
  return moveToWrappingStep(readerAt(table, row))?.row;
}

function readerAt(table: EventTable, row: number): EventReader {
  const event = new EventReader();
  event.moveTo(table, row);
  return event;
}

/** Moves from an export or import to the event that records its wrapping key. */
export function moveToWrappingStep(event: EventReader): EventReader | undefined {
  const step = directionOf(event.facts);
  if (step === undefined || !moveInSession(event, step) || !isSuccessfulStep(event.facts))
    return undefined;
  const partner = event.row;
  // Between an export and an import, it could belong to either.
  if (moveInSession(event, step) && directionOf(event.facts) === -step) return undefined;
  event.moveTo(event.table, partner);
  return event;
}

/** Whether the wrapping key is recorded after (1) or before (-1) a command. */
function directionOf({ ended, verb, opcode }: CommandFacts): 1 | -1 | undefined {
  if (ended !== OutcomeCode.success) return undefined;
  return verb === 'export' ? 1 : documentedName(opcode) === 'CN_UNWRAP_KEY' ? -1 : undefined;
}

function isSuccessfulStep({ ended, isWrappingStep }: CommandFacts): boolean {
  return ended === OutcomeCode.success && isWrappingStep;
}

/**
 * Moves to the next (1) or previous (-1) event of the same session. A log may begin with its newest event.
 * @returns false if there is none; the reader is then on any row
 */
function moveInSession(event: EventReader, step: 1 | -1): boolean {
  const { table, row, session, bootKey, time, sequence } = event;
  if (session === undefined) return false;
  for (const direction of [step, -step]) {
    for (let distance = 1; distance <= maxDistanceRows; distance++) {
      const other = row + direction * distance;
      if (other < 0 || other >= table.length) break;
      event.moveTo(table, other);
      if (event.bootKey !== bootKey) continue;
      if (Math.abs(event.time - time) > maxDelayUsecs) break;
      if (Math.sign(event.sequence - sequence) === -step) break;
      if (event.session === session && event.sequence !== sequence) return true;
    }
  }
  return false;
}
