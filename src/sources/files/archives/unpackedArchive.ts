import * as path from 'node:path';
import { text } from 'node:stream/consumers';
import { Readable } from 'node:stream';
import * as l10n from '@vscode/l10n';
import { looksLikeClientLog } from '../../../log/client/lines/looksLikeClientLog';
import { eventClue } from '../../../log/embedded/eventClue';
import { getOrAdd } from '../../../log/collections/maps';
import { hostSlicing } from '../../../log/collections/slices';
import { printable } from '../../../log/text/printable';
import { HumanError } from '../../humanError';
import { readChunksAt, type SizedBytes } from '../byteChunks';
import { type ArchiveMember, openBytes } from '../fileBytes';
import type { ScratchFile } from '../scratchFile';
import { maxUnpackedBytes, UnpackBudget } from '../unpackBudget';
import type { ArchiveEntry } from './archiveEntry';
import { detectArchiveForm, splitZipName } from './archiveForm';
import { assertWithinLimits, limitsWithZeros, RefusedArchive } from './archiveLimits';
import { readTarEntries } from './tarEntries';
import { readZipEntries } from './zipEntries';

/** What makes a zip file one document or program: Office, OpenDocument, iWork and Java. */
const documentPart = /^(?:\[Content_Types\]\.xml|mimetype|Index\/Document\.iwa|META-INF\/.*)$/;
/** For the name of a member and the target of a link. */
const longestPath = 4096;

/** An archive and the archives in it, by paths of the form ARCHIVE/PATH. No such paths exist on disk. */
export class UnpackedArchive {
  readonly members = new Map<string, ArchiveMember>();
  /** The names in each archive and folder. */
  readonly folders = new Map<string, Set<string>>();
  /** For each archive: why parts of it are unread, and which members. */
  private readonly faults = new Map<string, Map<string, string[]>>();
  private readonly clashes = new Map<string, number>();
  private readonly total = { members: 0, bytes: 0, writtenBytes: 0 };
  /** For the members that are gzip files. */
  private readonly budget = new UnpackBudget(() => this.packedSize);
  /** For the gzip around tar files, whose padding `total` does not count. */
  private readonly tarBudget = new UnpackBudget(() => this.packedSize, limitsWithZeros);

  constructor(
    private readonly scratch: ScratchFile,
    private readonly packedSize: number,
    private readonly signal: AbortSignal | undefined,
  ) {}

  /** @throws HumanError if there is no room, a file system error, or the signal's reason */
  async unpack(archive: string, bytes: SizedBytes): Promise<void> {
    const { size } = this.scratch;
    try {
      await this.addArchive(archive, bytes, 1);
    } catch (error) {
      this.scratch.truncate(size);
      for (const map of [this.members, this.folders, this.faults]) map.clear();
      if (!(error instanceof RefusedArchive)) throw error;
      this.addFault(archive, error.message);
    }
  }

  /** One sentence for each cause, however many members it affects. */
  faultsOf(archive: string): readonly string[] {
    return [...(this.faults.get(archive) ?? [])].map(([reason, [first, ...others]]) => {
      if (first === undefined) return reason;
      const name = printable(path.relative(path.dirname(archive), first));
      return others.length === 0
        ? l10n.t('cannot read {0}: {1}', name, reason)
        : l10n.t('cannot read {0} and {1} more: {2}', name, others.length, reason);
    });
  }

  private async addArchive(archive: string, bytes: SizedBytes, depth: number): Promise<void> {
    const form = detectArchiveForm(archive, bytes);
    if (form === undefined || (form === 'zip' && (await this.isDocument(archive, bytes)))) return;
    this.folders.set(archive, new Set());
    const links = new Map<string, string>();
    try {
      for await (const entry of form === 'zip'
        ? readZipEntries(bytes)
        : readTarEntries(bytes, () => this.tarBudget.createMeter(archive), this.signal)) {
        this.total.bytes += entry.size;
        await this.pace(++this.total.members);
        assertWithinLimits({ ...this.total, depth }, this.packedSize);
        const { kind } = entry;
        const name = path.join(archive, ...safePathParts(entry));
        if (kind === 'file') await this.addFile(archive, entry, depth, form === 'tar');
        else if (kind === 'link' && entry.size <= longestPath)
          links.set(name, await text(Readable.from(entry.chunks())));
        else if (kind !== 'empty') this.addFault(archive, reasons()[kind], name);
      }
    } catch (error) {
      this.assertIsDamage(error);
      this.addFault(archive, damageReason(archive, error));
    }
    for (const [link, target] of links) {
      // The target is read under its own name. Emacs's lock is a link that leads nowhere.
      const file = path.join(link, '..', target, '.');
      const isInside = [this.members, this.folders, links].some((known) => known.has(file));
      if (!isInside && !path.basename(link).startsWith('.#'))
        this.addFault(archive, reasons().link, link);
    }
    if (this.folders.get(archive)?.size === 0 && !this.faults.has(archive))
      this.replaceWithEmptyFile(archive);
  }

  /** An archive without files is judged like an empty file, since it may be a failed download. */
  private replaceWithEmptyFile(archive: string): void {
    this.folders.delete(archive);
    this.members.set(archive, {
      path: archive,
      archive,
      file: this.scratch.bytes,
      start: 0,
      size: 0,
      budget: this.budget,
    });
  }

