import { open } from 'node:fs/promises';
import { constants, gunzipSync } from 'node:zlib';

export interface FileHead {
  /** Suitable only for finding ASCII words, in UTF-8 or UTF-16. */
  readonly text: string;
  readonly isCompressed: boolean;
  readonly fileBytes: number;
}

/** Gzip turns this into 16 MB at most. */
const headBytes = 1 << 14;

const maxTextLength = 1 << 18;

/** Firehose compresses twice. */
const maxDepth = 2;

/**
 * The start of a file, unpacked. It runs on files unrelated to CloudHSM, so it loads none of the readers.
 * @throws if the file cannot be read
 */
export async function readFileHead(path: string): Promise<FileHead> {
  const file = await open(path);
  try {
    const { buffer, bytesRead } = await file.read(Buffer.alloc(headBytes), 0, headBytes, 0);
    let bytes: Buffer = buffer.subarray(0, bytesRead);
    let depth = 0;
    for (; depth < maxDepth && bytes[0] === 0x1f && bytes[1] === 0x8b; depth++)
      bytes = unpackHead(bytes);
    const text = bytes.toString('latin1', 0, maxTextLength).replaceAll('\0', '');
    return { text, isCompressed: depth > 0, fileBytes: (await file.stat()).size };
  } finally {
    await file.close();
  }
}

/** Unpacks the start of a gzip file, up to about where it is damaged. Reading it as a log reports that. */
export function unpackHead(head: Buffer): Buffer {
  // zlib returns nothing after an error, such as other bytes behind a short file's compressed data.
  for (let end = Math.min(head.length, headBytes); end > 0; end -= Math.max(64, end >> 4)) {
    try {
      return gunzipSync(head.subarray(0, end), { finishFlush: constants.Z_SYNC_FLUSH });
    } catch {
      continue;
    }
  }
  return Buffer.alloc(0);
}
