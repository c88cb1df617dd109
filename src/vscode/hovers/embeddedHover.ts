import * as vscode from 'vscode';
import { describeField } from '../../cluster/describe/describeField';
import { findFieldAt } from '../../log/embedded/embeddedFields';
import type { Locale } from '../../log/time/moments';
import { renderHover } from './hoverMarkdown';
import { type DocumentPiece, findEventPiece } from '../editor/reading/documentPieces';
import { isRawAt } from '../editor/reading/rawLines';

/** Explains a field or a known name outside a raw log. It reads one event, so it omits what needs the others. */
export function buildEmbeddedHover(piece: DocumentPiece, locale: Locale): vscode.Hover | undefined {
  const found = findFieldAt(piece.text, piece.start);
  if (found === undefined) return undefined;
  return new vscode.Hover(
    renderHover(describeField(found.field, found.event, locale)),
    piece.rangeOf(found),
  );
}

/** Wraps a raw log's hover with a fallback for prefixed or escaped lines, and for names between events. */
export function withEmbeddedHovers(
  raw: vscode.HoverProvider,
  locale: Locale,
): vscode.HoverProvider {
  return {
    async provideHover(document, position, token) {
      const hover = isRawAt(document, position)
        ? await raw.provideHover(document, position, token)
        : undefined;
      if (hover !== undefined) return hover;
      const piece = findEventPiece(document, position);
      return piece && buildEmbeddedHover(piece, locale);
    },
  };
}
