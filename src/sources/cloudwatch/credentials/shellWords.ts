/** A quoted or escaped part of a word. */
const quoting = /'[^']*'|"(?:\\.|[^"\\])*"|\\./gs;
const posixWord = new RegExp(`(?:${quoting.source}|[^ \t\n])+`, 'gs');
const windowsWord = /(?:\\[\\"]|"(?:\\[\\"]|[^"])*"?|[^ \t\n])+/g;

/** Splits as Python's `shlex` does: `profile 'Payments Prod'` has two words. */
export function splitPosixWords(line: string): readonly string[] {
  return (line.match(posixWord) ?? []).map((word) => word.replace(quoting, unquote));
}

function unquote(part: string): string {
  if (part.startsWith('\\')) return part.slice(1);
  return part.startsWith("'") ? part.slice(1, -1) : part.slice(1, -1).replace(/\\(["\\])/g, '$1');
}

export function hasOpenQuote(line: string): boolean {
  return /["']/.test(line.replace(quoting, ''));
}

export function withoutComment(line: string): string {
  return line.replace(new RegExp(`(${quoting.source})|\\s[#;][^\n]*`, 'gs'), '$1').trim();
}

/** Splits as botocore does on Windows: only double quotes group words, and backslashes escape only in front of one. */
export function splitWindowsWords(line: string): readonly string[] {
  return (line.match(windowsWord) ?? []).map((word) =>
    word.replace(/(\\*)\1(\\?)"/g, (_, half: string, odd: string) => (odd ? `${half}"` : half)),
  );
}
