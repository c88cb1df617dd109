import { threadKey, type ClientLine } from '../lines/clientLine';
import type { PrecedingContext } from '../lines/lineContext';
import { sourceKeyOfThread } from '../lines/lineSource';
import type { MatchedLines } from './lineMatcher';
import type { LinePattern } from './linePattern';
import { addRowsOfKinds, selectRows, type PieceColumns } from './pieceColumns';

/** The records of a line. It has none if it is blank or continues the line above. */
export interface DecodedFileLine {
  readonly row: number;
  readonly records: readonly DecodedRecord[];
}

export interface DecodedRecord {
  readonly line: ClientLine;
  readonly context: PrecedingContext | undefined;
  readonly linesAbove: number | undefined;
  /** Its source key; 0 to use that of its line. */
  readonly source: number;
  /** As from `toRowTimeMs`; undefined to use the time of its line. */
  readonly timeMs: number | undefined;
  /** The time that its wrapper has for it, if that was read. */
  readonly stampMs: number | undefined;
  /** Whether it is in the same JSON record or CSV cell as the one before. */
  readonly isSameRecord: boolean;
}

/** How a row depends on the one above it, as bits. */
export const RowLink = { sameRecord: 1, inheritsTime: 2, inheritsDate: 4 } as const;

/** What a piece knows of its rows. */
export interface RecordRows {
  readonly columns: PieceColumns;
  /** By kind. */
  readonly samples: ClientLine[];
  readonly patterns: (LinePattern | undefined)[];
  /** By row. Few rows have one. */
  readonly contexts: Map<number, PrecedingContext>;
  /** See `RowLink`. */
  readonly links: Uint8Array;
  /** Which of the records of its line each row is. This and the next are undefined if each line is one row. */
  readonly parts: Uint32Array | undefined;
  /** The time that a wrapper has for each row, in Unix ms; NaN if it has none or was not read. */
  readonly wrapperTimes: Float64Array | undefined;
  /** Only in a JSON document: each row's index among the rows of its line. There, `parts` is the index in its record. */
  places?: Uint32Array | undefined;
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
): RecordRows {
  const samples = matched.patterns.map(({ sample = skipped }) => sample);
  const patterns: (LinePattern | undefined)[] = [...matched.patterns];
  const isSame = !samples.includes(skipped) && decoded.every(({ records }) => records.length === 1);
  const columns = isSame
    ? matched.columns
    : selectRows(matched.columns, linesOfRecords(matched, decoded));
  const contexts = new Map<number, PrecedingContext>();
  const { length } = columns.kinds;
  const links = new Uint8Array(length);
  const parts = isSame ? undefined : new Uint32Array(length);
  const wrapperTimes = isSame ? undefined : new Float64Array(length).fill(NaN);
  let next = 0;
  for (const { row, records } of decoded) {
    for (const [part, record] of records.entries()) {
      const { line, context, source, timeMs, stampMs } = record;
      const at = isSame ? row : columns.lines.indexOf(row, next);
      patterns.push(undefined);
      columns.kinds[at] = samples.push(line) - 1;
      if (timeMs !== undefined) columns.times[at] = timeMs;
      if (context !== undefined) contexts.set(at, context);
      if (record.isSameRecord) links[at] = RowLink.sameRecord;
      if (parts !== undefined) parts[at] = part;
      if (wrapperTimes !== undefined) wrapperTimes[at] = stampMs ?? NaN;
      columns.threads[at] =
        threadKey(line.process, line.thread) +
        (source || sourceKeyOfThread(columns.threads[at] ?? 0));
      next = at + 1;
    }
  }
  return { columns, samples, patterns, contexts, links, parts, wrapperTimes };
}

/** Copies the given rows, in that order. */
export function selectRecordRows(from: RecordRows, rows: readonly number[]): RecordRows {
  const { links, parts, places, wrapperTimes } = from;
  const contexts = new Map<number, PrecedingContext>();
  for (const [at, row] of rows.entries()) {
    const context = from.contexts.get(row);
    if (context !== undefined) contexts.set(at, context);
  }
  return {
    columns: selectRows(from.columns, rows),
    samples: [...from.samples],
    patterns: [...from.patterns],
    contexts,
    links: Uint8Array.from(rows, (row) => links[row] ?? 0),
    parts: parts && Uint32Array.from(rows, (row) => parts[row] ?? 0),
    places: places && Uint32Array.from(rows, (row) => places[row] ?? 0),
    wrapperTimes: wrapperTimes && Float64Array.from(rows, (row) => wrapperTimes[row] ?? NaN),
  };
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
