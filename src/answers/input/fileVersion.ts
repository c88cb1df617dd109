import { createHash } from 'node:crypto';
import * as l10n from '@vscode/l10n';
import type { EventTable } from '../../log/table/eventTable';
import { ChangedFile, replacedFileError } from '../../sources/files/fileBytes';
import type { Checksum } from './namedLog';
import type { Disk, FileIdentity } from './disk';
import type { Batch } from './eventBatch';

/**
 * A file as it was when a command began to read it. It may grow; any other change is an error, so
 * that a report's findings, checksum and evidence come from the same bytes.
 */
export class FileVersion {
  /** The number of bytes that were read; undefined if the file grew while it was streamed. */
  private size: number | undefined;
  private verified: FileIdentity | undefined;

  constructor(
    private readonly path: string,
    private readonly first: FileIdentity | undefined,
    private readonly disk: Pick<Disk, 'identify' | 'read'>,
    private readonly reader: { readFromDisk(): AsyncIterable<Batch> | Iterable<Batch> },
  ) {
    this.verified = first;
  }

  /**
   * Call when the file has been read to its end.
   * @param size the number of bytes, if the reader knows it
   */
  markRead(size?: number): void {
    const now = size === undefined ? this.disk.identify?.(this.path)?.size : undefined;
    this.size ??= size ?? (now === this.first?.size ? (now ?? Infinity) : undefined);
  }

  /**
   * A quick test, by the file's attributes.
   * @returns its attributes now
   * @throws ChangedFile if it was replaced, cut or overwritten
   */
  assertSameFile(): FileIdentity | undefined {
    const { verified, path } = this;
    if (verified?.id === undefined) return verified;
    const now = this.disk.identify?.(path);
    if (now?.id !== verified.id) throw replacedFileError(path);
    const [size = 0, before = 0] = [now.size, verified.size];
    if (size < before || (size === before && now.written !== verified.written))
      throw this.changed();
    return now;
  }

  /**
   * Attributes cannot tell a file that has grown from one that was rewritten and is longer, so its
   * events are compared then.
   * @param table the events that were read
   * @throws ChangedFile
   */
  async assertUnchanged(table: EventTable): Promise<void> {
    const now = this.assertSameFile();
    if (now?.size === this.verified?.size && now?.touched === this.verified?.touched) return;
    // The last event may have been half written.
    const length = table.length - Number(now?.size !== this.first?.size);
    let same = 0;
    try {
      for await (const batch of this.reader.readFromDisk()) {
        if (batch.client !== undefined) break;
        const end = Math.min(length, same + batch.length);
        for (
          let row = 0;
          same < end && fingerprintEvent(batch.table, row) === fingerprintEvent(table, same);
          row++
        )
          same++;
        if (same < end || same === length) break;
      }
    } catch {
      // Damage after the last event was reported when it was first read. Earlier damage is new.
    }
    if (same < length) throw this.changed();
    this.verified = now;
  }

  /** Hashes the bytes that were read. Valid only if `assertUnchanged` passes afterwards. */
  async checksum(): Promise<Checksum | undefined> {
    const { size } = this;
    if (size === undefined) return undefined;
    return hashChunks(this.disk.read(this.path), size).finally(() => this.assertSameFile());
  }

  private changed(): ChangedFile {
    return new ChangedFile(
      l10n.t('the file was changed while it was read. Read it again once it is written.'),
      this.path,
    );
  }
}

/** Hashes the first `size` bytes. */
export async function hashChunks(
  chunks: AsyncIterable<Uint8Array>,
  size: number,
): Promise<Checksum> {
  const hash = createHash('sha256');
  let bytes = 0;
  for await (const chunk of chunks) {
    const piece = chunk.subarray(0, Math.min(chunk.length, size - bytes));
    hash.update(piece);
    if ((bytes += piece.length) === size) break;
  }
  return { bytes, sha256: hash.digest('hex') };
}

/** Joins all fields of an event that an answer can depend on. */
function fingerprintEvent(table: EventTable, row: number): string {
  const keys: unknown[] = [];
  table.visitKeys(row, (key) => keys.push(key));
  return [
    table.end(row) - table.start(row),
    table.timeUsecs(row),
    table.rebootCounter(row),
    table.exactSequence(row),
    table.exactSession(row),
    table.opcode(row),
    table.responseCode(row),
    table.userType(row),
    table.user(row),
    table.targetUser(row),
    keys,
  ].join(' ');
}
