import { createHash } from 'node:crypto';
import { constants } from 'node:zlib';
import * as l10n from '@vscode/l10n';
import { hasAuditEvents } from '../../log/client/indexing/clientIndex';
import { headLength } from '../../log/containers/containers';
import { findLabelHeader } from '../../log/listings/labelTable';
import { type Listing, noListing } from '../../log/listings/listing';
import { recogniseOtherOutput } from '../../log/listings/otherOutput';
import { mayBeListing, readListing } from '../../log/listings/readListing';
import { readTrailListing } from '../../log/listings/trailListing';
import { formatBytes } from '../../log/text/quantities';
import { beginsReportCalls } from '../../log/trail/reportCalls';
import { HumanError } from '../humanError';
import { readBytesAt } from './byteChunks';
import { openBytes, type ReopenedBytes, type StoredFile } from './fileBytes';
import { gunzipRecord, isGzip } from './gunzip';
import { decodeFileText } from './textEncoding';
import { createFileMeter, type UnpackMeter } from './unpackBudget';

/** Five times the verbose list of a full cluster. */
export const maxListingBytes = 128_000_000;
/** A client log of up to this size is searched for a listing beyond its beginning. */
const maxSearchedBytes = 4_000_000;
/** Compressed bytes to unpack for detection. Few, because every file of an archive is tested. */
const packedHeadLength = 512;

/** Reads a regular file if it is a listing, or short `recogniseOtherOutput`. */
export function readListingFile(stored: StoredFile): Listing | undefined {
  let file: ReopenedBytes | undefined;
  let text = '';
  const createMeter = (): UnpackMeter =>
    typeof stored === 'string'
      ? createFileMeter(file?.size ?? 0)
      : stored.budget.createMeter(stored.path);
  const decode = (bytes: Buffer) => decodeSavedBytes(bytes, maxListingBytes, createMeter);
  try {
    file = openBytes(stored);
    const { size } = file;
    const head = readBytesAt(file, 0, headLength);
    const isPacked = isGzip(head);
    text = decode(isPacked ? head.subarray(0, packedHeadLength) : head).text;
    if (beginsReportCalls(text)) return recogniseOtherOutput(text);
    if (!mayBeListing(text)) {
      if (!isPacked && size <= head.length) return recogniseOtherOutput(text);
      if (isPacked || size > maxSearchedBytes || hasAuditEvents(text)) return undefined;
      const bytes = readBytesAt(file, 0, size);
      const marks = ['key-reference', 'cluster-coverage', '"eventSource"'];
      return marks.some((mark) => bytes.includes(mark))
        ? parseListingBytes(bytes, decode(bytes))
        : undefined;
    }
    // A log that only mentions such output is not read whole.
    const isLarge = size > maxListingBytes;
    if ((isLarge || hasAuditEvents(text)) && readListing(text) === undefined) return undefined;
    if (isLarge) return oversizedListing(text);
    const whole = readBytesAt(file, 0, size);
    const listing = parseListingBytes(whole, decode(whole));
    return isPacked ? listing : (listing ?? recogniseOtherOutput(text));
  } catch (error) {
    const { code } = ((error as Error).cause ?? {}) as NodeJS.ErrnoException;
    const isOversized = code === 'ERR_BUFFER_TOO_LARGE' && createMeter().room() >= maxListingBytes;
    return isOversized ? oversizedListing(text) : undefined; // reading it as a log reports any other error
  } finally {
    file?.close();
  }
}

/** @param bytes a whole file */
export function parseListingBytes(
  bytes: Buffer,
  { text, isCut } = decodeSavedBytes(bytes),
): Listing | undefined {
  const listing = readListing(text, isCut);
  return listing && { ...listing, sha256: createHash('sha256').update(bytes).digest('hex') };
}

/** Records of a subscription or of Kinesis in base64: under `data`, or bare. */
const base64 = /(?<="[dD]ata": ?)"(?:H4sI|eyJ)[\w+/=\\]*(?:"|$)|(?<!.)H4sI[\w+/=\s]*?(?=\sH4sI|$)/g;

/**
 * The text of a whole file, or of its beginning. Records in base64 become JSON strings.
 * @param createMeter is called for each layer of gzip
 * @throws HumanError if it is damaged gzip, or unpacks to more than a limit
 */
export function decodeSavedBytes(
  bytes: Buffer,
  limit = maxListingBytes,
  createMeter = () => createFileMeter(bytes.length),
): { text: string; isCut: boolean } {
  let isCut = false;
  let maxOutputLength = limit;
  const recordMeter = createMeter();
  const unpack = (packed: Buffer, isCompressed: boolean, meter = recordMeter): string => {
    if (!isCompressed) return decodeFileText(packed);
    const plain = gunzipRecord(packed, meter, {
      finishFlush: constants.Z_SYNC_FLUSH,
      maxOutputLength,
    });
    maxOutputLength -= plain.length;
    // Gzip ends with the length of its text.
    isCut ||= packed.length < 4 || packed.readUInt32LE(packed.length - 4) > plain.length;
    return decodeFileText(plain);
  };
  const decode = (data: string): string => {
    try {
      return JSON.stringify(unpack(Buffer.from(data, 'base64'), !data.startsWith('"eyJ')));
    } catch (error) {
      if (error instanceof RangeError) throw error;
      isCut = true;
      return '""';
    }
  };
  try {
    const text = unpack(bytes, isGzip(bytes), createMeter());
    return { text: mayBeListing(text) ? text : text.replace(base64, decode), isCut };
  } catch (cause) {
    const message = l10n.t('The file cannot be fully decompressed. Copy it again, or unpack it.');
    throw new HumanError(message, undefined, { cause });
  }
}

/** Matches text that begins with a list, not with a log or a prompt. */
const listAlone = /^[\s[]*\{[^{]{0,64}\{?\s*"(?:matched_keys|users|key-reference)"/;

/** @param head the beginning of its text */
export function oversizedListing(head: string): Listing {
  const problem = l10n.t(
    'its text is larger than {0}, the limit for a list, so it is not read. Save it as several smaller files.',
    formatBytes(maxListingBytes),
  );
  const isTrail = readTrailListing(head)?.isClientLog === false;
  const isClientLog = !isTrail && !listAlone.test(head) && findLabelHeader(head) === undefined;
  return {
    ...noListing,
    problems: [problem],
    isCut: true,
    ...(isTrail && { fault: 'damaged' }),
    isClientLog,
    looksLikeClientLog: isClientLog,
  };
}
