import { contentStart, newFieldLine, readLine, visitLines } from '../../text/fieldLine';
import { terminalCodes } from '../../text/printable';
import type { Container, Unwrapper, ContainerSink, UnwrapOptions } from '../container';
import { ContainerHead } from '../containerHead';
import { labelPlace } from './repeatedPrefix';
import { joined } from '../records/byteText';
import { TextRecords } from '../text/textRecords';
import { RemovedBytes } from './removedBytes';

/** Text between a colour code and its reset. */
const coloured = /\u001b\[[\d;]{1,16}m[^\n]*\u001b\[(?:0{0,2}|[234]9|2[2-9])m/; // eslint-disable-line no-control-regex -- ESC is intended

/** A match highlighted by `grep --color`. */
const foundByGrep = /\u001b\[[\d;]{1,16}m\u001b\[K([^\u001b\n]+)\u001b\[m\u001b\[K/g; // eslint-disable-line no-control-regex -- ESC is intended

/** Lines sampled for detection. */
const maxLines = 400;
/** A grep pattern matches only a few distinct words in names. */
const maxWords = 16;

/** Limits recursion: removing codes can form new ones. */
const maxDepth = 2;

function container(recognises: (text: string) => boolean, reportsRemovals: boolean): Container {
  return {
    name: 'coloured',
    isText: false,
    recognises: ({ text }) => coloured.test(text) && recognises(text),
    unwrap: (sink, options) => {
      const { inside, depth = 0 } = options;
      return inside === undefined || depth === maxDepth
        ? new TextRecords(sink, options)
        : new ColourStripper(sink, options, inside, reportsRemovals);
    },
  };
}

/**
 * Logs in any form coloured by a tool such as `grep --color` or `jq -C`. Known prefixes handle
 * their own colours. Codes in a user name may have been typed, so they are removed only if that
 * name never appears without them, and each removal is reported.
 */
export const colouredTexts: readonly Container[] = [
  container((text) => isColouredJson(text) || hasColouredLines(text), false),
  container(areAllColoured, true),
];

function isColouredJson(text: string): boolean {
  return new ContainerHead(text.replace(terminalCodes, '')).isJson;
}

function hasColouredLines(text: string): boolean {
  return text.split('\n', maxLines).some(isColouredLine);
}

/** Whether a line has colour codes outside free-text values. */
function isColouredLine(line: string): boolean {
  const own = line.slice(contentStart(line, 0, line.length));
  if (!coloured.test(own)) return false;
  if (!readLine(own, 0, own.length, newFieldLine())) {
    return labelPlace(own.replace(terminalCodes, '')) !== undefined;
  }
  let isOfTool = false;
  visitLines(own, 0, own.length, (field) => {
    if (field?.label === undefined || field.label.form === 'text') return;
    isOfTool ||= coloured.test(own.slice(field.valueStart, field.valueEnd));
  });
  return isOfTool;
}

function areAllColoured(text: string): boolean {
  const words = new Set<string>();
  const others = text.replace(foundByGrep, (_, word: string) => {
    words.add(word);
    return '\u001b';
  });
  const isAny = words.size > 0 && words.size <= maxWords;
  return isAny && [...words].every((word) => !others.includes(word));
}

/** In bytes. */
const maxCodeLength = 19;

const oneByte = new TextDecoder('latin1');

/** Strips terminal codes from a stream and maps places back to the original. */
class ColourStripper implements Unwrapper {
  private readonly to: Unwrapper;
  private readonly removed = new RemovedBytes();
  /** Offsets in the stripped text: the next byte, and the last removed code. */
  private written: number;
  private last = -1;
  private line = 1;
  /** Buffered bytes that may be the start of a code. */
  private cut: Uint8Array = new Uint8Array(0);

  /** @param reportsRemovals true if the codes may be part of the log's own text */
  constructor(
    private readonly sink: ContainerSink,
    private readonly options: UnwrapOptions,
    unwrapper: NonNullable<UnwrapOptions['inside']>,
    private readonly reportsRemovals: boolean,
  ) {
    this.written = options.offset ?? 0;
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
    const begin = this.written;
    let start = 0;
    const keep = (end: number): void => {
      const part = bytes.subarray(start, end);
      kept.set(part, this.written - begin);
      this.written += part.length;
      if (this.reportsRemovals) for (const byte of part) if (byte === 0x0a) this.line++;
    };
    for (const { 0: code, index } of oneByte.decode(bytes).matchAll(terminalCodes)) {
      keep(index);
      this.remove(code);
      start = index + code.length;
    }
    keep(bytes.length);
    this.to.push(kept.subarray(0, this.written - begin));
  }

  private remove(text: string): void {
    const { length } = text;
    // Report adjacent codes once.
    if (this.reportsRemovals && this.last !== this.written) {
      const offset = this.removed.original(this.written);
      const place = this.options.places === false ? undefined : { offset, length, line: this.line };
      // These bytes are already counted with the enclosing event.
      this.sink.note({ kind: 'foreign', place, bytes: 0, text });
    }
    this.last = this.written;
    this.removed.add(this.written, length);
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
