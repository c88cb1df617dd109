import { appendBytes } from '../../log/syntax/byteText';
import { findLastSplitPoint } from '../../log/scan/splitPoints';
import { MemoryBytes } from '../../log/scan/logBytes';
import { AuditLog } from '../../log/table/auditLog';
import { indexBytes, type LogSeries } from '../../log/table/indexLog';
import { createRawPart, type LogPart } from '../../log/table/logPart';
import { FileText } from './fileText';
import { withoutToolColours } from './lateColours';

/** Approximate bytes per part. */
const partSize = 1 << 20;

/**
 * Indexes a raw log from a pipe or gzip stream, in parts split at `findSplitPoint` lines.
 * @param isLive yield events as they arrive instead of waiting for a full part
 * @param begin the file offset of the first chunk; undefined if the text is not the file's own
 */
export async function* indexChunks(
  chunks: AsyncIterable<Uint8Array>,
  isLive: boolean,
  begin: number | undefined,
  series: LogSeries,
): AsyncGenerator<LogPart, void, undefined> {
  const least = isLive ? 1 : partSize;
  let held: Uint8Array[] = [];
  let length = 0;
  let wanted = least;
  let offset = begin ?? 0;
  let line = 0;
  let record = 0;
  const part = (content: Uint8Array): LogPart => {
    const bytes = new MemoryBytes(withoutToolColours(content));
    const size = content.length;
    const table = indexBytes(bytes, size, { series });
    const text = new FileText(bytes, size);
    const start = begin === undefined ? { record } : { offset, line };
    const last = table.length - 1;
    offset += size;
    line += table.line(last) + lineEnds(content.subarray(table.start(last)));
    record += table.length;
    return createRawPart(new AuditLog(text, table), text, size, start);
  };
  for await (const chunk of chunks) {
    held.push(chunk);
    length += chunk.length;
    if (length < wanted) continue;
    const bytes = Buffer.concat(held);
    const cut = findLastSplitPoint(new MemoryBytes(bytes), length) ?? 0;
    if (cut > 0) yield part(bytes.subarray(0, cut));
    held = [bytes.subarray(cut)];
    length -= cut;
    // Without an event boundary, search again only when the text has doubled.
    wanted = length < partSize ? least : 2 * length;
  }
  const rest = held.reduce(appendBytes, new Uint8Array(0));
  if (rest.length > 0) yield part(rest);
}

function lineEnds(bytes: Uint8Array): number {
  let count = 0;
  for (let at = bytes.indexOf(0x0a); at >= 0; at = bytes.indexOf(0x0a, at + 1)) count++;
  return count;
}
