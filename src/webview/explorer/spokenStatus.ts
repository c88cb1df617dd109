import {
  type EventDetails,
  type Overview,
  type PageNote,
  toPlainText,
  toQualifiedText,
} from '../../answers/explorerModel/viewModel';
import type { ExplorerStrings } from './messages';

/** What a view tells a screen reader about its content. */
export interface ViewStatus {
  /** The parts of its answer to the search, such as the count. Each keeps its place, and may be empty. */
  readonly answers: readonly string[];
  readonly notes: readonly PageNote[];
}

/** Joins texts so that a screen reader pauses between them. Leaves out empty ones. */
export function joinWithPauses(texts: readonly string[]): string {
  return texts
    .map((text) => text.trim())
    .filter((text) => text !== '')
    .map((text) => (/[.:!?…]$/.test(text) ? text : `${text}.`))
    .join(' ');
}

/** The text beside an event's raw text, which a screen reader in focus mode cannot reach. */
export function formatMeaning(
  { title, paragraphs, facts }: Pick<EventDetails, 'title' | 'paragraphs' | 'facts'>,
  inferredMark: string,
): string {
  // While events are replayed, an inferred name stands alone, without the words that explain it.
  const listed = facts.map(({ label, value }) => {
    const text = value.length === 1 ? toQualifiedText(value, inferredMark) : toPlainText(value);
    return `${label}: ${text}`;
  });
  return joinWithPauses([title, ...paragraphs.map(toPlainText), ...listed]);
}

/** The status of the Events view. A banner without a card sums up the searched key or user. */
export function describeEvents(
  { coverage, diagnosis, empty, findings }: Overview,
  strings: ExplorerStrings,
): ViewStatus {
  const summary = findings.find(({ card }) => card === undefined)?.content ?? [];
  const count = empty === undefined ? coverage.count : '';
  const absence = diagnosis === undefined ? toPlainText(empty?.content ?? []) : '';
  return {
    answers: [
      count,
      absence,
      toPlainText(diagnosis ?? []),
      toQualifiedText(summary, strings.inferredMark),
    ],
    notes: empty === undefined ? coverage.notes : [],
  };
}

/** A note's text without its counts and times. The brief note on gaps keeps its count, which grows only with a new gap. */
function topicOf({ content, isBrief }: PageNote): string {
  const text = toPlainText(content);
  return isBrief ? text : text.replace(/\d[\d,.]*/g, '');
}

/** Whether a text promises another, as "Waiting for CloudTrail…" does. */
function isWait(text: string): boolean {
  return text.endsWith('…');
}

/** Live changes counts and times every few seconds. This chooses what is still worth saying. */
export class SpokenStatus {
  private lastText = '';
  /** The answers that were given since the user last asked, by their place. */
  private readonly answered = new Map<number, string>();
  /** The notes that were said, by topic. */
  private readonly heard = new Map<string, PageNote>();

  /** The user has changed the search or the view. */
  expectAnswer(): void {
    this.answered.clear();
  }

  /** The text to announce: all of a changed status, but in Live only its news. Empty if there is none. */
  take({ answers, notes }: ViewStatus, isLive: boolean): string {
    const lasting = notes.filter(({ isTransient }) => isTransient !== true);
    const whole = joinWithPauses([
      ...answers,
      ...lasting.map(({ content }) => toPlainText(content)),
    ]);
    const hasChanged = whole !== this.lastText;
    this.lastText = whole;
    if (!isLive) this.heard.clear();
    const newAnswers = this.takeAnswers(answers);
    const newNotes = this.takeNotes(lasting, newAnswers.length > 0);
    if (isLive) return joinWithPauses([...newAnswers, ...newNotes]);
    return hasChanged ? whole : '';
  }

  private takeAnswers(answers: readonly string[]): readonly string[] {
    const added = [...answers.entries()].filter(([at, text]) => {
      const given = this.answered.get(at);
      return text !== '' && (given === undefined || isWait(given) !== isWait(text));
    });
    for (const [at, text] of added) this.answered.set(at, text);
    return added.map(([, text]) => text);
  }

  /** @param isAnswer whether they follow an answer, which needs all its caveats again */
  private takeNotes(notes: readonly PageNote[], isAnswer: boolean): readonly string[] {
    const current = new Map(
      notes.filter(({ mayBeCut }) => mayBeCut !== true).map((note) => [topicOf(note), note]),
    );
    // An error, a wait or a gap that returns is news. But the note on gaps also vanishes while events are replayed.
    const hasGapNote = [...current.values()].some(({ isBrief }) => isBrief);
    for (const [topic, { isWarning, isBrief }] of this.heard)
      if (!current.has(topic) && (isAnswer || isWait(topic) || (isBrief ? hasGapNote : isWarning)))
        this.heard.delete(topic);
    const added = [...current].filter(
      ([topic, { isAboutLive }]) => !this.heard.has(topic) || (isAnswer && !isAboutLive),
    );
    for (const [topic, note] of added) this.heard.set(topic, note);
    return added.map(([, { content }]) => toPlainText(content));
  }
}
