import { Ended } from '../event/ended';
import type { ClusterRecord } from '../record/clusterRecord';
import { documentedName } from '../record/commands';
import { NumberList } from '../record/numberList';
import { logOf, placeOf, rowOf, type Place } from '../record/recordLog';
import { hsmOf } from '../record/startEvents';
import type { ShapeFacts } from '../scan/shape';

/** So many rows are looked at between two steps. */
const rowsOfStep = 8192;

/** What an event is of interest for. */
type Interest = 'refusedLogins' | 'copiesIn' | 'actions';

/** The events that findings rest on and that the tables of the record do not have: each once, in the order of time. */
export interface EventScan {
  readonly refusedLogins: readonly Place[];
  /** Keys that were copied into an HSM, in no order. */
  readonly copiesIn: readonly Place[];
  /** Successful commands that a rule asks for. */
  readonly actions: readonly Place[];
}

/** @param isAction whether a rule asks for a command, by its documented name */
export function* scanEvents(
  record: ClusterRecord,
  isAction: (opcode: string) => boolean,
): Generator<undefined, EventScan, undefined> {
  const found = {
    refusedLogins: new NumberList(),
    copiesIn: new NumberList(),
    actions: new NumberList(),
  };
  const known = new Map<ShapeFacts | undefined, readonly Interest[]>();
  for (const [log, { table }] of record.logs.entries()) {
    for (let row = 0; row < table.length; row++) {
      if ((row + 1) % rowsOfStep === 0) yield;
      const facts = table.facts(row);
      let interests = known.get(facts);
      if (interests === undefined) known.set(facts, (interests = interestsOf(facts, isAction)));
      for (const interest of interests) found[interest].add(placeOf(log, row));
    }
  }
  yield;
  const actions = inOrder(record, found.actions);
  yield;
  return {
    refusedLogins: inOrder(record, found.refusedLogins).filter(
      (place) => record.copyOf(logOf(place), rowOf(place)) === undefined,
    ),
    copiesIn: [...found.copiesIn.values()],
    actions,
  };
}

function interestsOf(
  facts: ShapeFacts | undefined,
  isAction: (opcode: string) => boolean,
): readonly Interest[] {
  if (facts === undefined || facts.isCertificate) return [];
  const opcode = documentedName(facts.opcode ?? '');
  if (facts.ended !== Ended.success) {
    return opcode === 'CN_LOGIN' && facts.ended === Ended.failure ? ['refusedLogins'] : [];
  }
  return [
    ...(opcode === 'CN_INSERT_MASKED_OBJECT_USER' ? (['copiesIn'] as const) : []),
    ...(isAction(opcode) ? (['actions'] as const) : []),
  ];
}

/** Logs may overlap: an event counts once. */
function inOrder(record: ClusterRecord, places: NumberList): readonly Place[] {
  const all = places.values();
  const times = all.map((place) => record.tableOf(place).time(rowOf(place)));
  const timeAt = (index = -1): number => times[index] ?? NaN;
  const order = [...all.keys()].filter((index) => !Number.isNaN(timeAt(index)));
  order.sort((one, other) => timeAt(one) - timeAt(other));
  const seen = new Set<string>();
  const isFirst = (index: number, at: number): boolean => {
    const time = timeAt(index);
    if (time !== timeAt(order[at - 1]) && time !== timeAt(order[at + 1])) return true;
    const place = all[index] ?? 0;
    const log = record.logs[logOf(place)];
    if (log === undefined) return false;
    const row = rowOf(place);
    const id = `${time} ${hsmOf(log, row)} ${log.table.rebootCounter(row)} ${log.table.exactSequence(row)} ${log.table.opcode(row)}`;
    if (seen.has(id)) return false;
    seen.add(id);
    return true;
  };
  return order.filter(isFirst).map((index) => all[index] ?? 0);
}
