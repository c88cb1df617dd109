import { isAscii, isUtf8 } from 'node:buffer';
import { createHash } from 'node:crypto';
import { closeSync, fstatSync, openSync, readFileSync, readSync } from 'node:fs';
import { constants, gunzipSync } from 'node:zlib';
import * as l10n from '@vscode/l10n';
import { hasEvents } from '../../log/client/indexing/clientIndex';
import { headLength } from '../../log/containers/containers';
import { labelHeader } from '../../log/listings/labelTable';
import { type Listing, noListing } from '../../log/listings/listing';
import { otherOutput } from '../../log/listings/otherOutput';
import { mayBeListing, readListing } from '../../log/listings/readListing';
import { formatBytes } from '../../log/text/quantities';
import { isGzip } from './gunzip';
import { textEncoding, utf16Start } from './textEncoding';

/** Five times the verbose list of a full cluster. */
export const maxListingBytes = 128_000_000;
/** A client log of up to this size is searched for a listing beyond its beginning. */
const maxSearchedBytes = 4_000_000;
/** Every object of an archive is looked at, so little of each is unpacked. */
const packedHeadLength = 512;

/** Reads a regular file if it is a listing, or short `otherOutput`. */
export function readListingFile(path: string): Listing | undefined {
  let file: number | undefined;
  let text = '';
  try {
    file = openSync(path, 'r');
    const { size } = fstatSync(file);
    const buffer = Buffer.allocUnsafe(Math.min(size, headLength));
    const head = buffer.subarray(0, readSync(file, buffer, 0, buffer.length, 0));
    const isPacked = isGzip(head);
    text = listingText(isPacked ? unpacked(head.subarray(0, packedHeadLength)) : head);
    if (!mayBeListing(text)) {
      if (!isPacked && size <= head.length) return otherOutput(text);
      if (isPacked || size > maxSearchedBytes || hasEvents(text)) return undefined;
      const bytes = readFileSync(file);
      const hasMark = bytes.includes('"key-reference"') || bytes.includes('"cluster-coverage"');
      return hasMark ? listingIn(bytes) : undefined;
    }
    // A log that only mentions such output is not read whole.
    if (hasEvents(text) && readListing(text) === undefined) return undefined;
    if (size > maxListingBytes) return tooLarge(text);
    return listingIn(readFileSync(file));
  } catch (error) {
    const isTooLarge = (error as NodeJS.ErrnoException).code === 'ERR_BUFFER_TOO_LARGE';
    return isTooLarge ? tooLarge(text) : undefined; // reading it as a log reports any other error
  } finally {
    if (file !== undefined) closeSync(file);
  }
}

/** @param bytes a whole file */
function listingIn(bytes: Buffer): Listing | undefined {
  const listing = readListing(listingText(isGzip(bytes) ? unpacked(bytes) : bytes));
  return listing && { ...listing, sha256: createHash('sha256').update(bytes).digest('hex') };
}

/** Unpacks as much as there is. */
function unpacked(bytes: Buffer): Buffer {
  return gunzipSync(bytes, {
    finishFlush: constants.Z_SYNC_FLUSH,
    maxOutputLength: maxListingBytes,
  });
}

/** What begins with a list, not with a log or a prompt. */
const listAlone = /^[\s[]*\{[^{]{0,64}\{?\s*"(?:matched_keys|users|key-reference)"/;

/** @param head the beginning of its text */
export function tooLarge(head: string): Listing {
  const problem = l10n.t(
    'its text is larger than {0}, the limit for a list, so its keys and users are not read. Save each list as a file of its own.',
    formatBytes(maxListingBytes),
  );
  const isClientLog = !listAlone.test(head) && labelHeader(head) === undefined;
  return {
    ...noListing,
    problems: [problem],
    isCut: true,
    isClientLog,
    looksLikeClientLog: isClientLog,
  };
}

/** Decodes UTF-8, UTF-16, UTF-16 that PowerShell appended to UTF-8, and the Windows-1252 of spreadsheets. */
export function listingText(bytes: Buffer): string {
  const { name, mark } = textEncoding(bytes);
  if (name !== 'utf-8') return new TextDecoder(name).decode(bytes);
  // Several times as fast as the general case.
  if (isAscii(bytes) && !bytes.includes(0)) return bytes.toString('latin1');
  const wide = bytes.includes(0) ? utf16Start(bytes.toString('latin1')) : undefined;
  const narrow = bytes.subarray(mark, wide);
  // The last character may be cut.
  const lastAscii = narrow.findLastIndex((byte) => byte < 0x80);
  const text = isUtf8(narrow.subarray(0, lastAscii + 1))
    ? narrow.toString()
    : new TextDecoder('windows-1252').decode(narrow);
  return wide === undefined ? text : text + bytes.toString('utf16le', wide);
}
