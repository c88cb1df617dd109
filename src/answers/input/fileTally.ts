import * as l10n from '@vscode/l10n';
import type { Fault } from '../../cluster/findings/activity/faults';
import { findIrregularEvents, type Irregularity } from '../../log/table/irregularity';
import { appendCompactly, getOrAdd } from '../../log/collections/maps';
import { describeDamage } from '../../log/containers/notes/describeDamage';
import { pythonMessage } from '../../log/containers/refusedFiles';
import { isInUtf16, isOtherEncoding, otherEncodingMessage } from '../../log/text/otherEncoding';
import { isInUserName } from '../../log/syntax/freeText';
import { countLineEnds } from '../../log/syntax/textPositions';
import { printable } from '../../log/text/printable';
import { maskSecrets } from '../../log/text/secrets';
import { hasClientText } from './eventlessFiles';
import type { EventBatch } from './eventBatch';
import { findStrayFaults } from './strayFaults';
import { type SequenceSpan, findSequenceSpans } from './sequenceSpans';

/** The start of a raw event, and of a JSON record that may hold one. */
const eventStart = /Time\s*:\s*\d\d\/\d\d\/\d\d/;
const recordStart = /^\s*\{.*"(?:opcode|message|@message)"\s*:/;

/** A JSON record directly below an event, which was parsed as one of the event's lines. */
const recordBelow = /\n.*usecs:\d{16}\\[nr]|\n\{.*"(?:opcode|message|@message)"\s*:/g;

/** The result of reading a file, for reports. */
export type FileResult = Readonly<
  Omit<
    FileTally,
    | 'hasClientText'
    | 'isPage'
    | 'spans'
    | 'strays'
    | 'quotedPlaces'
    | 'irregularities'
    | 'addEvents'
  >
>;

/** A reason why events of a batch are not read. */
type UnreadEvents = readonly [code: 'damaged' | 'other-form', sentence: string];

/** Counts what one file or log group holds: its events, and all that is not a regular event. */
export class FileTally {
  events = 0;
  bytes = 0;
  /** Bytes outside events, including whitespace. */
  bytesBetween = 0;
  /** Whether it has client lines that were not read as such. */
  hasClientText = false;
  /** Whether it is the answer of an API, which may rightly be empty. */
  isPage = false;
  spans: SequenceSpan[] = [];
  /** Its stray text that could be events. */
  readonly strays: Fault[] = [];
  /** The number of places with stray text, and how many of them the batches quote. */
  places = 0;
  quotedPlaces = 0;
  /** The first stray text: its line, from 1, if known, and its start. Untrusted. */
  firstLine: number | undefined;
  firstText = '';
  /** Records that hold no audit events, and how many of them are from other log groups. */
  skipped = 0;
  ofOtherGroups = 0;
  /** Irregular events by kind: their count and the line of the first. */
  irregularities:
    | Map<Irregularity, { count: number; readonly line: number | undefined }>
    | undefined;
  /** Why parts of the file could not be read; empty if all of it was. */
  readonly unread: string[] = [];

  constructor(readonly file: string) {}

  /** Counts a batch that `events` and `bytes` already include, and yields what to report. */
  *addEvents(batch: EventBatch, needsSpans: boolean): Iterable<UnreadEvents> {
    const { pages, skipped, ofOtherGroups = 0 } = batch.rest;
    if (this.events === 0) this.hasClientText ||= hasClientText(batch);
    this.isPage ||= pages !== undefined;
    this.skipped += skipped;
    this.ofOtherGroups += ofOtherGroups;
    if (needsSpans)
      for (const span of findSequenceSpans(batch)) this.spans = appendCompactly(this.spans, span);
    yield* this.addStrayText(batch);
    yield* this.addIrregularEvents(batch);
  }

  private *addStrayText(batch: EventBatch): Iterable<UnreadEvents> {
    const { texts, places, bytes } = batch.rest;
    const isOfGroup = batch.context.file === undefined;
    this.strays.push(...findStrayFaults(batch, isOfGroup));
    const [first] = texts;
    if (first !== undefined && this.quotedPlaces === 0) {
      this.firstLine = first.line;
      this.firstText = first.text;
    }
    this.bytesBetween += bytes;
    this.places += places;
    this.quotedPlaces += texts.length;
    // A file may change its encoding partway through.
    const other = texts.find(({ text }) => isOtherEncoding(text));
    if (other !== undefined) yield ['damaged', otherEncodingMessage(other.line)];
    const starts = isOfGroup || this.events > 0 ? [eventStart, recordStart] : [eventStart];
    const events = texts.find(({ text }) => starts.some((start) => start.test(text)));
    if (events === undefined) return;
    if (isOfGroup)
      yield ['other-form', l10n.t('some of its events are in an unknown form, and are not read.')];
    else if (this.unread.length === 0) {
      const sentence =
        this.events === 0 && pythonMessage.test(events.text)
          ? describeDamage({ location: undefined, damage: 'pythonCells' })
          : otherFormMessage(events.line);
      yield ['damaged', sentence];
    }
  }

  private *addIrregularEvents(batch: EventBatch): Iterable<UnreadEvents> {
    const isBeginning = this.events === batch.length;
    for (const { row, doubt } of findIrregularEvents(batch.log.table)) {
      // Output of `tail` starts in the middle of an event.
      const isCut = isBeginning && row === 0 && Number.isNaN(batch.timeUsecs(row));
      const kind = doubt === 'no-command' && isCut && this.events > 1 ? 'cut-beginning' : doubt;
      const { line } = batch.origin(row).source ?? {};
      this.irregularities ??= new Map();
      getOrAdd(this.irregularities, kind, () => ({ count: 0, line })).count++;
      if (doubt !== 'other-text') continue;
      const text = batch.eventText(row);
      const below = [...text.matchAll(recordBelow)].find(
        ({ index }) => !isInUserName(text, index),
      )?.index;
      if (below !== undefined && this.unread.length === 0)
        yield ['damaged', otherFormMessage(line && line + countLineEnds(text, 0, below + 1))];
      // UTF-16 embedded in other text is reported by the file reader.
      if (isInUtf16(text)) yield ['damaged', otherEncodingMessage(line)];
    }
  }
}

function otherFormMessage(line: number | undefined): string {
  return line === undefined
    ? l10n.t(
        'events in it are in another form than its beginning, and are not read. Save each form as a file of its own.',
      )
    : l10n.t(
        'from line {0} on there are events in another form than before, which are not read. If that line is damaged, get the log again. Otherwise save each form as a file of its own.',
        line,
      );
}

export function strayTextMessage({
  places,
  firstLine,
  firstText,
}: Omit<FileResult, 'file'>): string {
  const shown = printable(maskSecrets(firstText), 60);
  if (places === 1) {
    return firstLine === undefined
      ? l10n.t('text in it is not an audit event and is left out: “{0}”.', shown)
      : l10n.t('text on line {0} is not an audit event and is left out: “{1}”.', firstLine, shown);
  }
  const leftOut = l10n.t('text in {0} places is not an audit event and is left out', places);
  return firstLine === undefined
    ? l10n.t('{0}, first “{1}”.', leftOut, shown)
    : l10n.t('{0}, first on line {1}: “{2}”.', leftOut, firstLine, shown);
}

export function unlistedTextMessage({ places, quotedPlaces }: FileTally): string {
  return l10n.t(
    'text in {0} places is not an audit event; only the first {1} are shown. “summary” counts all of it.',
    places,
    quotedPlaces,
  );
}
