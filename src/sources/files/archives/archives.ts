import { existsSync, statSync } from 'node:fs';
import * as path from 'node:path';
import { type ArchiveMember, openBytes } from '../fileBytes';
import { ScratchFile } from '../scratchFile';
import { detectArchiveForm } from './archiveForm';
import type { UnpackedArchive } from './unpackedArchive';

interface OpenArchive {
  /** Differs once the archive changes. */
  readonly version: string;
  readonly content: UnpackedArchive;
  /** An error that is not the archive's fault, such as a full disk. */
  readonly failure: Error | undefined;
}

/** What a path is, if it is an archive or inside one. */
interface ArchiveLookup extends Pick<OpenArchive, 'failure'> {
  /** The outermost archive, which is on the disk. */
  readonly root: string;
  readonly member: ArchiveMember | undefined;
  /** For an archive or a folder. */
  readonly names: ReadonlySet<string> | undefined;
  readonly faults: readonly string[];
}

/** The archives of one reading. Each is unpacked once, because a member may be read several times. */
export class Archives {
  private readonly opened = new Map<string, OpenArchive>();
  private scratch = new ScratchFile();
  /** Archives share the scratch file, so each waits for the one before it. */
  private turn: Promise<unknown> = Promise.resolve();

  constructor(private readonly signal?: AbortSignal) {}

  /** Unpacks the archive that a path is, or leads into. Does nothing for any other path. */
  async open(file: string): Promise<void> {
    // Reading the file reports why it is inaccessible.
    await (this.turn = this.turn.then(() => this.unpack(keyOf(file))).catch(() => undefined));
    this.signal?.throwIfAborted();
  }

  at(file: string): ArchiveLookup | undefined {
    if (this.opened.size === 0) return undefined;
    const key = keyOf(file);
    for (const archive of ancestors(key)) {
      const opened = this.opened.get(archive);
      if (opened === undefined) continue;
      const { content, failure } = opened;
      const [member, names] = [content.members.get(key), content.folders.get(key)];
      const faults = content.faultsOf((member ?? names) ? key : archive);
      return { root: archive, member, names, faults, failure };
    }
    return undefined;
  }

  close(): void {
    this.opened.clear();
    this.scratch.close();
  }

  private async unpack(file: string): Promise<void> {
    const archive = findEnclosingArchive(file) ?? file;
    const stats = statSync(archive, { bigint: true });
    const version = [stats.dev, stats.ino, stats.size, stats.ctimeNs].join(':');
    const known = this.opened.get(archive);
    if (known?.version === version && known.failure === undefined) return;
    // The old members are freed with the last text that refers to them.
    if (this.opened.delete(archive)) this.scratch = new ScratchFile();
    if (!stats.isFile()) return;
    const bytes = openBytes(archive);
    try {
      if (detectArchiveForm(archive, bytes) === undefined) return;
      const { UnpackedArchive } = await import(
        /* webpackChunkName: "archives" */ './unpackedArchive.js'
      );
      const content = new UnpackedArchive(this.scratch, bytes.size, this.signal);
      let failure: Error | undefined;
      await content.unpack(archive, bytes).catch((error: unknown) => (failure = error as Error));
      this.opened.set(archive, { version, content, failure });
    } finally {
      bytes.close();
    }
  }
}

/** The file on the disk into which a path leads, if it is of the form ARCHIVE/PATH. */
export function findEnclosingArchive(file: string): string | undefined {
  for (const one of ancestors(file)) {
    if (existsSync(one)) return one !== file && statSync(one).isFile() ? one : undefined;
  }
  return undefined;
}

/** Without `.`, `..` and a separator at the end. */
function keyOf(file: string): string {
  return path.join(file, '.');
}

function* ancestors(file: string): Generator<string> {
  for (let one = file; one !== path.dirname(one); one = path.dirname(one)) yield one;
}
