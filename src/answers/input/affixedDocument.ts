/** Reads an open document whose events have affixes, so that its offsets stay valid. */
import { lastAtOrBefore } from '../../log/collections/binarySearch';
import { atOnce, type Steps } from '../../log/collections/slices';
import { detectWrappingContainer, headLength } from '../../log/containers/containers';
import type { RecordOrigin } from '../../log/containers/fields/recordOrigin';
import { affixedEvents } from '../../log/containers/lines/affixedEvents';
import { Affixes, hasAffixes } from '../../log/containers/lines/affixes';
import { enterStreams } from '../../log/containers/unwrappedPart';
import { AuditLog } from '../../log/table/auditLog';
import type { EventTable } from '../../log/table/eventTable';
import type { FormerReadings } from '../../log/table/formerReading';
import { withSpaces } from '../../log/text/blanks';
import { findFileNames, HsmGuesses } from './hsmGuesses';

/** Its events are read from a content that has spaces for the affixes. `text` is the untouched document. */
class BlankedLog extends AuditLog {
  constructor(
    content: string,
    table: EventTable,
    formerOf: FormerReadings,
    private readonly original: string,
  ) {
    super(content, table, formerOf);
  }

  override get text(): string {
    return this.original;
  }
}

export function isAffixedText(text: string): boolean {
  const head = withSpaces(text.slice(0, headLength));
  return hasAffixes(head) && detectWrappingContainer(head) === affixedEvents;
}

interface BlankedText {
  readonly content: string;
  /** Each origin holds from the offset with the same index. */
  readonly origins: readonly RecordOrigin[];
  readonly offsets: readonly number[];
}

/** Characters in one step. */
const stepLength = 1 << 16;

/** Replaces the affixes with spaces. */
function* blankAffixes(text: string, isHead = false): Steps<BlankedText> {
  const affixes = new Affixes(undefined, isHead);
  const parts: string[] = [];
  const origins: RecordOrigin[] = [];
  const offsets: number[] = [];
  let kept = 0;
  for (let from = 0, length = stepLength; from < text.length; yield) {
    const end = text.indexOf('\n', from + length) + 1 || text.length;
    const read = affixes.read(withSpaces(text.slice(from, end)), end === text.length, {
      remove: (start, stop) => {
        parts.push(text.slice(kept, from + start), ' '.repeat(stop - start));
        kept = from + stop;
      },
      addOrigin: (at, origin) => {
        offsets.push(from + at);
        origins.push(origin);
      },
    });
    length = read === 0 ? 2 * length : stepLength;
    from += read;
  }
  return { content: parts.join('') + text.slice(kept), origins, offsets };
}

/** The start of a text as the editor's index reads it. */
export function blankHead(text: string): string {
  const head = text.slice(0, headLength);
  return isAffixedText(head)
    ? atOnce(blankAffixes(head, head.length === headLength)).content
    : head;
}

/** Gives the events the HSMs that the command line gives those of the file at this path. */
export function* indexAffixedText(
  text: string,
  path: string,
): Generator<unknown, AuditLog, undefined> {
  const { content, origins, offsets } = yield* blankAffixes(text);
  const indexed = yield* AuditLog.inSteps(content);
  const { table } = indexed;
  const originOf = (row: number) => origins[lastAtOrBefore(offsets, table.end(row))];
  const log = enterStreams(indexed, (row) => table.stream(row) ?? originOf(row)?.stream);
  const part = {
    log,
    guesses: new Set(origins.flatMap((one) => (one.isGuess ? [one.stream] : []))),
  };
  const names = findFileNames(path, undefined);
  const guesses = new HsmGuesses();
  guesses.add(names, part);
  guesses.test();
  const named = guesses.correct(names, part).log.table;
  return new BlankedLog(content, named, (row) => originOf(row)?.former, text);
}
