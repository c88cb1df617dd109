import { TablePiece } from '../scan/tablePiece';
import { EventTable } from './eventTable';

/**
 * Copies some rows into a new table. Offsets still refer to the original text.
 * @param rows in ascending order
 */
export function selectTableRows(table: EventTable, rows: Uint32Array): EventTable {
  const selected = new EventTable();
  let next = 0;
  for (const { piece, rows: ofPiece, first } of table.parts()) {
    const from = next;
    while ((rows[next] ?? Infinity) < first + ofPiece) next++;
    if (next > from) selected.add(selectPieceRows(piece, rows.subarray(from, next), first));
  }
  return selected;
}

/** @param first the table row at which the piece starts */
function selectPieceRows(piece: TablePiece, rows: Uint32Array, first: number): TablePiece {
  const { vocabulary, form } = piece;
  let extras = 0;
  for (const row of rows) extras += vocabulary.shape(piece.shapes[row - first] ?? 0).extras;
  const selected = new TablePiece(
    { ...form, rows: rows.length, extras, isUnbroken: false },
    vocabulary,
  );
  let extra = 0;
  for (let to = 0; to < rows.length; to++) {
    const at = (rows[to] ?? 0) - first;
    const shape = piece.shapes[at] ?? 0;
    selected.times[to] = piece.times[at] ?? NaN;
    selected.starts[to] = piece.starts[at] ?? 0;
    selected.sequences[to] = piece.sequences[at] ?? 0;
    selected.sessions[to] = piece.sessions[at] ?? 0;
    selected.shapes[to] = shape;
    selected.reboots[to] = piece.reboots[at] ?? 0;
    selected.lengths[to] = piece.lengths[at] ?? 0;
    selected.lines[to] = piece.lines[at] ?? 0;
    selected.extrasAt[to] = extra;
    const begin = piece.extrasAt[at] ?? 0;
    const end = begin + vocabulary.shape(shape).extras;
    for (let from = begin; from < end; from++) selected.extras[extra++] = piece.extras[from] ?? 0;
  }
  return selected;
}
