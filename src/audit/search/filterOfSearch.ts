import { categoryOf } from '../event/category';
import { sessionBits } from '../event/sessionHandle';
import type { EventFilter } from '../filter/eventFilter';
import { opcodeName, opcodeNames } from '../cloudwatchSearch/opcodeWord';
import type { Search, Term, Wanted } from './search';
import { isWholeHsm } from './searchTerms';

/** What a filter and a text say of a search. */
export interface SaidSearch {
  /** Shows every event that the search finds, and others where there is a rest. */
  readonly filter: EventFilter;
  /** Exact text that stands in the events. */
  readonly text?: string;
  /** What they leave out, or say too widely. */
  readonly rest: readonly Term[];
}

/** The part of a search that can be said without its language: of each field its first term. */
export function filterOfSearch({ terms }: Search): SaidSearch {
  const filter: Record<string, unknown> = {};
  const rest: Term[] = [];
  let text: string | undefined;
  for (const term of terms) {
    const { isNot, wanted } = term;
    if (!isNot && wanted.kind === 'text' && text === undefined) {
      ({ text } = wanted);
      continue;
    }
    const said = isNot ? undefined : filterOf(wanted);
    const [[kind, values] = []] = Object.entries(said ?? {});
    const isFree = kind !== undefined && !Object.hasOwn(filter, kind);
    if (isFree) filter[kind] = values;
    // Whoever has a name need not be the one who acted.
    if (!isFree || wanted.kind === 'by') rest.push(term);
  }
  return { filter, ...(text !== undefined && { text }), rest };
}

function filterOf(wanted: Wanted): EventFilter | undefined {
  switch (wanted.kind) {
    case 'user':
    case 'by':
      return { users: wanted.names };
    case 'key':
      return { keys: wanted.numbers };
    case 'session':
      return { sessions: wanted.numbers };
    case 'connection':
      return { connections: wanted.numbers.map((session) => session >> sessionBits) };
    case 'start':
      return { reboots: wanted.numbers };
    case 'is':
      return { outcomes: wanted.outcomes };
    case 'what': {
      const categories = wanted.values.map(({ text }) => text.toLowerCase());
      return categories.every(isCategory) ? { categories } : undefined;
    }
    case 'hsm':
      return wanted.values.every(({ text, isQuoted }) => isQuoted || isWholeHsm(text))
        ? { streams: wanted.values.map(({ text }) => text) }
        : undefined;
    case 'opcode': {
      const names = wanted.values.map(({ text, isQuoted }) => (isQuoted ? text : opcodeName(text)));
      // A number, or a part of a name, is not what is printed.
      const isSure =
        wanted.numbers.length === 0 && names.every((name) => opcodeNames.includes(name));
      return isSure ? { opcodes: names } : undefined;
    }
    default:
      return undefined;
  }
}

function isCategory(text: string): boolean {
  return opcodeNames.some((name) => categoryOf(name) === text);
}
