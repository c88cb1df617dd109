import { Ended } from '../event/ended';
import { sessionBits } from '../event/sessionHandle';
import { printedActor } from '../record/actors';
import { Has, type Shape, type ShapeFacts } from '../scan/shape';
import type { TablePiece } from '../scan/tablePiece';
import type { Vocabulary } from '../scan/vocabulary';
import type { EventTable } from '../table/eventTable';
import { exactOf, type ExactNumber } from '../text/exactNumber';
import { isAbout, isHsm, isOpcode, numberIn, saysResponse } from './saidValues';
import type { Term, Wanted, Search } from './search';
import { shapeWords } from './shapeWords';

/** A log that is searched. */
export interface SearchedLog {
  readonly table: EventTable;
  /** The HSM of events that do not say theirs. */
  readonly name?: string | undefined;
  /** The log stream of an event as what wraps it says it, where the table does not have it. */
  readonly streamOf?: ((row: number) => string | undefined) | undefined;
  /** The text of an event: read for exact text alone. */
  readonly textOf?: ((row: number) => string) | undefined;
  /** Who sent a command, where that is known; left out: only what events print counts. */
  readonly by?: ((row: number) => string | undefined) | undefined;
  /** Leaves the `numberFields` and user ids out of what a bare number is compared with: the caller asks for those itself. */
  readonly skipsNumberFields?: boolean;
}

/** The fields in which a bare number is looked for, besides user ids and what equal events have in common. */
export const numberFields = ['key', 'session', 'seq', 'start'] as const;

/** @param at the row's place in its piece, and `row` that in the table */
export type RowTest = (piece: TablePiece, at: number, row: number) => boolean;

/** What a term says of the events of a shape: all or none match, or it takes a look at each. */
export type TermTest = (shape: Shape) => boolean | RowTest;

/** @param vocabulary that of the pieces whose rows are tested */
export function termTest(
  { isNot, wanted }: Term,
  log: SearchedLog,
  vocabulary: Vocabulary,
): TermTest {
  const test = wantedTest(wanted, log, vocabulary);
  if (!isNot) return test;
  return (shape) => {
    const said = test(shape);
    return typeof said === 'boolean' ? !said : (piece, at, row) => !said(piece, at, row);
  };
}

function wantedTest(wanted: Wanted, log: SearchedLog, vocabulary: Vocabulary): TermTest {
  const { table, textOf, by } = log;
  switch (wanted.kind) {
    case 'word':
      return wordTest(wanted.word, log, vocabulary);
    case 'text': {
      const { text } = wanted;
      return () => textOf !== undefined && ((_piece, _at, row) => textOf(row).includes(text));
    }
    case 'user': {
      const isOne = (name: string): boolean => wanted.names.includes(name);
      const names = nameTest(vocabulary, isOne);
      const actor = byTest(by, isOne);
      return (shape) => either([names(shape), actor]);
    }
    case 'by': {
      const actor = byTest(by ?? ((row) => printedActor(table, row)), (name) =>
        wanted.names.includes(name),
      );
      return () => actor;
    }
    case 'hsm': {
      const test = streamTest(log, vocabulary, (name) =>
        wanted.values.some((value) => isHsm(name, value)),
      );
      return () => test;
    }
    case 'start': {
      const test = startTest(vocabulary, wanted.numbers);
      return () => test;
    }
    case 'key': {
      const keys = wanted.numbers.map(exactOf);
      return (shape) => numberTest(table, shape, keys, { keys: true });
    }
    case 'session': {
      const sessions = wanted.numbers.map(exactOf);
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
      const sequences = wanted.numbers.map(exactOf);
      return (shape) => numberTest(table, shape, sequences, { sequence: true });
    }
    case 'is': {
      const ends: readonly number[] = wanted.outcomes.map((outcome) => Ended[outcome]);
      return ({ facts }) => ends.includes(facts.ended);
    }
    case 'what':
      return ({ facts }) => wanted.values.some((value) => isAbout(facts, value));
    case 'opcode':
      return ({ facts }) => isOpcode(facts, wanted);
    case 'response':
      return ({ facts }) =>
        isResponse(facts, wanted.numbers) ||
        wanted.values.some(({ text }) => saysResponse(facts, text));
  }
}

function isResponse({ responseCode }: ShapeFacts, numbers: readonly bigint[]): boolean {
  return responseCode !== undefined && numbers.includes(BigInt(responseCode));
}

/** Whether one of several says so. */
function either(tests: readonly (boolean | RowTest)[]): boolean | RowTest {
  if (tests.includes(true)) return true;
  const [one, other, ...more] = tests.filter((test) => typeof test === 'function');
  if (one === undefined) return false;
  if (other === undefined) return one;
  const both: RowTest = (piece, at, row) => one(piece, at, row) || other(piece, at, row);
  return either([both, ...more]);
}

/** A word is tested once a shape and once a name. Of numbers the whole value counts, printed in hex or in decimal. */
function wordTest(word: string, log: SearchedLog, vocabulary: Vocabulary): TermTest {
  const { table } = log;
  const typed = word.toLowerCase();
  const says = (name: string): boolean => name.toLowerCase().includes(typed);
  const names = nameTest(vocabulary, says);
  const places = [streamTest(log, vocabulary, says), byTest(log.by, says)];
  const number = numberIn(typed);
  if (number === undefined) {
    return (shape) => shapeWords(shape.facts).includes(typed) || either([names(shape), ...places]);
  }
  const exact = [exactOf(number)];
  const start = startTest(vocabulary, [number]);
  const ids = nameTest(vocabulary, (id) => id === typed, ['userId']);
  return (shape) => {
    const { facts } = shape;
    if (facts.opcodeCode === number || isResponse(facts, [number])) return true;
    return (
      shapeWords(facts).includes(typed) ||
      either([
        names(shape),
        ...places,
        ...(log.skipsNumberFields === true
          ? []
          : [start, numberTest(table, shape, exact, allColumns), ids(shape)]),
      ])
    );
  };
}

