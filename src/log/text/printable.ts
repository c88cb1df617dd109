/**
 * Characters that could break a line, hide text, pass for a space or drive a terminal: control,
 * format and bidi characters, separators, invisible characters and lone surrogates.
 */
export const unprintable =
  /[\p{Cc}\p{Cf}\p{Cs}\p{Zl}\p{Zp}\p{Default_Ignorable_Code_Point}]|(?! )\p{Zs}/gu;

const shortEscapes: ReadonlyMap<string, string> = new Map([
  ['\n', '\\n'],
  ['\r', '\\r'],
  ['\t', '\\t'],
]);

function escape(character: string): string {
  const known = shortEscapes.get(character);
  if (known !== undefined) return known;
  const hex = (character.codePointAt(0) ?? 0).toString(16);
  return hex.length > 4 ? `\\u{${hex}}` : `\\u${hex.padStart(4, '0')}`;
}

/** Escapes unprintable characters (`a\u202eb`) and truncates long text with `…`. */
export function printable(text: string, limit = 256): string {
  const cut = text.length > limit ? `${text.slice(0, limit)}…` : text;
  return cut.replace(unprintable, escape);
}

/** Like `printable`, but keeps newlines and tabs and never truncates. */
export function printableLines(text: string): string {
  return text
    .replaceAll('\r\n', '\n')
    .replace(unprintable, (character) =>
      character === '\n' || character === '\t' ? character : escape(character),
    );
}

/**
 * Like `printable`, in double quotes with JSON-style escapes. Repeated spaces are escaped too,
 * because two in a row separate columns in the decoded view.
 */
export function quoted(text: string, limit = 256): string {
  const cut = text.length > limit ? `${text.slice(0, limit)}…` : text;
  const escaped = cut.replace(/["\\]/g, '\\$&').replace(unprintable, escape);
  return `"${escaped.replace(/(?<= ) /g, '\\u0020')}"`;
}

export function capitalised(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}

/** Many file systems limit names to 255 bytes. */
const maxFileNameLength = 120;

/**
 * Makes a portable file name. Invisible characters and those that Windows forbids become `_`.
 * Truncation keeps the extension.
 */
export function safeFileName(text: string): string {
  const extension = /\.\w{1,12}$/.exec(text)?.[0] ?? '';
  const name = text
    .slice(0, text.length - extension.length)
    .replace(unprintable, '_')
    .replace(/[<>:"/\\|?*]/g, '_');
  return `${name.slice(0, maxFileNameLength)}${extension}`;
}

/** Quotes an argument for a POSIX shell. */
export function shellQuote(text: string): string {
  return /^[\w./:@-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`;
}

/** ANSI escape sequences: colours, and the controls that `grep` and shell prompts emit. */
export const terminalCodes = /\u001b(?:\[[\d;?]{0,16}[A-Za-z]|\([0AB])/g; // oxlint-disable-line no-control-regex -- matches ESC

/** The same of any length, raw or JSON-escaped. */
// oxlint-disable-next-line no-control-regex -- the escape character
const colours = /(?:\u001b|\\{1,4}u001[bB])(?:\[[\d;?]*[A-Za-z]|\([0AB])/g;

/** A match highlighted by `grep --color`. */
export const foundByGrep = /\u001b\[[\d;]{1,16}m\u001b\[K([^\u001b\n]+)\u001b\[m\u001b\[K/g; // oxlint-disable-line no-control-regex -- ESC is intended

export function withoutColours(text: string): string {
  return text.includes('\u001b') || text.includes('\\u001') ? text.replace(colours, '') : text;
}
