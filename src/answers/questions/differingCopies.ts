import * as l10n from '@vscode/l10n';
import { eventsContradict } from '../../cluster/check/contradiction';
import type { Fault } from '../../cluster/findings/activity/faults';
import { eachInSteps } from '../../cluster/series';
import { toEventRef } from '../../cluster/record/recordLog';
import { hsmIdIn } from '../../log/syntax/hsmId';
import { getOrAdd } from '../../log/collections/maps';
import type { Steps } from '../../log/collections/slices';
import type { AuditLog } from '../../log/table/auditLog';
import type { EventTable } from '../../log/table/eventTable';
import type { LogSet } from '../logSet/logSet';
import { isFromLogGroup, streamOfRow } from '../input/namedLog';

interface Copy {
  readonly log: AuditLog;
  readonly number: number;
  readonly row: number;
}

/**
 * The duplicates that differ from their first copy in a name, a key or the response. Answers
 * use only one of the two, and it may be the one that was edited.
 */
export function* findDifferingCopies(set: LogSet): Steps<readonly Fault[]> {
  if ((yield* set.countDuplicates()) === 0) return [];
  const distinct = yield* set.findRows({ duplicates: 'drop' });
  const firstByTime = new Map<number, Copy | undefined>();
  function* eachEvent(visit: (copy: Copy, time: number, isFirst: boolean) => void): Steps<void> {
    for (const [number, { log }] of set.logs.entries()) {
      let next = 0;
      yield* eachInSteps(log.length, (row) => {
        const isFirst = distinct[number]?.[next] === row;
        if (isFirst) next++;
        visit({ log, number, row }, log.table.timeUsecs(row), isFirst);
      });
    }
  }
  // To save memory, remember only the events that have a duplicate.
  yield* eachEvent((_, time, isFirst) => isFirst || firstByTime.set(time, undefined));
  const differing: Fault[] = [];
  yield* eachEvent((copy, timeUsecs, isFirst) => {
    const first = firstByTime.get(timeUsecs);
    if (isFirst && firstByTime.has(timeUsecs)) firstByTime.set(timeUsecs, copy);
    else if (first !== undefined && differs(first, copy)) {
      const { number, row } = copy;
      const hsm = streamOfRow(set.logs[number], row);
      differing.push({ kind: 'differing-copies', hsm, timeUsecs, event: toEventRef(number, row) });
    }
  });
  return differing;
}

/** The files that begin or end with the same event as another HSM's, as when a script fetches one stream twice. */
export function findRepeatedLogs({ logs }: LogSet): readonly Fault[] {
  const owners = new Map<string, string>();
  return logs.flatMap((named): Fault | [] => {
    const { table } = named.log;
    for (const row of table.length > 1 && !isFromLogGroup(named) ? [0, table.length - 1] : []) {
      const hsm = hsmIdIn(streamOfRow(named, row) ?? '');
      if (hsm === undefined || Number.isNaN(table.timeUsecs(row))) continue;
      const event = [
        table.timeUsecs(row),
        table.rebootCounter(row),
        ...identity.map((read) => read(table, row)),
      ];
      const other = getOrAdd(owners, event.join(), () => hsm);
      const sentence = l10n.t('{0} has the same events as {1}.', hsm, other);
      if (other !== hsm) return { kind: 'same-log', hsm, sentence };
    }
    return [];
  });
}

function differs(one: Copy, other: Copy): boolean {
  const isSame = (read: Column): boolean =>
    read(one.log.table, one.row) === read(other.log.table, other.row);
  // A row without a number is a duplicate only if it agrees.
  if (other.log.table.exactSequence(other.row) === undefined) return false;
  if (!identity.every(isSame) || content.every(isSame)) return false;
  return eventsContradict(one.log, one.row, other.log, other.row);
}

type Column = (table: EventTable, row: number) => unknown;

/** The columns that identify an event. Its time alone does not, because two HSMs can share it. */
const identity: readonly Column[] = [
  (table, row) => table.exactSequence(row),
  (table, row) => table.exactSession(row),
  (table, row) => table.opcode(row),
];

/** The columns are compared first, since decoding every duplicate would be slow. */
const content: readonly Column[] = [
  (table, row) => table.user(row),
  (table, row) => table.targetUser(row),
  (table, row) => table.userType(row),
  (table, row) => table.responseCode(row),
  (table, row) => table.exactHandle(row, 'privateKey'),
  (table, row) => table.exactHandle(row, 'publicKey'),
  (table, row) => table.exactHandle(row, 'key'),
];
