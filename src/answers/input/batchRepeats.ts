import { atOnce } from '../../log/collections/slices';
import { isUnnumberedRow, logIdentityOf, rowsWithout } from '../../log/ordering/distinctEvents';
import {
  type ComparedPart,
  hasUnnumbered,
  UnnumberedRepeats,
} from '../../log/ordering/unnumberedRepeats';
import { TextSpill } from '../../sources/files/textSpill';
import type { EventBatch } from './eventBatch';
import type { InputNotes } from './inputNotes';
import type { LogFile } from './logFile';

/** A batch that has events without sequence numbers. */
export interface HeldBatch {
  readonly file: number;
  readonly batch: EventBatch;
  /** The rows of those events that are duplicates, and the other ones. Ascending. */
  readonly repeats: readonly number[];
  readonly distinct: Uint32Array;
}

/**
 * Finds the duplicates without sequence numbers for a command that keeps no events. It holds such rows back until all
 * files are read, because any other file may have their events. Only then does it read those files again.
 */
export class BatchRepeats {
  private readonly finder = new UnnumberedRepeats();
  private readonly held = new Map<ComparedPart, EventBatch>();
  /** The indexes of pipes and log groups, which are not read twice. */
  private readonly kept: ComparedPart[][];
  private readonly spill = new TextSpill();

  constructor(private readonly files: readonly LogFile[]) {
    this.kept = files.map(() => []);
  }

  /**
   * @param file an index into the files
   * @returns the events that it does not hold back
   */
  add(file: number, batch: EventBatch): EventBatch {
    const { table } = batch;
    if (this.files.length > 1 && this.files[file]?.version === undefined)
      this.kept[file]?.push({ ...this.toPart(file, batch), log: undefined });
    if (![...table.parts()].some(({ piece, rows }) => hasUnnumbered(piece, rows))) return batch;
    const part = this.toPart(file, batch);
    this.spill.add(batch.log.content);
    this.held.set(part, batch);
    atOnce(this.finder.addRows(part));
    return batch.select(
      rowsWithout(batch.length, []).filter((row) => !isUnnumberedRow(table, row)),
    );
  }

  /** Passes on the events that were held back. */
  async finish(notes: InputNotes, visit: (held: HeldBatch) => void): Promise<void> {
    for (const [number, file] of this.files.entries()) {
      if (!this.finder.needs(number)) continue;
      for (const part of this.kept[number] ?? []) atOnce(this.finder.addNumbered(part));
      if (file.version !== undefined) await this.readAgain(number, file, notes);
    }
    const found = atOnce(this.finder.find());
    for (const [part, batch] of this.held) {
      const repeats = [...(found.get(part) ?? [])].sort((one, other) => one - other);
      const distinct = rowsWithout(batch.length, repeats).filter((row) =>
        isUnnumberedRow(batch.table, row),
      );
      visit({ file: part.file, batch, repeats, distinct });
    }
    this.spill.close();
  }

  private async readAgain(number: number, file: LogFile, notes: InputNotes): Promise<void> {
    if (notes.isSkipped(file.name)) return;
    try {
      for await (const batch of file.batches())
        if (batch.client === undefined) atOnce(this.finder.addNumbered(this.toPart(number, batch)));
    } catch (error) {
      // The first reading has reported a file that is damaged.
      if (notes.begin(file.name).unread.length === 0) notes.failed(file.name, error);
    }
  }

  private toPart(file: number, { table, log, context: { stream } }: EventBatch): ComparedPart {
    return { table, log, file, stream: logIdentityOf(stream ?? '').isStream ? stream : undefined };
  }
}
