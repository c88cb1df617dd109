import { getOrAdd } from '../../log/collections/maps';
import { needsLabels, type Search } from '../../log/search/search';
import type { LogTimes } from '../../log/time/timeInput';
import type { CommandArgs } from '../command';
import type { InputProblems } from '../input/inputProblems';
import type { Batch } from '../../answers/input/eventBatch';
import type { LogFile } from '../../answers/input/logFile';
import { BatchTimes } from '../../answers/input/batchTimes';
import { ClientReport } from './clientReport';
import { resolvePeriod } from '../input/periodOptions';
import { dependsOnLog } from '../options/period';
import type { Io } from '../io';
import type { ClientBatch } from '../../answers/input/clientBatch';
import { maxKeptRows } from '../input/batchDiagnosis';

type Selection = Pick<Search, 'terms' | 'time'>;

/**
 * The client lines to report: those of the period, up to `--at`, that match `--where`. A time such as
 * 03:12 is relative to the logs, so it needs a second pass once their time span is known.
 */
export class ClientLineCollector {
  /** Undefined if it depends on the times of the logs, or on their labels. */
  private readonly known: Selection | undefined;
  /** The files to read again, how many lines they had, and the batches of a pipe. */
  private readonly deferred = new Map<LogFile, { lines: number; readonly kept: Batch[] }>();
  private readonly report: ClientReport;
  private readonly span = new BatchTimes();
  /** The first lines, for the diagnosis of `--where`. */
  readonly searched = { batches: [] as ClientBatch[], lines: 0, isWhole: true };

  constructor(
    private readonly args: CommandArgs,
    private readonly io: Pick<Io, 'identify' | 'nowMs'>,
    private readonly isState = true,
  ) {
    this.report = new ClientReport(isState);
    const fixed = dependsOnLog(args, isState) ? undefined : this.selection(undefined);
    this.known = fixed && !needsLabels(fixed) ? fixed : undefined;
  }

  /** The time span of the client logs, if the options depend on it. */
  get times(): LogTimes | undefined {
    return Number.isFinite(this.span.lastUsecs) ? this.span : undefined;
  }

  add(file: LogFile, batch: Batch): void {
    const { searched } = this;
    if (batch.client !== undefined && this.args.values.where !== undefined) {
      searched.isWhole = searched.lines < maxKeptRows;
      searched.lines += batch.length;
      if (searched.isWhole) searched.batches.push(batch);
    }
    if (this.known !== undefined) {
      this.count(batch, this.known);
      return;
    }
    const read = getOrAdd(this.deferred, file, () => ({ lines: 0, kept: [] }));
    read.lines += batch.length;
    if (file.isSingleUse) read.kept.push(batch);
    this.span.add(batch);
  }

  addAuditLog(file: LogFile): void {
    this.report.addAuditLog(file);
  }

  /** @param search `--where`, with its labels looked up */
  async end(
    log: LogTimes | undefined,
    problems: Pick<InputProblems, 'failed' | 'reportOrder'>,
    search?: Search,
  ): Promise<ClientReport> {
    const selection = { time: this.selection(log).time, terms: search?.terms ?? [] };
    for (const [file, read] of this.deferred) {
      try {
        for await (const batch of file.isSingleUse ? read.kept : file.batches()) {
          this.count(batch, selection);
          read.lines -= batch.length;
        }
      } catch (error) {
        // An error after the last line was reported the first time.
        if (read.lines > 0) problems.failed(file.name, error);
      }
    }
    this.report.end(problems);
    return this.report;
  }

  private count(batch: Batch, selection: Selection): void {
    if (batch.client !== undefined) this.report.add(batch.file.path, batch.select(selection));
  }

  private selection(log: LogTimes | undefined): Selection {
    const {
      search,
      time,
      atUsecs = Infinity,
    } = resolvePeriod(this.args, this.io, log, this.isState);
    return { terms: search?.terms ?? [], time: { ...time, to: Math.min(time.to, atUsecs + 1) } };
  }
}
