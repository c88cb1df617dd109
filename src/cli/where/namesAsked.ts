import type { Search } from '../../audit/search/search';
import type { Vocabulary } from '../../audit/scan/vocabulary';
import type { EventTable } from '../../audit/table/eventTable';

/** Whether a search may ask for the name of a user: a word may be one. */
export function asksForNames({ terms }: Search): boolean {
  return terms.some(({ wanted: { kind } }) => kind === 'user' || kind === 'by' || kind === 'word');
}

type IsAsked = (name: string) => boolean;

function namesIn({ terms }: Search): readonly IsAsked[] {
  return terms.flatMap(({ wanted }): readonly IsAsked[] => {
    if (wanted.kind === 'user' || wanted.kind === 'by') {
      return [(name) => wanted.names.includes(name)];
    }
    if (wanted.kind !== 'word') return [];
    const word = wanted.word.toLowerCase();
    return [(name) => name.toLowerCase().includes(word)];
  });
}

/**
 * Whether a search asks for a user of a log. Who sent each command is found out by a replay of all events, which takes
 * longer than all else: nobody needs it where no user has such a name.
 */
export class NamesAsked {
  private readonly asked: readonly IsAsked[];
  /** The size that each vocabulary had: later parts of a log add to it. */
  private readonly seen = new WeakMap<Vocabulary, number>();
  private isThere = false;

  constructor(search: Search) {
    this.asked = namesIn(search);
  }

  /** Looks at the names of a log, after those of others. Whether one of them all is asked for. */
  areIn(table: EventTable): boolean {
    for (const { piece } of table.parts()) {
      const { vocabulary } = piece;
      if (this.isThere || this.seen.get(vocabulary) === vocabulary.size) continue;
      this.seen.set(vocabulary, vocabulary.size);
      for (const number of vocabulary.nameNumbers) {
        const name = vocabulary.name(number) ?? '';
        this.isThere ||= this.asked.some((isAsked) => isAsked(name));
      }
    }
    return this.isThere;
  }
}
