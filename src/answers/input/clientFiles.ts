import { LineMatchers } from '../../log/client/indexing/lineMatcher';
import { isClientLog } from '../../sources/files/clientFile';
import { streamedClientLog } from '../../sources/files/clientPieces';
import type { OpenedLog } from '../../sources/files/openLog';
import type { Disk } from './disk';
import { clientBatches, type ClientBatch } from './clientBatch';
import type { ClientPiece } from '../../log/client/indexing/clientPiece';

/** Reads the client logs of one command, which share their patterns. Other files give undefined. */
export class ClientFiles {
  /** False after a file that could not be read in place: the next one is probably like it. */
  private isLikely = true;
  private readonly matchers = new LineMatchers();

  constructor(private readonly disk: Pick<Disk, 'open' | 'openClient'>) {}

  /** Tries a file as a client log first, because ruling out audit events takes longer than reading a small file. */
  ifLikely(file: string): AsyncIterable<ClientBatch> | undefined {
    return this.isLikely ? this.inPlace(file) : undefined;
  }

  private inPlace(file: string, isClient = false): AsyncIterable<ClientBatch> | undefined {
    const source = this.disk.openClient?.(file, this.matchers, { isClient });
    this.isLikely = source !== undefined;
    return source && clientBatches(source);
  }

  async batches(
    opened: OpenedLog,
    isOnce: boolean,
  ): Promise<AsyncIterable<ClientBatch> | undefined> {
    if (!(await isClientLog(opened, isOnce ? undefined : this.disk))) return undefined;
    const inPlace = opened.hasPlaces && !isOnce ? this.inPlace(opened.path, true) : undefined;
    return inPlace ?? clientBatches(streamedClientLog(opened, this.matchers));
  }
}

/**
 * Reads any text as client lines, audit events included.
 * @param notes receives what could not be read
 */
export async function pastedPieces(
  disk: Pick<Disk, 'open'>,
  file: string,
  notes: string[],
): Promise<AsyncIterable<ClientPiece>> {
  return streamedClientLog(await disk.open(file), undefined, { takesEvents: true }).pieces(notes);
}
