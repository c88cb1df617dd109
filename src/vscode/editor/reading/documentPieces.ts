/** Cuts bounded pieces out of a document of any size. */
import * as vscode from 'vscode';
import { eventClue, eventReach, knownNameAt } from '../../../log/embedded/eventClue';
import type { TextExtent } from '../../../log/embedded/mappedText';
import { rangeBetween } from '../../platform/openTexts';

/** A part of a document. `start` and `end` mark the requested text, with `eventReach` characters on each side. */
export interface DocumentPiece extends TextExtent {
  readonly text: string;
  /** Where `text` starts in the document. */
  readonly offset: number;
  readonly rangeOf: (extent: TextExtent) => vscode.Range;
}

/** The text around a position, if it looks like part of an event or the position is on a known name. */
export function findEventPiece(
  document: vscode.TextDocument,
  position: vscode.Position,
): DocumentPiece | undefined {
  const offset = document.offsetAt(position);
  const piece = cutPiece(document, { start: offset, end: offset });
  const hasClue = eventClue.test(piece.text) || knownNameAt(piece.text, piece.start) !== undefined;
  return hasClue ? piece : undefined;
}

/** By default, VS Code draws only 10,000 characters of a line. A screen of wrapped text has more. */
const maxLineLength = 20_000;

/** Characters on each side of the screen, so that scrolling shows lines that already have colours. */
const margin = 2048;

/** Matches the codes of a real event. A filter or source code that only names an opcode is not coloured. */
const hasCodes = /\(0x|op_code/;

/** The visible parts of a document that look as if they contain events. */
export function findVisiblePieces({
  document,
  visibleRanges,
}: vscode.TextEditor): readonly DocumentPiece[] {
  const extents: TextExtent[] = [];
  for (const range of visibleRanges) {
    const end = document.offsetAt(range.end) + margin;
    let lineStart = document.offsetAt(range.start);
    let start = lineStart - margin;
    for (let line = range.start.line; line <= range.end.line; line++) {
      const next = Math.min(end, document.offsetAt(new vscode.Position(line + 1, 0)));
      if (next - lineStart > maxLineLength) {
        extents.push({ start, end: lineStart + maxLineLength });
        start = next;
      }
      lineStart = next;
    }
    extents.push({ start, end });
  }
  return extents
    .map((one) => cutPiece(document, one))
    .filter(({ text }) => hasCodes.test(text) && eventClue.test(text));
}

export function cutPiece(document: vscode.TextDocument, { start, end }: TextExtent): DocumentPiece {
  const range = rangeBetween(document, start - eventReach, end + eventReach);
  // A position cannot stand between CR and LF, so the start may have moved.
  const offset = document.offsetAt(range.start);
  return {
    text: document.getText(range),
    offset,
    start: start - offset,
    end: end - offset,
    rangeOf: (extent) => rangeBetween(document, offset + extent.start, offset + extent.end),
  };
}
