import { terminalCodes } from '../../text/printable';
import type { ContainerSink, UnwrapOptions, Unwrapper } from '../container';
import { joined } from '../records/byteText';
import { RemovedBytes } from './removedBytes';

/** In bytes. */
const longestCode = 19;

const oneByte = new TextDecoder('latin1');

/** Takes terminal codes out of a log as it arrives, and hands on the rest with its places in the original. */
export class Colourless implements Unwrapper {
  private readonly to: Unwrapper;
  private readonly removed = new RemovedBytes();
  /** Where in the rest the next byte stands, and the last code that was taken out. */
  private given: number;
  private last = -1;
  private line = 1;
  /** What may be the beginning of a code. */
  private cut: Uint8Array = new Uint8Array(0);

  /** @param tells whether what is taken out may be text of the log */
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
    const isCut = last >= 0 && last + longestCode > all.length;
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
    // Codes right behind each other are told once.
    if (this.tells && this.last !== this.given) {
      const offset = this.removed.original(this.given);
      const place = this.options.places === false ? undefined : { offset, length, line: this.line };
      // Its bytes are among those of the event that it stands in.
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
