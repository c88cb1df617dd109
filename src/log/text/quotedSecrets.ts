export const mask = '****';

type Range = readonly [start: number, end: number];

/** The text between any two quotes, because a cut or a stray quote makes it unknown which of them open a string. */
const betweenQuotes = /[^"\\]*(?:\\.[^"\\]*)*/gs;
const escape = /\\(?:u[\da-fA-F]{4}|["'\\/nrt])/g;
const character = new RegExp(`${escape.source}|.`, 'gs');
const controls: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t' };

/**
 * Adds the masks that a line's strings get when they are read without their escapes. What `masked` hides stays hidden,
 * and the rest keeps its escapes.
 * @param masked the line as it is masked with its escapes
 * @param maskString replaces parts of a string with `mask`, and changes nothing else
 */
export function maskQuotedStrings(
  line: string,
  masked: string,
  maskString: (text: string, hadEscapes: boolean) => string,
): string {
  const ranges: Range[] = [];
  for (const { 0: escaped, index } of line.matchAll(betweenQuotes)) {
    // Before the first quote, `\n` and `\t` are more likely part of a Windows path.
    if (escaped === '' || (index === 0 && !/\\(?:u00[\da-fA-F]{2}|")/.test(escaped))) continue;
    const text = escaped.includes('\\') ? withoutEscapes(escaped) : escaped;
    const result = maskString(text, text !== escaped);
    if (result === text) continue;
    const columns = Array.from(escaped.matchAll(character), (found) => found.index);
    const columnOf = (at: number): number => index + (columns[at] ?? escaped.length);
    for (const [start, end] of findMaskedRanges(text, result))
      ranges.push([columnOf(start), columnOf(end)]);
  }
  return addMasks(line, masked, ranges);
}

/** Each escape becomes one character, and an invalid one stays. A carriage return alone ends a line too. */
function withoutEscapes(escaped: string): string {
  return escaped.replace(escape, readEscape).replaceAll(/\r(?!\n)/g, '\n');
}

function readEscape(found: string): string {
  const letter = found.charAt(1);
  if (letter === 'u') return String.fromCharCode(Number.parseInt(found.slice(2), 16));
  return controls[letter] ?? letter;
}

/** The ranges of a text that its masks stand for. Where several fit, they leave the same characters visible. */
export function findMaskedRanges(text: string, masked: string): readonly Range[] {
  const [first = '', ...others] = masked.split(/\*{4,}/);
  let at = first.length;
  return others.map((kept, index) => {
    const start = at;
    const isLast = index === others.length - 1;
    const end = isLast ? text.length - kept.length : text.indexOf(kept, start);
    at = end + kept.length;
    return [start, end];
  });
}

/** Masks these ranges of a line, and what is hidden in `masked`. */
export function addMasks(line: string, masked: string, added: readonly Range[]): string {
  if (added.length === 0) return masked;
  const ranges = [...added, ...findMaskedRanges(line, masked)];
  let result = '';
  let at = 0;
  for (const [start, end] of ranges.toSorted(([one], [other]) => one - other)) {
    if (start > at || result === '') result += line.slice(at, start) + mask;
    at = Math.max(at, end);
  }
  return result + line.slice(at);
}
