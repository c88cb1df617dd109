import * as l10n from '@vscode/l10n';
import { skippedSentence } from '../audit/containers/account/readingNotes';
import { doubtfulEvents, doubtSentence, type EventDoubt } from '../audit/event/eventDoubt';
import { isInUtf16, isOtherEncoding, otherEncodingSentence } from '../audit/text/otherEncoding';
import { countLineEnds } from '../audit/text/linePlaces';
import { printable } from '../audit/text/printable';
import { withoutSecrets } from '../audit/text/secrets';
import { exitCodes } from './exitCodes';
import type { FileBatch } from './input/eventBatch';
import { DamagedFile } from './input/openedBatches';
import type { Io } from './io';
import { OutOfMemory } from './memory';
import { ChangedFile } from '../sources/files/fileBytes';
import { unreadable } from '../sources/files/unreadable';

/** The beginning of an event as text, or of a record with one. */
const ofOtherForm = /Time\s*:\s*\d\d\/\d\d\/\d\d|^\s*\{.*"(?:opcode|message|@message)"\s*:/;

/** Such a record right below an event, which has taken it for a line of its own. */
const recordBelow = /\n.*usecs:\d{16}\\[nr]|\n\{.*"(?:opcode|message|@message)"\s*:/;

/** A file as a person knows it. */
export function shownName(file: string): string {
  if (file === '') return '""';
  return file === '-' ? l10n.t('standard input') : printable(file);
}

/** What is known of a file while it is read. */
interface FileState {
  events: number;
  /** Places with text of no event, and how many of them the batches name. */
  places: number;
  named: number;
  skipped: number;
  firstLine: number | undefined;
  firstText: string;
  failed: boolean;
  /** How many events are not as an HSM prints them, and the line of the first. */
  readonly doubts: Map<EventDoubt, { count: number; readonly line: number | undefined }>;
  /** Why not all of it could be read, a sentence or two each. */
  readonly unread: string[];
}

/** What became of a file, for a report. */
export interface FileAccount {
  readonly file: string;
  readonly events: number;
  /** Places with text of no event, and where the first one is: a line, from 1, as far as it has one. */
  readonly places: number;
  readonly firstLine: number | undefined;
  /** Its beginning. Hostile text. */
  readonly firstText: string;
  /** Records that hold no events by their own word. */
  readonly skipped: number;
  /** Why not all of it could be read, in sentences; none where all was. */
  readonly unread: readonly string[];
}

/** Gathers what is wrong with files, says it, and knows the exit code that comes of it. */
export class Complaints {
  private readonly files = new Map<string, FileState>();
  /** The folder that led to a file, where no file was named. */
  private readonly folders = new Map<string, string>();
  private highest: number = exitCodes.done;

  constructor(private readonly io: Io) {}

  /** A file that is to be read. */
  begin(file: string): void {
    this.state(file);
  }

  /** Events of a file were read. */
  read(file: string, given: FileBatch): void {
    const { whole: batch = given } = given;
    const state = this.state(file);
    state.events += batch.length;
    const [first] = batch.betweens;
    if (first !== undefined && state.named === 0) {
      state.firstLine = first.line;
      state.firstText = first.text;
    }
    state.places += batch.placesBetween;
    state.named += batch.betweens.length;
    state.skipped += batch.skipped;
    const other = batch.betweens.find(({ text }) => isOtherEncoding(text));
    if (other !== undefined) this.otherEncoding(file, other.line);
    const events = batch.betweens.find(({ text }) => ofOtherForm.test(text));
    if (events !== undefined) this.otherForm(file, events.line);
    const isBeginning = state.events === batch.length;
    for (const { row, doubt: own } of doubtfulEvents(batch.log.table)) {
      // `tail` leaves the end of an event before the others.
      const isCut = isBeginning && row === 0 && Number.isNaN(batch.time(row));
      const doubt = own === 'no-command' && isCut && state.events > 1 ? 'cut-beginning' : own;
      const known = state.doubts.get(doubt);
      const { line } = batch.origin(row).source ?? {};
      if (known !== undefined) known.count++;
      else state.doubts.set(doubt, { count: 1, line });
      if (own !== 'other-text') continue;
      const text = batch.eventText(row);
      const below = text.search(recordBelow);
      if (below >= 0) this.otherForm(file, line && line + countLineEnds(text, 0, below + 1));
      // The reader of a file says it of UTF-16 in other text.
      if (isInUtf16(text)) this.otherEncoding(file, line);
    }
  }

  /** Events stand there in another form than that of the file's beginning. */
  private otherForm(file: string, line: number | undefined): void {
    if (this.state(file).failed) return;
    const sentence =
      line === undefined
        ? l10n.t(
            'events in it are in another form than its beginning, and are not read. Save each form as a file of its own.',
          )
        : l10n.t(
            'from line {0} on there are events in another form than before, which are not read. Save each form as a file of its own.',
            line,
          );
    this.failed(file, new DamagedFile([sentence]));
  }

  /** What follows was written in another encoding. */
  private otherEncoding(file: string, line: number | undefined): void {
    this.failed(file, new DamagedFile([otherEncodingSentence(line)]));
  }

  /**
   * A file could not be read, or not to its end.
   *
   * @throws OutOfMemory, which is no fault of the file
   */
  failed(file: string, error: unknown): void {
    if (error instanceof OutOfMemory) throw error;
    const state = this.state(file);
    state.failed = true;
    this.raise(exitCodes.failed);
    const reasons = error instanceof DamagedFile ? error.notes : [readUpTo(state, error, file)];
    for (const reason of reasons) {
      state.unread.push(reason);
      this.say(file, reason);
    }
  }

  /**
   * Text of a file is gone that was still to be read behind its index.
   *
   * @throws any other error
   */
  changed(error: unknown): void {
    if (!(error instanceof ChangedFile)) throw error;
    this.failed(error.path, new DamagedFile([error.message]));
  }

  /**
   * Says which events are not as an HSM prints them. One that was not understood counts as not read.
   *
   * @param shown what the output shows itself
   */
  tellDoubts(shown: readonly EventDoubt[] = []): void {
    for (const [file, { doubts, events }] of this.files) {
      for (const [doubt, { count, line }] of doubts) {
        // Newer firmware and collectors have labels of their own.
        if (shown.includes(doubt) || (doubt === 'other-label' && count * 4 > events)) continue;
        if (doubt === 'no-command') this.raise(exitCodes.failed);
        this.say(file, doubtSentence(doubt, count, line));
      }
    }
  }

  /** How many events were read. */
  get events(): number {
    let sum = 0;
    for (const { events } of this.files.values()) sum += events;
    return sum;
  }

  /** What became of each file so far. */
  get accounts(): readonly FileAccount[] {
    return Array.from(this.files, ([file, state]) => ({ file, ...state }));
  }

  /** A file that nobody named but its folder. */
  foundIn(folder: string, file: string): void {
    this.folders.set(file, folder);
  }

  /** A file that was named before. */
  again(file: string): void {
    this.say(file, l10n.t('this file is named twice; it is read once.'));
  }

  /** Files of a folder that are not read: each may hold a log all the same. */
  leftOut(folder: string, files: readonly string[]): void {
    const [first = ''] = files;
    this.say(
      folder,
      files.length === 1
        ? l10n.t('{0} in it is left out: it is hidden, or the test of an export.', shownName(first))
        : l10n.t(
            '{0} files in it are left out: they are hidden, or the test of an export. The first is {1}.',
            files.length,
            shownName(first),
          ),
    );
  }

  say(file: string, sentence: string): void {
    this.io.complain(`cloudhsm-logs: ${shownName(file)}: ${printable(sentence, 2048)}\n`);
  }

  raise(code: number): void {
    this.highest = Math.max(this.highest, code);
  }

  /**
   * Says which files have no event, and which hold text besides.
   *
   * @param saysBetween whether the output shows text of no event itself
   * @returns the exit code
   */
  end(saysBetween: boolean): number {
    const eventless = new Map<string, string[]>();
    for (const [file, state] of this.files) {
      const skipped = skippedSentence(state.skipped);
      if (skipped !== undefined) this.say(file, skipped);
      if (state.events > 0) {
        if (!saysBetween && state.places > 0) this.say(file, betweenSentence(state));
        if (saysBetween && state.places > state.named) this.say(file, unnamedSentence(state));
      } else if (!state.failed) {
        this.raise(exitCodes.found);
        const name = this.folders.get(file) ?? file;
        const others = eventless.get(name);
        if (others === undefined) eventless.set(name, [file]);
        else others.push(file);
      }
    }
    for (const [name, files] of eventless) this.sayEventless(name, files);
    return this.highest;
  }

  /** A folder may hold very many files that are no logs: they are said together. */
  private sayEventless(name: string, files: readonly string[]): void {
    const [first = ''] = files;
    if (files.length === 1) {
      this.say(
        first,
        l10n.t('there is no audit event in it. Check that it is a CloudHSM audit log.'),
      );
      return;
    }
    this.say(
      name,
      l10n.t(
        'there is no audit event in {0} of its files. The first is {1}. Check that none of them is a CloudHSM audit log; “summary” names them all.',
        files.length,
        shownName(first),
      ),
    );
  }

  private state(file: string): FileState {
    let state = this.files.get(file);
    if (state === undefined) {
      state = {
        events: 0,
        places: 0,
        named: 0,
        skipped: 0,
        firstLine: undefined,
        firstText: '',
        failed: false,
        doubts: new Map(),
        unread: [],
      };
      this.files.set(file, state);
    }
    return state;
  }
}

function readUpTo({ events }: FileState, error: unknown, file: string): string {
  const reason = unreadable(error, file);
  return events === 0
    ? reason
    : l10n.t('it could be read only up to its event {0}: {1}', events, reason);
}

export function betweenSentence({
  places,
  firstLine,
  firstText,
}: Omit<FileAccount, 'file'>): string {
  const shown = printable(withoutSecrets(firstText), 60);
  if (places === 1) {
    return firstLine === undefined
      ? l10n.t('text in it is no audit event and is left out: “{0}”.', shown)
      : l10n.t('text on line {0} is no audit event and is left out: “{1}”.', firstLine, shown);
  }
  return firstLine === undefined
    ? l10n.t('text in {0} places is no audit event and is left out, first “{1}”.', places, shown)
    : l10n.t(
        'text in {0} places is no audit event and is left out, first on line {1}: “{2}”.',
        places,
        firstLine,
        shown,
      );
}

function unnamedSentence({ places, named }: FileState): string {
  return l10n.t(
    'text in {0} places is no audit event; only the first {1} are shown. “summary” counts all of it.',
    places,
    named,
  );
}
