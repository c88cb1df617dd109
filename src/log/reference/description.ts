import * as l10n from '@vscode/l10n';
import { isoMicroseconds } from '../time/moments';
import type { Confidence, Fact } from './fact';
import { sources } from './sources';
import type { AuditLog } from '../table/auditLog';

/**
 * An explanation of something in a log. All members are plain text and may contain log text, so
 * renderers must escape them.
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
  /** A supporting event in the same document. */
  readonly event?: LinkedEvent;
}

/** What is said about a value: first what it means in its event. */
export type ValueWords = Pick<Description, 'sentences'> & Partial<Omit<Description, 'title'>>;

/** What stands behind a Source link. Trusted: all of it is from the reference tables. */
export interface Citation {
  readonly title: string;
  readonly url: string;
  /** The title, whether AWS documents the fact, and how it is known. */
  readonly tooltip: string;
}

export interface LinkedEvent {
  /** Link label: `Login`. */
  readonly name: string;
  /** Formatted time and line. */
  readonly place: string;
  /** Zero-based. */
  readonly line: number;
}

/**
 * The text and links of a reference row. How the fact is known stays out of the sentences.
 * @param instead takes the place of its meaning
 */
export function factSentences(
  fact: Fact,
  instead?: string,
): Pick<Description, 'sentences' | 'link' | 'citations'> {
  const { meaning, note, link, source, confidence, provenance } = fact;
  const sentences = [instead ?? l10n.t(meaning), ...(note === undefined ? [] : [l10n.t(note)])];
  if (confidence === 'documented' && provenance === undefined && link !== undefined) {
    return { sentences, link };
  }
  const { title, url } = sources[source];
  const isDocumentation = link?.startsWith('https://docs.aws.amazon.com/') === true;
  const tooltip = [
    `${title}.`,
    ...doubtOf(confidence),
    ...(provenance ? [l10n.t(provenance)] : []),
  ];
  return {
    sentences,
    link: isDocumentation ? link : undefined,
    citations: [{ title, url: isDocumentation ? url : (link ?? url), tooltip: tooltip.join(' ') }],
  };
}

function doubtOf(confidence: Confidence): readonly string[] {
  if (confidence === 'documented' || confidence === 'standard') return [];
  return confidence === 'inferred'
    ? [l10n.t('AWS does not document the meaning; it is inferred from the name.')]
    : [l10n.t('Not documented by AWS.')];
}

/** The citations of several descriptions that are shown as one, each page once. */
export function allCitations(
  ...parts: readonly Pick<Description, 'citations'>[]
): readonly Citation[] {
  const byUrl = new Map<string, Citation>();
  for (const citation of parts.flatMap(({ citations = [] }) => citations)) {
    const before = byUrl.get(citation.url);
    const more = citation.tooltip.slice(citation.title.length);
    byUrl.set(citation.url, before ? { ...before, tooltip: before.tooltip + more } : citation);
  }
  return [...byUrl.values()];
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

/** An event's time and line: `2018-01-16T01:48:49.824999Z, line 12`. */
export function formatEventPlace({ table }: AuditLog, row: number): string {
  const usecs = table.time(row);
  const time = isoMicroseconds(usecs);
  const line = l10n.t('line {0}', table.line(row) + 1);
  return time === undefined ? line : `${time}, ${line}`;
}
