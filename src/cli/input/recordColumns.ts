import type { EventRecord } from '../../audit/containers/container';
import type { EventSource } from '../../audit/export/exportedEvent';
import { lastAtOrBefore } from '../../audit/text/chainedText';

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

/** The origins of records, stored in columns without their text. */
export class RecordColumns {
  /** Their total size in the file. */
  readonly bytes: number;
  readonly isOneStream: boolean;
  readonly isNamed: boolean;
  /** Whether all share a stream and cluster, and either all or none have a location. */
  readonly areAlike: boolean;
  /** Offset, length and line per record; -1, 0 and the record number if it has no location. */
  private readonly places: Float64Array;
  /** Run-length encoded: `firsts` holds the first record of each run. */
  private readonly names: Names[] = [];
  private readonly firsts: number[] = [];

  constructor(records: readonly EventRecord[], streams: StreamNames) {
    const places = (this.places = new Float64Array(3 * records.length));
    let [index, bytes, placed] = [0, 0, 0];
    let names: Names | undefined;
    for (const record of records) {
      const { source, stream, cluster } = record;
      places[3 * index] = source?.offset ?? -1;
      places[3 * index + 1] = source?.length ?? 0;
      places[3 * index + 2] = source?.line ?? record.record;
      bytes += source?.length ?? Buffer.byteLength(record.message);
      if (source !== undefined) placed++;
      if (names === undefined || names.stream !== stream || names.cluster !== cluster) {
        this.names.push((names = streams.of(record)));
        this.firsts.push(index);
      }
      index++;
    }
    this.bytes = bytes;
    this.isOneStream = this.names.every(({ stream }) => stream === names?.stream);
    this.isNamed = this.names.every(({ stream }) => stream !== undefined);
    this.areAlike = this.names.length < 2 && (placed === 0 || placed === records.length);
  }

  namesOf(index: number): Names | undefined {
    return this.names[lastAtOrBefore(this.firsts, index)];
  }

  /** -1 for a record without a location. */
  offsetOf(index: number): number {
    return this.places[3 * index] ?? -1;
  }

  sourceOf(index: number, file: string): EventSource {
    const offset = this.offsetOf(index);
    const line = this.places[3 * index + 2] ?? 0;
    if (offset < 0) return { file, record: line };
    return { file, offset, length: this.places[3 * index + 1] ?? 0, line };
  }
}
