import { AuditLog } from '../table/auditLog';
import { EventTable } from '../table/eventTable';
import type { UnwrapOptions } from './container';
import { unwrapperOf, wrappingContainer } from './containers';
import { IndexedRecords } from './indexedRecords';
import { readingNotes } from './notes/readingNotes';
import { ReadResult } from './notes/readResult';
import type { ReadEvents } from './records/eventRun';

/** Where a row's event came from in its container. */
export interface EventPlace {
  /** In UTF-8 bytes, if known. */
  readonly offset?: number | undefined;
  /** From 1, if known. */
  readonly line?: number | undefined;
  /** The number of its record, from 0. */
  readonly record?: number | undefined;
  /** The cluster named by the record. */
  readonly cluster?: string | undefined;
}

/** A container's events as a log for the views, with a mapping back to the container. */
export interface ContainerLog {
  readonly log: AuditLog;
  readonly placeOf: (row: number) => EventPlace;
}

export function containerLog(events: ReadEvents): ContainerLog {
  const records = new IndexedRecords(events);
  const { content } = records.texts.log;
  return {
    log: new AuditLog(content, tableWithStreams(records)),
    placeOf: (row) => {
      const { record, source } = records.placeOf(row);
      const cluster = records.namesOf(row)?.cluster;
      return { record, cluster, offset: source?.offset, line: source?.line };
    },
  };
}

export interface UnwrappedText extends ContainerLog {
  /** Sentences about content other than events. */
  readonly notes: readonly string[];
  /** UTF-16 offset of a row's event in the container's text, if it has one. */
  readonly rawOffset: (row: number) => number | undefined;
}

/** Unwraps a document in a container such as JSON or CSV; undefined for any other text. */
export function unwrappedText(
  text: string,
  options: Pick<UnwrapOptions, 'gunzip'> = {},
): UnwrappedText | undefined {
  const container = wrappingContainer(text);
  if (container === undefined) return undefined;
  const reading = new ReadResult();
  const unwrapper = unwrapperOf(container, reading, options);
  unwrapper.push(new TextEncoder().encode(text));
  unwrapper.end();
  const { log, placeOf } = containerLog(reading.take());
  const rawOffset = (row: number): number | undefined => {
    const { offset } = placeOf(row);
    if (offset === undefined) return undefined;
    // The code units that fit into the bytes before the event.
    return new TextEncoder().encodeInto(text, new Uint8Array(offset)).read;
  };
  return { log, placeOf, rawOffset, notes: readingNotes(reading) };
}

/**
 * Enters each record's stream into the index, as if a prefix had named it, so that sessions and
 * sequence numbers of different HSMs stay apart. Consumes the table of `records`.
 */
function tableWithStreams(records: IndexedRecords): EventTable {
  const table = new EventTable();
  for (const { piece, rows } of records.texts.log.table.parts()) {
    const { vocabulary } = piece;
    const starts = Uint32Array.from(piece.reboots, (number, at) => {
      const stream = records.namesOf(table.length + at)?.stream;
      if (stream === undefined) return number;
      return vocabulary.numberOfStart({ stream, counter: vocabulary.start(number)?.counter });
    });
    const named = vocabulary.hasWideNumbers ? piece.widened() : piece;
    named.reboots.set(starts);
    table.add(named, rows);
  }
  return table;
}
