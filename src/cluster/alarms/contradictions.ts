import {
  categoryOpcodes,
  opcodesOf,
  findsOnlyLogins,
} from '../../log/cloudwatchSearch/searchCommands';
import { addTo } from '../../log/collections/maps';
import { sessionBits } from '../../log/event/sessionHandle';
import {
  decideTerms,
  isGroup,
  leavesOf,
  type LeafCondition,
  type Term,
} from '../../log/search/search';
import { hasWildcard } from '../../log/search/searchTokens';
import { hsmTest } from '../../log/search/valueMatching';
import { userKey } from '../../log/table/sender';

/** A condition as a test of something that an event has only one of. */
interface Choice {
  readonly property: string;
  /** Values that between them pass and fail the test in every way that matters. */
  readonly examples: readonly string[];
  readonly test: (value: string) => boolean;
}

/** The steps after which a search is assumed to be satisfiable. */
const maxSteps = 5000;

/** Whether no event can satisfy the terms, as with two opcodes at once. */
export function isContradictory(terms: readonly Term[]): boolean {
  const choices = new Map<LeafCondition, Choice>();
  const examples = new Map<string, (readonly string[])[]>();
  const isOfLogins = findsOnlyLogins(terms);
  for (const { wanted } of leavesOf(terms)) {
    if (isGroup(wanted)) continue;
    // A login names only the user who sent it.
    const choice = toChoice(
      isOfLogins && wanted.kind === 'user' ? { ...wanted, kind: 'by' } : wanted,
    );
    choices.set(wanted, choice);
    addTo(examples, choice.property, choice.examples);
  }
  const properties = [...examples.keys()];
  let steps = 0;
  const canHold = (event: ReadonlyMap<string, string>): boolean => {
    const answer = decideTerms(terms, (wanted) => {
      const choice = choices.get(wanted);
      const value = choice && event.get(choice.property);
      return value === undefined ? undefined : choice?.test(value);
    });
    const property = properties[event.size];
    if (answer !== undefined || property === undefined) return answer !== false;
    // Every event has one of the three outcomes. Of anything else it may have a value that no term names.
    const others = property === 'is' ? ['success', 'failure', 'unknown'] : [''];
    return [...new Set([...(examples.get(property) ?? []).flat(), ...others])].some(
      (value) => steps++ > maxSteps || canHold(new Map(event).set(property, value)),
    );
  };
  return !canHold(new Map());
}

function toChoice(wanted: LeafCondition): Choice {
  const oneOf = (property: string, values: readonly (string | bigint)[] | undefined) => {
    const examples = values?.map(String);
    return examples && { property, examples, test: (value: string) => examples.includes(value) };
  };
  // Any other condition may hold or not, whatever the rest says.
  const key = JSON.stringify(wanted, (_, value: unknown) =>
    typeof value === 'bigint' ? String(value) : value,
  );
  const free: Choice = { property: key, examples: ['yes'], test: (value) => value === 'yes' };
  switch (wanted.kind) {
    case 'opcode':
      return oneOf('opcode', opcodesOf(wanted)) ?? free;
    case 'what':
      return oneOf('opcode', categoryOpcodes(wanted.values)) ?? free;
    case 'is':
      return oneOf('is', wanted.outcomes) ?? free;
    case 'response':
    case 'session':
    case 'seq':
    case 'start':
      return oneOf(wanted.kind, wanted.numbers) ?? free;
    case 'connection':
      return (
        oneOf(
          'connection',
          wanted.numbers.map((handle) => handle >> sessionBits),
        ) ?? free
      );
    case 'by':
      return (
        oneOf(
          'by',
          wanted.values.some(hasWildcard)
            ? undefined
            : wanted.values.map(({ text }) => userKey(text)),
        ) ?? free
      );
    case 'hsm': {
      const examples = wanted.values.flatMap(({ text }) => [text, `${text}…`, `hsm-${text}…`]);
      return wanted.values.some(hasWildcard)
        ? free
        : { property: 'hsm', examples, test: hsmTest(wanted.values) };
    }
    default:
      return free;
  }
}
