import { joined } from '../../audit/containers/records/byteText';
import { lastCertainStart } from '../../audit/scan/certainStart';
import { MemoryBytes } from '../../audit/scan/logBytes';
import { AuditLog } from '../../audit/table/auditLog';
import { indexBytes, LogSeries } from '../../audit/table/indexLog';
import { FileText } from './fileText';

/** About so many bytes are indexed at a time. */
const partSize = 1 << 20;

/** A part of a log whose bytes are in memory. Its places count from its beginning. */
export interface ChunkPart {
  readonly log: AuditLog;
  readonly bytes: FileText;
  readonly size: number;
  /** How many bytes stand before it, and how many line ends. */
  readonly from: number;
  readonly line: number;
}

/**
 * Indexes a log as an HSM writes it while it arrives: part by part, each cut where an event surely begins.
 *
 * @param isLive whether events are wanted as they come
 * @param begin how many bytes stand before the log
 */
export async function* indexedChunks(
  chunks: AsyncIterable<Uint8Array>,
  isLive: boolean,
  begin: number,
): AsyncGenerator<ChunkPart, void, undefined> {
  const least = isLive ? 1 : partSize;
  const series = new LogSeries();
  let held: Uint8Array[] = [];
  let length = 0;
  let wanted = least;
  let from = begin;
  let line = 0;
  const part = (content: Uint8Array): ChunkPart => {
    const bytes = new MemoryBytes(content);
    const size = content.length;
    const table = indexBytes(bytes, size, { series });
    const text = new FileText(bytes, size);
    const its = { log: new AuditLog(text, table), bytes: text, size, from, line };
    from += size;
    const last = table.length - 1;
    line += table.line(last) + lineEnds(content.subarray(table.start(last)));
    return its;
  };
  for await (const chunk of chunks) {
    held.push(chunk);
    length += chunk.length;
    if (length < wanted) continue;
    const bytes = Buffer.concat(held);
    const cut = lastCertainStart(new MemoryBytes(bytes), 0, length) ?? 0;
    if (cut > 0) yield part(bytes.subarray(0, cut));
    held = [bytes.subarray(cut)];
    length -= cut;
    // Text without any event is looked through as often as it doubles.
    wanted = length < partSize ? least : 2 * length;
  }
  const rest = held.reduce(joined, new Uint8Array(0));
  if (rest.length > 0) yield part(rest);
}

function lineEnds(bytes: Uint8Array): number {
  let count = 0;
  for (let at = bytes.indexOf(0x0a); at >= 0; at = bytes.indexOf(0x0a, at + 1)) count++;
  return count;
}
