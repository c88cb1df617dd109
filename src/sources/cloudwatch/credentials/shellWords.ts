/** A quoted or escaped part of a word. */
const quoting = /'[^']*'|"(?:\\.|[^"\\])*"|\\./gs;
const posixWord = new RegExp(`(?:${quoting.source}|[^ \t\n])+`, 'gs');
const windowsWord = /(?:\\[\\"]|"(?:\\[\\"]|[^"])*"?|[^ \t\n])+/g;
/** An operator that stands alone. A redirection may include its target, as in `2>/dev/null`. */
const operator = /^(\|\|?|&&?|;|\d?(<|>>?)(&\d|nul|[/~].*)?|2>.+)$/i;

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

export interface ProcessCommand {
  /** The program and its arguments. Source: botocore, `compat_shell_split`. */
  readonly words: readonly string[];
  /** The AWS CLI never uses a shell. The SDK does, and some lines are written for it. */
  readonly needsShell: boolean;
  readonly shellLine: string;
}

export function parsePosixCommand(line: string, environment = process.env): ProcessCommand {
  const written = line.match(posixWord) ?? [];
  const words = splitPosixWords(line);
  const isSet = (name = '') => environment[name] !== undefined;
  const needsShell = written.some((word, index) => {
    if (word.startsWith('~') || operator.test(word)) return true;
    if (index === 0 && /^\w+=/.test(word)) return true;
    // The script of `sh -c` expands its own variables.
    if (isShellCall(words.slice(0, index))) return false;
    const expanding = word.replace(quoting, (part) => (part.startsWith('"') ? part : ' '));
    return [...expanding.matchAll(/\\.|\$\{?(\w+)/g)].some(([, name]) => isSet(name));
  });
  // Even in a shell, the & of a URL and the $ of `CORP$svc` are text.
  const escapeUnset = (part: string, name?: string): string =>
    name && !isSet(name) && !line.includes(`${name}=`) ? `\\${part}` : part;
  const shellLine = joinPosixWords(line).replace(
    /'[^']*'|"(?:\\.|[^"\\])*"|\\.|\b&\b|\b\$(\w+)/g,
    (part, name?: string) => {
      if (part.startsWith('"')) return part.replace(/\b\$(\w+)/g, escapeUnset);
      return part === '&' ? '\\&' : escapeUnset(part, name);
    },
  );
  return { words, needsShell, shellLine };
}

/** Whether the words before a script are those of `sh -c`. */
function isShellCall(words: readonly string[]): boolean {
  return /\b(ba|da|fi|k|z)?sh( -.*)? -\w*c$/.test(words.join(' '));
}

/**
 * What a line that runs without a shell may have meant for one. Only a shell gives a `likely` line any sense, and
 * `possible` syntax is ordinary text too. A line that only starts its own shell has none.
 */
export function findShellSyntax(line: string): 'likely' | 'possible' | undefined {
  const words = splitPosixWords(line);
  const unquoted = line.replace(quoting, ' ');
  const isAroundShell = /^exec\s|\$\(|`/.test(unquoted);
  if (!isAroundShell && words.some((_, index) => isShellCall(words.slice(0, index))))
    return undefined;
  const expanding = line.replace(quoting, (part) =>
    part.startsWith('"') ? part.replace(/\\./g, '') : ' ',
  );
  if (/\$[({]|`/.test(expanding) || /[;|]|^exec\s/.test(unquoted)) return 'likely';
  const isPossible = /[&<>(){}*?[~]|^(?:\.|source|cd|export|eval|command)\s/.test(unquoted);
  return isPossible || expanding.includes('$') ? 'possible' : undefined;
}

/** The line as it is written, but without its line breaks. */
export function joinPosixWords(line: string): string {
  return (line.match(posixWord) ?? []).join(' ');
}

/** Only double quotes group words, and backslashes escape only in front of one. */
export function parseWindowsCommand(line: string, environment = process.env): ProcessCommand {
  const written = line.match(windowsWord) ?? [];
  const words = written.map((word) =>
    word.replace(/(\\*)\1(\\?)"/g, (_, half: string, odd: string) => (odd ? `${half}"` : half)),
  );
  const needsShell =
    /\.(bat|cmd)$/i.test(words[0] ?? '') ||
    written.some((word) => operator.test(word)) ||
    [...line.matchAll(/%([\w()]+)(?=%)/g)].some(([, name = '']) => environment[name] !== undefined);
  const shellLine = line
    .replaceAll('\n', ' ')
    .replace(/"[^"]*"|\b&\b/g, (part) => (part === '&' ? '"&"' : part));
  return { words, needsShell, shellLine };
}
