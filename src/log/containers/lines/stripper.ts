import { lastAtOrBefore } from '../../collections/binarySearch';
import type { Container } from '../container';
import type { NoteLocation, SourceLocation } from '../sourceLocation';
import { mergeOrigins, type RecordOrigin } from '../fields/recordOrigin';
import { RecordReader } from '../records/recordReader';
import { TextRecords } from '../text/textRecords';

/** Prefixes can nest, as when `grep` runs on container output, and removing codes can form new ones. */
const maxDepth = 3;

/** Older entries can be dropped: an event is emitted long before this many removals follow it. */
const maxRemovals = 1 << 17;

/** Unwraps with a `Stripper`, or as plain text beyond the nesting limit. */
export function unwrapWithStripper(
  Reader: new (...input: Parameters<Container['unwrap']>) => Stripper,
): Container['unwrap'] {
  return (sink, options) => new (options.depth < maxDepth ? Reader : TextRecords)(sink, options);
}

interface PlacedOrigin extends RecordOrigin {
  readonly line: number;
  /** In the file. It tells the events of one line apart. */
  readonly offset?: number;
}

export type Remove = (start: number, end: number) => void;

/**
 * Removes what a tool added to the lines of a log, unwraps the rest in whatever form it has, and
 * maps places back to the original.
 */
export abstract class Stripper extends RecordReader {
  /** Ascending offsets in the stripped text, and how much further each is in the file. */
  private readonly removals = [0];
  private readonly shifts = [this.options.offset ?? 0];
  private written = 0;
  /** The places at which the origin named by the removed text changes. */
  protected readonly origins: PlacedOrigin[] = [];

  private readonly inner = this.options.inside(
    {
      event: (event) => {
        const { kind, message, source } = event;
        const origin = mergeOrigins(event, this.originAt(source));
        this.output.event(kind, message, this.mapToOriginal(source), origin);
      },
      page: (claims) => this.sink.page?.(claims),
      note: (note) =>
        this.sink.note(
          note.kind === 'blank' ? note : { ...note, location: this.mapToOriginal(note.location) },
        ),
    },
    { ...this.options, stream: undefined, cluster: undefined, withLocations: true, offset: 0 },
  );

  /**
   * Calls `remove` for ranges of the window, in order.
   * @returns the offset from which more input is needed to decide
   */
  protected abstract strip(remove: Remove, ended: boolean): number;

  protected override read(ended: boolean): number {
    const { removals, shifts } = this;
    if (removals.length > maxRemovals) {
      for (const list of [removals, shifts]) list.splice(0, list.length - maxRemovals / 2);
    }
    const kept = new Uint8Array(this.window.bytes);
    let length = 0;
    let from = 0;
    const keep = (to: number): void => {
      kept.copyWithin(length, from, to);
      length += to - from;
    };
    const consumed = this.strip((start, end) => {
      keep(start);
      from = end;
      removals.push(this.written + length);
      shifts.push((shifts.at(-1) ?? 0) + end - start);
    }, ended);
    keep(consumed);
    this.written += length;
    this.inner.push(kept.subarray(0, length));
    if (ended) this.inner.end();
    return consumed;
  }

  /** The origin that an event's prefix named. Events must be requested in order. */
  private originAt(source: SourceLocation | undefined): RecordOrigin {
    const { origins } = this;
    const line = source?.line ?? Infinity;
    while (origins[1] !== undefined && origins[1].line <= line) {
      const isSameLine = source !== undefined && origins[0]?.line === line;
      if (isSameLine && this.offsetInFile(source.offset) < (origins[1].offset ?? 0)) break;
      origins.shift();
    }
    return origins[0] ?? {};
  }

  private offsetInFile(stripped: number): number {
    return stripped + (this.shifts[lastAtOrBefore(this.removals, stripped)] ?? 0);
  }

  private mapToOriginal<Location extends NoteLocation>(
    location: Location | undefined,
  ): Location | undefined {
    if (location === undefined || this.options.withLocations === false) return undefined;
    const offset = this.offsetInFile(location.offset);
    const length =
      location.length === 0
        ? 0
        : this.offsetInFile(location.offset + location.length - 1) + 1 - offset;
    return { ...location, offset, length };
  }
}
