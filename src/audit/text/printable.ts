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
