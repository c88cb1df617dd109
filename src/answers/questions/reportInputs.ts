/** What a report says about the logs that it was made from. */
import { createHash } from 'node:crypto';
import { resolve, sep } from 'node:path';
import { eachInSteps } from '../../cluster/series';
import type { ClusterRecord } from '../../cluster/record/clusterRecord';
import type { RecordLog } from '../../cluster/record/recordLog';
import { hsmOfRow } from '../../cluster/record/replay/bootEvents';
import type { ReportFile, ReportRequest, ReportSubject } from '../../cluster/report/report';
import { inBatches } from '../../log/collections/batches';
import type { StepRunner, Steps } from '../../log/collections/slices';
import type { AuditLog } from '../../log/table/auditLog';
import { tallyOf, streamsOf } from '../../log/table/pieceTally';
import type { UsecsRange } from '../../log/time/units';
import { type LogSet, listUnreadReasons } from '../logSet/logSet';
import { type Checksum, clustersOf, findLogGroupArn, logName } from '../input/namedLog';

/** The account and region are known only for logs that were fetched. */
export function findReportSubject(
  { logs }: LogSet,
  paths: readonly (string | null)[],
): ReportSubject {
  const { account, region } = findLogGroupArn(logs) ?? {};
  return { cluster: clustersOf(logs)[0], account, region, folder: findCommonFolder(paths) };
}

/** The name of the innermost folder that holds all logs. A pipe is in none. */
function findCommonFolder(paths: readonly (string | null)[]): string | undefined {
  const [first = [], ...others] = paths.map((one) =>
    one === null || /^(?:-$|\/dev\/|\/proc\/)/.test(one) ? [] : resolve(one, '..').split(sep),
  );
  const end = first.findIndex((name, at) => others.some((other) => other[at] !== name));
  return (end < 0 ? first : first.slice(0, end)).slice(1).findLast((name) => name !== '');
}

/** @param nameOf names the source of a log; null for a log group */
export async function listReportFiles(
  { logs }: LogSet,
  nameOf: (log: number) => string | null,
  run: StepRunner,
): Promise<readonly ReportFile[]> {
  const files: ReportFile[] = [];
  for (const [number, named] of logs.entries()) {
    const { log, input } = named;
    const own = await input?.checksum();
    const isOfEvents = own === undefined && log.length > 0;
    const { bytes = null, sha256 = null } =
      (isOfEvents ? await run(hashEvents(log), '') : own) ?? {};
    const name = nameOf(number) ?? input?.name ?? logName(named) ?? '';
    files.push({
      name,
      events: log.length,
      bytes,
      sha256,
      isOfEvents,
      unread: listUnreadReasons(named),
    });
  }
  return files;
}

/** Hashes the events in UTF-8, each followed by an empty line, as Export Evidence writes a stream. */
function* hashEvents(log: AuditLog): Steps<Checksum> {
  const hash = createHash('sha256');
  let bytes = 0;
  const add = (from: number, to: number): void => {
    let text = '';
    for (let row = from; row < to; row++) text += `${log.eventText(row).replace(/\n+$/, '')}\n\n`;
    hash.update(text);
    bytes += Buffer.byteLength(text);
  };
  yield* inBatches(0, log.length, add, 512);
  return { bytes, sha256: hash.digest('hex') };
}

/** The events that `countEventsByHsm` leaves out in any period. */
export function* countOmittedEvents(set: LogSet): Steps<ReportRequest['uncounted']> {
  const parts = set.logs.flatMap(({ log }) => [...log.table.parts()]);
  const untimed = parts.reduce(
    (sum, one) => sum + tallyOf(one.piece, one.rows).times.withoutTime,
    0,
  );
  return { duplicates: yield* set.countDuplicates(), untimed };
}

/** By HSM, the number of its distinct events in [from, to), Unix µs. */
export function* countEventsByHsm(
  set: LogSet,
  record: ClusterRecord,
  { from, to }: UsecsRange,
): Steps<ReadonlyMap<string, number>> {
  const counts = new Map<string, number>();
  const add = (log: RecordLog, row: number, count: number): void => {
    const hsm = hsmOfRow(log, row);
    counts.set(hsm, (counts.get(hsm) ?? 0) + count);
  };
  const addRow = (log: RecordLog, row: number): void => {
    const time = log.table.timeUsecs(row);
    if (time >= from && time < to) add(log, row, 1);
  };
  const distinct =
    (yield* set.countDuplicates()) > 0 ? yield* set.findRows({ duplicates: 'drop' }) : undefined;
  for (const [number, log] of record.logs.entries()) {
    const rows = distinct?.[number];
    const isOneHsm =
      rows === undefined && log.streamOf === undefined && streamsOf(log.table).size < 2;
    for (const { piece, rows: length, first } of rows === undefined ? log.table.parts() : []) {
      const { times } = tallyOf(piece, length);
      if (isOneHsm && times.withoutTime === 0 && times.first >= from && times.last < to)
        add(log, first, length);
      else for (let row = first; row < first + length; row++) addRow(log, row);
      yield;
    }
    if (rows !== undefined && log.table.length > 0)
      yield* eachInSteps(rows.length, (at) => addRow(log, rows[at] ?? 0));
  }
  return counts;
}
