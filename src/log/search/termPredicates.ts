import { memoize } from '../collections/maps';
import { OutcomeCode } from '../event/outcome';
import { sessionBits } from '../event/sessionHandle';
import { printedSenderName } from '../table/sender';
import { Has, type Shape, type ShapeFacts } from '../scan/shape';
import type { TablePiece } from '../scan/tablePiece';
import type { Vocabulary } from '../scan/vocabulary';
import type { EventTable } from '../table/eventTable';
import { toExactNumber, type ExactNumber } from '../text/exactNumber';
import { parseDecimal } from '../syntax/values';
import type { FormerNames } from './formerNames';
import {
  fragmentTest,
  hsmTest,
  matchesCategory,
  matchesOpcode,
  labelledTest,
  rawTextTest,
  parsePastedNumber,
  matchesResponse,
  userTest,
  wordValue,
} from './valueMatching';
import {
  decideTerms,
  hasKind,
  isFailedWord,
  isGroup,
  toConjunction,
  type LeafCondition,
  type Term,
  type Search,
} from './search';
import { searchableTexts } from './searchableTexts';
import type { LabelledKey } from '../event/keyLabel';

export interface SearchedLog {
  readonly table: EventTable;
  /** The HSM for events that name none. */
  readonly name?: string | undefined;
  /** The log stream that an event came in, whatever its text says. */
  readonly streamOf?: ((row: number) => string | undefined) | undefined;
  /** The HSM that a replay found, which may be a guess. Either name selects the event. */
  readonly hsmOf?: ((row: number) => string | undefined) | undefined;
  readonly formerNames?: FormerNames | undefined;
  /** Only called for quoted-text terms. */
  readonly textOf?: ((row: number) => string) | undefined;
  /** Who sent a command, if known. Defaults to what the event prints. */
  readonly by?: ((row: number) => string | undefined) | undefined;
  /** Do not compare a bare number with `numberFields` and user ids; the caller does that itself. */
  readonly skipsNumberFields?: boolean;
}

/** The fields that a bare number is compared with, besides user ids and the shape's values. */
export const numberFields = ['key', 'session', 'seq', 'start'] as const;

/** `at` is the row in the piece, `row` the row in the table. */
export type RowTest = (piece: TablePiece, at: number, row: number) => boolean;

/** Returns whether all events of a shape match or none, or else a test for each row. */
export type TermTest = (shape: Shape) => boolean | RowTest;

/**
 * Compiles the test that all terms hold.
 * @param vocabulary the vocabulary of the pieces to be tested
 */
export function compileTerms(
  terms: readonly Term[],
  log: SearchedLog,
  vocabulary: Vocabulary,
): TermTest {
  const tests = cheapestFirst(terms).map(({ wanted, isNot }) => {
    if (!isGroup(wanted)) return negateIf(isNot, compileCondition(wanted, log, vocabulary));
    const inner = toConjunction(wanted, isNot);
    return negateIf(inner.isNot, compileTerms(inner.terms, log, vocabulary));
  });
  return (shape) => {
    const results = tests.map((test) => test(shape));
    if (results.includes(false)) return false;
    const left = results.filter((result) => typeof result === 'function');
    if (left.length <= 1) return left[0] ?? true;
    return (piece, at, row) => left.every((test) => test(piece, at, row));
  };
}

/** Orders terms so that the expensive ones run last: actor lookups, then text. */
export function cheapestFirst(terms: readonly Term[]): readonly Term[] {
  const cost = (term: Term): number =>
    hasKind(term, 'text') ? 2 : Number(hasKind(term, 'by', 'user', 'word'));
  return terms.toSorted((one, other) => cost(one) - cost(other));
}

function negateIf(isNot: boolean, test: TermTest): TermTest {
  if (!isNot) return test;
  return (shape) => {
    const result = test(shape);
    return typeof result === 'boolean' ? !result : (piece, at, row) => !result(piece, at, row);
  };
}

