import { fromBase64 } from '../../text/base64';
import { contentStart, skipBlanks } from '../../syntax/fieldLine';
import { withoutGrepColours } from '../../syntax/freeText';
import { splitSegments } from '../../syntax/segments';
import type { ContainerSink, ReaderOptions } from '../unwrapper';
import type { SourceLocation } from '../sourceLocation';
import type { Damage } from '../notes/describeDamage';
import { readPrefix } from '../../syntax/linePrefix';
import { mergeOrigins, type RecordOrigin } from '../fields/recordOrigin';
import { strayStart } from '../notes/foreignTextBuffer';
import { utf8Length } from '../../syntax/byteText';
import { expandRuns, type RecordRun } from './recordRun';
import { unescapeEvent } from './escapedEvents';

/** Nesting limit for containers, more than any service produces. */
const maxDepth = 4;

/** Turns a record's payload (a message, packed bytes or a rebuilt event) into events and notes. */
export class RecordOutput {
  /** The number of the next event. */
  record = 0;
  private emitted = 0;
  private last = 0;

  constructor(
    private readonly sink: ContainerSink,
    private readonly options: ReaderOptions,
  ) {}

  /** Number of single events and other texts emitted. */
  get count(): number {
    return this.emitted;
  }

  /** File offset after the last one emitted; 0 if places do not apply. */
  get end(): number {
    return this.last;
  }

  /**
   * Emits a log message, which is usually exactly one event.
   * @param mayHaveLabels whether it is lines of the file, and not the value of a record
   */
  message(
    message: string,
    location: SourceLocation | undefined,
    origin: RecordOrigin,
    mayHaveLabels = false,
  ): void {
    const lines = unescapeEvent(message);
    // Some collectors turn LF into CR. If both occur, CR is just text.
    const text = lines.includes('\n') ? lines : lines.replaceAll('\r', '\n');
    const parts = Array.from(splitSegments(text));
    if (parts.every(({ kind }) => kind === 'between') && /^\s*[[{]/.test(text)) {
      this.unwrapNested(new TextEncoder().encode(text), location, origin);
      return;
    }
    for (const { kind, start, end } of parts) {
      if (kind !== 'between') {
        const own = mergeOrigins(origin, readPrefix(text, skipBlanks(text, start, end)));
        this.event(kind, text.slice(contentStart(text, start, end), end), location, own);
      } else if (/[^\s[\],-]/.test(text.slice(start, end))) {
        this.foreign(text.slice(start, end).trim(), undefined, location, {
          stream: origin.stream,
          mayHaveLabels,
        });
      }
    }
    if (text === '') this.foreign('', 0, location);
  }

  /** Emits a message as it is read from a log group, where nothing in it is unescaped or unwrapped. */
  savedMessage(text: string, location: SourceLocation | undefined, origin: RecordOrigin): void {
    const parts = Array.from(splitSegments(text));
    if (parts.every(({ kind }) => kind === 'between'))
      this.foreign(text.trim(), undefined, location, origin);
    for (const { kind, start, end } of parts)
      if (kind !== 'between')
        this.event(kind, text.slice(contentStart(text, start, end), end), location, origin);
  }

  event(
    kind: 'audit' | 'certificate',
    text: string,
    location: SourceLocation | undefined,
    origin: RecordOrigin,
  ): void {
    this.markEmitted(location);
    // Colours may begin after the head, from which the container was detected.
    const message = withoutGrepColours(text);
    const { stream = this.options.stream, cluster = this.options.cluster, isGuess } = origin;
    const event = { kind, message, stream, cluster, source: location, record: this.record++ };
    const { former } = origin;
    this.sink.event(
      isGuess || former
        ? Object.assign(event, isGuess && { isGuess }, former && { former })
        : event,
    );
  }

  run(events: Omit<RecordRun, 'record'>): void {
    const run = { record: this.record, ...events };
    this.record += run.starts.length;
    if (this.sink.run !== undefined) this.sink.run(run);
    else for (const record of expandRuns([run])) this.sink.event(record);
  }

  /** @param bytes size in the file; defaults to the text's UTF-8 length */
  foreign(
    text: string,
    bytes: number | undefined,
    location?: SourceLocation,
    { stream, mayHaveLabels }: { stream?: string | undefined; mayHaveLabels?: boolean } = {},
  ): void {
    this.markEmitted(location);
    // An invalid byte re-encodes as three, so cap the size.
    const most = location?.length ?? Infinity;
    this.sink.note({
      kind: 'foreign',
      location,
      bytes: bytes ?? Math.min(utf8Length(text), most),
      text: strayStart(text),
      ...(mayHaveLabels && { whole: text }),
      ...(stream !== undefined && { stream }),
    });
  }

  private markEmitted(location: SourceLocation | undefined): void {
    this.emitted++;
    if (location !== undefined) this.last = location.offset + location.length;
  }

  /** Unwraps a base64-encoded file, compressed or not. */
  unwrapBase64(base64: string, location: SourceLocation | undefined): void {
    try {
      const bytes = fromBase64(base64);
      const isGzip = bytes[0] === 0x1f && bytes[1] === 0x8b;
      if (!isGzip) {
        this.unwrapNested(bytes, undefined, {}, location);
      } else if (this.options.gunzip === undefined) {
        this.reportDamage('packed', base64.length, location);
      } else {
        this.unwrapNested(this.options.gunzip(bytes), undefined, {}, location);
      }
    } catch (error) {
      this.reportDamage(error instanceof RangeError ? 'bomb' : 'packed', base64.length, location);
    }
  }

  private reportDamage(damage: Damage, lost: number, location: SourceLocation | undefined): void {
    this.markEmitted(location);
    this.sink.note({ kind: 'damaged', location, damage, lost });
  }

  /**
   * Unwraps a nested container.
   * @param location the place given to its events
   * @param noteLocation the place given to its notes
   */
  private unwrapNested(
    bytes: Uint8Array,
    location: SourceLocation | undefined,
    origin: RecordOrigin,
    noteLocation = location,
  ): void {
    const { inside, depth } = this.options;
    if (depth >= maxDepth) {
      this.reportDamage('deep', bytes.length, noteLocation);
      return;
    }
    const sink: ContainerSink = {
      event: (event) => {
        this.event(event.kind, event.message, location, mergeOrigins(event, origin));
        this.markEmitted(noteLocation);
      },
      note: (note) => {
        // Mark these bytes as reported, so the outer record does not count them as lost.
        if (note.kind === 'foreign' || (note.kind === 'damaged' && (note.lost ?? 0) > 0))
          this.markEmitted(noteLocation);
        const own = note.kind === 'foreign' ? { ...note, whole: undefined } : note;
        this.sink.note(own.kind === 'blank' ? own : { ...own, location: noteLocation });
      },
    };
    const unwrapper = inside(sink, {
      ...this.options,
      stream: undefined,
      cluster: undefined,
      withLocations: false,
    });
    unwrapper.push(bytes);
    unwrapper.end();
  }
}
