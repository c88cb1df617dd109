import type * as vscode from 'vscode';
import type { LogText } from '../../audit/text/logText';

/** Chunks of 2^16 UTF-16 code units take a few tenths of a millisecond to load. */
const partBits = 16;
const partLength = 1 << partBits;

/**
 * The text of one version of a large document, loaded in chunks on demand. VS Code stores lines,
 * and joining 50 MB of them blocks for 0.3 s. Loaded chunks survive edits; reading any other chunk
 * after an edit throws.
 */
export class ChunkedText implements LogText {
  readonly length: number;
  private readonly version: number;
  private readonly parts: (string | undefined)[] = [];
  private whole: string | undefined;
  /** Cleared once the full text is loaded, so that a closed document can be freed. */
  private document: vscode.TextDocument | undefined;

  constructor(document: vscode.TextDocument) {
    this.document = document;
    this.version = document.version;
    this.length = document.offsetAt(document.lineAt(document.lineCount - 1).range.end);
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
      // VS Code caches the full text for all extensions.
      this.whole =
        this.document?.version === this.version ? this.document.getText() : this.slice(0);
      this.document = undefined;
      this.parts.length = 0;
    }
    return this.whole;
  }

  private part(index: number): string {
    const start = index << partBits;
    const end = Math.min(start + partLength, this.length);
    return (this.parts[index] ??= this.load(start, end));
  }

  /** Loads whole lines, because a position cannot lie between CR and LF. */
  private load(start: number, end: number): string {
    const { document } = this;
    if (document?.version !== this.version)
      throw new Error('The document was edited before its text was read.');
    const first = document.lineAt(document.positionAt(start).line).range;
    const last = document.lineAt(document.positionAt(end).line).rangeIncludingLineBreak;
    const offset = document.offsetAt(first.start);
    return document.getText(first.union(last)).slice(start - offset, end - offset);
  }
}
