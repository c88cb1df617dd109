import { RemovedBytes } from './removedBytes';
import type { Container, ContainerSink, UnwrapOptions, Unwrapper } from '../container';
import { ContainerHead } from '../containerHead';
import { labelPlace, type LineStart, RepeatedPrefix } from './repeatedPrefix';
import { joined } from '../records/byteText';
import { TextRecords } from '../text/textRecords';

/** Lines sampled for detection. */
const maxLines = 100;
/** The JSON must start within this many bytes. */
const maxText = 4096;

/** Prefixes can nest, as when `grep` runs on container output. */
const maxDepth = 3;

/**
 * JSON of any form with a prefix on every line: a file name (`grep`), a service (`docker compose`),
 * a syslog header, a `>` quote.
 */
export const prefixedJson: Container = {
  name: 'prefixed-json',
  isText: false,
  recognises: ({ text, isJson }) => !isJson && isPrefixed(text),
  unwrap: (sink, options) => {
    const { inside, depth = 0 } = options;
    return inside === undefined || depth === maxDepth
      ? new TextRecords(sink, options)
      : new PrefixStripper(sink, options, inside);
  },
};

function isPrefixed(text: string): boolean {
  if (!/[[{"]/.test(text.slice(0, maxText))) return false;
  const lines = text.split('\n', maxLines);
  const index = text
    .slice(0, maxText)
    .split('\n')
    .findIndex((line) => (jsonPlace(line)?.at ?? 0) > 0);
  if (index < 0 || index >= maxLines) return false;
  // JSON inside an event's value is just text: user names are attacker-controlled.
  if (lines.slice(0, index + 1).some(hasLabelBefore)) return false;
  const prefix = new RepeatedPrefix(jsonPlace);
  const inside = lines.slice(index).map((line) => line.slice(prefix.read(line).at));
  const { firstForm } = new ContainerHead(inside.join('\n'));
  return firstForm !== undefined && firstForm !== 'certificates'; // those are read in place
}

function hasLabelBefore(line: string): boolean {
  return labelPlace(line.slice(0, jsonPlace(line)?.at)) !== undefined;
}

/** No known tool writes a longer prefix. */
const maxPrefixLength = 400;
const lineFeed = 0x0a;

const oneByte = new TextDecoder('latin1');

const jsonStart = /\{\s*(?:"(?!")|\}|$)|\[\s*(?:"(?!")|[{[\]]|$)|"(?:Time[ \t]*:|\{\\")/;

/** Finds where JSON starts on a line; undefined if the line continues an earlier value. */
function jsonPlace(line: string): { readonly at: number } | undefined {
  const text = line.slice(0, maxPrefixLength);
  const at = text.search(jsonStart);
  // After a key or another value, this is nested JSON.
  return at < 0 || /"\s*[:,]\s*$/.test(text.slice(0, at)) ? undefined : { at };
}

/** Strips line prefixes from streaming JSON and maps places back to the original. */
class PrefixStripper implements Unwrapper {
  private readonly to: Unwrapper;
  private readonly prefix = new RepeatedPrefix(jsonPlace);
  private readonly removed = new RemovedBytes();
  /** Offset of the next byte in the stripped text. */
  private written: number;
  private line = 1;
  /** The lines at which the prefix's stream or cluster changes. */
  private readonly starts: (Pick<LineStart, 'stream' | 'cluster'> & { readonly line: number })[] =
    [];
  /** The buffered start of an incomplete line. */
  private cut: Uint8Array = new Uint8Array(0);
  private isInLine = false;

  constructor(
    private readonly sink: ContainerSink,
    private readonly options: UnwrapOptions,
    unwrapper: NonNullable<UnwrapOptions['inside']>,
  ) {
    this.written = options.offset ?? 0;
    const { depth = 0 } = options;
    // Origin precedence: the record, then the line prefix, then the file name.
    const own = { stream: undefined, cluster: undefined, places: true };
    this.to = unwrapper(this.withPlaces(), { ...options, ...own, depth: depth + 1 });
  }

  push(bytes: Uint8Array): void {
    this.pass(joined(this.cut, bytes), false);
  }

  end(): void {
    this.pass(this.cut, true);
    this.to.end();
  }

  private pass(bytes: Uint8Array, ended: boolean): void {
    const kept = new Uint8Array(bytes.length);
    const begin = this.written;
    let at = 0;
    while (at < bytes.length) {
      const feed = bytes.indexOf(lineFeed, at);
      if (!this.isInLine) {
        if (feed < 0 && !ended && bytes.length - at < maxPrefixLength) break;
        const end = Math.min(feed < 0 ? bytes.length : feed, at + maxPrefixLength);
        at += this.remove(oneByte.decode(bytes.subarray(at, end)));
      }
      this.isInLine = feed < 0;
      const next = feed < 0 ? bytes.length : feed + 1;
      kept.set(bytes.subarray(at, next), this.written - begin);
      this.written += next - at;
      if (feed >= 0) this.line++;
      at = next;
    }
    this.cut = bytes.slice(at);
    this.to.push(kept.subarray(0, this.written - begin));
  }

  /** @returns the length of the prefix */
  private remove(text: string): number {
    const { at, stream, cluster } = this.prefix.read(text);
    const last = this.starts.at(-1);
    if (stream !== last?.stream || cluster !== last?.cluster)
      this.starts.push({ line: this.line, stream, cluster });
    // This is the tail of a truncated record, not a prefix.
    if (labelPlace(text.slice(0, at).replace(/\\[nrt]/g, ' ')) !== undefined) {
      const place = { offset: this.written, length: at, line: this.line };
      this.withPlaces().note({ kind: 'foreign', place, bytes: at, text: text.slice(0, at) });
    }
    if (at > 0) this.removed.add(this.written, at);
    return at;
  }

  private withPlaces(): ContainerSink {
    const { sink, options, removed } = this;
    const hasPlaces = options.places !== false;
    return {
      event: (record) => {
        const { source } = record;
        const start = this.startOf(source?.line ?? this.line);
        sink.event({
          ...record,
          stream: record.stream ?? start?.stream ?? options.stream,
          cluster: record.cluster ?? start?.cluster ?? options.cluster,
          source: source && hasPlaces ? removed.placed(source) : undefined,
        });
      },
      note: (note) => {
        if (note.kind === 'blank') sink.note(note);
        else
          sink.note({
            ...note,
            place: note.place && hasPlaces ? removed.placed(note.place) : undefined,
          });
      },
    };
  }

  /** The origin from a line's prefix. Lines must be requested in order. */
  private startOf(line: number): Pick<LineStart, 'stream' | 'cluster'> | undefined {
    while ((this.starts[1]?.line ?? Infinity) <= line) this.starts.shift();
    return this.starts[0];
  }
}