  /** Whether a zip is a document. Listing its members also refuses an oversized archive before unpacking. */
  private async isDocument(archive: string, bytes: SizedBytes): Promise<boolean> {
    let count = 0;
    try {
      for await (const { name } of readZipEntries(bytes)) {
        if (documentPart.test(name) && !/\.zip$/i.test(archive)) return true;
        await this.pace(++count);
      }
    } catch (error) {
      this.assertIsDamage(error); // unpacking reports it
    }
    return false;
  }

  /** @param isCutOnly whether the bytes before an error are sound */
  private async addFile(
    archive: string,
    entry: ArchiveEntry,
    depth: number,
    isCutOnly: boolean,
  ): Promise<void> {
    const { scratch } = this;
    const start = scratch.size;
    const names = safePathParts(entry);
    // Zeros must leave room for the members that follow.
    const hasRoom = this.total.writtenBytes + entry.size <= maxUnpackedBytes(this.packedSize) / 2;
    let lacksZeros = entry.isSparse === true;
    try {
      for await (const chunk of entry.chunks()) {
        this.signal?.throwIfAborted();
        if (!hasRoom && isAllZeros(chunk)) {
          lacksZeros = true;
          continue;
        }
        this.total.writtenBytes += chunk.length;
        assertWithinLimits(this.total, this.packedSize);
        scratch.append(chunk);
      }
    } catch (error) {
      this.assertIsDamage(error);
      if (!isCutOnly)
        this.addFault(archive, damageReason(archive, error), path.join(archive, ...names));
      if (!isCutOnly || scratch.size === start) return;
    }
    const place = { file: scratch.bytes, start, size: scratch.size - start, budget: this.budget };
    // A log without its zeros would have other offsets and another checksum than the real file.
    if (lacksZeros && (await mayBeLog({ path: entry.name, archive, ...place }))) {
      this.addFault(archive, reasons().sparse, path.join(archive, ...names));
      return;
    }
    const version = this.versionFolder(archive, names);
    let file = archive;
    for (const name of [...version, ...names]) {
      getOrAdd(this.folders, file, () => new Set()).add(name);
      file += path.sep + name;
    }
    const member = { path: file, archive: path.join(archive, ...version), ...place };
    this.members.set(file, member);
    await this.addArchive(file, openBytes(member), depth + 1);
  }

  /** A member whose name is taken, as after `tar --append`, becomes ARCHIVE/(2)/PATH. */
  private versionFolder(archive: string, names: readonly string[]): readonly string[] {
    const isTaken = (parts: readonly string[]): boolean => {
      let file = archive;
      const isFile = parts.some((part) => this.members.has((file += path.sep + part)));
      return isFile || this.folders.has(file);
    };
    if (!isTaken(names)) return [];
    const key = path.join(archive, ...names);
    let number = this.clashes.get(key) ?? 2;
    while (isTaken([`(${number})`, ...names])) number++;
    this.clashes.set(key, number);
    return [`(${number})`];
  }

  private addFault(archive: string, reason: string, ...members: string[]): void {
    const own = getOrAdd(this.faults, archive, () => new Map<string, string[]>());
    getOrAdd(own, reason, () => []).push(...members);
  }

  /** Rethrows an error for which the archive's bytes are not to blame. */
  private assertIsDamage(error: unknown): void {
    this.signal?.throwIfAborted();
    if (error instanceof RefusedArchive || error instanceof HumanError) throw error;
    if (error instanceof Error && 'syscall' in error) throw error;
  }

  private async pace(count: number): Promise<void> {
    if (count % 16 === 0) await hostSlicing.pause();
    this.signal?.throwIfAborted();
  }
}

/** The parts of a member's path, without any that would lead out of the archive. */
function safePathParts({ name }: ArchiveEntry): readonly string[] {
  const parts = name.slice(-longestPath).split(/[\\/]/);
  const names = parts.filter((part) => !/^\.{0,2}$/.test(part));
  return names.length > 0 ? names : ['-'];
}

function isAllZeros(chunk: Uint8Array): boolean {
  return chunk[0] === 0 && Buffer.compare(chunk.subarray(1), chunk.subarray(0, -1)) === 0;
}

async function mayBeLog(member: ArchiveMember): Promise<boolean> {
  const bytes = openBytes(member);
  for await (const chunk of readChunksAt(bytes)) {
    const text = chunk.toString('latin1');
    if (eventClue.test(text) || looksLikeClientLog(text.replaceAll('\0', ''))) return true;
  }
  return detectArchiveForm(member.path, bytes) !== undefined;
}

function damageReason(archive: string, error: unknown): string {
  const isSplit = splitZipName.test(archive) || String(error).endsWith('Split zip file');
  return isSplit ? reasons().split : reasons().damaged;
}

const reasons = () => ({
  damaged: l10n.t('the archive is damaged or incomplete. Fetch or copy it again.'),
  encrypted: l10n.t('the archive is encrypted. Unpack it with its password first.'),
  unsupported: l10n.t('the archive uses an unsupported compression method. Unpack it first.'),
  split: l10n.t('this is one part of a split zip archive. Join or unpack the parts first.'),
  sparse: l10n.t('it is a sparse file, or mostly zeros. Unpack the archive first.'),
  link: l10n.t('the archive has only a link, without its target. Pack the target too.'),
});
