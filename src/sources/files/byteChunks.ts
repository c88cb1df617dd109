import { readFileSync, statSync } from 'node:fs';
import { open } from 'node:fs/promises';
import * as l10n from '@vscode/l10n';
import { HumanError } from '../humanError';

/** Large enough to be read at the disk's speed, small enough to be nothing. */
const chunkBytes = 1 << 20;
/** A smaller file is read at once: thousands of them are read together. */
const smallBytes = 1 << 16;

/**
 * The bytes of a file as they come: all, or those from an offset on.
 *
 * @throws a HumanError behind the last ones where the file became shorter meanwhile
 */
export async function* byteChunks(
  path: string,
  signal?: AbortSignal,
  start?: number,
): AsyncGenerator<Uint8Array, void, undefined> {
  const known = statSync(path);
  if (known.isFile() && known.size > 0 && known.size < smallBytes && start === undefined) {
    // To wait for the file system's threads takes ten times as long as the reading.
    signal?.throwIfAborted();
    yield readFileSync(path);
    return;
  }
  const file = await open(path);
  const { size } = await file.stat(); // 0 for a pipe
  const stream = file.createReadStream({
    highWaterMark: chunkBytes,
    ...(signal && { signal }),
    ...(start !== undefined && { start }), // a pipe has no places
  });
  let read = start ?? 0;
  for await (const chunk of stream as AsyncIterable<Uint8Array>) {
    read += chunk.length;
    yield chunk;
  }
  if (read < size) throw shorter(read);
}

/** @param read up to where the file was read, in bytes */
export function shorter(read: number): HumanError {
  return new HumanError(
    l10n.t(
      'the file became shorter while it was read, and ends at byte {0}. Read it again once it is written; a log that is rotated has its older part in another file.',
      read,
    ),
  );
}
