import type { Part, Words } from './shown';

/** Substitutes styled parts for `{0}`, `{1}` in a sentence. */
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
