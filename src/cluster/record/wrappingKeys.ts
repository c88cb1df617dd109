import { OutcomeCode } from '../../log/event/outcome';
import type { EventTable } from '../../log/table/eventTable';
import type { ExactNumber } from '../../log/text/exactNumber';
import { documentedName, keysOf, verbOf } from './commands';

/** The two events of an export or import are at most this far apart: in µs, and in rows. */
const maxDelay = 2_000_000;
const maxDistance = 128;

/**
 * The wrapping key of a successful export or import, if the log shows it. The same session records
 * it in a CN_NIST_AES_WRAP, right after an export and right before an import.
 */
export function wrappingKeyOf(table: EventTable, row: number): ExactNumber | undefined {
  const step = wrappingStepOf(table, row);
  return step === undefined ? undefined : keysOf(table, step)[0];
}

/** The row of the export whose wrapping key an event records, if it is such an event. */
export function exportOfStep(table: EventTable, row: number): number | undefined {
  if (!isWrappingStep(successfulOpcode(table, row))) return undefined;
  const before = neighbourInSession(table, row, -1);
  return before !== undefined && wrappingStepOf(table, before) === row ? before : undefined;
}

/** The row that records the wrapping key of an export or import. */
export function wrappingStepOf(table: EventTable, row: number): number | undefined {
  const step = directionOf(successfulOpcode(table, row));
  if (step === undefined) return undefined;
  const partner = neighbourInSession(table, row, step);
  if (partner === undefined || !isWrappingStep(successfulOpcode(table, partner))) return undefined;
  // Between an export and an import, it could belong to either.
  const rival = neighbourInSession(table, partner, step);
  if (rival !== undefined && directionOf(successfulOpcode(table, rival)) === -step)
    return undefined;
  return partner;
}

/** Whether the wrapping key is recorded after (1) or before (-1) a command. */
function directionOf(opcode: string): 1 | -1 | undefined {
  return verbOf(opcode) === 'export' ? 1 : opcode === 'CN_UNWRAP_KEY' ? -1 : undefined;
}

export function isWrappingStep(opcode: string): boolean {
  return opcode.startsWith('CN_NIST_AES_WRAP');
}

function successfulOpcode(table: EventTable, row: number): string {
  return table.ended(row) === OutcomeCode.success ? documentedName(table.opcode(row) ?? '') : '';
}

/** The next (1) or previous (-1) event of the same session. A log may begin with its newest event. */
function neighbourInSession(table: EventTable, row: number, step: 1 | -1): number | undefined {
  const [session, start, time] = [table.exactSession(row), table.startKey(row), table.time(row)];
  const sequence = Number(table.exactSequence(row));
  if (session === undefined) return undefined;
  for (const direction of [step, -step]) {
    for (let distance = 1; distance <= maxDistance; distance++) {
      const other = row + direction * distance;
      if (other < 0 || other >= table.length) break;
      if (table.startKey(other) !== start) continue;
      if (Math.abs(table.time(other) - time) > maxDelay) break;
      if (Math.sign(Number(table.exactSequence(other)) - sequence) === -step) break;
      if (table.exactSession(other) === session && table.exactSequence(other) !== sequence)
        return other;
    }
  }
  return undefined;
}
