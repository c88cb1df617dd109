/** The signs that a person wrote a line, in a document or in source code. */

/** A comment, a heading or an item of a list. */
export const markedLine = /^\s*(?:(?:#+|[*+•;o-]|--|dnl|\d{1,2}[.)])\s+\S|#[!a-z]|\/[/*]|<!--)/;

export const sourceCodeLine =
  /(?:;|\) ?\{|',)\s*$|^\s*(?:[\w.$-]+ +:?= |[\w.]+\(["'A-Z]|(?:if|for|case|def|class|import|raise|throw|except|return|echo|const|let|va[lr]) )/;

/** Words that occur in nearly every sentence or changelog entry. */
export const proseWord =
  /(?<!\S)(?:an?|the|i|we|your?|it|this|that|if|when|then|now|and|or|is|are|means|fix(?:e[ds])?|add(?:ed)?) /i;

/** Only this many characters of a line are examined. */
export const lineFormLength = 400;

/** Whether most of the first lines of a text are prose, comments or code, so that it only quotes a log. */
export function isMostlyWritten(text: string): boolean {
  const lines = text.split('\n', 500).flatMap((line) => line.slice(0, lineFormLength).trim() || []);
  const signs = [markedLine, sourceCodeLine, proseWord];
  const written = lines.filter((line) => signs.some((sign) => sign.test(line)));
  return written.length > lines.length / 2;
}
