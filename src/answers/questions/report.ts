import * as l10n from '@vscode/l10n';
import type { ClusterRecord } from '../../cluster/record/clusterRecord';
import { logOf, rowOf } from '../../cluster/record/recordLog';
import { hsmOf } from '../../cluster/record/replay/startEvents';
import type { EvidenceEvent, ReportFile, ReportRequest } from '../../cluster/report/report';
import { reportWriter, type ReportFormat } from '../../cluster/report/reportWriter';
import type { Run } from '../../log/slices';
import type { LogSet } from '../logSet';
import { placeIn } from '../namedLog';
import { damagedEventsOf, eventCountsOf, filesOf, subjectOf } from './reportInputs';
import { rulesHashOf } from './rulesHash';

export interface ReportOptions extends Pick<
  ReportRequest,
  'verdict' | 'rulesFile' | 'checkpoint' | 'version'
> {
  readonly format: ReportFormat;
  /** How the report names the source of a log; null for a log group. */
  readonly nameOf: (log: number) => string | null;
  /** Where the logs are; null for what is not a file. Their folder can be the title. */
  readonly paths?: readonly (string | null)[];
  /** Defaults to the sources of the logs, with their checksums. */
  readonly files?: readonly ReportFile[];
}

/** The files are verified after this many events have been quoted. */
const eventsPerPiece = 4096;

/**
 * The audit report, in pieces. Its findings, checksums and evidence come from the same bytes: no
 * piece is yielded before the files are known to be unchanged.
 * @throws ChangedFile
 */
export async function* reportOf(
  set: LogSet,
  { format, nameOf, paths = [], files, ...request }: ReportOptions,
  run: Run,
): AsyncGenerator<string, void, undefined> {
  const record = await run(set.record(), l10n.t('Replaying the events'));
  const task = l10n.t('Preparing the report');
  const listed = files ?? (await filesOf(set, nameOf, run));
  const eventCounts = await run(eventCountsOf(set, record, request.verdict), task);
  const damagedEvents = await run(damagedEventsOf(set), task);
  const [subject, rulesHash] = [subjectOf(set, paths), rulesHashOf(request.verdict)];
  const whole = { ...request, subject, rulesHash, files: listed, eventCounts, damagedEvents };
  const writer = await run(reportWriter(whole, format), task);
  const { evidence } = writer;
  await set.assertUnchanged();
  yield* writer.head();
  function* quote(from: number): Generator<undefined, string, undefined> {
    let text = '';
    for (const [at, place] of evidence.slice(from, from + eventsPerPiece).entries()) {
      const [named, row] = [set.logs[logOf(place)], rowOf(place)];
      if (named === undefined) throw new RangeError(`no log ${logOf(place)}`);
      const file = nameOf(logOf(place));
      const { line = null, record: number = null } = file === null ? {} : placeIn(named, row);
      const where = { file, line, record: line === null ? number : null };
      text += writer.event({
        event: from + at + 1,
        ...printedFacts(record, place),
        ...where,
        text: named.log.eventText(row),
      });
      yield;
    }
    return text;
  }
  for (let from = 0; from < evidence.length; from += eventsPerPiece) {
    const text = await run(quote(from), task);
    await set.assertUnchanged();
    yield text;
  }
  yield writer.tail();
}

/** The whole report in UTF-8. */
export async function reportBytes(...request: Parameters<typeof reportOf>): Promise<Uint8Array> {
  const pieces: Uint8Array[] = [];
  for await (const piece of reportOf(...request)) pieces.push(Buffer.from(piece));
  return Buffer.concat(pieces);
}

/** The fields that identify an event. */
function printedFacts(
  record: ClusterRecord,
  place: number,
): Pick<EvidenceEvent, 'time' | 'hsm' | 'rebootCounter' | 'sequence'> {
  const log = record.logs[logOf(place)];
  const row = rowOf(place);
  const time = log?.table.time(row) ?? NaN;
  return {
    time: Number.isNaN(time) ? null : time,
    hsm: log === undefined ? '' : hsmOf(log, row),
    rebootCounter: log?.table.rebootCounter(row) ?? null,
    sequence: log?.table.sequence(row) ?? null,
  };
}
