import { basename } from 'node:path';
import { hasAuditEvents } from '../../../log/client/indexing/clientIndex';
import { readBytesAt, type SizedBytes } from '../byteChunks';
import { unpackHead } from '../fileHead';
import { isGzip } from '../gunzip';

/** Enough to unpack the first header of a tar file. */
const headBytes = 768;

/** How Info-ZIP, WinZip and 7-Zip name the parts of a split zip. */
export const splitZipName = /(?:^|[\\/])(?!\._)[^\\/]*\.(?:z\d{2,3}|zip\.\d{3})$/i;

/** Detects an archive by its first bytes, or by its name if the content is in no other supported format. */
export function detectArchiveForm(path: string, bytes: SizedBytes): 'zip' | 'tar' | undefined {
  const head = readBytesAt(bytes, 0, headBytes);
  const text = (isGzip(head) ? unpackHead(head) : head).toString('latin1', 0, headBytes);
  // The magic word, or the checksum of a header without it. Log text cannot fake the NUL byte.
  if (/^(?:.{257}ustar {0,2}\0|.{148}[0-7]{6}\0 )/s.test(text)) return 'tar';
  if (isGzip(head)) return undefined;
  if (text.startsWith('PK\x03\x04') || splitZipName.test(path)) return 'zip';
  const extension = /^(?!\._).*\.(zip|tar|tgz|tar\.gz)$/i.exec(basename(path))?.[1];
  if (extension === undefined) return undefined;
  // A misnamed log, unless it ends as a part of an archive does.
  if (
    hasAuditEvents(text) &&
    !readBytesAt(bytes, Math.max(0, bytes.size - headBytes), headBytes).includes(0)
  )
    return undefined;
  return extension.toLowerCase() === 'zip' ? 'zip' : 'tar';
}
