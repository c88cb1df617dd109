import { unprintable } from './printable';

/** Many file systems limit names to 255 bytes. */
const longest = 120;

/**
 * Makes a portable file name. Invisible characters and those that Windows forbids become `_`.
 * Truncation keeps the extension.
 */
export function fileName(words: string): string {
  const extension = /\.\w{1,12}$/.exec(words)?.[0] ?? '';
  const name = words
    .slice(0, words.length - extension.length)
    .replace(unprintable, '_')
    .replace(/[<>:"/\\|?*]/g, '_');
  return `${name.slice(0, longest)}${extension}`;
}
