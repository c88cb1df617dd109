import { listingMarks, readCliOutput } from './cliOutput';
import { findLabelHeader, readLabelTable } from './labelTable';
import { isTrailListing, type Listing } from './listing';
import { describeUnusedOutput } from './otherOutput';
import { mayBeTrail, readTrailListing } from './trailListing';
import { userTableMark } from './userTables';

/** What `key list > FILE` leaves if it fails, or a terminal in which it failed. */
const failedList = /(?:^\s*|\b(?:key|user) +list\b.{0,256}\s+)\{\s*"error_code"\s*:\s*[1-9]/;

/** Whether a text, or its beginning, is worth passing to `readListing`. */
export function mayBeListing(text: string): boolean {
  return mayBeCliOutput(text) || findLabelHeader(text) !== undefined || mayBeTrail(text);
}

function mayBeCliOutput(text: string): boolean {
  if (listingMarks.test(text)) return true;
  return userTableMark.test(text) || (text.includes('"error_code"') && failedList.test(text));
}

/**
 * Reads the output of the CloudHSM CLI or of `listUsers`, a table of labels, or CloudTrail events.
 * @returns undefined for any other text, and for one with audit events
 */
export function readListing(text: string, isCut = false): Listing | undefined {
  const header = findLabelHeader(text);
  if (header !== undefined) return readLabelTable(text, header, isCut);
  const listing =
    readTrailListing(text, isCut) ??
    (mayBeCliOutput(text) ? readCliOutput(text, isCut) : undefined);
  if (listing === undefined || (isEmptyListing(listing) && listing.problems.length === 0))
    return undefined;
  const unused = isTrailListing(listing) ? undefined : describeUnusedOutput(text);
  return unused === undefined ? listing : { ...listing, problems: [...listing.problems, unused] };
}

export function isEmptyListing(listing: Listing): boolean {
  const { keys, pages, users } = listing;
  return keys.length + pages.length + users.length === 0 && !isTrailListing(listing);
}
