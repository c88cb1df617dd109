import { isDeepStrictEqual } from 'node:util';
import { gunzipSync } from 'node:zlib';
import type { Random } from '../../generators/sample/random';
import type { ContainerNote } from '../../src/log/containers/unwrapper';
import { readPrefix } from '../../src/log/syntax/linePrefix';
import { readBytes, type ReadBytes } from '../fixtures/containers/readBytes';
import { recordForms } from '../fixtures/containers/recordForms';
import { cluster } from '../fixtures/containers/storedEvents';
import { textForms } from '../fixtures/containers/textForms';
import { mutate } from './mutatedLog';

const forms = [...textForms, ...recordForms];

export interface FuzzedContainer {
  readonly bytes: Buffer;
  /** The expected event count; undefined if the file is damaged. */
  readonly events: number | undefined;
}

/** Events in a random container, possibly damaged. */
export function mutatedContainer(random: Random, pool: readonly string[]): FuzzedContainer {
  const events = Array.from({ length: random.integer(1, 8) }, () => ({
    message: random.pick(pool),
    stream: random.pick(['hsm-abcdefghij2', cluster]),
    timestamp: random.integer(1_500_000_000_000, 1_900_000_000_000),
  }));
  let text = Buffer.from(random.pick(forms).write(events) as string).toString('latin1');
  const damages = random.integer(0, 6);
  for (let left = damages; left > 0; left--) text = mutate(random, text);
  return { bytes: Buffer.from(text, 'latin1'), events: damages > 0 ? undefined : events.length };
}

/**
 * Checks the invariants for any file: chunking affects neither events nor notes, every location is
 * inside the file, and every event byte is accounted for. An undamaged file must contain only
 * events.
 * @returns the event count
 * @throws Error naming the broken invariant
 */
export function checkContainer({ bytes, events }: FuzzedContainer, random: Random): number {
  const sizes = Array.from({ length: random.integer(1, 4) }, () => random.integer(1, 300));
  const options = { gunzip: (packed: Uint8Array) => gunzipSync(packed) };
  const whole = readBytes(bytes, undefined, options);
  const chunked = readBytes(bytes, sizes, options);
  if (!isDeepStrictEqual(whole, chunked)) {
    throw new Error(
      `cut into ${sizes.join()}: ${JSON.stringify(chunked)}, not ${JSON.stringify(whole)}`,
    );
  }
  for (const { source, record } of whole.records) {
    if (source === undefined) continue;
    const isInside = source.offset >= 0 && source.offset + source.length <= bytes.length;
    if (!isInside) throw new Error(`event ${record} is beyond the file: ${JSON.stringify(source)}`);
  }
  checkCoverage(whole, bytes);
  const { foreignBytes } = whole.reading;
  if (foreignBytes < 0 || foreignBytes > bytes.length) {
    throw new Error(`${foreignBytes} of ${bytes.length} bytes belong to no event`);
  }
  const { foreignCount, damaged, skippedCount } = whole.reading;
  const counts = [whole.records.length, foreignCount, damaged.length, skippedCount];
  if (events !== undefined && !isDeepStrictEqual(counts, [events, 0, 0, 0])) {
    throw new Error(
      `${counts.join()} events, other texts, faults and other records, not ${events}`,
    );
  }
  return whole.records.length;
}

/** Text that occurs only in events. */
const eventMarker = /Session Handle(?:\\t|[ \t])*:|"object_handle\\*"/;

/** JSON keys do not count as event text. */
const jsonKey = /"(?:[^"\\\n]|\\.)*"(?=\s*:)/g;

/** Checks that every byte of event text is covered by an event or a note. */
function checkCoverage({ container, records, notes, reading }: ReadBytes, bytes: Buffer): void {
  const noteSpans = notes.flatMap((note) => {
    if (note.kind === 'blank') return [];
    const isCounted = note.kind !== 'damaged' || (note.lost ?? 0) > 0 || note.damage === 'long';
    if (note.location === undefined || !isCounted) return [];
    // Lost text either precedes a fault or is the damaged part itself.
    const { offset, length } = note.location;
    const before = note.kind === 'damaged' && length === 0 ? (note.lost ?? 0) : 0;
    return [{ offset: offset - before, length: length + before }];
  });
  const eventSpans = records.flatMap(({ source }) => source ?? []);
  const all = [...eventSpans, ...noteSpans].sort((one, other) => one.offset - other.offset);
  // Compressed data has no locations.
  if (eventSpans.length < records.length || notes.some(hasNoLocation)) return;
  const text = bytes.toString('latin1');
  const isText = textForms.some((form) => form.container === container);
  let at = 0;
  const checkGap = (end: number): void => {
    const piece = text.slice(at, end);
    const isLost = isText
      ? piece.split('\n').some((line) => !isFiller(line))
      : eventMarker.test(piece.replace(jsonKey, ''));
    if (isLost) throw new Error(`${at} to ${end} is in no event, nor told: ${piece}`);
  };
  for (const { offset, length } of all) {
    if (offset > at) checkGap(offset);
    at = Math.max(at, offset + length);
  }
  checkGap(bytes.length);
  if (!isText) return;
  const inEvents = eventSpans.reduce((sum, { length }) => sum + length, 0);
  const missing = bytes.length - inEvents - reading.foreignBytes;
  if (missing < 0) throw new Error(`${-missing} bytes are counted twice`);
}

/**
 * Whether a line, or its remainder, is just a tool prefix, whitespace, dashes or array brackets.
 */
function isFiller(line: string): boolean {
  if (/^[[\],\s\0-\x20-]*$/.test(line)) return true;
  const trimmed = line.trimStart().replace(/\r$/, '');
  // If a newline was lost, brackets precede the prefix.
  const candidates = [/^[\0-\x20]+/, /^[[\],\s]+/].map((others) => trimmed.replace(others, ''));
  return [trimmed, `${trimmed} `, `${trimmed.trimEnd()} `, ...candidates].some(
    (it) => readPrefix(`${it}Time : `, 0)?.end === it.length,
  );
}

function hasNoLocation(note: ContainerNote): boolean {
  return note.kind !== 'blank' && note.location === undefined;
}
