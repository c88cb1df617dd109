/** Text with `*` for any characters, as searches and rules write it. */

export type TextTest = (text: string) => boolean;

/** The source of a regular expression that matches just this text. */
export function escapePattern(text: string): string {
  return text.replace(/[.*+?^${}()|[\]\\]/g, '\\$&');
}

/**
 * Tests whether a text consists of these parts, in order, with anything between them: the parts of
 * `led*_app` are `led` and `_app`. Case counts. Takes time linear in the text, whatever the parts.
 */
export function wildcardTest(parts: readonly string[]): TextTest {
  const [first = '', ...others] = parts;
  const last = others.pop();
  if (last === undefined) return (text) => text === first;
  const finders = others.filter((part) => part !== '').map(createFinder);
  return (text) => {
    const end = text.length - last.length;
    if (end < first.length || !text.startsWith(first) || !text.endsWith(last)) return false;
    let at = first.length;
    // The earliest place of each part leaves the most room for the others.
    for (const find of finders) {
      at = find(text, at, end);
      if (at < 0) return false;
    }
    return true;
  };
}

/**
 * Finds where a part first ends in [from, to), or -1, by Knuth-Morris-Pratt. `indexOf` can take the
 * product of the two lengths, which is many seconds for one line within the limits of a line and a search.
 */
function createFinder(part: string): (text: string, from: number, to: number) => number {
  /** By the length matched so far, the length that still matches after a mismatch. */
  const fallbacks = new Uint32Array(part.length + 1);
  const advance = (matched: number, code: number): number => {
    let length = matched;
    while (length > 0 && part.charCodeAt(length) !== code) length = fallbacks[length] ?? 0;
    return part.charCodeAt(length) === code ? length + 1 : 0;
  };
  for (let at = 1; at < part.length; at++) {
    fallbacks[at + 1] = advance(fallbacks[at] ?? 0, part.charCodeAt(at));
  }
  return (text, from, to) => {
    let matched = 0;
    for (let at = from; at < to; at++) {
      matched = advance(matched, text.charCodeAt(at));
      if (matched === part.length) return at + 1;
    }
    return -1;
  };
}
