import { findIrregularEvents, irregularityMessage } from '../../log/table/irregularity';
import { endsTruncated } from '../../log/table/truncatedParts';
import { isOtherEncoding, otherEncodingMessage } from '../../log/text/otherEncoding';
import { truncationMessage } from '../../log/text/truncationMark';
import type { NamedLog } from '../input/namedLog';

/** A part of a log that could not be parsed: its first row and an explanation. */
export interface UnparsedPart {
  readonly row: number;
  readonly sentence: string;
}

type Log = Pick<NamedLog, 'log' | 'locationOf'>;

/** Finds events without an opcode, trailing text in another encoding, and an end that Systems Manager has cut. */
export function findUnparsedParts(log: Log): readonly UnparsedPart[] {
  const parts = [findMissingOpcodes(log), findOtherEncoding(log), findTruncation(log)];
  return parts.filter((part) => part !== undefined);
}

function findTruncation({ log, locationOf }: Log): UnparsedPart | undefined {
  const isCut = log.length > 0 && endsTruncated(log, locationOf === undefined);
  return isCut ? { row: log.length - 1, sentence: truncationMessage() } : undefined;
}

/** Finds the events without an opcode, except a first event whose beginning was cut off. */
function findMissingOpcodes({ log, locationOf }: Log): UnparsedPart | undefined {
  const { table } = log;
  let count = 0;
  let first: number | undefined;
  for (const { row, doubt } of findIrregularEvents(table)) {
    const isCut = row === 0 && Number.isNaN(table.timeUsecs(0)) && table.length > 1;
    if (doubt !== 'no-command' || isCut) continue;
    first ??= row;
    count++;
  }
  if (first === undefined) return undefined;
  const line =
    locationOf === undefined ? log.eventPosition(first).line + 1 : locationOf(first).line;
  return { row: first, sentence: irregularityMessage('no-command', count, line) };
}

/** UTF-16 code units to inspect, from the start of the last event. */
const maxLookLength = 4096;

/** Finds text appended in another encoding. It yields no events, so it can only follow the last one. */
function findOtherEncoding({ log, locationOf }: Log): UnparsedPart | undefined {
  const row = log.length - 1;
  if (row < 0 || locationOf !== undefined) return undefined;
  const start = log.table.start(row);
  const text = log.content.slice(start, start + maxLookLength);
  if (!isOtherEncoding(text)) return undefined;
  const before = text.slice(0, text.search(/\0|[\u0a0d\u2009-\u7e7e]{8}/));
  const line = log.eventPosition(row).line + before.split('\n').length;
  return { row, sentence: otherEncodingMessage(line) };
}
