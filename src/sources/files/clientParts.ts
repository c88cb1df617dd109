import { getOrAdd } from '../../log/collections/maps';
import type { LogBytes } from '../../log/scan/logBytes';
import type { LineMatcher, MatchedLines } from '../../log/client/indexing/lineMatcher';
import { maxPatternBytes, type LinePattern } from '../../log/client/indexing/linePattern';
import type { PartJob } from './partJob';
import type { ChecksummedRange } from './verifiedFile';

/** Bytes of a client log, and their lines if the matcher could take them. */
interface Block<Lines = MatchedLines> extends ChecksummedRange {
  readonly lines: Lines | undefined;
}

/** A worker sends each pattern once, and then its number. */
interface PartMessage {
  readonly blocks: readonly Block<
    Omit<MatchedLines, 'patterns'> & { readonly patterns: number[] }
  >[];
  readonly news: readonly LinePattern[];
  /** The number of the first of `news`. */
  readonly first: number;
}

/** Numbering starts again after this many patterns, so that memory stays bounded. */
const maxSent = 1 << 14;

/** Matches the parts of a client log, which are read straight into the matcher's memory. */
export function createClientJob(
  matcher: LineMatcher,
  form = matcher.form,
): PartJob<readonly Block[], PartMessage> {
  const lineEnd = matcher.form.lineEnd.charCodeAt(0);
  const read = (log: LogBytes, from: number, to: number): Uint8Array => {
    const bytes = matcher.source.subarray(0, to - from);
    log.fill(bytes, from);
    return bytes;
  };
  const sent = new Map<LinePattern, number>();
  return {
    worker: 'clientWorker.js',
    setup: form,
    // A long line may be cut: `ClientReader` joins it again.
    partStart(log, from, to) {
      return from + read(log, from, Math.min(to, from + maxPatternBytes)).indexOf(lineEnd) + 1;
    },
    *index(log, part) {
      const blocks: Block[] = [];
      for (let offset = part.from, length; offset < part.to; offset += length) {
        const most = read(log, offset, part.to);
        length = most.lastIndexOf(lineEnd) + 1 || most.length;
        const bytes = most.subarray(0, length);
        const checksums = matcher.memory.checksums(bytes);
        blocks.push({ offset, length, checksums, lines: matcher.match(bytes, form) });
        yield;
      }
      return blocks;
    },
    send(part) {
      if (sent.size > maxSent) sent.clear();
      const first = sent.size;
      const news: LinePattern[] = [];
      const numberOf = (pattern: LinePattern): number =>
        getOrAdd(sent, pattern, () => first + news.push(pattern) - 1);
      const blocks = part.map(({ lines, ...block }) => ({
        ...block,
        lines: lines && { ...lines, patterns: lines.patterns.map(numberOf) },
      }));
      const buffers = part.flatMap(({ lines }) => lines?.columns.times.buffer ?? []);
      return { message: { blocks, news, first }, buffers };
    },
    receiver() {
      let known: readonly LinePattern[] = [];
      const patternOf = (number: number): LinePattern => {
        const pattern = known[number];
        if (pattern === undefined) throw new RangeError(`no pattern ${number}`);
        return pattern;
      };
      return ({ blocks, news, first }) => {
        known = known.slice(0, first).concat(news);
        return blocks.map(({ lines, ...block }) => ({
          ...block,
          lines: lines && { ...lines, patterns: lines.patterns.map(patternOf) },
        }));
      };
    },
  };
}
