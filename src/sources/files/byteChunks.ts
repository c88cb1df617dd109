import { constants, openSync, readFileSync, statSync } from 'node:fs';
import { open } from 'node:fs/promises';
import { setImmediate } from 'node:timers/promises';
import * as l10n from '@vscode/l10n';
import type { LogBytes } from '../../log/scan/logBytes';
import { HumanError } from '../humanError';

/** Large enough to read at disk speed, small enough not to matter in memory. */
const chunkBytes = 1 << 20;
/** Smaller files are read synchronously, since there may be thousands. */
const smallBytes = 1 << 16;

/**
 * Streams a file's bytes, optionally from an offset.
 * @throws HumanError after the last chunk if the file was truncated meanwhile
 */
export async function* readFileChunks(
  path: string,
  signal?: AbortSignal,
  start?: number,
): AsyncGenerator<Uint8Array, void, undefined> {
  const known = statSync(path);
  if (known.isFile() && known.size > 0 && known.size < smallBytes && start === undefined) {
    // Going through the thread pool takes ten times as long as the read itself.
    signal?.throwIfAborted();
    yield readFileSync(path);
    return;
  }
  if (known.isFIFO() && process.platform === 'linux') {
    // A read in the thread pool cannot be cancelled, so a silent pipe would stay open and hold up the exit.
    // Other systems may not tell a socket that a named pipe has ended.
    const { Socket } = process.getBuiltinModule('node:net');
    const fd = openSync(path, constants.O_RDONLY | constants.O_NONBLOCK);
    yield* new Socket({
      fd,
      writable: false,
      ...(signal && { signal }),
    }) as AsyncIterable<Uint8Array>;
    return;
  }
  const file = await open(path);
  // The size of a pipe is 0.
  const { size } = await file.stat().catch(async (error: unknown) => {
    await file.close();
    throw error;
  });
  const stream = file.createReadStream({
    highWaterMark: chunkBytes,
    ...(signal && { signal }),
    ...(start !== undefined && { start }), // a pipe cannot seek
  });
  let read = start ?? 0;
  try {
    for await (const chunk of stream as AsyncIterable<Uint8Array>) {
      read += chunk.length;
      yield chunk;
    }
  } finally {
    // The stream closes it only later, and Windows keeps an open file in place. A pipe may never answer.
    if (known.isFile() && !stream.closed)
      await new Promise<void>((resolve) => stream.once('close', resolve));
  }
  if (read < size) throw truncatedFileError(read);
}

/** @param read the byte offset at which the file ended */
export function truncatedFileError(read: number): HumanError {
  return new HumanError(
    l10n.t(
      'the file became shorter while it was read, and ends at byte {0}. Read it again once it is written; a rotated log has its older part in another file.',
      read,
    ),
  );
}

export type SizedBytes = Pick<LogBytes, 'fill'> & { readonly size: number };

/** Reads `length` bytes, or fewer at the end. */
export function readBytesAt(bytes: SizedBytes, offset: number, length: number): Buffer {
  const part = Buffer.allocUnsafeSlow(Math.max(0, Math.min(length, bytes.size - offset)));
  bytes.fill(part, offset);
  return part;
}

/** Streams the bytes [from, to). */
export async function* readChunksAt(
  bytes: SizedBytes,
  from = 0,
  to = bytes.size,
): AsyncGenerator<Buffer, void, undefined> {
  for (let at = from; at < Math.min(to, bytes.size); at += chunkBytes) {
    if (at > from) await setImmediate();
    yield readBytesAt(bytes, at, Math.min(chunkBytes, to - at));
  }
}
