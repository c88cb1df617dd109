import * as vscode from 'vscode';
import { findFields } from '../../../log/embedded/embeddedFields';
import { colourOfField, type FieldColour, fieldColours } from '../../../log/embedded/fieldColour';
import { type DocumentPiece, findVisiblePieces } from '../reading/documentPieces';
import { isAudit } from '../../platform/languageIds';
import { isRawAt } from '../reading/rawLines';

/**
 * Colours visible events that our grammars do not cover. It uses decorations: an injected grammar would slow down
 * all JSON files, and semantic tokens would displace those of the document's own extension.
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

  /** @param isOn false removes the colours */
  paint(editor: vscode.TextEditor, isOn: boolean): void {
    const pieces = isOn ? findVisiblePieces(editor) : [];
    const values = pieces.flatMap((piece) => findColouredValues(editor.document, piece));
    for (const { colour, type } of this.decorations) {
      const ranges = values.filter((value) => value.colour === colour).map(({ range }) => range);
      editor.setDecorations(type, ranges);
    }
  }

  dispose(): void {
    for (const { type } of this.decorations) type.dispose();
  }
}

function findColouredValues(
  document: vscode.TextDocument,
  piece: DocumentPiece,
): readonly { readonly colour: FieldColour; readonly range: vscode.Range }[] {
  const fences =
    document.languageId === 'markdown' ? findOwnFences(document, piece.rangeOf(piece)) : [];
  return findFields(piece.text, piece).flatMap((found) => {
    const colour = colourOfField(found, piece.text);
    if (colour === undefined) return [];
    const range = piece.rangeOf({ start: found.valueStart, end: found.end });
    const hasGrammar = isAudit(document)
      ? isRawAt(document, range.start)
      : fences.some((fence) => fence.contains(range)) && isFirstOnLine(piece.text, found.start);
    return hasGrammar ? [] : { colour, range };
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
