import { terminalCodes } from '../../text/printable';
import type { ContainerSink, UnwrapOptions, Unwrapper } from '../container';
import { joined } from '../records/byteText';
import { RemovedBytes } from './removedBytes';

/** In bytes. */
const maxCodeLength = 19;

const oneByte = new TextDecoder('latin1');

/** Strips terminal codes from a stream and maps places back to the original. */
export class Colourless implements Unwrapper {
  private readonly to: Unwrapper;
  private readonly removed = new RemovedBytes();
  /** Offsets in the stripped text: the next byte, and the last removed code. */
  private given: number;
  private last = -1;
  private line = 1;
  /** Buffered bytes that may be the start of a code. */
  private cut: Uint8Array = new Uint8Array(0);

  /** @param reportsRemovals true if the codes may be part of the log's own text */
  constructor(
    private readonly sink: ContainerSink,
    private readonly options: UnwrapOptions,
    unwrapper: NonNullable<UnwrapOptions['inside']>,
    private readonly tells: boolean,
  ) {
    this.given = options.offset ?? 0;
    this.to = unwrapper(this.withPlaces(sink), { ...options, depth: (options.depth ?? 0) + 1 });
  }

  push(bytes: Uint8Array): void {
    const all = joined(this.cut, bytes);
    const last = all.lastIndexOf(0x1b);
    const isCut = last >= 0 && last + maxCodeLength > all.length;
    this.pass(isCut ? all.subarray(0, last) : all);
    this.cut = isCut ? all.slice(last) : new Uint8Array(0);
  }

  end(): void {
    this.pass(this.cut);
    this.to.end();
  }

  private pass(bytes: Uint8Array): void {
    const kept = new Uint8Array(bytes.length);
    const begin = this.given;
    let start = 0;
    const keep = (end: number): void => {
      const part = bytes.subarray(start, end);
      kept.set(part, this.given - begin);
      this.given += part.length;
      if (this.tells) for (const byte of part) if (byte === 0x0a) this.line++;
    };
    for (const { 0: code, index } of oneByte.decode(bytes).matchAll(terminalCodes)) {
      keep(index);
      this.remove(code);
      start = index + code.length;
    }
    keep(bytes.length);
    this.to.push(kept.subarray(0, this.given - begin));
  }

  private remove(text: string): void {
    const { length } = text;
    // Report adjacent codes once.
    if (this.tells && this.last !== this.given) {
      const offset = this.removed.original(this.given);
      const place = this.options.places === false ? undefined : { offset, length, line: this.line };
      // These bytes are already counted with the enclosing event.
      this.sink.note({ kind: 'foreign', place, bytes: 0, text });
    }
    this.last = this.given;
    this.removed.add(this.given, length);
  }

  private withPlaces(sink: ContainerSink): ContainerSink {
    const { removed } = this;
    return {
      event: (record) =>
        sink.event({ ...record, source: record.source && removed.placed(record.source) }),
      note: (note) =>
        sink.note(
          note.kind === 'blank'
            ? note
            : { ...note, place: note.place && removed.placed(note.place) },
        ),
    };
  }
}
