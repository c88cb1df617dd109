import type { LogPart } from '../../log/table/logPart';
import type { UnwrapOptions } from '../../log/containers/unwrapper';
import {
  createUnwrapper,
  detectContainer,
  detectWrappingContainer,
  fallbackContainer,
  headLength,
} from '../../log/containers/containers';
import { findToolColours } from '../../log/containers/lines/colouredText';
import { readingNotes } from '../../log/containers/notes/readingNotes';
import { ReadResult } from '../../log/containers/notes/readResult';
import { indexUnwrapped } from '../../log/containers/unwrappedPart';
import { gunzipRecord } from '../../sources/files/gunzip';
import { withoutToolColours } from '../../sources/files/lateColours';
import { createFileMeter } from '../../sources/files/unpackBudget';
import { type FileNames, HsmGuesses } from './hsmGuesses';

export interface UnwrappedText extends Pick<LogPart, 'log' | 'locationOf'> {
  /** Sentences about content other than events. */
  readonly notes: readonly string[];
  readonly pages: LogPart['rest']['pages'];
  /** UTF-16 offset of a row's event in the container's text, if it has one. */
  readonly rawOffset: (row: number) => number | undefined;
}

/** Unwraps a document in a container such as JSON or CSV; undefined for any other text. */
export function unwrapDocument(
  text: string,
  options: Pick<UnwrapOptions, 'yaml'> = {},
  names: FileNames = {},
): UnwrappedText | undefined {
  const wrapping = detectWrappingContainer(text);
  if (wrapping === undefined && findToolColours(text) === undefined) return undefined;
  const head = text.slice(0, headLength);
  const container = wrapping ?? detectContainer(head) ?? fallbackContainer(head);
  const reading = new ReadResult();
  const meter = createFileMeter(text.length);
  const gunzip = (record: Uint8Array) => gunzipRecord(record, meter);
  const unwrapper = createUnwrapper(container, reading, { ...options, gunzip });
  const bytes = new TextEncoder().encode(text);
  unwrapper.push(wrapping === undefined ? withoutToolColours(bytes) : bytes);
  unwrapper.end();
  const part = indexUnwrapped(reading.take());
  const guesses = new HsmGuesses();
  guesses.add(names, part);
  guesses.test();
  const { log, locationOf, rest } = guesses.correct(names, part);
  const rawOffset = (row: number): number | undefined => {
    const { offset } = locationOf(row);
    if (offset === undefined) return undefined;
    // The code units that fit into the bytes before the event.
    return new TextEncoder().encodeInto(text, new Uint8Array(offset)).read;
  };
  return { log, locationOf, rawOffset, notes: readingNotes(reading), pages: rest.pages };
}
