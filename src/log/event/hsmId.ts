import { printable } from '../text/printable';

/** The documented length, but a wider alphabet: AWS's own examples break the documented one. */
const hsmIds = /(?<![0-9a-zA-Z])hsm-[0-9a-zA-Z]{11,17}(?![0-9a-zA-Z])/g;

/**
 * The HSM id in a file or folder name, if there is exactly one. Events never name their HSM. This
 * is only a guess, so a stream name from a container record takes precedence.
 */
export function hsmIdIn(name: string): string | undefined {
  const [id, ...others] = new Set(name.match(hsmIds));
  return others.length === 0 ? id : undefined;
}

/** Abbreviates an HSM id to `a4tz`, and the name of a guessed HSM to `0x7`. */
export function shortHsm(name: string): string {
  const [, short = name] = /^hsm-(\w{4})\w+$/.exec(name) ?? /^hsm-(0x.+)$/.exec(name) ?? [];
  return printable(short, 32);
}
