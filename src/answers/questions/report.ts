import * as l10n from '@vscode/l10n';
import { logOf, rowOf } from '../../cluster/record/recordLog';
import { hsmOfRow } from '../../cluster/record/replay/bootEvents';
import type { ReportFile, ReportRequest } from '../../cluster/report/report';
import { createReportWriter, type ReportFormat } from '../../cluster/report/reportWriter';
import type { StepRunner, Steps } from '../../log/collections/slices';
import type { LogSet } from '../logSet/logSet';
import { locateInSource } from '../input/namedLog';
import {
  countEventsByHsm,
  listReportFiles,
  findReportSubject,
  countOmittedEvents,
} from './reportInputs';
import { hashRulesInEffect } from './rulesHash';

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
export async function* generateReport(
  set: LogSet,
  { format, nameOf, paths = [], files, ...request }: ReportOptions,
  run: StepRunner,
): AsyncGenerator<string, void, undefined> {
  const record = await run(set.record(), l10n.t('Replaying the events'));
  const task = l10n.t('Preparing the report');
  const listed = files ?? (await listReportFiles(set, nameOf, run));
  const eventCounts = await run(countEventsByHsm(set, record, request.verdict), task);
  const uncounted = await run(countOmittedEvents(set), task);
  const subject = findReportSubject(set, paths);
  const rulesHash = hashRulesInEffect(request.verdict);
  const skipped = [...new Set(set.logs.map(({ input }) => input?.skipped ?? []))].flat();
  const whole = { ...request, subject, rulesHash, files: listed, skipped, eventCounts };
  const writer = await run(createReportWriter({ ...whole, uncounted }, format), task);
  const { evidence } = writer;
  await set.assertUnchanged();
  yield* writer.head();
  function* quote(from: number): Steps<string> {
    let text = '';
    for (const [at, ref] of evidence.slice(from, from + eventsPerPiece).entries()) {
      const named = set.logs[logOf(ref)];
      const row = rowOf(ref);
      const log = record.logs[logOf(ref)];
      if (named === undefined || log === undefined) throw new RangeError(`no log ${logOf(ref)}`);
      const time = log.table.timeUsecs(row);
      const file = nameOf(logOf(ref));
      const { line = null, record: number = null } =
        file === null ? {} : locateInSource(named, row);
      const where = { file, line, record: line === null ? number : null };
      text += writer.event({
        event: from + at + 1,
        time: Number.isNaN(time) ? null : time,
        hsm: hsmOfRow(log, row),
        rebootCounter: log.table.rebootCounter(row) ?? null,
        sequence: log.table.sequence(row) ?? null,
        ...where,
        text: record.hiddenNames.showInEvent(named.log.eventText(row)),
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
export async function generateReportBytes(
  ...request: Parameters<typeof generateReport>
): Promise<Uint8Array> {
  const pieces: Uint8Array[] = [];
  for await (const piece of generateReport(...request)) pieces.push(Buffer.from(piece));
  return Buffer.concat(pieces);
}
