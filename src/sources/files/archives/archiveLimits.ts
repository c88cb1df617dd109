import * as l10n from '@vscode/l10n';
import { formatBytes, formatInteger } from '../../../log/text/quantities';
import { defaultUnpackLimits, maxUnpackedBytes } from '../unpackBudget';

/** A simulated year of three HSMs is 1 GB. A file every five minutes makes 105,000 a year, in 9,000 folders. */
const archiveLimits = { members: 250_000, bytes: 32e9, depth: 3 };

/** What an archive holds, together with the archives in it. */
type ArchiveSize = typeof archiveLimits & {
  /** `bytes` without the runs of zeros that were skipped, which fill files such as `lastlog`. */
  writtenBytes: number;
};

/** Deflate packs even zeros only 1,032 times, so anything beyond was made to do harm. */
export const limitsWithZeros = { ...defaultUnpackLimits, ratio: 1100 };

export class RefusedArchive extends Error {
  constructor(reason: string) {
    super(l10n.t('this archive is not read: {0}. If you trust it, unpack it first.', reason));
  }
}

/**
 * @param packed the archive's own size in bytes
 * @throws RefusedArchive
 */
export function assertWithinLimits(size: Partial<ArchiveSize>, packed: number): void {
  const { members, bytes, depth } = archiveLimits;
  if ((size.members ?? 0) > members)
    throw new RefusedArchive(l10n.t('it has more than {0} members', formatInteger(members)));
  if ((size.depth ?? 0) > depth)
    throw new RefusedArchive(l10n.t('it has more than {0} levels of archives', depth));
  if ((size.bytes ?? 0) > bytes)
    throw new RefusedArchive(l10n.t('it unpacks to more than {0}', formatBytes(bytes)));
  if (
    (size.writtenBytes ?? 0) > maxUnpackedBytes(packed) ||
    (size.bytes ?? 0) > maxUnpackedBytes(packed, limitsWithZeros)
  )
    throw ratioError();
}

export function ratioError(): RefusedArchive {
  const { ratio } = defaultUnpackLimits;
  return new RefusedArchive(l10n.t('it unpacks to more than {0} times its size', ratio));
}
