import { getOrAdd } from '../maps';
import { lastAtOrBefore, lastNotAbove } from '../ordering/binarySearch';
import { AuditLog } from '../table/auditLog';
import { EventTable } from '../table/eventTable';
import type { LogSeries } from '../table/indexLog';
import { JoinedTexts } from '../table/joinedLog';
import type { EventPlace, LogPart } from '../table/logPart';
import type { Unwrapped } from './notes/readResult';
import { utf8Length } from './records/byteText';
import { placeIn, type EventRecord } from './records/eventRun';

/** A value that applies from text `firsts[n]` on. */
class NameRuns {
  readonly firsts: number[] = [];
  readonly names: (string | undefined)[] = [];

  add(first: number, name: string | undefined): void {
    if (name === this.names.at(-1) && first > 0) return;
    this.firsts.push(first);
    this.names.push(name);
  }

  at(text: number): string | undefined {
    return this.names[lastAtOrBefore(this.firsts, text)];
  }
}

/** Indexes events that were taken out of a container, as one text with blank lines between them. */
export function unwrappedPart({ events, ...others }: Unwrapped, series?: LogSeries): LogPart {
  const texts = new JoinedTexts(
    events.map((one) => ('message' in one ? one.message : one)),
    series,
  );
  const places = new Float64Array(3 * texts.count);
  const streams = new NameRuns();
  const clusters = new NameRuns();
  const name = (first: number, { stream, cluster }: Pick<EventRecord, 'stream' | 'cluster'>) => {
    streams.add(first, stream);
    if (cluster !== clusters.names.at(-1) || first === 0) clusters.add(first, detached(cluster));
  };
  let size = others.bytes;
  let index = 0;
  for (const one of events) {
    if ('message' in one) {
      const { source } = one;
      if (source) places.set([source.offset, source.length, source.line], 3 * index);
      size += source?.length ?? utf8Length(one.message);
      name(index++, one);
    } else {
      places.set(one.places, 3 * index);
      size += one.bytes;
      one.origins.forEach((origin, at) => name(index + (one.firsts[at] ?? 0), origin));
      index += one.starts.length;
    }
  }
  const log = new AuditLog(texts.log.content, tableWithStreams(texts, streams));
  const placeOf = placesOf(texts, places, clusters, events[0]?.record ?? 0);
  const rowAfter = (offset: number): number =>
    lastNotAbove(log.length, (row) => placeOf(row).offset ?? -1, offset) + 1;
  const strayTexts = others.foreign.map(({ place, text, ...origin }) => ({
    ...origin,
    before: place === undefined ? log.length : rowAfter(place.offset),
    line: place?.line,
    text: text.trim(),
  }));
  const { bytes, places: strayPlaces, skipped, ofOtherGroups = 0, pages } = others;
  const rest = { bytes, places: strayPlaces, texts: strayTexts, skipped, ofOtherGroups, pages };
  const named = [...new Set(clusters.names)].filter((cluster) => cluster !== undefined);
  return { log, bytes: texts.bytes, placeOf, isInPlace: false, clusters: named, size, rest };
}

/** A function of its own, so that the result holds on to nothing else of the records. */
function placesOf(
  texts: JoinedTexts,
  places: Float64Array,
  clusters: NameRuns,
  firstRecord: number,
): (row: number) => EventPlace {
  return (row) => {
    const text = texts.textOf(row);
    const { offset, length, line } = placeIn(places, text) ?? {};
    return { offset, length, line, record: firstRecord + text, cluster: clusters.at(text) };
  };
}

/**
 * Enters each record's stream into the index, as if a prefix had named it, so that sessions and
 * sequence numbers of different HSMs stay apart.
 */
function tableWithStreams(texts: JoinedTexts, streams: NameRuns): EventTable {
  if (streams.names.every((stream) => stream === undefined)) return texts.log.table;
  const table = new EventTable();
  for (const { piece, rows } of texts.log.table.parts()) {
    const { vocabulary } = piece;
    const starts = new Uint32Array(piece.reboots);
    /** By stream, then by the number of the start without it. */
    const known = new Map<string, number[]>();
    for (let at = 0; at < rows; at++) {
      const stream = streams.at(streams.names.length > 1 ? texts.textOf(table.length + at) : 0);
      if (stream === undefined) continue;
      const numbers = getOrAdd(known, stream, () => []);
      const start = starts[at] ?? 0;
      starts[at] = numbers[start] ??= vocabulary.numberOfStart({
        stream: detached(stream),
        counter: vocabulary.start(start)?.counter,
      });
    }
    const named = vocabulary.hasWideNumbers ? piece.widened() : piece;
    named.reboots.set(starts);
    table.add(named, rows);
  }
  return table;
}

/** The name in a record is a sliced string, which keeps its whole parent in memory. */
function detached(name: string | undefined): string | undefined {
  return structuredClone(name);
}
