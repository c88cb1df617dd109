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
import { readTrailListing } from '../../log/listings/trailListing';
import { formatBytes } from '../../log/text/quantities';
import { HumanError } from '../humanError';
import { isGzip } from './gunzip';
import { textOf } from './textEncoding';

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
    text = savedText(isPacked ? head.subarray(0, packedHeadLength) : head);
    if (!mayBeListing(text)) {
      if (!isPacked && size <= head.length) return otherOutput(text);
      if (isPacked || size > maxSearchedBytes || hasEvents(text)) return undefined;
      const bytes = readFileSync(file);
      const marks = ['key-reference', 'cluster-coverage', '"eventSource"'];
      return marks.some((mark) => bytes.includes(mark)) ? listingIn(bytes) : undefined;
    }
    // A log that only mentions such output is not read whole.
    const isLarge = size > maxListingBytes;
    if ((isLarge || hasEvents(text)) && readListing(text) === undefined) return undefined;
    if (isLarge) return tooLarge(text);
    return listingIn(readFileSync(file)) ?? (isPacked ? undefined : otherOutput(text));
  } catch (error) {
    const { code } = ((error as Error).cause ?? {}) as NodeJS.ErrnoException;
    return code === 'ERR_BUFFER_TOO_LARGE' ? tooLarge(text) : undefined; // reading it as a log reports any other
  } finally {
    if (file !== undefined) closeSync(file);
  }
}

/** @param bytes a whole file */
export function listingIn(bytes: Buffer): Listing | undefined {
  const listing = readListing(savedText(bytes));
  return listing && { ...listing, sha256: createHash('sha256').update(bytes).digest('hex') };
}

/**
 * The text of a whole file, or of its beginning.
 * @throws HumanError if it is damaged gzip, or unpacks to more than the limit
 */
export function savedText(bytes: Buffer, maxOutputLength = maxListingBytes): string {
  if (!isGzip(bytes)) return textOf(bytes);
  try {
    const plain = gunzipSync(bytes, { finishFlush: constants.Z_SYNC_FLUSH, maxOutputLength });
    // Gzip ends with the length of its text. If it is cut between two lines, a brace shows the cut.
    return textOf(plain) + (bytes.readUInt32LE(bytes.length - 4) > plain.length ? '\n{' : '');
  } catch (cause) {
    const message = l10n.t('The file cannot be fully decompressed. Copy it again, or unpack it.');
    throw new HumanError(message, undefined, { cause });
  }
}

/** What begins with a list, not with a log or a prompt. */
const listAlone = /^[\s[]*\{[^{]{0,64}\{?\s*"(?:matched_keys|users|key-reference)"/;

/** @param head the beginning of its text */
export function tooLarge(head: string): Listing {
  const problem = l10n.t(
    'its text is larger than {0}, the limit for a list, so it is not read. Save it as several smaller files.',
    formatBytes(maxListingBytes),
  );
  const isTrail = readTrailListing(head)?.isClientLog === false;
  const isClientLog = !isTrail && !listAlone.test(head) && labelHeader(head) === undefined;
  return {
    ...noListing,
    problems: [problem],
    isCut: true,
    ...(isTrail && { fault: 'unread' }),
    isClientLog,
    looksLikeClientLog: isClientLog,
  };
}
