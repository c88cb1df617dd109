import { formatUtc } from '../../log/time/moments';

/** A space at which a paragraph does not break. It is printed as a plain one. */
export const noBreak = '\u00a0';

/** How a front end lays out the text of an audit. */
export interface TextStyle {
  /** Formats Unix µs, to the second. */
  readonly clock: (usecs: number) => string;
  readonly isLocal: boolean;
  /** In columns; undefined if lines are not wrapped. */
  readonly width: number | undefined;
  readonly styled: (look: 'red' | 'magenta' | 'bold' | 'dim', text: string) => string;
  /**
   * @param head begins the first line, and is not wrapped
   * @param indent the column at which further lines start
   */
  readonly wrap: (text: string, head?: string, indent?: number) => string;
}

/** For a ticket or a chat, which wraps lines itself and may be read in any time zone. */
export const plainStyle: TextStyle = {
  clock: formatUtc,
  isLocal: false,
  width: undefined,
  styled: (_look, text) => text,
  wrap: (text, head = '') => head + text.replaceAll(noBreak, ' '),
};

export function joinBlocks(blocks: readonly (readonly string[])[]): string {
  const texts = blocks.filter(({ length }) => length > 0).map((lines) => lines.join('\n'));
  return `${texts.join('\n\n')}\n`;
}
