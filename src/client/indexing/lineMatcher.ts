import { ClientMemory } from './clientMemory';
import { threadKey } from '../lines/clientLine';
import type { LinePattern } from './linePattern';
import { textOf } from './rowTexts';

/** The layout of the match result in assembly/client.ts. */
const Found = { end: 0, process: 1, thread: 2, msOfMinute: 3, isNewMinute: 4 } as const;
const frequent = -2;

/** A pattern, and its kind in the last piece that had it. */
export interface KnownPattern {
  readonly pattern: LinePattern;
  kind: number;
}

/**
 * Matches lines against patterns without creating strings. Its properties describe the last line.
 */
export class LineMatcher {
  /** Whether the line is unmatched and frequent enough to learn a pattern from. */
  isWorthLearning = false;
  /** Unix ms. */
  time = NaN;
  private readonly memory = new ClientMemory();
  private readonly found = this.memory.found;
  private readonly matchLine = this.memory.exports.match;
  private known: KnownPattern[] = [];
  private minute = NaN;

  constructor(private readonly lineEnd: number) {}

  /** @returns false if there is no room for these bytes */
  load(bytes: Uint8Array): boolean {
    const { source } = this.memory;
    if (bytes.length >= source.length) return false;
    source.set(bytes);
    source[bytes.length] = this.lineEnd;
    return true;
  }

  match(start: number): KnownPattern | undefined {
    const id = this.matchLine(start, this.lineEnd);
    this.isWorthLearning = id === frequent;
    const known = id < 0 ? undefined : this.known[id];
    this.time = NaN;
    if (known?.pattern.time === undefined) return known;
    if (this.found[Found.isNewMinute] === 1) this.readMinute(start + known.pattern.time.at);
    const ms = this.found[Found.msOfMinute] ?? NaN;
    this.time = this.minute + ms - known.pattern.zoneMs;
    // Leave unusual times to the decoder.
    return ms < 60_000 && !Number.isNaN(this.time) ? known : undefined;
  }

  get end(): number {
    return (this.found[Found.end] ?? 0) | 0;
  }

  get thread(): number {
    return threadKey(this.found[Found.process], this.found[Found.thread]);
  }

  /** @param pattern learned from the last line passed to `match` */
  add(pattern: LinePattern): void {
    const { memory } = this;
    const at = memory.store(encoded(pattern, this.known.length));
    if (at === 0 && this.known.length > 0) {
      memory.exports.forgetPatterns();
      this.known = [];
      return;
    }
    memory.exports.addPattern(at);
    this.known.push({ pattern, kind: 0 });
  }

  private readMinute(at: number): void {
    const text = textOf(this.memory.source, at, at + 16);
    const date = new Date(`${text}Z`);
    const isUsual = text.startsWith('20') && date.getUTCDate() === Number(text.slice(8, 10));
    this.minute = isUsual ? date.getTime() : NaN;
  }
}

/** Encodes a pattern in the layout of `Pattern` in assembly/client.ts. */
function encoded(
  { bytes, varying, time, process, thread }: LinePattern,
  id: number,
): readonly [Int32Array, Uint8Array] {
  const length = 16 * Math.ceil(bytes.length / 16);
  const blocks = new Uint8Array(3 * length);
  const allow = (at: number, lowest: number, highest: number, isHex = false): void => {
    const place = 48 * (at >> 4) + (at & 15);
    blocks[place] = lowest;
    blocks[place + 16] = highest - lowest;
    blocks[place + 32] = isHex ? 0xff : 0;
  };
  for (let at = 0; at < length; at++) allow(at, bytes[at] ?? 0, bytes[at] ?? 0xff);
  for (const { at, is } of varying) allow(at, is === 'first' ? 0x31 : 0x30, 0x39, is === 'hex');
  const spans = [time, process, thread].flatMap((span) => [span?.at ?? 0, span?.length ?? 0]);
  return [Int32Array.of(0, id, bytes.length, ...spans), blocks];
}
