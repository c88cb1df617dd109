import { hasEvents } from '../client/indexing/clientIndex';
import { listingMarks, readCliOutput, readOnlyAnswer } from './cliOutput';
import { labelHeader, readLabelTable } from './labelTable';
import { isTrailListing, type Listing } from './listing';
import { mayBeTrail, readTrailListing } from './trailListing';
import { userTableMark } from './userTables';

/** What `key list > FILE` leaves if it fails, or a terminal in which it failed. */
const failedList = /(?:^\s*|\b(?:key|user) +list\b.{0,256}\s+)\{\s*"error_code"\s*:\s*[1-9]/;

const labels = /"label"\s*:\s*"[^"\\]*(?:\\.[^"\\]*)*"/g;

/** Whether a text, or its beginning, is worth passing to `readListing`. */
export function mayBeListing(text: string): boolean {
  if (listingMarks.test(text) || labelHeader(text) !== undefined || mayBeTrail(text)) return true;
  return userTableMark.test(text) || (text.includes('"error_code"') && failedList.test(text));
}

/**
 * Reads the output of the CloudHSM CLI or of `listUsers`, a table of labels, or CloudTrail events.
 * @returns undefined for any other text, and for one with audit events
 */
export function readListing(text: string): Listing | undefined {
  const header = labelHeader(text);
  if (header !== undefined) return readLabelTable(text, header);
  if (!mayBeListing(text)) return undefined;
  const only = listingMarks.test(text) ? readOnlyAnswer(text) : undefined;
  if (only !== undefined && !isEmptyListing(only)) return only;
  // A label may imitate an event.
  if (hasEvents(text) && hasEvents(text.replace(labels, ''))) return undefined;
  if (!listingMarks.test(text) && mayBeTrail(text)) return readTrailListing(text);
  const listing = readCliOutput(text);
  return isEmptyListing(listing) && listing.problems.length === 0 ? undefined : listing;
}

export function isEmptyListing(listing: Listing): boolean {
  const { keys, pages, users } = listing;
  return keys.length + pages.length + users.length === 0 && !isTrailListing(listing);
}
