import { printable } from '../text/printable';

/** The most HSMs that a cluster can have at a time. */
export const maxHsmsPerCluster = 28;

/**
 * The documented length, but a wider alphabet: AWS's own examples break the documented one. A
 * percent-encoded separator, such as `%2F`, may precede it.
 */
const hsmIds = /(?<!(?<!%2)[0-9a-zA-Z])hsm-[0-9a-zA-Z]{11,17}(?![0-9a-zA-Z])/g;

/**
 * The HSM id in a file or folder name, if there is exactly one. Events never name their HSM. This
 * is only a guess, so a stream name from a container record takes precedence.
 */
export function hsmIdIn(name: string): string | undefined {
  const [id, ...others] = new Set(name.match(hsmIds));
  return others.length === 0 ? id : undefined;
}

export function hasHsmId(text: string): boolean {
  return text.search(hsmIds) >= 0;
}

/** Syllables or a year, as in `hsm-maintenance` and `hsm-audit202603`. Few random ids have those. */
const wordLike = /^hsm-(?:[^aeiouyjqz\d]{0,3}[aeiouy]{1,2}(?![aeiouy])){3,}[^jqz\d]{0,3}$|20\d\d/i;

export function isWordLikeHsmId(id = ''): boolean {
  return wordLike.test(id);
}

/** Whether an id looks like those that AWS assigns: 11 random characters. Any other may be a word. */
export function isUsualHsmId(id = ''): boolean {
  return id.length === 'hsm-'.length + 11 && !isWordLikeHsmId(id);
}

/** Whether a name has the form of an id, but is a word or leaves AWS's alphabet, as an index or a host may. */
export function isDoubtfulHsmId(name = ''): boolean {
  return hsmIdIn(name) === name && !(isUsualHsmId(name) && /^hsm-[2-7a-z]+$/.test(name));
}

/** The name of an HSM that is only guessed from the first byte of its session handles. */
export function guessedHsm(partition: string, log?: string): string {
  return log === undefined ? `hsm-${partition}` : `hsm-${partition} (${log})`;
}

export function isGuessedName(name: string): boolean {
  return /^hsm-0x[\da-f]{1,2}(?:$| \()/.test(name);
}

/** Whether a name is that of an HSM, and not of the file or other log that its events came from. */
export function isHsmName(name: string): boolean {
  return /^hsm-[^./\\]+$/.test(name) || isGuessedName(name);
}

/** Abbreviates an HSM id to `a4tz`, and the name of a guessed HSM to `0x7`. */
export function shortHsm(name: string): string {
  const short = isGuessedName(name)
    ? name.slice('hsm-'.length)
    : /^hsm-(\w{4})\w+$/.exec(name)?.[1];
  return printable(short ?? name, 32);
}
