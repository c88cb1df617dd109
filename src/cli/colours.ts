import { styleText } from 'node:util';
import * as l10n from '@vscode/l10n';
import type { CommandArgs, Option } from './command';
import type { Io } from './io';

/** The options that every command has. */
export const commonOptions: Readonly<Record<string, Option>> = {
  color: {
    about: () => l10n.t('default: on a terminal, unless NO_COLOR is set'),
    choices: () => ({
      auto: l10n.t('colours on a terminal, unless NO_COLOR is set (the default)'),
      always: l10n.t('colours in a pipe too'),
      never: l10n.t('no colours'),
    }),
  },
};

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
  // Newer Node.js versions would check standard output and override --color.
  return hasColours === true ? styleText(style, text, { validateStream: false }) : text;
}
