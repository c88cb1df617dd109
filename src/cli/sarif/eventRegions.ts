import type { Disk } from '../../answers/input/disk';
import type { EventSource } from '../../log/export/exportedEvent';
import { groupBy } from '../../log/collections/maps';

/** Lines and columns count from 1, columns in UTF-16 code units. The end column is exclusive. */
export interface SarifRegion {
  readonly startLine: number;
  readonly startColumn: number;
  readonly endLine: number;
  readonly endColumn: number;
  readonly byteOffset?: number;
  readonly byteLength?: number;
}

/** A position in a file. Only the line ends within events are counted. */
interface Position {
  readonly lines: number;
  readonly column: number;
}

const lineFeed = 0x0a;

/**
 * Finds the lines and columns of events. Code scanning requires them, and SARIF requires that they
 * cover the same text as the bytes. An event that cannot be read again keeps its bytes, and is placed
 * at the start of its line, or else of its file.
 */
export async function findEventRegions(
  sources: readonly EventSource[],
  disk: Pick<Disk, 'read' | 'identify'>,
): Promise<(source: EventSource | undefined) => SarifRegion> {
  const positions = new Map<string, ReadonlyMap<number, Position>>();
  const inBytes = sources.filter(({ offset }) => offset !== undefined);
  for (const [file, own] of groupBy(inBytes, (source) => source.file)) {
    if (file === '-' || disk.identify?.(file)?.isPipe === true) continue;
    // A file that was deleted meanwhile keeps its results, without exact positions.
    positions.set(file, await findPositions(disk.read(file), own).catch(() => new Map()));
  }
  return (source) => {
    const { file = '', line = 1, offset = NaN, length = 0 } = source ?? {};
    const [start, end] = [offset, offset + length].map((at) => positions.get(file)?.get(at));
    const bytes = Number.isNaN(offset) ? {} : { byteOffset: offset, byteLength: length };
    if (start === undefined || end === undefined)
      return { startLine: line, startColumn: 1, endLine: line, endColumn: 1, ...bytes };
    return {
      startLine: line,
      startColumn: start.column,
      endLine: line + end.lines - start.lines,
      endColumn: end.column,
      ...bytes,
    };
  };
}

/** The positions at which events start and end, by offset. */
async function findPositions(
  chunks: AsyncIterable<Uint8Array>,
  events: readonly EventSource[],
): Promise<ReadonlyMap<number, Position>> {
  const marks = events
    .flatMap(({ offset = 0, length = 0 }) => [
      { at: offset, opens: 1 },
      { at: offset + length, opens: -1 },
    ])
    .sort((one, other) => other.at - one.at);
  const found = new Map<number, Position>();
  let offset = 0;
  let lines = 0;
  let column = 1;
  let open = 0;
  const pass = (bytes: Buffer): void => {
    const rest = bytes.subarray(bytes.lastIndexOf(lineFeed) + 1);
    if (open > 0) for (const byte of bytes) lines += Number(byte === lineFeed);
    if (rest.length < bytes.length) column = 1;
    else if (offset === 0 && bytes.toString('utf8', 0, 3) === '\ufeff') column--;
    for (const byte of rest) column += Number(byte >> 6 !== 2) + Number(byte >= 0xf0);
    offset += bytes.length;
  };
  for await (const chunk of chunks) {
    let bytes = Buffer.from(chunk.buffer, chunk.byteOffset, chunk.length);
    for (let mark = marks.at(-1); mark && mark.at <= offset + bytes.length; mark = marks.at(-1)) {
      const before = bytes.subarray(0, mark.at - offset);
      bytes = bytes.subarray(before.length);
      pass(before);
      found.set(offset, { lines, column });
      open += mark.opens;
      marks.pop();
    }
    if (marks.length === 0) break;
    pass(bytes);
  }
  return found;
}
