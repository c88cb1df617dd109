import { basename, dirname, resolve } from 'node:path';
import { pipeline } from 'node:stream';
import { createGunzip } from 'node:zlib';
import * as l10n from '@vscode/l10n';
import { getOrAdd, groupBy, memoize } from '../../log/collections/maps';
import { formatInteger } from '../../log/text/quantities';
import { createFileMeter, type UnpackBudget } from '../../sources/files/unpackBudget';
import { streamOfFileName } from '../../sources/files/pathNames';
import type { Disk, FileIdentity } from './disk';
import { hashChunks } from './fileVersion';
import type { FileRole } from './folderFiles';

export interface FoundFile {
  readonly file: string;
  readonly identity: FileIdentity | undefined;
}

interface Candidate {
  readonly file: string;
  /** Empty for a file on the disk. */
  readonly archive: string;
  readonly size: number;
  readonly budget: UnpackBudget | undefined;
  read(): AsyncIterable<Uint8Array>;
}

/** Two files of one name, of which the original has all the bytes of the copy. */
interface Match {
  readonly copy: string;
  readonly original: string;
}

/** Enough to include a time or an id. A shorter file, such as an error or an empty page, can recur unchanged. */
const headBytes = 512;

/**
 * Finds the files that an archive and its unpacked copy have in common. Only audit events have
 * numbers by which to count them once. If one of the two has grown since, the other is the copy.
 * @returns for each file that need not be read, the one that has all its bytes
 */
export async function findArchiveCopies(
  found: readonly FoundFile[],
  disk: Pick<Disk, 'read'>,
  probe: (file: string) => Promise<FileRole>,
): Promise<ReadonlyMap<string, string>> {
  const copies = new Map<string, string>();
  if (found.every(({ identity }) => identity?.archive === undefined)) return copies;
  const matches = await matchFiles(found, disk);
  const roleOf = memoize(probe);
  // Failed downloads are all alike. They are copies only if names or a log show one folder to be a copy of the other.
  for (const group of groupBy(matches, (match) => rootsOf(match).join('\0')).values()) {
    const [one, other] = rootsOf(group[0]);
    let isCopied = one !== stemOf(one) && (stemOf(one) === stemOf(other) || dirname(one) === other);
    for (const { copy } of group)
      isCopied ||= ['audit-log', 'client-log'].includes(await roleOf(copy));
    for (const { copy, original } of group)
      if (!copies.has(copy) && (isCopied || (await roleOf(copy)) === 'listing'))
        copies.set(copy, original);
  }
  return copies;
}

/** The folders or archives below which the two files have the same path. */
function rootsOf({ copy, original }: Match): readonly [string, string] {
  let [one, other] = [resolve(copy, '..'), resolve(original, '..')];
  while (basename(one) !== '' && basename(one) === basename(other))
    [one, other] = [dirname(one), dirname(other)];
  return [one, other];
}

async function matchFiles(
  found: readonly FoundFile[],
  disk: Pick<Disk, 'read'>,
): Promise<readonly Match[]> {
  const matches: Match[] = [];
  const files = found.flatMap(({ file, identity }) => {
    const { id, archive = '', size = 0, budget } = identity ?? {};
    return id === undefined ? [] : { file, archive, size, budget, read: () => disk.read(file) };
  });
  for (const named of groupBy(files, comparableName).values()) {
    if (new Set(named.map(({ archive }) => archive)).size === 1) continue;
    const hasPlain = !named.every(isPacked);
    const alike: Candidate[] = [];
    for (const one of named)
      alike.push(hasPlain && isPacked(one) ? await unpackCandidate(one) : one);
    // Among equals, the file on the disk is read, because an editor can open it.
    alike.sort((one, other) => other.size - one.size || one.archive.length - other.archive.length);
    const byHead = new Map<string, Candidate[]>();
    for (const one of alike) {
      const kept = getOrAdd(byHead, await hashPrefix(one, headBytes), () => []);
      const before = matches.length;
      let whole: string | undefined;
      for (const other of kept) {
        if (other.archive === one.archive) continue;
        if (one.size < headBytes && !isOfSameArchive(one, other)) continue;
        if (one.size > headBytes) {
          whole ??= await hashPrefix(one);
          if (whole !== (await hashPrefix(other, one.size))) continue;
        }
        matches.push({ copy: one.file, original: other.file });
      }
      if (matches.length === before) kept.push(one);
    }
  }
  return matches;
}

export function copiesMessage(count: number): string {
  return count === 1
    ? l10n.t('1 file is a duplicate, as in an unpacked archive, and is counted once.')
    : l10n.t(
        '{0} files are duplicates, as in an unpacked archive, and are counted once.',
        formatInteger(count),
      );
}

/** A file's stream and name, without the characters that differ between code pages, or that Windows replaces. */
function comparableName({ file }: Candidate): string {
  const name = basename(file, '.gz')
    .normalize()
    .replace(/[^a-z\d]/gi, '');
  return `${streamOfFileName(file) ?? ''}/${name}`;
}

/** Whether the other file may have been unpacked from this one's archive, or that was saved twice. */
function isOfSameArchive(one: Candidate, other: Candidate): boolean {
  return one.archive.startsWith(other.archive) || stemOf(one.archive) === stemOf(other.archive);
}

/** An archive's path without the extension and the number that a browser gives a second download. */
function stemOf(archive: string): string {
  return archive.replace(/(?: ?\(\d\))?(?:\.[a-z]+)+$/i, '');
}

function isPacked({ file }: Candidate): boolean {
  return file.endsWith('.gz');
}

/** Presents a gzip file as its content. A damaged one stays as it is, so that it is read and reported. */
function unpackCandidate(one: Candidate): Promise<Candidate> {
  const read = () => pipeline(one.read(), createGunzip({ chunkSize: 1 << 18 }), () => undefined);
  const meter = one.budget?.createMeter(one.file) ?? createFileMeter(one.size);
  const most = meter.room();
  return hashChunks(read(), most).then(
    ({ bytes: size }) => (meter.add(size) && size < most ? { ...one, size, read } : one),
    () => one,
  );
}

/** Hashes the first `length` bytes. An unreadable file equals no other. */
async function hashPrefix(one: Candidate, length = one.size): Promise<string> {
  return (await hashChunks(one.read(), length).catch(() => undefined))?.sha256 ?? one.file;
}
