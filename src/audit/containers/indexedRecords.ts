import { lastAtOrBefore } from '../ordering/binarySearch';
import type { LogSeries } from '../table/indexLog';
import { JoinedTexts } from '../table/joinedLog';
import type { EventRecord } from './container';
import { utf8Length } from './records/byteText';
import { placeIn, type ReadEvents } from './records/eventRun';

type Names = Pick<EventRecord, 'stream' | 'cluster'>;

/**
 * Interns stream names. The name in a record is a sliced string, which keeps its whole parent in
 * memory.
 */
export class StreamNames {
  private readonly known = new Map<string | undefined, Names>();

  of({ stream, cluster }: Names): Names {
    let names = this.known.get(stream);
    if (names === undefined || names.cluster !== cluster) {
      this.known.set(stream, (names = { stream, cluster }));
    }
    return names;
  }
}

/** Consecutive events of a container as an indexed log, with their origins in columns. */
export class IndexedRecords {
  readonly texts: JoinedTexts;
  /** Their total size in the file. */
  readonly bytes: number = 0;
  readonly isOneStream: boolean;
  readonly isNamed: boolean;
  private readonly firstRecord: number;
  /** As in `EventRun`. */
  private readonly places: Float64Array;
  private readonly names: Names[] = [];
  private readonly firsts: number[] = [];

  constructor(events: ReadEvents, series?: LogSeries, streams = new StreamNames()) {
    const texts = events.map((one) => ('message' in one ? one.message : one));
    this.texts = new JoinedTexts(texts, series);
    this.firstRecord = events[0]?.record ?? 0;
    const places = (this.places = new Float64Array(3 * this.texts.count));
    let last: Names | undefined;
    const addOrigin = (first: number, names: Names): void => {
      if (last && last.stream === names.stream && last.cluster === names.cluster) return;
      this.names.push((last = streams.of(names)));
      this.firsts.push(first);
    };
    let index = 0;
    for (const one of events) {
      if ('message' in one) {
        const { source } = one;
        if (source) places.set([source.offset, source.length, source.line], 3 * index);
        this.bytes += source?.length ?? utf8Length(one.message);
        addOrigin(index++, one);
      } else {
        places.set(one.places, 3 * index);
        this.bytes += one.bytes;
        one.origins.forEach((origin, at) => {
          addOrigin(index + (one.firsts[at] ?? 0), origin);
        });
        index += one.starts.length;
      }
    }
    this.isOneStream = this.names.every(({ stream }) => stream === last?.stream);
    this.isNamed = this.names.every(({ stream }) => stream !== undefined);
  }

  /** The stream and cluster of a row of the log. */
  namesOf(row: number): Names | undefined {
    return this.names[
      this.names.length < 2 ? 0 : lastAtOrBefore(this.firsts, this.texts.textOf(row))
    ];
  }

  /** Where a row's event is in the file. */
  placeOf(row: number): Pick<EventRecord, 'source' | 'record'> {
    const index = this.texts.textOf(row);
    return { source: placeIn(this.places, index), record: this.firstRecord + index };
  }
}
