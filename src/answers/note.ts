import * as l10n from '@vscode/l10n';
import { printable } from '../log/text/printable';

/**
 * - `unread`: some input could not be read or understood, so an answer may be wrong
 * - `eventless`: a file that should be a log has no events
 * - `stray`: there is text between events
 * - `irregular`: events differ from what an HSM prints, but were understood
 * - `mixed`: HSMs cannot be told apart
 * - `skipped`: files or records that are not logs were left out
 * - `repeated`: files or events that occur twice count once
 * - `listing`: what a list of keys or users adds or lacks; the logs are not affected
 */
export type NoteCode =
  | 'unread'
  | 'eventless'
  | 'stray'
  | 'irregular'
  | 'mixed'
  | 'skipped'
  | 'repeated'
  | 'listing';

/** Something to know about the input of an answer. Every front end shows all notes. */
export interface Note {
  readonly code: NoteCode;
  /** The file, folder or log group as it was given; undefined for the input as a whole. */
  readonly file: string | undefined;
  /** Follows the file's name and a colon. It may quote the log. */
  readonly sentence: string;
}

/** A file name for messages. */
export function shownName(file: string): string {
  if (file === '') return '""';
  return file === '-' ? l10n.t('standard input') : printable(file);
}

/** A note as one line of plain text. */
export function noteText({ file, sentence }: Omit<Note, 'code'>): string {
  const text = printable(sentence, 2048);
  return file === undefined ? text : `${shownName(file)}: ${text}`;
}
