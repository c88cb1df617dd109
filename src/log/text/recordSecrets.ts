import { mask, maskQuotedStrings } from './quotedSecrets';
import { library, maskSecrets, maskWithPins } from './secrets';

export interface UnmaskedLine {
  text: string;
  /** Whether its record names a PKCS #11 library, which makes `user:password` a secret in each member. */
  isBesideLibrary?: boolean | undefined;
}

/** A line that a JSON record has in one of its strings. */
export interface QuotedLine extends UnmaskedLine {
  /** The `nextMaskContext` of the line above it, which may be in another record. */
  readonly above: string | undefined;
}

const word = /[^\s"]+/g;
const lineBreak = /(?<!\*\r?)[\r\n]\s*/g;
const nameEnd = /(?<=\w)" ?: +/g;
const memberEnd = /,(?="[^"]{1,64}":)/g;
/** How many wrappers' escapes are read. A limit keeps the time linear. */
const maxDepth = 4;

/** Masks a JSON record. A word that is masked in one of its lines is masked in it too, although it may lack the clue. */
export function maskRecord(saved: string, lines: readonly QuotedLine[]): string {
  // Some masks need their clue on the line above, and others on the same line.
  const json = (saved.includes('\n') ? maskSecrets(saved) : saved).replace(lineBreak, '');
  // A mask runs up to the next space, so there is one after each member and none within it.
  const spaced = json.replace(nameEnd, '":').replace(memberEnd, '$& ');
  const result = library.test(saved) ? maskWithPins(spaced, maskSecrets) : maskSecrets(spaced);
  const masked = result === spaced ? json : result;
  const hidden = new Set(lines.flatMap(findMaskedWords));
  return hidden.size === 0 ? masked : maskWords(masked, hidden, 0);
}

export function maskRecordLine({ text, isBesideLibrary }: UnmaskedLine, above?: string): string {
  const maskOthers = (line: string): string => maskSecrets(line, above);
  return isBesideLibrary === true ? maskWithPins(text, maskOthers) : maskOthers(text);
}

function findMaskedWords(line: QuotedLine): readonly string[] {
  const masked = maskRecordLine(line, line.above);
  if (masked === line.text) return [];
  const kept = new Set(masked.match(word));
  return line.text.match(word)?.filter((one) => !kept.has(one)) ?? [];
}

function maskWords(text: string, hidden: ReadonlySet<string>, depth: number): string {
  const masked = text.replace(word, (one) => (hidden.has(one) ? mask : one));
  return maskQuotedStrings(text, masked, (inner, hadEscapes) =>
    hadEscapes && depth < maxDepth ? maskWords(inner, hidden, depth + 1) : inner,
  );
}
