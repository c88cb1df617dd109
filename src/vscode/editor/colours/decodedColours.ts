import * as vscode from 'vscode';
import { emptyCell } from '../../../log/export/decodedCell';
import { isNoteLine } from '../../../answers/decoded/decodedNote';
import { colourLegend, isTooLargeToTokenise, type ColourType } from './viewportColours';
import { splitTableLine } from '../../../log/text/tableCells';
import type { DecodedTextCell, DecodedLookup } from '../decoded/decodedViews';

/** Far more than any viewport shows. */
const maxLines = 2000;

/** Colours decoded views that are too large for VS Code to tokenise. */
export class DecodedColours implements vscode.DocumentRangeSemanticTokensProvider {
  constructor(private readonly lookup: DecodedLookup) {}

  provideDocumentRangeSemanticTokens(
    document: vscode.TextDocument,
    { start, end }: vscode.Range,
  ): vscode.SemanticTokens | undefined {
    const view = isTooLargeToTokenise(document) ? this.lookup(document.uri) : undefined;
    if (view === undefined) return undefined;
    const builder = new vscode.SemanticTokensBuilder(colourLegend);
    const last = Math.min(end.line, start.line + maxLines, document.lineCount - 1);
    for (let line = start.line; line <= last; line++) {
      const { text } = document.lineAt(line);
      if (view.eventAt(line) === undefined) {
        const isHeader = line === 0 && !isNoteLine(text);
        const type = isHeader ? 'cloudhsmEventStart' : 'cloudhsmAside';
        builder.push(line, 0, text.length, typeNumber(type));
        continue;
      }
      for (const cell of splitTableLine(view.columns, text)) {
        for (const { start: at, length, type } of coloursOf(cell)) {
          builder.push(line, at, length, typeNumber(type));
        }
      }
    }
    return builder.build();
  }
}

function typeNumber(type: ColourType): number {
  return colourLegend.tokenTypes.indexOf(type);
}

interface Coloured {
  readonly start: number;
  readonly length: number;
  readonly type: ColourType;
}

function coloursOf(cell: DecodedTextCell): readonly Coloured[] {
  const { column, start, text } = cell;
  if (column === 'subject' && text !== emptyCell) return subjectColours(cell);
  const type = colourOf(cell);
  return type === undefined ? [] : [{ start, length: text.length, type }];
}

/** Matches a quoted name, a parenthesis, a handle, or the word before a name or handle. */
const subjectPart = /"(?:[^"\\]|\\.)*(?:"|$)|\([^()]*\)|\d+|\p{L}+(?= ["\d])/gu;

/** Follows the grammar: a parenthesis is a role after a name, and otherwise half of a key pair. */
function subjectColours({ start, text }: DecodedTextCell): readonly Coloured[] {
  let isAfterName = false;
  return Array.from(text.matchAll(subjectPart), ({ 0: part, index }) => {
    const type = subjectColour(part, isAfterName);
    isAfterName = part.startsWith('"');
    return { start: start + index, length: part.length, type };
  });
}

function subjectColour(part: string, isAfterName: boolean): ColourType {
  if (part.startsWith('"')) return 'cloudhsmText';
  if (part.startsWith('(')) return isAfterName ? 'cloudhsmUserType' : 'cloudhsmName';
  return /^\d/.test(part) ? 'cloudhsmNumber' : 'cloudhsmLabel';
}

/** The other columns stay plain, or are coloured by their text. */
const columnColours: Readonly<Partial<Record<DecodedTextCell['column'], ColourType>>> = {
  time: 'cloudhsmNumber',
  sequence: 'cloudhsmNumber',
  reboot: 'cloudhsmNumber',
  session: 'cloudhsmNumber',
  opcode: 'cloudhsmOpcode',
  hsm: 'cloudhsmLabel',
  by: 'cloudhsmText',
};

function colourOf({ column, text }: DecodedTextCell): ColourType | undefined {
  if (text === emptyCell) return 'cloudhsmAside';
  if (column === 'outcome')
    return text.startsWith('FAILED') ? 'cloudhsmFailure' : 'cloudhsmSuccess';
  return columnColours[column];
}
