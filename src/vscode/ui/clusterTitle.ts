import { printable } from '../../log/text/printable';
import { plainLabel } from './plainLabel';

/** About as many characters as a row has room for at the sidebar's default width. */
const defaultLimit = 24;

/**
 * Makes a cluster's `Name` tag safe for a label. A long one is cut in the middle, because names
 * often differ only at their end, as in `-production`.
 * @param limit in characters as shown, so an escape counts with its whole length
 */
export function shortNameTag(nameTag: string, limit = defaultLimit): string {
  const characters = Array.from(nameTag, (character) => printable(character));
  if (characters.join('').length <= limit) return plainLabel(nameTag, Infinity);
  const start = takeFitting(characters, Math.floor((limit - 1) / 2));
  const end = takeFitting(characters.toReversed(), Math.ceil((limit - 1) / 2)).toReversed();
  return plainLabel([...start, '…', ...end].join(''), Infinity);
}

/** `production (cluster-likphkxygsn)`, or only the id. The id is always last, so no tag can pass for it. */
export function clusterTitle(id: string, nameTag: string | undefined): string {
  return nameTag === undefined ? printable(id) : `${shortNameTag(nameTag)} (${printable(id)})`;
}

function takeFitting(characters: readonly string[], room: number): readonly string[] {
  let length = 0;
  return characters.filter((character) => (length += character.length) <= room);
}
