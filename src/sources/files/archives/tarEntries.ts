import { posix } from 'node:path';
import { pipeline, type Writable } from 'node:stream';
import { extract } from 'tar-stream';
import type { SizedBytes } from '../byteChunks';
import type { UnpackMeter } from '../unpackBudget';
import type { ArchiveEntry } from './archiveEntry';
import { assertWithinLimits, RefusedArchive } from './archiveLimits';
import { readTarBlocks } from './tarBlocks';

/** A tar file has no list of members. Once it shows this many, all are counted before more are unpacked. */
const manyMembers = 5000;

/**
 * Reads a tar file, plain or in gzip. An entry can be read only until the next one is asked for.
 * @throws if it is damaged, after the entries before the damage
 */
export async function* readTarEntries(
  bytes: SizedBytes,
  createMeter: () => UnpackMeter,
  signal?: AbortSignal,
): AsyncGenerator<ArchiveEntry> {
  const sparseOffsets = new Set<number>();
  let failure: Error | undefined;
  async function* blocks(): AsyncGenerator<Uint8Array> {
    try {
      yield* readTarBlocks(
        bytes,
        createMeter(),
        (type, offset) => type === 'S' && sparseOffsets.add(offset),
      );
    } catch (error) {
      if (error instanceof RefusedArchive) throw error;
      failure = error as Error; // in the stream, it would discard the entries that are buffered
    }
  }
  const tar = extract({ allowUnknownFormat: true } as object);
  // Iterating the stream throws its error.
  pipeline(blocks(), tar as unknown as Writable, () => undefined);
  let count = 0;
  for await (const entry of tar) {
    if (++count === manyMembers) await assertMemberLimit(bytes, createMeter(), signal);
    const { name, size, type, linkname } = entry.header;
    const pax = (entry.header.pax ?? {}) as Partial<Record<string, string>>;
    const chunks = () => entry as AsyncIterable<Uint8Array>;
    if (sparseOffsets.has(entry.offset) || 'GNU.sparse.size' in pax || 'GNU.sparse.major' in pax) {
      yield { name: pax['GNU.sparse.name'] ?? name, size, kind: 'file', isSparse: true, chunks };
    } else if (type === 'link' || type === 'symlink') {
      const target = type === 'link' ? posix.relative(`/${name}/..`, `/${linkname}`) : linkname;
      yield { name, size, kind: 'link', chunks: () => [Buffer.from(target)] };
    } else {
      const other = size === 0 || name.endsWith('/') ? 'empty' : 'unsupported';
      const kind = type === 'file' || type === 'contiguous-file' ? 'file' : other;
      yield { name, size, kind, chunks };
    }
    entry.resume();
  }
  if (failure !== undefined) throw failure;
}

async function assertMemberLimit(
  bytes: SizedBytes,
  meter: UnpackMeter,
  signal?: AbortSignal,
): Promise<void> {
  const size = { members: 0, bytes: 0 };
  // These types only describe the next member.
  const count = (type: string) => 'xgLK'.includes(type) || size.members++;
  try {
    for await (const { length } of readTarBlocks(bytes, meter, count)) {
      if (signal?.aborted) return;
      size.bytes += length;
      assertWithinLimits(size, bytes.size);
    }
  } catch (error) {
    if (error instanceof RefusedArchive) throw error; // unpacking reports any other
  }
}
