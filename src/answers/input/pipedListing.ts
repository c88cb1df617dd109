import * as l10n from '@vscode/l10n';
import { damageNotes } from '../../log/containers/notes/readingNotes';
import type { Listing } from '../../log/listings/listing';
import { recogniseOtherOutput } from '../../log/listings/otherOutput';
import { readListing } from '../../log/listings/readListing';
import { mayBeTrail } from '../../log/listings/trailListing';
import {
  maxListingBytes,
  decodeSavedBytes,
  oversizedListing,
} from '../../sources/files/listingFile';
import type { OpenedLog } from '../../sources/files/openLog';
import { DamagedFile } from './inputErrors';

/**
 * Reads a pipe to its end if it begins like a listing.
 * @returns the listing, and the pipe with the text that was taken from it
 */
export async function readPipedListing(
  opened: OpenedLog,
): Promise<{ readonly listing: Listing | undefined; readonly again: OpenedLog }> {
  const decode = (bytes: Buffer) => decodeSavedBytes(bytes, maxListingBytes, opened.createMeter);
  const head = decode(Buffer.from(opened.head)).text;
  if (readListing(head) === undefined)
    return { listing: recogniseOtherOutput(head), again: opened };
  const chunks: Uint8Array[] = [];
  const source = opened.text()[Symbol.asyncIterator]();
  let size = 0;
  while (size <= maxListingBytes) {
    const next = await source.next();
    if (next.done === true) break;
    chunks.push(Buffer.from(next.value));
    size += next.value.length;
  }
  async function* text(): AsyncIterable<Uint8Array> {
    yield* chunks;
    yield* { [Symbol.asyncIterator]: () => source };
  }
  const whole = size > maxListingBytes ? undefined : decode(Buffer.concat(chunks));
  const { reading, isCompressed } = opened;
  if (reading.damages.has('bomb'))
    throw new DamagedFile(damageNotes(reading), ['bomb'], isCompressed);
  // Nothing has been parsed yet, so damage that has a place is in the gzip.
  const isDamaged = reading.damaged.some(({ location }) => location !== undefined);
  const listing = whole
    ? readListing(whole.text, whole.isCut || isDamaged)
    : oversizedListing(head);
  // An archive of many log groups may begin with CloudTrail's.
  if (listing === undefined && !mayBeTrail(head)) throw new DamagedFile([mixedMessage()]);
  return { listing, again: { ...opened, text } };
}

function mixedMessage(): string {
  return l10n.t(
    'it holds both a list of keys or users and audit events. Pass each as a file of its own.',
  );
}
