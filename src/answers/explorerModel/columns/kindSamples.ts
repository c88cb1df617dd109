import type { Shape } from '../../../log/scan/shape';
import { TablePiece } from '../../../log/scan/tablePiece';
import type { Vocabulary } from '../../../log/scan/vocabulary';
import { EventTable } from '../../../log/table/eventTable';

/** The capacity of a piece. No event has more than 16 extras. */
const rowsPerPiece = 256;
const maxExtras = 16;

export interface SampleTable {
  readonly table: EventTable;
  /** The kind of each row. */
  readonly kinds: readonly number[];
}

interface SamplePiece {
  readonly piece: TablePiece;
  readonly kinds: Uint32Array;
  rows: number;
  extras: number;
}

/** A table with one sample event per kind, so that a search can test kinds instead of events. */
export class KindSamples {
  private readonly parts: SamplePiece[] = [];
  private readonly open = new Map<Vocabulary, SamplePiece>();
  /** By kind. */
  private readonly byKind: { readonly part: SamplePiece; readonly row: number }[] = [];

  /** @param at the event's row in its piece */
  add(kind: number, from: TablePiece, at: number, shape: Shape): void {
    const { vocabulary } = from;
    let part = this.open.get(vocabulary);
    if (part === undefined || part.rows === rowsPerPiece) {
      const form = {
        rows: rowsPerPiece,
        extras: rowsPerPiece * maxExtras,
        start: 0,
        line: 0,
        wide: true,
        isUnbroken: false,
      };
      const piece = new TablePiece(form, vocabulary);
      part = { piece, kinds: new Uint32Array(rowsPerPiece), rows: 0, extras: 0 };
      this.parts.push(part);
      this.open.set(vocabulary, part);
    }
    const { piece } = part;
    const row = part.rows++;
    part.kinds[row] = kind;
    piece.times[row] = from.times[at] ?? NaN;
    piece.shapes[row] = from.shapes[at] ?? 0;
    piece.reboots[row] = from.reboots[at] ?? 0;
    piece.extrasAt[row] = part.extras;
    const extras = from.extrasAt[at] ?? 0;
    piece.extras.set(from.extras.subarray(extras, extras + shape.extras), part.extras);
    part.extras += shape.extras;
    this.byKind[kind] = { part, row };
  }

  /** Reuses the sample of `known` for a kind that differs only in inferred facts. */
  addLike(kind: number, known: number): void {
    const sample = this.byKind[known];
    if (sample === undefined) return;
    const { piece } = sample.part;
    const shape = piece.vocabulary.shape(piece.shapes[sample.row] ?? 0);
    this.add(kind, piece, sample.row, shape);
  }

  all(): SampleTable {
    const table = new EventTable();
    const numbers: number[] = [];
    for (const { piece, rows, kinds } of this.parts) {
      table.add(piece, rows);
      numbers.push(...kinds.subarray(0, rows));
    }
    return { table, kinds: numbers };
  }
}
