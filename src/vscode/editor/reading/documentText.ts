import type * as vscode from 'vscode';
import type { EventTable } from '../../../log/table/eventTable';
import type { LogText } from '../../../log/text/logText';

/** Chunks of 2^16 UTF-16 code units take a few tenths of a millisecond to load. */
const partBits = 16;
const partLength = 1 << partBits;

/** `vscode.EndOfLine.CRLF`, which unit tests cannot import. */
const crlf = 2;

/** Whether the lines of a document end with `\r\n`. */
export function usesCrlf({ eol }: vscode.TextDocument): boolean {
  return (eol as number) === crlf;
}

/** The length in UTF-16 code units. Makes VS Code measure every line, once per version. */
export function textLength(document: vscode.TextDocument): number {
  return document.offsetAt(document.lineAt(document.lineCount - 1).range.end);
}

/** The beginning of a document. Unlike a range between offsets, this does not make VS Code measure every line. */
export function readHead(document: vscode.TextDocument, length: number): string {
  const lineEnd = usesCrlf(document) ? '\r\n' : '\n';
  let head = document.lineAt(0).text;
  for (let line = 1; line < document.lineCount && head.length < length; line++)
    head += lineEnd + document.lineAt(line).text;
  return head.slice(0, length);
}

/**
 * The text of one version of a large document, loaded in chunks on demand. VS Code stores lines,
 * and joining 50 MB of them blocks for 0.3 s. Loaded chunks survive edits; reading any other chunk
 * after an edit throws.
 */
export class ChunkedText implements LogText {
  private readonly parts: (string | undefined)[] = [];
  private whole: string | undefined;
  /** Cleared once the full text is loaded, so that a closed document can be freed. */
  private lines: DocumentLines | undefined;

  /**
   * @param length must equal `textLength(document)`
   * @param table if given, lines are located through its events and VS Code measures none
   */
  constructor(
    document: vscode.TextDocument,
    readonly length: number,
    table?: EventTable,
  ) {
    this.lines = new DocumentLines(document, table);
  }

  charCodeAt(offset: number): number {
    if (this.whole !== undefined) return this.whole.charCodeAt(offset);
    return this.part(offset >>> partBits).charCodeAt(offset & (partLength - 1));
  }

  slice(start: number, end = this.length): string {
    if (this.whole !== undefined) return this.whole.slice(start, end);
    let text = '';
    for (let at = start; at < Math.min(end, this.length);) {
      const first = at & -partLength;
      text += this.part(at >>> partBits).slice(at - first, end - first);
      at = first + partLength;
    }
    return text;
  }

  toString(): string {
    if (this.whole === undefined) {
      this.whole = this.lines?.joined() ?? this.slice(0);
      this.lines = undefined;
      this.parts.length = 0;
    }
    return this.whole;
  }

  private part(index: number): string {
    const start = index << partBits;
    const end = Math.min(start + partLength, this.length);
    return (this.parts[index] ??= this.lines?.text(start, end) ?? '');
  }
}

interface LineStart {
  readonly line: number;
  readonly offset: number;
}

/** The lines of one version of a document, by their offsets in the text. */
class DocumentLines {
  private readonly version: number;

  constructor(
    private readonly document: vscode.TextDocument,
    private readonly table: EventTable | undefined,
  ) {
    this.version = document.version;
  }

  /** The full text, which VS Code caches for all extensions; undefined after an edit. */
  joined(): string | undefined {
    return this.isCurrent ? this.document.getText() : undefined;
  }

  /** The text of [start, end). */
  text(start: number, end: number): string {
    if (!this.isCurrent) throw new Error('The document was edited before its text was read.');
    const first = this.lineAt(start);
    const last = this.lineAt(end);
    const { range } = this.document.lineAt(last.line);
    // Derived from an existing range because unit tests cannot import `vscode.Range`.
    const lines = range.with(range.start.with(first.line), range.end.with(last.line + 1, 0));
    return this.document.getText(lines).slice(start - first.offset, end - first.offset);
  }

  private get isCurrent(): boolean {
    return this.document.version === this.version;
  }

  /** The line that holds an offset. */
  private lineAt(offset: number): LineStart {
    const { document, table } = this;
    const row = table?.rowAtOrBefore(offset) ?? -1;
    if (table === undefined || row < 0 || offset - table.start(row) > partLength) {
      const position = document.positionAt(offset);
      return { line: position.line, offset: document.offsetAt(position) - position.character };
    }
    const lineEnd = usesCrlf(document) ? 2 : 1;
    let line = table.line(row);
    let start = table.start(row) - table.column(row);
    for (let next; line < document.lineCount - 1; line++, start = next) {
      next = start + document.lineAt(line).text.length + lineEnd;
      if (offset < next) break;
    }
    return { line, offset: start };
  }
}
