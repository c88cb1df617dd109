import { matchingRows } from '../../audit/search/matchingRows';
import { parseSearch } from '../../audit/search/parseSearch';
import { clockOfNow } from '../../audit/search/searchTimes';
import { ClusterRecord } from '../../audit/record/clusterRecord';
import type { AuditLog } from '../../audit/table/auditLog';
import type { CheckedStream } from '../check/checkedStream';
import { type CommandWords, stringValue } from '../command';
import type { Io } from '../io';

/**
 * Selects a stream's rows by `--where`; undefined without it. Relative times count back from the
 * last event of all streams.
 */
export function reportedRows(
  words: CommandWords,
  streams: readonly CheckedStream[],
  io: Pick<Io, 'complain'>,
): ((log: AuditLog, stream: string | undefined) => ReadonlySet<number>) | undefined {
  const text = stringValue(words, 'where');
  if (text === undefined) return undefined;
  const now = Date.now() * 1000;
  const last = Math.max(...streams.map((stream) => stream.last));
  const clock = Number.isFinite(last) ? { ...clockOfNow(now), near: last, last } : clockOfNow(now);
  const search = parseSearch(text, clock);
  for (const { sentence } of search.faults) io.complain(`cloudhsm-logs: ${sentence}\n`);
  return (log, name) => {
    const { table } = log;
    const record = new ClusterRecord([{ table, name: name ?? '' }]);
    const by = (row: number): string | undefined => record.by(0, row).name;
    return new Set(matchingRows(search, { table, name, by, textOf: (row) => log.eventText(row) }));
  };
}
