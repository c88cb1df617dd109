import { secretClues } from '../../text/secrets';
import { decodeRecord, recordClues } from '../lines/decodeClientLine';
import { formClues } from '../lines/errorForms';
import { contextClues } from '../lines/lineContext';
import { messageClues } from '../reference/messages';
import type { LinePattern } from './linePattern';
import { textOf } from './rowTexts';

/**
 * A _plain_ line has none of these in any case, no unusual space and no `user:…@`. It has no quote,
 * backslash or colour, or else is simple JSON. It is application output whatever its words are, so it is indexed without being decoded.
 */
export const clues: readonly string[] = distinct([
  ...recordClues,
  ...messageClues,
  ...secretClues,
  ...contextClues,
  ...formClues,
  // What `looksLikeClientLog` and `recordsIn` also look for, a CSV header and an audit event.
  ...['-coverage', 'EVENTS\t', 'timestamp,', 'Opcode', 'CN_'],
]);

/** assembly/plainLines.ts compares the first 14 letters, and has room for 255 clues. */
function distinct(all: readonly string[]): readonly string[] {
  const kept: string[] = [];
  for (const clue of all.toSorted((one, other) => one.length - other.length)) {
    const lower = clue.toLowerCase();
    // A line with a typographic apostrophe is never plain.
    if (!lower.includes('’') && !kept.some((part) => lower.includes(part)))
      kept.push(lower.slice(0, 14));
  }
  if (kept.length > 255) throw new RangeError(`${kept.length} clues`);
  return kept;
}

/**
 * The pattern of the plain lines of one length that are printed unchanged: all its bytes vary.
 * @param length 0 for all other plain lines
 */
export function plainPattern(length: number): LinePattern {
  const bytes = new Uint8Array(length).fill(0x31);
  return {
    bytes,
    sample: { ...decodeRecord({ text: textOf(bytes) }, ''), isSample: true },
    varying: Array.from(bytes, (_, at) => ({ at, is: 'digit' })),
    text: undefined,
    isBare: length > 0,
    time: undefined,
    zoneMs: 0,
  };
}
