import { inBatches } from '../collections/batches';
import { memoize } from '../collections/maps';
import {
  fragmentTest,
  hasApostrophe,
  rawTextTest,
  verbatimParts,
  hsmTest,
  labelledTest,
  wholeNameTest,
  wordValue,
} from '../search/valueMatching';
import {
  hasKind,
  isGroup,
  toConjunction,
  type LeafCondition,
  type Term,
  type TextCondition,
} from '../search/search';
import { hasWildcard, type TypedValue } from '../search/searchTokens';
import { escapePattern, type TextTest } from '../text/wildcard';
import { clientOutcome } from './lineRoles';
import type { ClientLine } from './lines/clientLine';
import type { ClientRows } from './clientRows';
import { explanationOf } from './lines/describeClientLine';
import { withoutUnsetNames } from './lines/unsetMembers';
import { anyDigit, type LinePattern } from './indexing/linePattern';
import { toExactNumber } from '../text/exactNumber';
import { usecsToMs } from '../time/units';

type HsmAt = (address: string) => string | undefined;

/** What a client's lines do not say themselves. */
export interface ClientLookups {
  /** Resolves an address to an HSM id. */
  readonly hsmAt?: HsmAt | undefined;
  /** The name of the log's stream. `hsm:` takes it in quotes, as it does that of an audit log. */
  readonly stream?: string;
  /** By row, 1 if it belongs to the failure with an id. */
  readonly rowsOfFailure?: (id: string) => Uint8Array;
}

/** One result for all rows of a kind, or a test to run per row. */
type KindMatch = boolean | ((row: number) => boolean);

/** A few milliseconds if every row's text is read. */
const rowsPerStep = 1024;

/** Returns 1 for each row that matches all terms. Fields that client lines lack never match. */
export function* matchClientRows(
  log: ClientRows,
  terms: readonly Term[],
  lookups: ClientLookups = {},
  found = new Uint8Array(log.length).fill(1),
): Generator<undefined, Uint8Array, undefined> {
  const { length, kinds, samples } = log;
  const readsText = (term: Term): number => Number(hasKind(term, 'word', 'text'));
  const cheapestFirst = terms.map(withClientWords).sort((a, b) => readsText(a) - readsText(b));
  for (const { wanted, isNot } of cheapestFirst) {
    if (isGroup(wanted)) {
      const inner = toConjunction(wanted, isNot);
      const own = yield* matchClientRows(log, inner.terms, lookups, found.slice());
      yield* inBatches(0, length, (from, to) => {
        for (let row = from; row < to; row++) if (own[row] === Number(inner.isNot)) found[row] = 0;
      });
      continue;
    }
    const answers = samples.map(buildKindTest(wanted, log, lookups));
    const test = (from: number, to: number): void => {
      for (let row = from; row < to; row++) {
        if (found[row] === 0) continue;
        const answer = answers[kinds[row] ?? 0];
        if ((typeof answer === 'function' ? answer(row) : answer) === isNot) found[row] = 0;
      }
    };
    yield* inBatches(0, length, test, rowsPerStep);
  }
  return found;
}

function withClientWords({ clientWords, ...term }: Term): Term {
  if (clientWords === undefined) return term;
  return { ...term, wanted: { kind: 'any', terms: [{ ...term, isNot: false }, clientWords] } };
}

