import { eastAsianWidth } from 'get-east-asian-width';

/** Fast path: each of these characters takes one column. */
const narrow = /^[\u0020-\u02ff…]*$/;
/** A combining mark. */
const mark = /\p{M}/u;

/** The width of printable text in terminal columns: two for `鍵`, none for a combining accent. */
export function textWidth(text: string): number {
  if (narrow.test(text)) return text.length;
  let width = 0;
  for (const character of text) width += characterWidth(character);
  return width;
}

/** Pads with trailing spaces. */
export function padToWidth(text: string, width: number): string {
  return text + ' '.repeat(Math.max(0, width - textWidth(text)));
}

/** Truncates with `…` if the text is too wide. */
export function cutToWidth(text: string, width: number): string {
  if (textWidth(text) <= width) return text;
  let kept = '';
  let left = width - 1;
  for (const character of text) {
    left -= characterWidth(character);
    if (left < 0) break;
    kept += character;
  }
  return `${kept}…`;
}

function characterWidth(character: string): number {
  return mark.test(character) ? 0 : eastAsianWidth(character.codePointAt(0) ?? 0);
}