/** Asks for `User Name` and `Target User Name`, each name once. */
function nameTest(
  vocabulary: Vocabulary,
  isOne: (name: string) => boolean,
  asked: readonly ('user' | 'target' | 'userId')[] = ['user', 'target'],
): TermTest {
  const answers = answersOf(vocabulary, vocabulary.nameNumbers, (number) =>
    isOne(vocabulary.name(number) ?? ''),
  );
  if (answers === undefined) return () => false;
  return (shape) => {
    const places = asked.map((name) => shape[name]).filter((place) => place >= 0);
    return either(
      places.map(
        (place): RowTest =>
          ({ extras, extrasAt }, at) =>
            answers[extras[(extrasAt[at] ?? 0) + place] ?? 0] === 1,
      ),
    );
  };
}

/** Which numbers of a vocabulary stand for what is wanted; undefined where none does. */
function answersOf(
  { room }: Vocabulary,
  numbers: Iterable<number>,
  isOne: (number: number) => boolean,
): Uint8Array | undefined {
  let answers: Uint8Array | undefined;
  for (const number of numbers) {
    if (isOne(number)) (answers ??= new Uint8Array(room))[number] = 1;
  }
  return answers;
}

function byTest(by: SearchedLog['by'], isOne: (name: string) => boolean): false | RowTest {
  if (by === undefined) return false;
  const asked = remembered(isOne);
  return (_piece, _at, row) => asked(by(row));
}

/** A question to texts of which there are few different ones. */
function remembered(ask: (text: string) => boolean): (text: string | undefined) => boolean {
  const answers = new Map<string, boolean>();
  return (text) => {
    if (text === undefined) return false;
    let answer = answers.get(text);
    if (answer === undefined) answers.set(text, (answer = ask(text)));
    return answer;
  };
}

function streamTest(
  { name, streamOf }: SearchedLog,
  vocabulary: Vocabulary,
  isOne: (name: string) => boolean,
): boolean | RowTest {
  const isOther = name !== undefined && isOne(name);
  const answers = answersOf(vocabulary, vocabulary.startNumbers, (number) => {
    const stream = vocabulary.start(number)?.stream;
    return stream !== undefined && isOne(stream);
  });
  if (streamOf === undefined && answers === undefined && !isOther) return false;
  const asked = remembered(isOne);
  return ({ reboots }, at, row) => {
    const number = reboots[at] ?? 0;
    if (vocabulary.start(number)?.stream !== undefined) return answers?.[number] === 1;
    const stream = streamOf?.(row);
    return stream === undefined ? isOther : asked(stream);
  };
}

/** False where no start of a vocabulary has one of these reboot counters. */
export function startTest(vocabulary: Vocabulary, counters: readonly bigint[]): false | RowTest {
  const answers = answersOf(vocabulary, vocabulary.startNumbers, (number) => {
    const counter = vocabulary.start(number)?.counter;
    return counter !== undefined && counters.includes(counter);
  });
  return answers !== undefined && (({ reboots }, at) => answers[reboots[at] ?? 0] === 1);
}

/** The columns of numbers that a term may ask. */
interface Columns {
  readonly sequence?: true;
  readonly session?: true;
  /** On whichever of the key labels. */
  readonly keys?: true;
}

const allColumns: Columns = { sequence: true, session: true, keys: true };

/** Compares numbers of events with those that are wanted. */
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
      ? [shape.privateKey, shape.publicKey, shape.key].filter((place) => place >= 0)
      : [];
  if (!hasSequence && !hasSession && keys.length === 0) return false;
  if (sequenceHigh >= 0 || sessionHigh >= 0 || wideKeys) {
    // What is wider than 32 bits is read by the table: hardly any number is.
    return (_piece, _at, row) => {
      let isThere =
        (hasSequence && wanted.includes(table.exactSequence(row) ?? NaN)) ||
        (hasSession && wanted.includes(table.exactSession(row) ?? NaN));
      if (keys.length > 0) {
        table.visitKeys(row, (handle) => {
          isThere ||= wanted.includes(handle);
        });
      }
      return isThere;
    };
  }
  const [first, ...others] = wanted;
  const more = new Set(others);
  const isOne = (number: number | undefined): boolean =>
    number === first || (more.size > 0 && more.has(number ?? NaN));
  const [one = -1, two = one, three = two] = keys;
  return ({ sequences, sessions, extras, extrasAt }, at) => {
    if (hasSequence && isOne(sequences[at])) return true;
    if (hasSession && isOne(sessions[at])) return true;
    if (one < 0) return false;
    const place = extrasAt[at] ?? 0;
    return isOne(extras[place + one]) || isOne(extras[place + two]) || isOne(extras[place + three]);
  };
}

/** Whether the `hsm:` terms of a search let events of a stream through. */
export function mayFindIn({ terms }: Search, stream: string): boolean {
  return terms.every(
    ({ isNot, wanted }) =>
      wanted.kind !== 'hsm' || wanted.values.some((value) => isHsm(stream, value)) !== isNot,
  );
}
