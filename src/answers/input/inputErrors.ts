import type { Damage } from '../../log/containers/notes/describeDamage';
import type { SkippedRecords } from './skippedFiles';

/** Parts of a file could not be read; the rest was. */
export class DamagedFile extends Error {
  /** @param notes one message per kind of damage */
  constructor(
    readonly notes: readonly string[],
    readonly kinds: readonly Damage[] = [],
    readonly isCompressed = false,
  ) {
    super('damaged');
  }
}

/** Parts of a log group could not be fetched; the rest was. */
export class UnfetchedParts extends DamagedFile {}

/** A pipe has turned out to be a listing, which has been noted. */
export class ListingPipe extends Error {}

/** A file in a folder has turned out to be no log. The message says why. */
export class SkippedFile extends Error {
  /** @param mayBeLog false if it is plainly something else */
  constructor(
    reason: string,
    readonly mayBeLog = false,
    readonly records: SkippedRecords = { skipped: 0, ofOtherGroups: 0 },
  ) {
    super(reason);
  }
}