function compileCondition(
  wanted: LeafCondition,
  log: SearchedLog,
  vocabulary: Vocabulary,
): TermTest {
  const { table, textOf, by } = log;
  switch (wanted.kind) {
    case 'word':
      // A name that contains the word must not turn a success into a failure.
      if (isFailedWord(wanted)) return ({ facts }) => facts.ended === OutcomeCode.failure;
      return wordTest(wanted.word, log, vocabulary);
    case 'text': {
      const isMatch = rawTextTest(wanted);
      return () => textOf !== undefined && ((_piece, _at, row) => isMatch(textOf(row)));
    }
    case 'time': {
      const { from, to } = wanted.time;
      return () =>
        ({ times }, at) =>
          (times[at] ?? NaN) >= from && (times[at] ?? NaN) < to;
    }
    case 'user': {
      const isMatch = userTest(wanted.values);
      const names = nameTest(vocabulary, isMatch);
      const actor = lookupTest(by, isMatch);
      return (shape) => either([names(shape), actor]);
    }
    case 'by': {
      const actor = lookupTest(
        by ?? ((row) => printedSenderName(table, row)),
        userTest(wanted.values),
      );
      return () => actor;
    }
    case 'hsm': {
      const isMatch = hsmTest(wanted.values, log.formerNames);
      const test = either([streamTest(log, vocabulary, isMatch), lookupTest(log.hsmOf, isMatch)]);
      return () => test;
    }
    case 'start': {
      const test = bootTest(vocabulary, wanted.numbers);
      return () => test;
    }
    case 'key': {
      const keys = wanted.numbers.map(toExactNumber);
      const labelled = labelTest(table, wanted.labelled ?? []);
      return (shape) => either([numberTest(table, shape, keys, { keys: true }), labelled(shape)]);
    }
    case 'anyKey':
      return ({ privateKey, publicKey, key }) =>
        Math.max(privateKey, publicKey, key) >= 0 &&
        ((_piece, _at, row) => table.hasKey(row, (handle) => handle !== 0));
    case 'incident': {
      const { events } = wanted;
      return () => events !== undefined && ((_piece, _at, row) => events.has(table, row));
    }
    case 'session': {
      const sessions = wanted.numbers.map(toExactNumber);
      return (shape) => numberTest(table, shape, sessions, { session: true });
    }
    case 'connection': {
      const connections = wanted.numbers.map((session) => session >> sessionBits);
      return ({ facts }) =>
        (facts.has & Has.session) !== 0 &&
        ((_piece, _at, row) =>
          connections.includes((table.sessionHandle(row) ?? 0n) >> sessionBits));
    }
    case 'seq': {
      const sequences = wanted.numbers.map(toExactNumber);
      return (shape) => numberTest(table, shape, sequences, { sequence: true });
    }
    case 'is': {
      const ends: readonly number[] = wanted.outcomes.map((outcome) => OutcomeCode[outcome]);
      return ({ facts }) => ends.includes(facts.ended);
    }
    case 'what':
      return ({ facts }) => wanted.values.some((value) => matchesCategory(facts, value));
    case 'opcode':
      return ({ facts }) => matchesOpcode(facts, wanted);
    case 'response':
      return ({ facts }) =>
        isResponse(facts, wanted.numbers) ||
        wanted.values.some((value) => matchesResponse(facts, value));
  }
}

/** Matches the events of labelled keys. HSMs reuse handles, so the time must fit too. */
function labelTest(table: EventTable, keys: readonly LabelledKey[]): TermTest {
  if (keys.length === 0) return () => false;
  const handles = keys.map(({ handle }) => handle);
  const isLabelled = labelledTest(keys);
  return (shape) => {
    const hasHandle = numberTest(table, shape, handles, { keys: true });
    if (typeof hasHandle === 'boolean') return hasHandle;
    return (piece, at, row) =>
      hasHandle(piece, at, row) &&
      table.hasKey(row, (key) => isLabelled(key, table.timeUsecs(row)));
  };
}

function isResponse({ responseCode }: ShapeFacts, numbers: readonly bigint[]): boolean {
  return responseCode !== undefined && numbers.includes(BigInt(responseCode));
}

/** Combines tests with OR. */
function either(tests: readonly (boolean | RowTest)[]): boolean | RowTest {
  if (tests.includes(true)) return true;
  const [one, other, ...more] = tests.filter((test) => typeof test === 'function');
  if (one === undefined) return false;
  if (other === undefined) return one;
  const both: RowTest = (piece, at, row) => one(piece, at, row) || other(piece, at, row);
  return either([both, ...more]);
}

/** Tests a word once per shape and per name. A number matches whole values, in hex or decimal. */
function wordTest(word: string, log: SearchedLog, vocabulary: Vocabulary): TermTest {
  const { table } = log;
  const typed = word.toLowerCase();
  const containsWord = fragmentTest(wordValue(word));
  const isDescribed = (facts: ShapeFacts): boolean => searchableTexts(facts).some(containsWord);
  const names = nameTest(vocabulary, containsWord);
  const sources = [
    streamTest(log, vocabulary, containsWord),
    lookupTest(log.hsmOf, containsWord),
    lookupTest(log.by, containsWord),
  ];
  const number = parsePastedNumber(typed);
  if (number === undefined) {
    return (shape) => isDescribed(shape.facts) || either([names(shape), ...sources]);
  }
  const exact = [toExactNumber(number)];
  const boot = bootTest(vocabulary, [number]);
  const ids = nameTest(vocabulary, (id) => parseDecimal(id) === number, ['userId']);
  return (shape) => {
    const { facts } = shape;
    if (facts.opcodeCode === number || isResponse(facts, [number])) return true;
    return (
      isDescribed(facts) ||
      either([
        names(shape),
        ...sources,
        ...(log.skipsNumberFields === true
          ? []
          : [boot, numberTest(table, shape, exact, allColumns), ids(shape)]),
      ])
    );
  };
}

