import type { LogPart } from '../../log/table/logPart';
import type { UnwrapOptions } from '../../log/containers/unwrapper';
import { unwrapperOf, wrappingContainer } from '../../log/containers/containers';
import { readingNotes } from '../../log/containers/notes/readingNotes';
import { ReadResult } from '../../log/containers/notes/readResult';
import { unwrappedPart } from '../../log/containers/unwrappedPart';
import { type FileNames, HsmGuesses } from './hsmGuesses';

export interface UnwrappedText extends Pick<LogPart, 'log' | 'placeOf'> {
  /** Sentences about content other than events. */
  readonly notes: readonly string[];
  readonly pages: LogPart['rest']['pages'];
  /** UTF-16 offset of a row's event in the container's text, if it has one. */
  readonly rawOffset: (row: number) => number | undefined;
}

/** Unwraps a document in a container such as JSON or CSV; undefined for any other text. */
export function unwrappedText(
  text: string,
  options: Pick<UnwrapOptions, 'gunzip' | 'yaml'> = {},
  names: FileNames = {},
): UnwrappedText | undefined {
  const container = wrappingContainer(text);
  if (container === undefined) return undefined;
  const reading = new ReadResult();
  const unwrapper = unwrapperOf(container, reading, options);
  unwrapper.push(new TextEncoder().encode(text));
  unwrapper.end();
  const part = unwrappedPart(reading.take());
  const guesses = new HsmGuesses();
  guesses.add(names, part);
  guesses.test();
  const { log, placeOf, rest } = guesses.correct(names, part);
  const rawOffset = (row: number): number | undefined => {
    const { offset } = placeOf(row);
    if (offset === undefined) return undefined;
    // The code units that fit into the bytes before the event.
    return new TextEncoder().encodeInto(text, new Uint8Array(offset)).read;
  };
  return { log, placeOf, rawOffset, notes: readingNotes(reading), pages: rest.pages };
}
