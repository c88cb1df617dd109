import * as vscode from 'vscode';
import { describeField } from '../../cluster/describe/describeField';
import { embeddedEventAt } from '../../log/embedded/embeddedEvent';
import type { Locale } from '../../log/time/moments';
import { descriptionMarkdown } from './descriptionMarkdown';
import type { Piece } from './eventDocuments';

/** Explains a field of an event in another kind of document. What needs other events is left out. */
export function embeddedHover(piece: Piece, locale: Locale): vscode.Hover | undefined {
  const found = embeddedEventAt(piece.text, piece.at);
  if (found === undefined) return undefined;
  const { event, outerOffset } = found;
  const field = event.fields.findLast(({ labelSpan }) => outerOffset(labelSpan.offset) <= piece.at);
  if (field === undefined) return undefined;
  const end = outerOffset(field.valueSpan.offset + field.valueSpan.length);
  if (piece.at > end) return undefined;
  return new vscode.Hover(
    descriptionMarkdown(describeField(field, event, locale)),
    new vscode.Range(piece.positionAt(outerOffset(field.labelSpan.offset)), piece.positionAt(end)),
  );
}
