import { inBatches } from '../../../log/collections/batches';
import { getOrAdd } from '../../../log/collections/maps';
import type { Steps } from '../../../log/collections/slices';
import type { RecordLog } from '../recordLog';
import { hsmOfRow } from './bootEvents';

/** Spreads events over this many maps, because one holds at most 16 million. */
const mapCount = 64;

/** Gives each event of a log that is only a copy the HSM of its original. */
export function* nameCopiedLogs(logs: readonly RecordLog[]): Steps<readonly RecordLog[]> {
  if (!logs.some(({ isCopy }) => isCopy)) return logs;
  const maps = new Map<number, Map<number, string>>();
  const mapOf = (mark: number) => getOrAdd(maps, mark % mapCount, () => new Map<number, string>());
  for (const log of logs.filter(({ isCopy }) => !isCopy)) {
    yield* inBatches(0, log.table.length, (from, to) => {
      for (let row = from; row < to; row++) {
        const mark = markOf(log, row);
        mapOf(mark).set(mark, hsmOfRow(log, row));
      }
    });
  }
  const hsmAt = (mark: number) => mapOf(mark).get(mark);
  return logs.map((log) =>
    log.isCopy ? { ...log, streamOf: (row) => hsmAt(markOf(log, row)) } : log,
  );
}

/** An event's time, moved by a hash of its numbers, since two HSMs may log in the same microsecond. */
function markOf({ table }: RecordLog, row: number): number {
  let hash = 0;
  for (const number of [
    table.rebootCounter(row),
    table.exactSequence(row),
    table.exactSession(row),
  ])
    hash = Math.imul(hash ^ Number(number), 0x9e3779b1);
  return table.timeUsecs(row) + hash * 2 ** 21;
}
