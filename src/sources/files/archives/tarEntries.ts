import { posix } from 'node:path';
import { pipeline, type Writable } from 'node:stream';
import { extract } from 'tar-stream';
import { bytesAt, chunksAt, type SizedBytes } from '../byteChunks';
import { ByteQueue } from '../byteQueue';
import { defaultLimits, gunzipped, isGzip } from '../gunzip';
import type { ArchiveEntry } from './archiveEntry';

const block = 512;

/**
 * Reads a tar file, plain or in gzip. An entry can be read only until the next one is asked for.
 * @throws if it is damaged, after the entries before the damage
 */
export async function* tarEntries(bytes: SizedBytes): AsyncGenerator<ArchiveEntry> {
  const read = { length: 0, tail: Buffer.alloc(0), isDamaged: false };
  async function* blocks(): AsyncGenerator<Uint8Array> {
    const chunks = isGzip(bytesAt(bytes, 0, 4))
      ? gunzipped(
          new ByteQueue(chunksAt(bytes)),
          defaultLimits,
          () => (read.isDamaged = true),
          (offset) => chunksAt(bytes, offset),
        )
      : chunksAt(bytes);
    for await (const chunk of chunks) {
      if (read.isDamaged) return;
      read.length += chunk.length;
      read.tail = Buffer.concat([read.tail, chunk.subarray(-block)]).subarray(-block);
      yield chunk;
    }
  }
  const tar = extract({ allowUnknownFormat: true } as object);
  // Iterating the stream throws its error.
  pipeline(blocks(), tar as unknown as Writable, () => undefined);
  let end = 0;
  for await (const entry of tar) {
    const { name, size, type, linkname } = entry.header;
    if (type === 'link' || type === 'symlink') {
      const target = type === 'link' ? posix.relative(`/${name}/..`, `/${linkname}`) : linkname;
      yield { name, size, kind: 'link', chunks: () => [Buffer.from(target)] };
    } else {
      const other = size === 0 || name.endsWith('/') ? 'empty' : 'unsupported';
      const kind = type === 'file' || type === 'contiguous-file' ? 'file' : other;
      yield { name, size, kind, chunks: () => entry as AsyncIterable<Uint8Array> };
    }
    entry.resume();
    end = entry.offset + block + size;
  }
  // Only the closing block of zeros shows that it was not cut between two members.
  if (read.isDamaged || read.length < end + block || read.tail.some(Boolean))
    throw new Error('incomplete');
}
