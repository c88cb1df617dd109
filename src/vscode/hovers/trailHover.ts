import * as vscode from 'vscode';
import { cellInLine } from '../../log/text/tableCells';
import { describeTrail } from '../../log/trail/describeTrail';
import { trailColumns } from '../../log/trail/trailText';
import { renderHover } from './hoverMarkdown';
import type { TrailLookup } from '../editor/decoded/trailLens';

/** Explains the cell under the mouse in a CloudTrail document. */
export class TrailHover implements vscode.HoverProvider {
  constructor(private readonly lookup: TrailLookup) {}

  provideHover(document: vscode.TextDocument, position: vscode.Position): vscode.Hover | undefined {
    const event = this.lookup(document.uri)?.eventOfLine[position.line];
    if (event === undefined) return undefined;
    const cell = cellInLine(trailColumns, document.lineAt(position.line).text, position.character);
    if (cell === undefined) return undefined;
    return new vscode.Hover(
      renderHover(describeTrail(event, cell.column)),
      new vscode.Range(position.line, cell.start, position.line, cell.start + cell.text.length),
    );
  }
}
