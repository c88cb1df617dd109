import { OutcomeCode } from '../../log/event/outcome';
import type { EventTable } from '../../log/table/eventTable';
import type { ExactNumber } from '../../log/text/exactNumber';
import type { ClusterRecord } from './clusterRecord';
import { documentedName, type CommandFacts } from './commands';
import { type EventRef, logOf, noEvent, rowOf, toEventRef } from './recordLog';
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

/** Like `findWrappingStep`, but follows an export into the next file. */
export function findWrappingEvent(record: ClusterRecord, event: EventRef): EventRef | undefined {
  return moveToWrappingStep(new Cursor(record).goTo(event))?.ref;
}

/** A reader that can move between logs. */
class Cursor extends EventReader {
  ref = noEvent;

  constructor(readonly source: Pick<ClusterRecord, 'tableOf' | 'continuations'>) {
    super();
  }

  goTo(ref: EventRef): this {
    this.ref = ref;
    this.moveTo(this.source.tableOf(ref), rowOf(ref));
    return this;
  }
}

function readerAt(table: EventTable, row: number): Cursor {
  return new Cursor({ tableOf: () => table, continuations: new Map() }).goTo(toEventRef(0, row));
}

/** Moves from an export or import to the event that records its wrapping key. */
function moveToWrappingStep(event: Cursor): Cursor | undefined {
  const step = directionOf(event.facts);
  if (step === undefined || !moveInSession(event, step) || !isSuccessfulStep(event.facts))
    return undefined;
  const partner = event.ref;
  // Between an export and an import, it could belong to either.
  if (moveInSession(event, step) && directionOf(event.facts) === -step) return undefined;
  return event.goTo(partner);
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
function moveInSession(event: Cursor, step: 1 | -1): boolean {
  const { ref, session, timeUsecs, sequence } = event;
  if (session === undefined) return false;
  for (const direction of [step, -step]) {
    let { bootKey } = event.goTo(ref);
    for (let distance = 1; distance <= maxDistanceRows; distance++) {
      const mayLeaveLog = step === 1 && event.bootKey === bootKey;
      const next = mayLeaveLog ? event.source.continuations.get(event.ref) : undefined;
      const row = event.row + direction;
      if (next !== undefined) ({ bootKey } = event.goTo(next));
      else if (row >= 0 && row < event.table.length) event.goTo(toEventRef(logOf(event.ref), row));
      else break;
      if (event.bootKey !== bootKey) continue;
      if (Math.abs(event.timeUsecs - timeUsecs) > maxDelayUsecs) break;
      if (Math.sign(event.sequence - sequence) === -step) break;
      if (event.session === session && event.sequence !== sequence) return true;
    }
  }
  return false;
}
