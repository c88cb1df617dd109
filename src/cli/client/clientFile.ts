import { damageNotes } from '../../audit/containers/account/readingNotes';
import { looksLikeAuditLog } from '../../audit/text/looksLikeAuditLog';
import { ClientDecoder } from '../../client/clientDecoder';
import { mayContinue } from '../../client/decodeClientLine';
import { looksLikeClientLog } from '../../client/looksLikeClientLog';
import { exportedLine, isIndentedExport } from '../../client/wrappedRecords';
import type { OpenedLog } from '../../sources/files/openLog';
import type { PlacedClientLine } from '../input/eventBatch';
import { DamagedFile } from '../input/openedBatches';
import type { Io } from '../io';
import { ClientBatch } from './clientBatch';

/** Small, so that the lines of a batch are garbage before the collector would copy them. */
const batchBytes = 1 << 16;
/** A longer line, such as a whole JSON document, is read in parts. A CloudWatch event has at most 1 MB. */
const longestLine = 1 << 21;
/** Threads and processes write their lines up to this many ms out of order. */
const jitterMs = 5000;

/** In any form of export. A user name in an event may look like a line of a client. */
function hasEvents(text: string): boolean {
  return text.includes('op_code') || (text.includes('CN_') && /opcode/i.test(text));
}

export function beginsClientLog(head: string): boolean {
  return looksLikeClientLog(head) && !hasEvents(head) && !looksLikeAuditLog(head);
}

/**
 * Whether a file is a client log. Its first line may come after any amount of application output, so a file whose
 * beginning does not tell is searched. A file with audit events before that line is an audit log.
 *
 * @param io undefined for a pipe, which cannot be read twice
 */
export async function isClientLog(
  { head, path }: OpenedLog,
  io: Pick<Io, 'open'> | undefined,
): Promise<boolean> {
  let text = Buffer.from(head.subarray(0, batchBytes)).toString();
  if (beginsClientLog(text)) return true;
  if (io === undefined || hasEvents(text)) return false;
  const again = await io.open(path);
  try {
    for await (const chunk of again.text()) {
      // The overlap finds a header that two chunks share.
      text = text.slice(-256) + Buffer.from(chunk).toString('latin1');
      if (hasEvents(text)) return false;
      if (looksLikeClientLog(text)) return true;
    }
  } catch {
    // Reading the file for its events reports the same error.
  } finally {
    await again.close();
  }
  return false;
}

/**
 * The lines of a client log as they arrive. Memory does not grow with the file.
 *
 * @throws DamagedFile, or the error of the file system, after all lines that could be read
 */
export async function* clientBatches(
  opened: OpenedLog,
): AsyncGenerator<ClientBatch, void, undefined> {
  const reader = new LineReader(opened);
  try {
    for await (const chunk of opened.text()) {
      for (let at = 0; at < chunk.length; at += batchBytes) {
        yield reader.read(chunk.subarray(at, at + batchBytes));
      }
    }
  } catch (error) {
    yield reader.end();
    throw error;
  }
  yield reader.end();
  // Tools print the responses of the HSM too, which look like the remains of audit events.
  opened.reading.damages.delete('lines');
  const notes = damageNotes(opened.reading);
  if (notes.length > 0) throw new DamagedFile(notes);
}

class LineReader {
  private readonly decoder = new ClientDecoder();
  private readonly lineEnd: string;
  private readonly isExport: boolean;
  private pending = Buffer.alloc(0);
  private previous = '';
  private line = 1;
  private offset: number;
  private latest = -Infinity;

  constructor(private readonly file: OpenedLog) {
    const head = Buffer.from(file.head.subarray(0, batchBytes)).toString();
    this.lineEnd = !head.includes('\n') && /\r./.test(head) ? '\r' : '\n';
    this.isExport = isIndentedExport(head);
    this.offset = file.mark;
  }

  read(chunk: Uint8Array): ClientBatch {
    const bytes = (this.pending = Buffer.concat([this.pending, chunk]));
    const end = bytes.lastIndexOf(this.lineEnd) + 1;
    if (bytes.length - end <= longestLine) return this.take(end, true);
    return this.take(lastRecordStart(bytes), false);
  }

  end(): ClientBatch {
    return this.take(this.pending.length, false);
  }

  /** @param mayWait whether a last line that continues on the next one is left for the next batch */
  private take(end: number, mayWait: boolean): ClientBatch {
    const { path: file, hasPlaces } = this.file;
    const bytes = this.pending.subarray(0, end);
    const whole = bytes.toString();
    const texts = whole.split(this.lineEnd);
    const last = texts.length - 1;
    const lines: PlacedClientLine[] = [];
    const times: number[] = [];
    let at = 0;
    let start = 0;
    while (start < end) {
      const text = texts[at] ?? '';
      if (mayWait && at === last - 1 && mayContinue(text)) break;
      const content = this.isExport ? exportedLine(text, this.previous) : text;
      const found = content.trim() === '' ? [] : this.decoder.decode(content, texts[at + 1] ?? '');
      const line = this.line + at;
      let next = start;
      for (let taken = found.at(-1)?.lines ?? 1; taken > 0; taken--, at++) {
        if (whole.length === end) next += (texts[at] ?? '').length + 1;
        else next = (at === last ? end : bytes.indexOf(this.lineEnd, next)) + 1;
      }
      const source = hasPlaces
        ? { file, line, offset: this.offset + start, length: next - 1 - start }
        : { file, line };
      for (const one of found) {
        lines.push({ line: one, source });
        times.push(this.mergeTime(one.time ?? NaN));
      }
      this.previous = text;
      start = Math.min(next, end);
    }
    this.line += Math.min(at, last);
    this.offset += start;
    this.pending = this.pending.subarray(start);
    return new ClientBatch(lines, times, start);
  }

  /** Unix µs. A line that is slightly late keeps its place: to sort the file, a merge would hold all of it in memory. */
  private mergeTime(ms: number): number {
    if (Number.isNaN(ms)) return NaN;
    if (ms > this.latest || ms < this.latest - jitterMs) this.latest = ms;
    return this.latest * 1000;
  }
}

/** Where to cut a line that is too long: before its last JSON object or time, or else at its end. */
function lastRecordStart(bytes: Buffer): number {
  const text = bytes.toString('latin1');
  const before = /^\s*[[{]/.test(text) ? /^.+(?=\{\s*"\w)/s : /^.+(?=\d{4}-\d\d-\d\dT)/s;
  return before.exec(text)?.[0].length ?? bytes.length;
}
