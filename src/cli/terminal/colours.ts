import { styleText } from 'node:util';
import type { CommandArgs } from '../command';
import type { Io } from '../io';

/** Applies `--color`. */
export function withColours(io: Io, { values: { color } }: CommandArgs): Io {
  return color === 'always' || color === 'never' ? { ...io, hasColours: color === 'always' } : io;
}

/** Styles one line if colours are on. The caller must escape text from logs first. */
export function styled(
  { hasColours }: Pick<Io, 'hasColours'>,
  style: 'red' | 'magenta' | 'bold' | 'dim',
  text: string,
): string {
  // Otherwise Node.js would check standard output and override --color.
  return hasColours === true ? styleText(style, text, { validateStream: false }) : text;
}
