import { statSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { hasBareReturns } from '../../log/containers/text/bareReturns';
import { ByteText, appendBytes } from '../../log/syntax/byteText';
import type { Container } from '../../log/containers/container';
import {
  headLength,
  detectContainer,
  fallbackContainer,
  createUnwrapper,
} from '../../log/containers/containers';
import { ReadResult, type Unwrapped } from '../../log/containers/notes/readResult';
import { detectUnsupportedFormat } from '../../log/containers/refusedFiles';
import { indexUnwrapped } from '../../log/containers/unwrappedPart';
import type { Unwrapper } from '../../log/containers/unwrapper';
import { LogSeries } from '../../log/table/indexLog';
import type { LogPart } from '../../log/table/logPart';
import { ByteQueue } from './byteQueue';
import { readStoredChunks, type StoredFile } from './fileBytes';
import {
  gunzipChunks,
  isGzip,
  type GunzipLimits,
  type OnDamage,
  type ReadAgain,
  gunzipRecord,
} from './gunzip';
import { indexChunks } from './indexedChunks';
import { namesInPath } from './pathNames';
import { Utf8 } from './textEncoding';
import {
  defaultUnpackLimits,
  UnpackBudget,
  type UnpackLimits,
  type UnpackMeter,
} from './unpackBudget';

/** A file or standard input whose format has been detected but whose events are unread. */
export interface OpenedLog {
  /** The path as it was given; `-` for standard input. */
  readonly path: string;
  readonly container: string;
  readonly isCompressed: boolean;
  /** The UTF-8 bytes that were read to detect the container. */
  readonly head: Uint8Array;
  /** Streams the whole text as UTF-8, for other kinds of log. Use instead of `parts`. */
  text(): AsyncIterable<Uint8Array>;
  /** For gzip inside that text. */
  readonly createMeter: () => UnpackMeter;
  /** Whether offsets in that text are file offsets: it was neither decompressed nor transcoded. */
  readonly hasLocations: boolean;
  /** The length of the byte order mark before that text. */
  readonly mark: number;
  /** Everything found besides events. Complete once `parts` ends. */
  readonly reading: ReadResult;
  /**
   * Indexes the events in file order, in bounded memory. Can be iterated once.
   * @param least the minimum number of records in a part, except the last
   * @throws a file system error
   */
  parts(least: number): AsyncGenerator<LogPart, void, undefined>;
  /** The step before `parts`, for any container: its records, not yet indexed. */
  records(least?: number): AsyncGenerator<Unwrapped, void, undefined>;
  /** Closes the file, however much of it was read. Whoever opens a log must call it. It never waits for a pipe. */
  close(): Promise<void>;
}

export interface OpenLogOptions {
  readonly limits?: Partial<UnpackLimits> & Pick<GunzipLimits, 'kept'>;
  readonly signal?: AbortSignal;
  /** Recognises another kind of log by its beginning, so that a pipe is not waited on for events. */
  readonly isOtherLog?: (head: string) => boolean;
  /** Receives the bytes as they are read, before they are unpacked. */
  readonly onBytes?: ((bytes: Uint8Array) => void) | undefined;
  /** Reads on where UTF-8 turns into UTF-16, which is otherwise an error. */
  readonly isMixed?: boolean;
  /** For a caller that reads many small files. */
  readonly series?: LogSeries;
  /** What `-` reads. */
  readonly standardInput?: AsyncIterable<Uint8Array>;
}

/** How long to wait for a full head. A pipe may be silent for hours after its first event. */
const headMs = 100;

/** Maximum depth of nested gzip. */
const maxGzipDepth = 3;

/**
 * Opens a file, or standard input for `-`, and detects its format from the content.
 * @throws a file system error
 */
export async function openLog(
  stored: StoredFile,
  options: OpenLogOptions = {},
): Promise<OpenedLog> {
  const { signal, standardInput = process.stdin, series = new LogSeries() } = options;
  const reading = new ReadResult();
  const path = typeof stored === 'string' ? stored : stored.path;
  const member = typeof stored === 'string' ? undefined : stored;
  const stats = member !== undefined || path === '-' ? undefined : statSync(path);
  // A pipe cannot be reread.
  const isFile = member !== undefined || stats?.isFile() === true;
  const again = isFile ? (offset: number) => readStoredChunks(stored, signal, offset) : undefined;
  // Only a signal ends a read that waits for a silent pipe.
  const closing = isFile ? undefined : new AbortController();
  const ended = closing && AbortSignal.any([closing.signal, ...(signal ? [signal] : [])]);
  const bytes = path === '-' ? standardInput : readStoredChunks(stored, ended ?? signal);
  const source = options.onBytes === undefined ? bytes : observeChunks(bytes, options.onBytes);
  const packed = new ByteQueue(source);
  const limits = { ...defaultUnpackLimits, ...options.limits };
  const budget =
    member?.budget ?? new UnpackBudget(() => Math.max(stats?.size ?? 0, packed.arrived), limits);
  const createMeter = (): UnpackMeter => budget.createMeter(path);
  const limitLayer = (): GunzipLimits => ({ meter: createMeter(), kept: limits.kept });
  const { queue, isCompressed } = await removeGzipLayers(packed, reading, limitLayer, again);
  const fullHead = queue.peek(headLength);
  await (isFile ? fullHead : Promise.race([fullHead, sleep(headMs, undefined, { ref: false })]));
  const utf8 = await Utf8.of(queue, options.isMixed);
  const { chunks, isOriginal, mark } = utf8;
  const close = (): Promise<void> => queue.close().finally(() => closing?.abort());
  const closeAndThrow = async (error: unknown): Promise<never> => {
    await close();
    throw error;
  };
  const { head, container } = await recognise(chunks, reading, options).catch(closeAndThrow);
  const hasLocations = isOriginal && !isCompressed;
  const isRaw = container.name === 'raw' && isOriginal && hasBareReturns(head, true) !== true;
  const decoded = { head, utf8, signal };
  const recordMeter = createMeter();
  const unwrapper = createUnwrapper(container, reading, {
    ...namesInPath(path),
    withLocations: hasLocations,
    offset: mark,
    gunzip: (record) => gunzipRecord(record, recordMeter),
    ...(await container.load?.().catch(closeAndThrow)),
  });
  const records = (least = 1) => readRecords(decoded, unwrapper, reading, least);
  return {
    path,
    container: container.name,
    isCompressed,
    head,
    text: () => readText(decoded),
    createMeter,
    mark,
    hasLocations,
    reading,
    parts: (least) =>
      isRaw
        ? indexChunks(readText(decoded), !isFile, hasLocations ? mark : undefined, series)
        : indexRecords(records(least), series),
    records,
    close,
  };
}

interface DecodedInput {
  /** The bytes that were already taken from `utf8`. */
  readonly head: Uint8Array;
  readonly utf8: Utf8;
  readonly signal: AbortSignal | undefined;
}

/** @param throwsFault whether to end with the error that cut the input short, if any */
async function* readText(
  { head, utf8, signal }: DecodedInput,
  throwsFault = true,
): AsyncIterable<Uint8Array> {
  yield head;
  yield* utf8.chunks;
  signal?.throwIfAborted();
  if (throwsFault && utf8.fault !== undefined) throw utf8.fault.error;
}

async function* readRecords(
  input: DecodedInput,
  unwrapper: Unwrapper,
  reading: ReadResult,
  least: number,
): AsyncGenerator<Unwrapped, void, undefined> {
  let taken = 0;
  for await (const chunk of readText(input, false)) {
    input.signal?.throwIfAborted();
    unwrapper.push(chunk);
    if (reading.events - taken < least) continue;
    taken = reading.events;
    yield reading.take();
  }
  unwrapper.end();
  yield reading.take();
  if (input.utf8.fault !== undefined) throw input.utf8.fault.error;
}

async function* observeChunks(
  chunks: AsyncIterable<Uint8Array>,
  onBytes: (bytes: Uint8Array) => void,
): AsyncIterable<Uint8Array> {
  for await (const chunk of chunks) {
    onBytes(chunk);
    yield chunk;
  }
}

async function* indexRecords(
  records: AsyncIterable<Unwrapped>,
  series: LogSeries,
): AsyncGenerator<LogPart, void, undefined> {
  for await (const some of records) {
    const isEmpty = some.events.length === 0 && some.bytes === 0 && some.skipped === 0;
    if (!isEmpty || some.pages !== undefined) yield indexUnwrapped(some, series);
  }
}

/** Removes any layers of gzip. */
async function removeGzipLayers(
  bytes: ByteQueue,
  reading: ReadResult,
  limitLayer: () => GunzipLimits,
  again: ReadAgain | undefined,
): Promise<{ readonly queue: ByteQueue; readonly isCompressed: boolean }> {
  let queue = bytes;
  for (let depth = 0; depth < maxGzipDepth; depth++) {
    if (!isGzip(await queue.peek(4))) return { queue, isCompressed: depth > 0 };
    const onDamage: OnDamage = (damage, offset) => {
      reading.note({ kind: 'damaged', location: { offset, length: 0 }, damage });
    };
    const chunks = gunzipChunks(queue, limitLayer(), onDamage, depth === 0 ? again : undefined);
    queue = new ByteQueue(chunks);
  }
  return { queue, isCompressed: true };
}

/** Reads until the container can be detected. */
async function recognise(
  chunks: AsyncGenerator<Uint8Array>,
  reading: ReadResult,
  { isOtherLog }: OpenLogOptions,
): Promise<{ readonly head: Uint8Array; readonly container: Container }> {
  let head: Uint8Array = new Uint8Array(0);
  for (;;) {
    const next = await chunks.next();
    if (next.done !== true) head = appendBytes(head, next.value);
    const goesOn = next.done !== true && head.length < headLength;
    const { text } = new ByteText(head.subarray(0, headLength));
    const isOther = isOtherLog?.(text) === true;
    // Trying every container takes longer than reading a short file.
    const container =
      isOther && head.length < headLength ? undefined : detectContainer(text, goesOn);
    if (container !== undefined) return { head, container };
    if (goesOn && !isOther) continue;
    const fallback = fallbackContainer(text);
    // JSON is read even if its events begin later, as after the other columns of a data frame.
    const damage = detectUnsupportedFormat(
      fallback.name === 'json' ? head.subarray(0, headLength) : head,
    );
    if (damage !== undefined) reading.note({ kind: 'damaged', location: undefined, damage });
    return { head, container: fallback };
  }
}
