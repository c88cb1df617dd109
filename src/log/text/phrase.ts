/** A piece of a sentence. `text` may come from a log, so a renderer must keep it text in every look. */
export interface PhrasePart {
  readonly text: string;
  readonly look?: 'strong' | 'code';
  /** A link to this zero-based line of the document. */
  readonly line?: number;
  /** A link in the explorer: a search, and the id of the event to select in it. */
  readonly search?: string;
  readonly event?: string;
}

export type Phrase = readonly PhrasePart[];

/** Substitutes styled parts for `{0}`, `{1}` in a sentence. */
export function fillSentence<Part extends { readonly text: string }>(
  sentence: string,
  ...values: readonly (string | Part | readonly Part[])[]
): readonly (Part | { readonly text: string })[] {
  return sentence
    .split(/(\{\d\})/)
    .flatMap((piece) => {
      const [, number] = /^\{(\d)\}$/.exec(piece) ?? [];
      const value = number === undefined ? piece : (values[Number(number)] ?? '');
      return typeof value === 'string' ? { text: value } : value;
    })
    .filter(({ text }) => text !== '');
}

/** Joins the phrases that are not empty. */
export function joinPhrases(phrases: readonly (Phrase | undefined)[], separator = ' '): Phrase {
  return phrases
    .flatMap((phrase = []) => (phrase.length === 0 ? [] : [{ text: separator }, ...phrase]))
    .slice(1);
}
