import { inBatches } from '../collections/batches';
import {
  fragmentTest,
  hsmTest,
  labelledTest,
  wholeNameTest,
  wordValue,
} from '../search/valueMatching';
import type { Search, TermCondition } from '../search/search';
import { hasWildcard, type TypedValue } from '../search/searchTokens';
import type { TextTest } from '../text/wildcard';
import { clientOutcome } from './lineRoles';
import type { ClientLine } from './lines/clientLine';
import type { ClientRows } from './clientRows';
import { explanationOf } from './lines/describeClientLine';
import { anyDigit, type LinePattern } from './indexing/linePattern';
import { toExactNumber } from '../text/exactNumber';

type HsmAt = (address: string) => string | undefined;

/** One result for all rows of a kind, or a test to run per row. */
type KindMatch = boolean | ((row: number) => boolean);

/** A few milliseconds if every row's text is read. */
const rowsPerStep = 1024;

/**
 * Returns 1 for each row that matches all terms. Fields that client lines lack never match.
 * @param hsmAt resolves an address to an HSM id
 */
export function* matchClientRows(
  log: ClientRows,
  terms: Search['terms'],
  hsmAt?: HsmAt,
): Generator<undefined, Uint8Array, undefined> {
  const { length, kinds, samples } = log;
  const found = new Uint8Array(length).fill(1);
  const readsText = ({ kind }: TermCondition): number => Number(kind === 'word' || kind === 'text');
  for (const { wanted, isNot } of terms.toSorted(
    (a, b) => readsText(a.wanted) - readsText(b.wanted),
  )) {
    const answers = samples.map(buildKindTest(wanted, log, hsmAt));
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

function buildKindTest(
  wanted: TermCondition,
  log: ClientRows,
  hsmAt: HsmAt | undefined,
): (sample: ClientLine, kind: number) => KindMatch {
  // The lines of a pattern have the same address and codes.
  const lineOf = (row: number): ClientLine =>
    (wanted.kind === 'key' ? undefined : log.pattern(row)?.sample) ?? log.line(row);
  const byLine =
    (test: (line: ClientLine) => boolean) =>
    (sample: ClientLine, kind: number): KindMatch =>
      log.isMixed(kind) ? (row) => test(lineOf(row)) : test(sample);
  switch (wanted.kind) {
    case 'word': {
      const word = wordValue(wanted.word);
      const contains = fragmentTest(word);
      const inText = hasWildcard(word)
        ? (row: number) => contains(log.text(row))
        : buildTextTest(log, word.text.toLowerCase(), (text) => text.toLowerCase());
      return (sample) => contains(explanationOf(sample)?.fact.name ?? '') || inText;
    }
    case 'text': {
      const inText = buildTextTest(log, wanted.text, (text) => text);
      return () => inText;
    }
    case 'is':
      return (sample) => wanted.outcomes.includes(clientOutcome(sample));
    case 'what':
      return () => wholeNameTest(wanted.values)('client');
    case 'key': {
      const isLabelled = labelledTest(wanted.labelled ?? []);
      const test = ({ key, time = NaN }: ClientLine): boolean =>
        key !== undefined &&
        (wanted.numbers.includes(BigInt(key)) ||
          isLabelled(toExactNumber(BigInt(key)), time * 1000));
      if (wanted.labels === undefined) return byLine(test);
      // The lines of a kind differ in their times.
      return (sample, kind) =>
        (sample.key !== undefined || log.isMixed(kind)) && ((row) => test(log.line(row)));
    }
    case 'hsm': {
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
    case 'incident':
      return () => false;
  }
}

/** Reads a row's text only if its pattern cannot decide the match. */
function buildTextTest(log: ClientRows, wanted: string, fold: (text: string) => string): KindMatch {
  const escaped = wanted.slice(0, 256).replace(/[.*+?^${}()|[\]\\]/g, '\\$&');
  const possible = new RegExp(escaped.replace(/[\da-f]/g, `[$&${anyDigit}]`));
  const answers = new Map<LinePattern, boolean | 'open'>();
  const answerOf = (pattern: LinePattern): boolean | 'open' => {
    if (pattern.text === undefined) return 'open';
    const text = fold(pattern.text);
    const answer =
      !wanted.includes(anyDigit) && (text.includes(wanted) || (possible.test(text) && 'open'));
    answers.set(pattern, answer);
    return answer;
  };
  return (row) => {
    const pattern = log.pattern(row);
    const answer = pattern === undefined ? 'open' : (answers.get(pattern) ?? answerOf(pattern));
    return answer === 'open' ? fold(log.text(row)).includes(wanted) : answer;
  };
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