/** Tests `User Name` and `Target User Name` by default, once per distinct name. */
function nameTest(
  vocabulary: Vocabulary,
  isMatch: (name: string) => boolean,
  asked: readonly ('user' | 'target' | 'userId')[] = ['user', 'target'],
): TermTest {
  const answers = markMatches(vocabulary, vocabulary.nameNumbers, (number) =>
    isMatch(vocabulary.name(number) ?? ''),
  );
  if (answers === undefined) return () => false;
  return (shape) => {
    const slots = asked.map((name) => shape[name]).filter((slot) => slot >= 0);
    return either(
      slots.map(
        (slot): RowTest =>
          ({ extras, extrasAt }, at) =>
            answers[extras[(extrasAt[at] ?? 0) + slot] ?? 0] === 1,
      ),
    );
  };
}

/** Marks the matching numbers of a vocabulary; undefined if there are none. */
function markMatches(
  { numberLimit }: Vocabulary,
  numbers: Iterable<number>,
  isMatch: (number: number) => boolean,
): Uint8Array | undefined {
  let answers: Uint8Array | undefined;
  for (const number of numbers) {
    if (isMatch(number)) (answers ??= new Uint8Array(numberLimit))[number] = 1;
  }
  return answers;
}

function lookupTest(
  nameOf: SearchedLog['by'],
  isMatch: (name: string) => boolean,
): false | RowTest {
  if (nameOf === undefined) return false;
  const asked = memoize((text: string | undefined) => text !== undefined && isMatch(text));
  return (_piece, _at, row) => asked(nameOf(row));
}

function streamTest(
  { name, streamOf }: SearchedLog,
  vocabulary: Vocabulary,
  isMatch: (name: string) => boolean,
): boolean | RowTest {
  const isOther = name !== undefined && isMatch(name);
  const answers = markMatches(vocabulary, vocabulary.bootNumbers, (number) => {
    const stream = vocabulary.boot(number)?.stream;
    return stream !== undefined && isMatch(stream);
  });
  if (streamOf === undefined && answers === undefined && !isOther) return false;
  const asked = memoize((text: string | undefined) => text !== undefined && isMatch(text));
  return ({ reboots }, at, row) => {
    const stream = streamOf?.(row);
    if (stream !== undefined) return asked(stream);
    const number = reboots[at] ?? 0;
    return vocabulary.boot(number)?.stream === undefined ? isOther : answers?.[number] === 1;
  };
}

/** False if the vocabulary has none of these reboot counters. */
export function bootTest(vocabulary: Vocabulary, counters: readonly bigint[]): false | RowTest {
  const answers = markMatches(vocabulary, vocabulary.bootNumbers, (number) => {
    const counter = vocabulary.boot(number)?.counter;
    return counter !== undefined && counters.includes(counter);
  });
  return answers !== undefined && (({ reboots }, at) => answers[reboots[at] ?? 0] === 1);
}

/** The numeric columns to compare. */
interface Columns {
  readonly sequence?: true;
  readonly session?: true;
  /** Under any of the key labels. */
  readonly keys?: true;
}

const allColumns: Columns = { sequence: true, session: true, keys: true };

function numberTest(
  table: EventTable,
  shape: Shape,
  wanted: readonly ExactNumber[],
  asked: Columns,
): boolean | RowTest {
  const { facts, sequenceHigh, sessionHigh, wideKeys } = shape;
  const hasSequence = asked.sequence === true && (facts.has & Has.sequence) !== 0;
  const hasSession = asked.session === true && (facts.has & Has.session) !== 0;
  const keys =
    asked.keys === true
      ? [shape.privateKey, shape.publicKey, shape.key].filter((slot) => slot >= 0)
      : [];
  if (!hasSequence && !hasSession && keys.length === 0) return false;
  if (sequenceHigh >= 0 || sessionHigh >= 0 || wideKeys) {
    // Slow path for the rare numbers wider than 32 bits.
    return (_piece, _at, row) =>
      (hasSequence && wanted.includes(table.exactSequence(row) ?? NaN)) ||
      (hasSession && wanted.includes(table.exactSession(row) ?? NaN)) ||
      (keys.length > 0 && table.hasKey(row, (handle) => wanted.includes(handle)));
  }
  const [first, ...others] = wanted;
  const more = new Set(others);
  const isMatch = (number: number | undefined): boolean =>
    number === first || (more.size > 0 && more.has(number ?? NaN));
  const [one = -1, two = one, three = two] = keys;
  return ({ sequences, sessions, extras, extrasAt }, at) => {
    if (hasSequence && isMatch(sequences[at])) return true;
    if (hasSession && isMatch(sessions[at])) return true;
    if (one < 0) return false;
    const slot = extrasAt[at] ?? 0;
    return (
      isMatch(extras[slot + one]) || isMatch(extras[slot + two]) || isMatch(extras[slot + three])
    );
  };
}

/** Whether a search can find events of a stream. */
export function mayMatchStream({ terms }: Search, stream: string): boolean {
  const decide = (wanted: LeafCondition) =>
    wanted.kind === 'hsm' ? hsmTest(wanted.values)(stream) : undefined;
  return decideTerms(terms, decide) !== false;
}
