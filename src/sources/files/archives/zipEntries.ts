import { PassThrough, pipeline } from 'node:stream';
import { crc32, createInflateRaw, inflateRawSync } from 'node:zlib';
import type { Entry, FileEntry } from '@zip.js/zip.js';
import { readBytesAt, readChunksAt, type SizedBytes } from '../byteChunks';
import type { ArchiveEntry } from './archiveEntry';
import { assertWithinLimits } from './archiveLimits';

/** Windows uses Deflate64 for large files. */
const Method = { stored: 0, deflate: 8, deflate64: 9 };
const chunkSize = 1 << 20;

/**
 * Lists a zip file, without unpacking anything. zip.js was chosen because it reads Deflate64.
 * @throws RefusedArchive, or another error if its list of members is damaged
 */
export async function* readZipEntries(bytes: SizedBytes): AsyncGenerator<ArchiveEntry> {
  const { Reader, ZipReader, WARNING_PREPENDED_DATA, WARNING_TRAILING_CENTRAL_DIRECTORY_DATA } =
    await import(/* webpackChunkName: "zip" */ '@zip.js/zip.js/lib/zip-core-native.js');
  const reader = Object.assign(new Reader(undefined), {
    size: bytes.size,
    readUint8Array: (at: number, length: number) => Promise.resolve(readBytesAt(bytes, at, length)),
  });
  const zip = new ZipReader(reader, { useWebWorkers: false, filenameValidation: 'tolerant' });
  const declared = { members: 0, bytes: 0 };
  const onprogress = (_done: number, total: number) => void (declared.members = total);
  let listBytes = 0;
  for await (const entry of zip.getEntriesGenerator({ onprogress })) {
    const { filename: name, uncompressedSize: size } = entry;
    listBytes +=
      46 + entry.rawFilename.length + entry.rawExtraField.length + entry.rawComment.length;
    declared.bytes += size;
    assertWithinLimits(declared, bytes.size);
    const chunks = () => (entry.directory ? [] : readVerified(bytes, entry));
    yield { name, size, kind: kindOf(entry), chunks };
  }
  const unlisted: string[] = [WARNING_PREPENDED_DATA];
  // The library takes the end record of zip64 for stray data if the archive could do without it.
  const afterList = readBytesAt(bytes, (zip.directoryOffset ?? 0) + listBytes, 4).toString();
  if (afterList !== 'PK\x06\x06') unlisted.push(WARNING_TRAILING_CENTRAL_DIRECTORY_DATA);
  if (zip.warnings?.some(({ reason }) => unlisted.includes(reason)))
    throw new Error('unlisted members');
}

function kindOf(entry: Entry): ArchiveEntry['kind'] {
  if (entry.directory || entry.filename.endsWith('\\'))
    return entry.uncompressedSize === 0 ? 'empty' : 'unsupported';
  if (entry.encrypted) return 'encrypted';
  if (!Object.values(Method).includes(entry.compressionMethod)) return 'unsupported';
  return entry.symlink ? 'link' : 'file';
}

async function* readVerified(bytes: SizedBytes, entry: FileEntry): AsyncGenerator<Uint8Array> {
  let checksum = 0;
  let left = entry.uncompressedSize;
  for await (const chunk of entry.compressedSize === 0 ? [] : inflate(bytes, entry)) {
    left -= chunk.length;
    if (left < 0) break;
    checksum = crc32(chunk, checksum);
    yield chunk;
  }
  if (left !== 0 || checksum !== entry.crc32) throw new Error('wrong size or checksum');
}

/** Uses zlib where it can, which is faster than the library's web streams. */
function inflate(bytes: SizedBytes, entry: FileEntry): ReturnType<ArchiveEntry['chunks']> {
  const { compressionMethod, compressedSize, uncompressedSize, offset } = entry;
  if (compressionMethod === Method.deflate64) {
    const output = new PassThrough();
    // `Writable.toWeb` would take the stream's buffer size for a number of chunks.
    const write = (chunk: Uint8Array) =>
      new Promise<void>((resolve) => output.write(chunk, () => resolve()));
    entry.getData(new WritableStream({ write })).then(
      () => output.end(),
      (cause: unknown) => output.destroy(new Error('damaged', { cause })),
    );
    return output;
  }
  // The local header ends with the lengths of the name and the extra field, which follow it.
  const header = readBytesAt(bytes, offset, 30);
  const start = offset + header.length + header.readUInt16LE(26) + header.readUInt16LE(28);
  const packed = readChunksAt(bytes, start, start + compressedSize);
  if (compressionMethod === Method.stored) return packed;
  if (Math.max(compressedSize, uncompressedSize) < chunkSize)
    return [
      inflateRawSync(readBytesAt(bytes, start, compressedSize), { maxOutputLength: chunkSize }),
    ];
  // Iterating the stream throws its error.
  return pipeline(packed, createInflateRaw({ chunkSize }), () => undefined);
}
