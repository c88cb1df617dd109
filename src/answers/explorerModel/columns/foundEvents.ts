import type { Steps } from '../../../log/collections/slices';
import { toExactNumber } from '../../../log/text/exactNumber';
import type { EventColumns } from './eventColumns';
import { EventSet } from './eventSet';
import type { ExploredLog } from '../exploredLog';
import { inBatches } from '../../../log/collections/batches';
import { findMatchingRows, textsPerStep } from '../../../log/search/matchingRows';
import { parsePastedNumber, rawTextTest } from '../../../log/search/valueMatching';
import {
  type Search,
  type Term,
  type TermCondition,
  isGroup,
  termOf,
  toConjunction,
} from '../../../log/search/search';
import { allTimes } from '../../../log/search/searchTimes';
import { cheapestFirst, numberFields } from '../../../log/search/termPredicates';
import { keepMatching, type TermMarks, markMatchingRows } from './termMarks';

/** The events that match. Terms are evaluated per kind whenever possible. */
export function* findMatchingEvents(
  search: Search,
  logs: readonly ExploredLog[],
  events: EventColumns,
): Steps<EventSet> {
  const { from, to } = search.time;
  const answers = findKinds(search, events);
  if (!answers.includes(1)) return new EventSet(0, 0);
  const found = new EventSet(events.positionAt(from), events.positionAt(to));
  yield* found.keep(events.columns.kinds, answers);
  yield* keepUndecided(search.terms, logs, events, found);
  return found;
}

/** Applies the terms that the kind of an event does not decide. */
function* keepUndecided(
  terms: readonly Term[],
  logs: readonly ExploredLog[],
  events: EventColumns,
  found: EventSet,
): Steps<void> {
  const undecided = cheapestFirst(terms.filter((term) => !isDecidedByKind(term)));
  for (const { wanted, isNot } of undecided) {
    if (isGroup(wanted)) {
      const inner = toConjunction(wanted, isNot);
      const own = found.copy();
      yield* own.keep(
        events.columns.kinds,
        matchKinds(inner.terms.filter(isDecidedByKind), events),
      );
      if (own.ends().length > 0) yield* keepUndecided(inner.terms, logs, events, own);
      found.keepSet(own, inner.isNot);
    } else if (wanted.kind === 'time') {
      const { from, to } = wanted.time;
      found.keepSet(new EventSet(events.positionAt(from), events.positionAt(to)), isNot);
    } else if (wanted.kind === 'incident')
      found.keepPositions(wanted.events?.positions ?? [], isNot);
    else if (wanted.kind !== 'text')
      yield* keepMatching(found, events, yield* matchNumberTerm(wanted, logs, events), isNot);
  }
  yield* keepTexts(undecided, logs, events, found);
}

/**
 * A cache key: searches with equal fingerprints match the same events. Reads no events.
 * @param counts the number of events by kind
 */
export function fingerprintSearch(
  search: Search,
  events: EventColumns,
  counts: Uint32Array,
): string {
  const answers = findKinds(search, events).filter((_answer, kind) => counts[kind] !== 0);
  const others = search.terms.filter((term) => !isDecidedByKind(term)).map(({ typed }) => typed);
  return [answers.join(''), search.time.from, search.time.to, ...others].join('\n');
}

/** Whether the kind alone decides if an event matches. */
function isDecidedByKind({ wanted }: Term): boolean {
  switch (wanted.kind) {
    case 'word':
      return parsePastedNumber(wanted.word.toLowerCase()) === undefined;
    case 'all':
    case 'any':
      return wanted.terms.every(isDecidedByKind);
    case 'user':
    case 'by':
    case 'hsm':
    case 'is':
    case 'what':
    case 'opcode':
    case 'response':
      return true;
    case 'text':
    case 'time':
    case 'key':
    case 'anyKey':
    case 'session':
    case 'connection':
    case 'seq':
    case 'start':
    case 'incident':
      return false;
  }
}

/** By kind, 1 if its events can match. */
function findKinds({ terms, time }: Search, events: EventColumns): Uint8Array {
  const answers = matchKinds(terms.filter(isDecidedByKind), events);
  if (time.from !== -Infinity || time.to !== Infinity) {
    for (const [kind, { isTimed }] of events.kinds.all.entries()) if (!isTimed) answers[kind] = 0;
  }
  return answers;
}

function searchOf(terms: readonly Term[]): Search {
  return { text: '', terms, time: allTimes, faults: [] };
}

/** By kind, 1 if its sample matches all terms. */
export function matchKinds(terms: readonly Term[], { kinds }: EventColumns): Uint8Array {
  const marks = new Uint8Array(kinds.all.length);
  if (terms.length === 0) return marks.fill(1);
  const { table, kinds: numbers } = kinds.samples.all();
  const kindOf = (row: number) => kinds.all[numbers[row] ?? 0];
  const rows = findMatchingRows(searchOf(terms), {
    table,
    streamOf: (row) => kindOf(row)?.sourceName,
    formerNames: kinds.formerNames,
    hsmOf: (row) => kindOf(row)?.hsm,
    by: (row) => kindOf(row)?.who,
    skipsNumberFields: true,
  });
  for (const row of rows) marks[numbers[row] ?? 0] = 1;
  return marks;
}

/** Whether the key column is enough to find these handles. */
function areInKeyColumn(handles: readonly bigint[], { keyHandles }: EventColumns): boolean {
  return !keyHandles.hasUnlisted && !handles.includes(0n);
}

/** Finds the matches of a numeric field or a bare number. */
function* matchNumberTerm(
  wanted: TermCondition,
  logs: readonly ExploredLog[],
  events: EventColumns,
): Steps<TermMarks> {
  if (wanted.kind === 'key' && !wanted.labels && areInKeyColumn(wanted.numbers, events))
    return { keys: events.keyHandles.match(wanted.numbers.map(toExactNumber)) };
  const word = wanted.kind === 'word' ? wanted.word.toLowerCase() : '';
  const number = parsePastedNumber(word);
  if (number === undefined)
    return { rows: yield* markMatchingRows([searchOf([termOf(wanted)])], logs) };
  const numbers = [number];
  // Skip rows that already match by kind: nearly all have the response 0.
  const searches = numberFields
    .filter((kind) => kind !== 'key' || !areInKeyColumn(numbers, events))
    .map((kind) => searchOf([termOf({ kind, numbers }), termOf(wanted, true)]));
  return {
    kinds: matchKinds([termOf(wanted)], events),
    keys: events.keyHandles.match([toExactNumber(number)]),
    rows: yield* markMatchingRows(searches, logs, number),
  };
}

/** Applies the quoted-text terms, reading only the events that still match. */
function* keepTexts(
  terms: readonly Term[],
  logs: readonly ExploredLog[],
  events: EventColumns,
  found: EventSet,
): Steps<void> {
  const texts = terms.flatMap(({ wanted, isNot }) =>
    wanted.kind === 'text' ? { isMatch: rawTextTest(wanted), isNot } : [],
  );
  if (texts.length === 0) return;
  const positions = yield* found.positions();
  const read = (from: number, to: number): void => {
    for (const position of positions.subarray(from, to)) {
      const { log, row } = events.eventAt(position);
      const own = logs[log]?.log.eventText(row) ?? '';
      if (texts.some(({ isMatch, isNot }) => isMatch(own) === isNot)) found.delete(position);
    }
  };
  yield* inBatches(0, positions.length, read, textsPerStep);
}
