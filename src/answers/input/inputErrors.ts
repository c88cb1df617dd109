import type { Damage } from '../../log/containers/notes/describeDamage';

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

/** An archive could not be unpacked, or only in part. */
export class DamagedArchive extends DamagedFile {}

/** Parts of a log group could not be fetched; the rest was. */
export class UnfetchedParts extends DamagedFile {}

/** A pipe has turned out to be a listing, which has been noted. */
export class ListingPipe extends Error {}

export interface SkippedRecords {
  skipped: number;
  ofOtherGroups: number;
}

/**
 * What a file without events holds. `events`: their trace, or packed bytes. `stand-in`: the AWS CLI's error or a
 * Git LFS pointer. `failure`: what any other failed download leaves. `known`: something recognised as no audit log.
 */
export type EventlessContent = 'events' | 'stand-in' | 'failure' | 'known' | 'other';

/** A file in a folder gave no events. The message says why. */
export class SkippedFile extends Error {
  constructor(
    reason: string,
    readonly content: EventlessContent = 'known',
    readonly records: SkippedRecords = { skipped: 0, ofOtherGroups: 0 },
  ) {
    super(reason);
  }
}

export class SkippedClientLog extends SkippedFile {}

export class SkippedCheckpoint extends SkippedFile {}
