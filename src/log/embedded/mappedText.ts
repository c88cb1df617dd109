import { lastAtOrBefore } from '../collections/binarySearch';

/** Offsets in a text. The end is exclusive. */
export interface TextExtent {
  readonly start: number;
  readonly end: number;
}

/** A text that was made from a piece of a document, and knows where each character stood. */
export interface MappedText {
  readonly text: string;
  /** Converts an extent of `text` to one of the piece. */
  readonly locate: (extent: TextExtent) => TextExtent;
}

/** An extent that is kept, or replaced by `text`. */
export interface MappedPart extends TextExtent {
  readonly text?: string;
}

/** Makes a new text from parts of another, in any order. */
export function joinParts(outer: MappedText, parts: readonly MappedPart[]): MappedText {
  const starts: number[] = [];
  let text = '';
  for (const part of parts) {
    starts.push(text.length);
    text += part.text ?? outer.text.slice(part.start, part.end);
  }
  const characterAt = (offset: number): TextExtent => {
    const index = lastAtOrBefore(starts, offset);
    const part = parts[index];
    if (part?.text !== undefined) return part;
    const start = (part?.start ?? 0) + offset - (starts[index] ?? 0);
    return { start, end: start + 1 };
  };
  return {
    text,
    locate: ({ start, end }) =>
      outer.locate({ start: characterAt(start).start, end: characterAt(end - 1).end }),
  };
}
