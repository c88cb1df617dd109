import { memoize } from '../collections/maps';
import { highest } from '../collections/typedArrays';
import { TablePiece } from '../scan/tablePiece';
import type { Vocabulary } from '../scan/vocabulary';

/** The first rows of a piece. */
export interface TablePart {
  readonly piece: TablePiece;
  readonly rows: number;
}

/** Pieces with fewer rows are joined. The extras of two such pieces always fit the 16 bits of `extrasAt`. */
export const fewRows = 1024;

const maxUint16 = 0xffff;
const maxUint32 = 0xffffffff;

/**
 * The rows of a part in the numbers of another vocabulary. Each batch is scanned with a vocabulary of its own, and
 * whatever is cached for one takes about 130 kB.
 */
export function renumberPart({ piece, rows }: TablePart, vocabulary: Vocabulary): TablePiece {
  const old = piece.vocabulary;
  const shapes = renumber(piece.shapes.subarray(0, rows), (number) =>
    vocabulary.numberOfShape(old.shape(number).facts),
  );
  const boots = renumber(piece.reboots.subarray(0, rows), (number) => {
    const boot = old.boot(number);
    return boot === undefined ? 0 : vocabulary.numberOfBoot(boot);
  });
  const extras = countExtras({ piece, rows });
  const form = { ...piece.form, rows, extras, wide: vocabulary.hasWideNumbers };
  const renumbered = new TablePiece(form, vocabulary);
  renumbered.fill(piece);
  renumbered.shapes.set(shapes);
  renumbered.reboots.set(boots);
  for (let row = 0; row < rows; row++) {
    for (const slot of old.shape(piece.shapes[row] ?? 0).names) {
      const at = (piece.extrasAt[row] ?? 0) + slot;
      renumbered.extras[at] = vocabulary.numberOfName(old.name(piece.extras[at] ?? 0) ?? '');
    }
  }
  return renumbered;
}

/** @param lookUp is called once for each distinct number */
function renumber(column: ArrayLike<number>, lookUp: (number: number) => number): Uint32Array {
  return new Uint32Array(column).map(memoize(lookUp));
}

/**
 * Copies a part and a piece of the same vocabulary into one new piece. Earlier versions of a log still use the old one.
 * @returns undefined if their events lie too far apart for the columns
 */
export function joinPieces(first: TablePart, second: TablePiece): TablePiece | undefined {
  const { piece, rows } = first;
  const start = Math.min(piece.start, second.start);
  const line = Math.min(piece.line, second.line);
  const fits = (one: TablePiece): boolean =>
    one.start - start + highest(one.starts) <= maxUint32 &&
    one.line - line + highest(one.lines) <= maxUint16;
  if (!fits(piece) || !fits(second)) return undefined;
  const extras = countExtras(first);
  // The text between the two is known only if the second begins with a row that the first has dropped.
  const isAdjacent =
    piece.start + (piece.starts[rows] ?? NaN) === second.start + (second.starts[0] ?? 0);
  const joined = new TablePiece(
    {
      rows: rows + second.rows,
      extras: extras + second.form.extras,
      start,
      line,
      wide: second.vocabulary.hasWideNumbers,
      isUnbroken: isAdjacent && piece.form.isUnbroken && second.form.isUnbroken,
    },
    second.vocabulary,
  );
  copyRows(first, joined, 0, 0);
  copyRows({ piece: second, rows: second.rows }, joined, rows, extras);
  return joined;
}

function countExtras({ piece, rows }: TablePart): number {
  return piece.extrasAt[rows] ?? piece.form.extras;
}

function copyRows(part: TablePart, to: TablePiece, firstRow: number, firstExtra: number): void {
  const { piece, rows } = part;
  for (const name of ['times', 'sequences', 'sessions', 'shapes', 'reboots', 'lengths'] as const)
    to[name].set(piece[name].subarray(0, rows), firstRow);
  to.extras.set(piece.extras.subarray(0, countExtras(part)), firstExtra);
  for (let row = 0; row < rows; row++) {
    to.starts[firstRow + row] = piece.start - to.start + (piece.starts[row] ?? 0);
    to.lines[firstRow + row] = piece.line - to.line + (piece.lines[row] ?? 0);
    to.extrasAt[firstRow + row] = firstExtra + (piece.extrasAt[row] ?? 0);
  }
}
