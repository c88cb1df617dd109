import type { Batch } from '../../answers/input/eventBatch';
import type { LogFile } from '../../answers/input/logFile';
import { listedLabels, withLabels } from '../../answers/logSet/labelSearch';
import { getOrAdd } from '../../log/collections/maps';
import { atOnce } from '../../log/collections/slices';
import { needsLabels, type Search } from '../../log/search/search';
import {
  SearchDiagnoser,
  type Diagnosis,
  type DiagnosisContext,
  type Matches,
} from '../../log/search/searchDiagnosis';
import { ValueTally } from '../../log/search/valueTally';
import type { NamedFiles } from './listings';

/** Runs a search on a batch, whose first row in its file is `first`. */
export type BatchCounter<File> = (
  search: Search,
  batch: Batch,
  file: File,
  first: number,
) => Matches;

/** So many events or lines of what cannot be read again are kept for a diagnosis. */
export const maxKeptRows = 200_000;

/** Diagnoses a search on logs that are streamed. They are read again only to try what may have been meant. */
export class BatchDiagnosis<File extends LogFile> {
  private readonly diagnoser: SearchDiagnoser;
  private readonly tally = new ValueTally();
  private readonly kept = new Map<LogFile, Batch[]>();
  private keptRows = 0;
  private hasDropped = false;
  readonly rows = { events: 0, clientLines: 0 };

  constructor(
    private readonly search: Search,
    private readonly files: readonly File[],
    private readonly named: NamedFiles,
    private readonly count: BatchCounter<File>,
  ) {
    this.diagnoser = new SearchDiagnoser(search);
  }

  /** @param found how many rows of the batch the search finds */
  observe(batch: Batch, file: File, first: number, found: number): void {
    const { diagnoser, kept } = this;
    this.rows[batch.client === undefined ? 'events' : 'clientLines'] += batch.length;
    if (!diagnoser.hasDoubts) {
      kept.clear();
      return;
    }
    this.testTerms(batch, file, first, found);
    if (file.isSingleUse) this.keptRows += batch.length;
    if (this.keptRows > maxKeptRows) kept.clear();
    else if (file.isSingleUse) getOrAdd(kept, file, () => []).push(batch);
  }

  /** Tests the terms on events of the only file that it may leave out. No offer can be counted then. */
  observeFetched(batch: Batch): void {
    const [file] = this.files;
    this.hasDropped = true;
    if (file !== undefined && this.diagnoser.hasDoubts)
      this.testTerms(batch, file, 0, this.count(this.search, batch, file, 0).count);
  }

  private testTerms(batch: Batch, file: File, first: number, found: number): void {
    atOnce(
      this.diagnoser.observe(found, (search) =>
        asStep(this.count(withLabels(search, this.named.names), batch, file, first)),
      ),
    );
    if (batch.client === undefined)
      this.tally.add({ table: batch.table, name: batch.context.stream });
  }

  /** @param isWhole whether all files were read to their ends */
  async conclude(isWhole: boolean, isScript: boolean): Promise<Diagnosis> {
    const { diagnoser, files, named, rows } = this;
    const isPartial = files.some((file) => file.isPartial);
    const context: DiagnosisContext = {
      isScript,
      tested: !isWhole ? 'too little' : isPartial ? 'fetched' : 'all',
      content: rows.clientLines === 0 ? 'events' : rows.events === 0 ? 'client lines' : 'both',
    };
    const values = () => [...this.tally.values, ...listedLabels(named.listings())];
    const proposals = diagnoser.propose(values, context);
    const searches = proposals.map(({ text }) => diagnoser.parse(text));
    const hasAll = isWhole && !this.hasDropped && this.keptRows <= maxKeptRows;
    const canTry = hasAll && searches.length > 0;
    // A file that fails now has been reported, or has changed since. Then nothing is counted.
    const counts = canTry ? await this.countAll(searches).catch(() => undefined) : undefined;
    return diagnoser.conclude(proposals, counts, context);
  }

  private async countAll(asked: readonly Search[]): Promise<readonly number[]> {
    const { files, named, kept } = this;
    const again = (file: File): LogFile =>
      file.isSingleUse
        ? { ...file, isSingleUse: false, batches: () => toBatches(kept.get(file) ?? []) }
        : file;
    const names =
      named.names ??
      (asked.some(needsLabels) ? await named.lookUpNames(files.map(again)) : undefined);
    const totals = asked.map((search) => ({ search: withLabels(search, names), count: 0 }));
    for (const file of files) {
      let first = 0;
      for await (const batch of again(file).batches()) {
        for (const total of totals)
          total.count += this.count(total.search, batch, file, first).count;
        first += batch.length;
      }
    }
    return totals.map(({ count }) => count);
  }
}

function* asStep<Result>(result: Result): Generator<undefined, Result> {
  yield;
  return result;
}

async function* toBatches(batches: readonly Batch[]): AsyncIterable<Batch> {
  yield* await Promise.resolve(batches);
}
