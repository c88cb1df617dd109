import { getOrAdd } from '../collections/maps';
import { categoryOf } from '../event/category';
import { OutcomeCode } from '../event/outcome';
import { tallyOf } from '../table/pieceTally';
import type { KnownValue } from './suggestions';
import type { SearchedLog } from './termPredicates';
import { looksLikePassword } from '../text/passwordShape';

/** Counts the values that logs print, for spelling corrections. */
export class ValueTally {
  private readonly counts = new Map<KnownValue['field'], Map<string, number>>();

  get values(): readonly KnownValue[] {
    return [...this.counts].flatMap(([field, counts]) =>
      Array.from(counts, ([value, count]): KnownValue => ({ field, value, count })),
    );
  }

  add({ table, name }: Pick<SearchedLog, 'table' | 'name'>): void {
    const add = (field: KnownValue['field'], value: string | undefined, count: number): void => {
      if (value === undefined) return;
      const counts = getOrAdd(this.counts, field, () => new Map<string, number>());
      counts.set(value, (counts.get(value) ?? 0) + count);
    };
    for (const { piece, rows } of table.parts()) {
      const { kinds, names, boots } = tallyOf(piece, rows);
      const { vocabulary } = piece;
      for (const { number, events, failures } of names) {
        const user = vocabulary.name(number);
        // A correction must not complete a password that was typed as a name.
        if (failures < events || !looksLikePassword(user ?? '')) add('user', user, events);
      }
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