function buildKindTest(
  wanted: LeafCondition,
  log: ClientRows,
  { hsmAt, stream, rowsOfFailure }: ClientLookups,
): (sample: ClientLine, kind: number) => KindMatch {
  // The lines of a pattern have the same address and codes.
  const lineOf = (row: number): ClientLine =>
    (wanted.kind === 'key' || wanted.kind === 'anyKey' ? undefined : log.pattern(row)?.sample) ??
    log.line(row);
  const byLine =
    (test: (line: ClientLine) => boolean) =>
    (sample: ClientLine, kind: number): KindMatch =>
      log.isMixed(kind) ? (row) => test(lineOf(row)) : test(sample);
  switch (wanted.kind) {
    case 'word': {
      const word = wordValue(wanted.word);
      const contains = fragmentTest(word);
      const inText =
        hasWildcard(word) || hasApostrophe(word.text)
          ? (row: number) => contains(log.searchedText(row, true))
          : buildTextTest(log, word.text, 'word');
      const wantsFailures = word.text.toLowerCase() === 'failed';
      return (sample) =>
        (wantsFailures && clientOutcome(sample) === 'failure') ||
        contains(explanationOf(sample)?.fact.name ?? '') ||
        inText;
    }
    case 'text': {
      const inText = buildQuoteTest(log, wanted);
      return () => inText;
    }
    case 'time': {
      // A line's time has whole milliseconds.
      const [from, to] = [Math.floor(usecsToMs(wanted.time.from)), usecsToMs(wanted.time.to)];
      return () => (row) => (log.timeMs(row) ?? NaN) >= from && (log.timeMs(row) ?? NaN) < to;
    }
    case 'incident': {
      const own = rowsOfFailure?.(wanted.id);
      return () => own !== undefined && ((row) => own[row] === 1);
    }
    case 'is':
      return (sample) => wanted.outcomes.includes(clientOutcome(sample));
    case 'what':
      return () => wholeNameTest(wanted.values)('client');
    case 'key': {
      const isLabelled = labelledTest(wanted.labelled ?? []);
      const test = ({ key, timeMs = NaN }: ClientLine): boolean =>
        key !== undefined &&
        (wanted.numbers.includes(BigInt(key)) ||
          isLabelled(toExactNumber(BigInt(key)), timeMs * 1000));
      if (wanted.labels === undefined) return byLine(test);
      // The lines of a kind differ in their times.
      return (sample, kind) =>
        (sample.key !== undefined || log.isMixed(kind)) && ((row) => test(log.line(row)));
    }
    case 'anyKey':
      return byLine(({ key = 0 }) => Number(key) !== 0);
    case 'hsm': {
      if (wanted.values.some(({ text, isQuoted }) => isQuoted && text === stream))
        return () => true;
      const isNamed = buildAddressTest(wanted.values, hsmAt);
      return byLine(({ hsm }) => hsm !== undefined && isNamed(hsm));
    }
    case 'response': {
      const tests = wanted.values.map(fragmentTest);
      return byLine(({ codes }) =>
        codes.some(
          ({ set, code, name }) =>
            set === 'hsm' &&
            (wanted.numbers.some((number) => Number(number) === code) ||
              (name !== undefined && tests.some((contains) => contains(name)))),
        ),
      );
    }
    case 'user':
    case 'by':
    case 'opcode':
    case 'session':
    case 'connection':
    case 'seq':
    case 'start':
      return () => false;
  }
}

/** Reads a row's text only if it has all parts of the quoted text, but not with the same blanks. */
function buildQuoteTest(log: ClientRows, wanted: TextCondition): KindMatch {
  // The words of a pasted line find it here.
  if (wanted.label !== undefined) return false;
  const verbatim = (text: string) => buildTextTest(log, text, 'quoted');
  const [isExact, parts] = [verbatim(wanted.text), verbatimParts(wanted.text)];
  if (parts[0] === wanted.text) return isExact;
  const longest = parts
    .toSorted((one, other) => other.length - one.length)
    .slice(0, 3)
    .map(verbatim);
  const isMatch = rawTextTest(wanted);
  return (row) =>
    isExact(row) || (longest.every((has) => has(row)) && isMatch(log.searchedText(row)));
}

/** Reads a row's text only if its pattern cannot decide the match. */
function buildTextTest(
  log: ClientRows,
  typed: string,
  kind: 'word' | 'quoted',
): (row: number) => boolean {
  const isWord = kind === 'word';
  const fold = (text: string): string => (isWord ? text.toLowerCase() : text);
  const wanted = fold(typed);
  const escaped = escapePattern(withoutBlanks(wanted).slice(0, 256));
  const possible = new RegExp(escaped.replace(/[\da-f]/g, `[$&${anyDigit}]`));
  const answerOf = memoize((pattern: LinePattern): boolean | 'open' => {
    const { text, searched = '', hasSecret = false } = pattern;
    if (text === undefined) return 'open';
    if (wanted.includes(anyDigit)) return false;
    const readable = hasSecret ? '' : searched;
    const certain = isWord ? withoutUnsetNames(readable) : readable;
    if (fold(`${text}\n${certain}`).includes(wanted)) return true;
    const mayBeMask = hasSecret && wanted.includes('*');
    return (mayBeMask || possible.test(withoutBlanks(fold(text + searched)))) && 'open';
  });
  const compact = withoutBlanks(wanted);
  // A mask only takes text away, and leaves asterisks.
  const needsRecord = (text: string, record: string): boolean =>
    !fold(text).includes(wanted) &&
    (wanted.includes('*') || withoutBlanks(fold(record)).includes(compact));
  return (row) => {
    const pattern = log.pattern(row);
    const answer = pattern === undefined ? 'open' : answerOf(pattern);
    if (answer !== 'open') return answer;
    return fold(log.searchedText(row, isWord, needsRecord)).includes(wanted);
  };
}

/** Masking a record changes its blanks, so a pattern cannot rule a match out by them. */
function withoutBlanks(text: string): string {
  return text.replace(/\s+/g, '');
}

/** An address must match as a whole: 10.0.1.1 is not 10.0.1.10. */
function buildAddressTest(values: readonly TypedValue[], hsmAt: HsmAt | undefined): TextTest {
  const isAddress = wholeNameTest(values);
  const isId = hsmTest(values);
  return (address) => {
    const id = hsmAt?.(address);
    return isAddress(address) || (id !== undefined && isId(id));
  };
}
