import { exactOf } from '../audit/text/exactNumber';
import type { EventColumns } from './eventColumns';
import { keepMarked } from './eventMarks';
import type { ExploredLog } from './exploredLog';
import { inParts } from '../audit/inParts';
import { matchingRows, matchingRowsInSteps } from '../audit/search/matchingRows';
import { numberIn } from '../audit/search/saidValues';
import type { Search, Term } from '../audit/search/search';
import { allTimes } from '../audit/search/searchTimes';

/**
 * Of each event, by its place, whether a search finds it: 1 where it does. What all events of a kind have in common is
 * asked once a kind. Goes on in steps.
 */
export function* foundEvents(
  search: Search,
  logs: readonly ExploredLog[],
  events: EventColumns,
): Generator<undefined, Uint8Array, undefined> {
  const { columns, length } = events;
  const { from, to } = search.time;
  const found = new Uint8Array(length);
  const first = from === -Infinity ? 0 : events.placeAt(from);
  const answers = foundKinds(search, events);
  if (!answers.includes(1)) return found;
  const end = events.placeAt(to);
  const keep = (numbers: Uint32Array, wanted: Uint8Array) =>
    inParts(first, end, (one, last) => keepMarked(found, numbers, wanted, one, last));
  found.fill(1, first, end);
  if (answers.includes(0)) yield* keep(columns.kinds, answers);
  let needsRows = false;
  for (const { wanted, isNot } of search.terms.filter((term) => !isOfKind(term))) {
    if (
      wanted.kind === 'key' &&
      !isNot &&
      !events.named.hasUnlisted &&
      !wanted.numbers.includes(0n)
    ) {
      yield* keep(columns.keys, events.named.marksOf(wanted.numbers.map(exactOf)));
    } else needsRows = true;
  }
  if (needsRows) yield* keepRows(search, logs, events, found);
  return found;
}

/**
 * The same for searches that surely find the same events, and made without a look at any event.
 *
 * @param counts how many events there are of each kind
 */
export function fingerprintOf(search: Search, events: EventColumns, counts: Uint32Array): string {
  const answers = foundKinds(search, events).filter((_answer, kind) => counts[kind] !== 0);
  const others = search.terms
    .filter((term) => !isOfKind(term))
    .map(({ from, to }) => search.text.slice(from, to));
  return [answers.join(''), search.time.from, search.time.to, ...others].join('\n');
}

/** Whether what a term asks for is the same for all events of a kind. */
function isOfKind({ wanted }: Term): boolean {
  switch (wanted.kind) {
    case 'word':
      return numberIn(wanted.word.toLowerCase()) === undefined;
    case 'user':
    case 'by':
    case 'hsm':
    case 'is':
    case 'what':
    case 'opcode':
    case 'response':
      return true;
    case 'text':
    case 'key':
    case 'session':
    case 'connection':
    case 'seq':
    case 'start':
      return false;
  }
}

/** Of each kind whether its events may be found. */
function foundKinds({ terms, time }: Search, { kinds }: EventColumns): Uint8Array {
  const answers = new Uint8Array(kinds.all.length);
  const isTimed = time.from !== -Infinity || time.to !== Infinity;
  const search = { text: '', terms: terms.filter(isOfKind), time: allTimes, faults: [] };
  if (search.terms.length === 0) answers.fill(1);
  else {
    for (const { table, kinds: numbers } of kinds.samples.all()) {
      const kindOf = (row: number) => kinds.all[numbers[row] ?? 0];
      const rows = matchingRows(search, {
        table,
        streamOf: (row) => kindOf(row)?.hsm,
        by: (row) => kindOf(row)?.who,
      });
      for (const row of rows) answers[numbers[row] ?? 0] = 1;
    }
  }
  if (isTimed) {
    for (const [kind, { isTimed: hasTime }] of kinds.all.entries()) if (!hasTime) answers[kind] = 0;
  }
  return answers;
}

/** Takes out the events that do not have the numbers or the text that is asked for. */
function* keepRows(
  search: Search,
  logs: readonly ExploredLog[],
  { columns, kinds, length }: EventColumns,
  found: Uint8Array,
): Generator<undefined, void, undefined> {
  // Who acted is not asked again: the log may not say it.
  const terms = search.terms.filter(
    (term) => !isOfKind(term) || !['word', 'user', 'by', 'hsm'].includes(term.wanted.kind),
  );
  const ofRows: Uint8Array[] = [];
  for (const { log, table } of logs) {
    const isFound = new Uint8Array(table.length);
    const textOf = (row: number): string => log.eventText(row);
    const rows = yield* matchingRowsInSteps({ ...search, terms }, { table, textOf });
    rows.forEach((row) => (isFound[row] = 1));
    ofRows.push(isFound);
  }
  const ofKinds = kinds.all.map(({ log }) => ofRows[log]);
  yield* inParts(0, length, (from, to) => markRows(found, columns, ofKinds, from, to));
}

/** @param ofKinds of each kind, which rows of its log are found */
function markRows(
  found: Uint8Array,
  { rows, kinds }: EventColumns['columns'],
  ofKinds: readonly (Uint8Array | undefined)[],
  from: number,
  to: number,
): void {
  for (let place = from; place < to; place++) {
    if (found[place] === 1) found[place] = ofKinds[kinds[place] ?? 0]?.[rows[place] ?? 0] ?? 0;
  }
}
