import { threadKey, type ClientLine } from '../lines/clientLine';
import type { PrecedingContext } from '../lines/lineContext';
import { sourceKeyOfThread } from '../lines/lineSource';
import type { ClientPiece } from './clientPiece';
import type { MatchedLines } from './lineMatcher';
import type { LinePattern } from './linePattern';
import { addRowsOfKinds, selectRows } from './pieceColumns';

/** The records of a line. It has none if it is blank or continues the line above. */
export interface DecodedFileLine {
  readonly row: number;
  readonly records: readonly DecodedRecord[];
}

export interface DecodedRecord {
  readonly line: ClientLine;
  readonly context: PrecedingContext | undefined;
  /** Its source key; 0 to use that of its line. */
  readonly source: number;
  /** As from `toRowTimeMs`; undefined to use the time of its line. */
  readonly timeMs: number | undefined;
}

/** The sample of a kind that has no rows. */
const skipped: ClientLine = { kind: 'other', message: '', codes: [], lines: 1, isSample: true };

/**
 * Turns a row per line into a row per record. Usually they are the same, and the columns are
 * completed in place.
 * @param decoded ascending; includes all unmatched lines
 */
export function buildRecordRows(
  matched: MatchedLines,
  decoded: readonly DecodedFileLine[],
): Pick<ClientPiece, 'columns' | 'samples' | 'patterns' | 'contexts'> {
  const samples = matched.patterns.map(({ sample = skipped }) => sample);
  const patterns: (LinePattern | undefined)[] = [...matched.patterns];
  const isSame = !samples.includes(skipped) && decoded.every(({ records }) => records.length === 1);
  const columns = isSame
    ? matched.columns
    : selectRows(matched.columns, linesOfRecords(matched, decoded));
  const contexts = new Map<number, PrecedingContext>();
  let next = 0;
  for (const { row, records } of decoded) {
    for (const { line, context, source, timeMs } of records) {
      const at = isSame ? row : columns.lines.indexOf(row, next);
      patterns.push(undefined);
      columns.kinds[at] = samples.push(line) - 1;
      if (timeMs !== undefined) columns.times[at] = timeMs;
      if (context !== undefined) contexts.set(at, context);
      columns.threads[at] =
        threadKey(line.process, line.thread) +
        (source || sourceKeyOfThread(columns.threads[at] ?? 0));
      next = at + 1;
    }
  }
  return { columns, samples, patterns, contexts };
}

/** Lists each line once for each of its records. */
function linesOfRecords(
  { columns: { kinds }, patterns }: MatchedLines,
  decoded: readonly DecodedFileLine[],
): number[] {
  const rows: number[] = [];
  const isRow = new Uint8Array(patterns.map(({ sample }) => Number(sample !== undefined)));
  let next = 0;
  for (const { row, records } of [...decoded, { row: kinds.length, records: [] }]) {
    addRowsOfKinds(rows, kinds, isRow, next, row);
    records.forEach(() => rows.push(row));
    next = row + 1;
  }
  return rows;
}
