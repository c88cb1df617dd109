import * as l10n from '@vscode/l10n';
import { fillSentence, joinPhrases, type Phrase } from '../text/phrase';
import { capitalised, printable } from '../text/printable';
import { adviceFacts, confidenceCaveats, factSentences, type Citation } from './description';
import type { Fact } from './fact';
import { pageName } from './pageNames';
import { factSources } from './sources';

/** What a hover says, on every surface, in this order. Renderers leave out what is empty. */
export interface HoverDescription {
  /** The meaning in words, then the value as the log has it. */
  readonly title: Phrase;
  /** What happened in this event, and what to do about a failure. */
  readonly paragraphs: readonly Phrase[];
  /** Related events, after the paragraphs. */
  readonly list?: { readonly items: readonly Phrase[]; readonly footer: Phrase };
  /** Below a rule: what holds for every event with this value. */
  readonly reference: readonly Phrase[];
  /** Ends the last line of the reference. */
  readonly page?: Citation | undefined;
}

const maxValueLength = 96;

export function inCode(text: string, maxLength = maxValueLength): Phrase {
  return text === '' ? [] : [{ text: printable(text, maxLength), look: 'code' }];
}

export function inBold(text: string, maxLength = maxValueLength): Phrase {
  return [{ text: printable(text, maxLength) || '""', look: 'strong' }];
}

/** What the tables quote, and what has the form of a name in code, an option or a path. */
const literal =
  /(“[^”]+”|(?<![\w/-])(?:--[a-z][\w-]+|\/\w+\/[\w./-]*[\w/]|[A-Za-z][\w-]*_[\w.]*\w|[a-z]{2,}[A-Z][\w.]*\w))/;

/**
 * Translates a sentence of ours, puts its commands and values in code font, and fills in `{0}`, `{1}`.
 * Log text belongs in `values`, which are never interpreted.
 */
export function prose(sentence = '', ...values: readonly (string | Phrase)[]): Phrase {
  return l10n
    .t(sentence)
    .split(literal)
    .flatMap((piece, at) =>
      at % 2 === 0 ? fillSentence(piece, ...values) : inCode(piece.replace(/[“”]/g, '')),
    );
}

/** **Wrap key for export** · `CN_WRAP_KEY` (0x1a) */
export function hoverTitle(meaning: string, value = '', number?: string | bigint): Phrase {
  const heading = inBold(capitalised(meaning), Infinity);
  const title = joinPhrases([heading, inCode(value, 160)], ' · ');
  return number === undefined ? title : [...title, { text: ` (${printable(`${number}`, 32)})` }];
}

/** **What to do:** Retry. */
export function labelledPhrase(label: string, phrase: Phrase): Phrase {
  return phrase.length === 0 ? [] : joinPhrases([inBold(`${label}:`), phrase]);
}

export function warningPhrase(...sentence: Parameters<typeof prose>): Phrase {
  return labelledPhrase(l10n.t('Warning'), prose(...sentence));
}

export function advicePhrases(advice: Parameters<typeof adviceFacts>[0]): readonly Phrase[] {
  return adviceFacts(advice).map(([label, text]) => labelledPhrase(label, prose(text)));
}

/** `a`, `b` or `c` */
export function codeAlternatives(values: readonly string[]): Phrase {
  const others = values.map((value) => inCode(value));
  const last = others.pop();
  return joinPhrases([joinPhrases(others, ', '), last], l10n.t(' or '));
}

/**
 * The reference of a row in a table, with its page, and a mark if AWS does not document it.
 * @param sentences by default, its meaning and its note
 */
export function citeFact(
  fact: Fact,
  sentences: readonly (Phrase | undefined)[] = [prose(fact.meaning), prose(fact.note)],
): Pick<HoverDescription, 'reference' | 'page'> {
  const source = factSources[fact.source];
  const url = fact.link ?? source.url;
  const tooltip = factSentences(fact).citations?.[0]?.tooltip ?? url;
  return {
    reference: [joinPhrases([...sentences, prose(confidenceCaveats(fact.confidence)[0])])],
    page: { title: pageName(url) ?? source.title, url, tooltip },
  };
}
