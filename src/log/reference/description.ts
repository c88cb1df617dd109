import * as l10n from '@vscode/l10n';
import type { Confidence, Fact } from './fact';
import { factSources } from './sources';

/**
 * An explanation in plain text, for `explain`, assistants and Problems, which rely on these members.
 * They may contain log text, so renderers must escape them.
 */
export interface Description {
  /** For example `Opcode CN_LOGIN (0xd)`. */
  readonly title: string;
  /** Sentences, the most important first. */
  readonly sentences: readonly string[];
  /** Name and value, each short enough for a line. */
  readonly facts: readonly (readonly [name: string, value: string])[];
  /** A documentation page. */
  readonly link: string | undefined;
  /** Where the facts come from, if there is more to say than the documentation page. */
  readonly citations?: readonly Citation[] | undefined;
}

/** A link to a page. Trusted: all of it is from the reference tables. */
export interface Citation {
  readonly title: string;
  readonly url: string;
  /** The title, whether AWS documents the fact, and how it is known. */
  readonly tooltip: string;
}

/** The text and links of a reference row. How the fact is known stays out of the sentences. */
export function factSentences(fact: Fact): Pick<Description, 'sentences' | 'link' | 'citations'> {
  const { meaning, note, link, source, confidence, provenance } = fact;
  const sentences = [l10n.t(meaning), ...(note === undefined ? [] : [l10n.t(note)])];
  if (confidence === 'documented' && provenance === undefined && link !== undefined) {
    return { sentences, link };
  }
  const { title, url } = factSources[source];
  const isDocumentation = link?.startsWith('https://docs.aws.amazon.com/') === true;
  const tooltip = [
    `${title}.`,
    ...confidenceCaveats(confidence),
    ...(provenance ? [l10n.t(provenance)] : []),
  ];
  return {
    sentences,
    link: isDocumentation ? link : undefined,
    citations: [{ title, url: isDocumentation ? url : (link ?? url), tooltip: tooltip.join(' ') }],
  };
}

export function confidenceCaveats(confidence: Confidence): readonly string[] {
  if (confidence === 'documented' || confidence === 'standard') return [];
  return confidence === 'inferred'
    ? [l10n.t('Inferred from the name; not documented by AWS.')]
    : [l10n.t('Not documented by AWS.')];
}

/** The usual cause and remedy, if the reference row has them. A guess or a list is not called the usual cause. */
export function adviceFacts({
  usualCause,
  whatToDo,
  guessesAt,
}: {
  readonly usualCause?: string;
  readonly whatToDo?: string;
  readonly guessesAt?: string;
}): Description['facts'] {
  const isSure = guessesAt === undefined && usualCause?.startsWith('(1) ') !== true;
  const label = isSure ? l10n.t('Usual cause') : l10n.t('Possible causes');
  return [
    ...(usualCause === undefined ? [] : [[label, l10n.t(usualCause)] as const]),
    ...(whatToDo === undefined ? [] : [[l10n.t('What to do'), l10n.t(whatToDo)] as const]),
  ];
}
