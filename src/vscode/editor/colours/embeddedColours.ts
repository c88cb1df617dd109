import * as vscode from 'vscode';
import { hostSlicing, inSlices, type Steps } from '../../../log/collections/slices';
import { findFields } from '../../../log/embedded/embeddedFields';
import { colourOfField, type FieldColour, fieldColours } from '../../../log/embedded/fieldColour';
import { cutPiece, findVisiblePieces } from '../reading/documentPieces';
import { isAudit } from '../../platform/languageIds';
import { isRawAt } from '../reading/rawLines';
import { isFailureScopeCustomised } from './customisedScopes';

/** A screen of long lines has thousands of events, so a document is decoded in blocks of so many characters. */
const blockLength = 4096;

/** Leaves time in a frame for the last block and for the decorations. */
const slicing = { ...hostSlicing, sliceMs: 4 };

interface ColouredValue {
  readonly colour: FieldColour;
  readonly range: vscode.Range;
  /** Whether one of our grammars colours it too. */
  readonly hasGrammar: boolean;
}

/** An editor's latest painting. Scrolling keeps the blocks that stay on the screen. */
interface Painting {
  readonly version: number;
  readonly languageId: string;
  /** By the offset of the block. */
  readonly blocks: Map<number, readonly ColouredValue[] | undefined>;
}

/**
 * Colours visible events that our grammars do not cover, and all failures, for which no scope is red in
 * every theme. It uses decorations: an injected grammar would slow down all JSON files, and semantic
 * tokens would displace those of the document's own extension.
 */
export class EmbeddedColours implements vscode.Disposable {
  private readonly decorations = fieldColours.map((colour) => ({
    colour,
    type: vscode.window.createTextEditorDecorationType({
      color: new vscode.ThemeColor(`cloudhsm.${colour}Foreground`),
      rangeBehavior: vscode.DecorationRangeBehavior.ClosedClosed,
      ...(colour === 'failure' && { fontWeight: 'bold' }),
    }),
  }));
  private readonly paintings = new WeakMap<vscode.TextEditor, Painting>();

  /**
   * Works in slices, and gives up after an edit or a later call.
   * @param isOn false removes the colours
   */
  async paint(editor: vscode.TextEditor, isOn: boolean): Promise<void> {
    const { version, languageId } = editor.document;
    const last = this.paintings.get(editor);
    const known = last?.version === version && last.languageId === languageId ? last : undefined;
    const starts = isOn ? findVisibleBlocks(editor) : [];
    const blocks = new Map(starts.map((start) => [start, known?.blocks.get(start)]));
    const painting = { version, languageId, blocks };
    this.paintings.set(editor, painting);
    await inSlices(this.paintInSteps(editor, painting), slicing);
  }

  dispose(): void {
    for (const { type } of this.decorations) type.dispose();
  }

  private *paintInSteps(editor: vscode.TextEditor, painting: Painting): Steps<void> {
    const { document } = editor;
    const isCurrent = (): boolean =>
      this.paintings.get(editor) === painting && document.version === painting.version;
    const values: ColouredValue[] = [];
    for (const [start, known] of painting.blocks) {
      if (!isCurrent()) return;
      const block = known ?? findColouredValues(document, start);
      painting.blocks.set(start, block);
      values.push(...block);
      yield;
    }
    for (const { colour, type } of this.decorations) {
      if (!isCurrent()) return;
      const overridesGrammar = colour === 'failure' && !isFailureScopeCustomised();
      const ranges = values
        .filter((value) => value.colour === colour && (overridesGrammar || !value.hasGrammar))
        .map(({ range }) => range);
      editor.setDecorations(type, ranges);
      yield;
    }
  }
}

/** The offsets of the blocks that have a part on the screen. */
function findVisibleBlocks(editor: vscode.TextEditor): readonly number[] {
  return findVisiblePieces(editor).flatMap(({ offset, start, end }) => {
    const first = Math.floor(Math.max(0, offset + start) / blockLength);
    const length = Math.ceil((offset + end) / blockLength) - first;
    return Array.from({ length }, (_, index) => (first + index) * blockLength);
  });
}

/** The values that start in a block. */
function findColouredValues(
  document: vscode.TextDocument,
  start: number,
): readonly ColouredValue[] {
  const piece = cutPiece(document, { start, end: start + blockLength });
  const fences =
    document.languageId === 'markdown' ? findOwnFences(document, piece.rangeOf(piece)) : [];
  return findFields(piece.text, piece).flatMap((found) => {
    const colour = colourOfField(found, piece.text);
    if (colour === undefined || found.valueStart < piece.start || found.valueStart >= piece.end)
      return [];
    const range = piece.rangeOf({ start: found.valueStart, end: found.end });
    const hasGrammar = isAudit(document)
      ? isRawAt(document, range.start)
      : fences.some((fence) => fence.contains(range.start)) &&
        isFirstOnLine(piece.text, found.start);
    return { colour, range, hasGrammar };
  });
}

function isFirstOnLine(text: string, at: number): boolean {
  return /^[\s>]*$/.test(text.slice(text.lastIndexOf('\n', at) + 1, at));
}

/** How far back to look for the start of a code fence. Beyond that, its events get decorations too. */
const maxFenceLength = 1 << 18;

/** The fences marked `cloudhsm` that may reach into a range. */
function findOwnFences(document: vscode.TextDocument, range: vscode.Range): vscode.Range[] {
  const start = document.positionAt(document.offsetAt(range.start) - maxFenceLength);
  const positionAt = (at: number) => document.positionAt(document.offsetAt(start) + at);
  return Array.from(
    document.getText(range.with(start)).matchAll(/(```|~~~) *cloudhsm\s[^]*?(?:\1|$)/gi),
    ({ 0: fence, index }) => new vscode.Range(positionAt(index), positionAt(index + fence.length)),
  );
}
