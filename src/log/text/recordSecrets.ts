import { mask, maskQuotedStrings } from './quotedSecrets';
import { maskSecrets } from './secrets';

/** A line that a JSON record has in one of its strings. */
export interface QuotedLine {
  readonly text: string;
  /** The `nextMaskContext` of the line above it, which may be in another record. */
  readonly above: string | undefined;
}

const word = /[^\s"]+/g;
const memberEnd = /(?<!\\)"[}\]]{0,16},(?="[^"]{1,64}":)/g;
/** How many wrappers' escapes are read. A limit keeps the time linear. */
const maxDepth = 4;

/** Masks a JSON record. A word that is masked in one of its lines is masked in it too, although it may lack the clue. */
export function maskRecord(json: string, lines: readonly QuotedLine[]): string {
  const hidden = new Set(lines.flatMap(findMaskedWords));
  // A mask runs up to the next space, so without one it would take the other members too.
  const masked = maskSecrets(json) === json ? json : maskSecrets(json.replace(memberEnd, '$& '));
  return hidden.size === 0 ? masked : maskWords(masked, hidden, 0);
}

function findMaskedWords({ text, above }: QuotedLine): readonly string[] {
  const masked = maskSecrets(text, above);
  if (masked === text) return [];
  const kept = new Set(masked.match(word));
  return text.match(word)?.filter((one) => !kept.has(one)) ?? [];
}

function maskWords(text: string, hidden: ReadonlySet<string>, depth: number): string {
  const masked = text.replace(word, (one) => (hidden.has(one) ? mask : one));
  return maskQuotedStrings(text, masked, (inner, hadEscapes) =>
    hadEscapes && depth < maxDepth ? maskWords(inner, hidden, depth + 1) : inner,
  );
}
