/** Reads the small files that accompany logs: rules, checkpoints, manifests. */
import { decodeFileText } from '../../sources/files/textEncoding';
import type { Disk } from './disk';

export const headBytes = 1024;

/** Reads a whole file, or only its beginning if that is not as expected. */
export async function readWhole(
  file: string,
  disk: Pick<Disk, 'read'>,
  isExpected: (head: string) => boolean = () => true,
): Promise<Buffer> {
  const chunks: Buffer[] = [];
  let length = 0;
  for await (const chunk of disk.read(file)) {
    chunks.push(Buffer.from(chunk));
    const endsHead = length < headBytes && (length += chunk.length) >= headBytes;
    if (endsHead && !isExpected(decodeFileText(Buffer.concat(chunks).subarray(0, headBytes))))
      break;
  }
  return Buffer.concat(chunks);
}
