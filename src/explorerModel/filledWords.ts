import type { Part, Words } from './shown';

/** A sentence with parts in the places of `{0}`, `{1}`, so that each may have its own look. */
export function filledWords(
  sentence: string,
  ...values: readonly (string | Part | Words)[]
): Words {
  return sentence
    .split(/(\{\d\})/)
    .flatMap((piece): Words => {
      const [, number] = /^\{(\d)\}$/.exec(piece) ?? [];
      const value = number === undefined ? piece : (values[Number(number)] ?? '');
      if (typeof value === 'string') return [{ text: value }];
      return Array.isArray(value) ? (value as Words) : [value as Part];
    })
    .filter(({ text }) => text !== '');
}
