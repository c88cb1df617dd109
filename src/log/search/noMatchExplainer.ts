import * as l10n from '@vscode/l10n';
import { getOrAdd } from '../collections/maps';
import { printable } from '../text/printable';
import { isoTime } from '../time/moments';
import { OutcomeCode } from '../event/outcome';
import { tallyOf } from '../table/pieceTally';
import { categoryOf } from '../event/category';
import type { UsecsRange } from '../time/units';
import type { Search, Term } from './search';
import { findMatchingRows } from './matchingRows';
import { allTimes } from './searchTimes';
import { findCorrection, type Correction, type KnownValue } from './suggestions';
import type { SearchedLog } from './termPredicates';

/** Follows a sentence with the end of the log (Unix µs), if the period begins after it. */
export function withLogEnd(sentence: string, { from }: UsecsRange, end: number): string {
  if (!Number.isFinite(end) || from <= end) return sentence;
  return l10n.t('{0} The log ends at {1}.', sentence, isoTime(Math.floor(end / 1000)));
}

/** Works out why a search found nothing, one log at a time. */
export class NoMatchExplainer {
  events = 0;
  /** The number of matches outside the time range. `last` is the time of the latest, Unix µs. */
  atOtherTimes = 0;
  last = NaN;
  private readonly unmatched: Set<Term>;
  private readonly counts = new Map<KnownValue['field'], Map<string, number>>();

  constructor(private readonly search: Search) {
    // Skip exact text, which would mean reading the logs again.
    this.unmatched = new Set(search.terms.filter(({ wanted }) => wanted.kind !== 'text'));
  }

  /** Adds a log without matches. */
  add(log: SearchedLog): void {
    const { search, unmatched } = this;
    const { table } = log;
    this.events += table.length;
    for (const term of [...unmatched]) {
      const alone = { ...search, terms: [term], time: allTimes };
      if (findMatchingRows(alone, log).length > 0) unmatched.delete(term);
    }
    if (search.time.from !== -Infinity || search.time.to !== Infinity) {
      const rows = findMatchingRows({ ...search, time: allTimes }, log);
      this.atOtherTimes += rows.length;
      for (const row of rows) if (!(table.time(row) <= this.last)) this.last = table.time(row);
    }
    this.count(log);
  }

  /** A spelling correction for a term that matches nothing, if a value is close enough. */
  get correction(): Correction | undefined {
    const values = [...this.counts].flatMap(([field, counts]) =>
      Array.from(counts, ([value, count]): KnownValue => ({ field, value, count })),
    );
    const terms = this.search.terms.filter((term) => this.unmatched.has(term));
    return findCorrection({ ...this.search, terms }, values);
  }

  /** Says that nothing matches, and what to try. */
  get message(): string {
    const { events, correction, atOtherTimes, last } = this;
    if (correction !== undefined) {
      const { typed, known } = correction;
      return l10n.t(
        'No event matches {0}. Did you mean {1} ({2})?',
        printable(typed, 64),
        printable(known.value, 64),
        known.count.toLocaleString('en-US'),
      );
    }
    if (atOtherTimes > 0 && !Number.isNaN(last)) {
      return l10n.t(
        'No event in that time range matches. At other times {0} do, the last one at {1}.',
        atOtherTimes.toLocaleString('en-US'),
        isoTime(Math.floor(last / 1000)),
      );
    }
    return l10n.t('No event matches. {0} were searched.', events.toLocaleString('en-US'));
  }

  private count({ table, name }: SearchedLog): void {
    const add = (field: KnownValue['field'], value: string | undefined, count: number): void => {
      if (value === undefined) return;
      const counts = getOrAdd(this.counts, field, () => new Map<string, number>());
      counts.set(value, (counts.get(value) ?? 0) + count);
    };
    for (const { piece, rows } of table.parts()) {
      const { kinds, names, boots } = tallyOf(piece, rows);
      const { vocabulary } = piece;
      for (const { number, events } of names) add('user', vocabulary.name(number), events);
      for (const { number, events } of boots) {
        add('hsm', vocabulary.boot(number)?.stream ?? name, events);
      }
      for (const { shape, events } of kinds) {
        const { opcode } = shape.facts;
        add('is', shape.facts.ended === OutcomeCode.failure ? 'failed' : undefined, events);
        add('opcode', opcode, events);
        add('what', opcode === undefined ? undefined : categoryOf(opcode), events);
      }
    }
  }
}
