import * as l10n from '@vscode/l10n';
import type { SenderLookup } from '../../cluster/record/senderLookup';
import { noSender, type SenderView } from '../../log/table/sender';
import { EventTable } from '../../log/table/eventTable';
import type { Batch, EventBatch } from '../input/eventBatch';
import type { LogFile } from '../input/logFile';
import { LogSet } from './logSet';
import { toRecordLog, type NamedLog } from '../input/namedLog';
import { AuditLog } from '../../log/table/auditLog';
import { FormerNames } from '../../log/search/formerNames';
import type { SearchedLog } from '../../log/search/termPredicates';
import type { Steps } from '../../log/collections/slices';

/** Runs steps before it returns, as the command line does. */
export type RunAtOnce = <Result>(steps: Steps<Result>, task: string) => Result;

/** Attributes commands to users, based on the events added so far. */
export class SenderAttribution {
  /** The columns of each file's batches, without their text. */
  private readonly logs: NamedLog[];
  private who: SenderLookup | undefined;
  private former: FormerNames | undefined;
  private set: LogSet | undefined;

  /**
   * @param names the log names, used for events without a stream
   * @param needsEvidence whether results include `login` and `copyOf`
   */
  constructor(
    names: readonly string[],
    private readonly needsEvidence: boolean,
    private readonly run: RunAtOnce,
  ) {
    this.logs = names.map((name) => ({
      name: undefined,
      fileName: name,
      log: new AuditLog('', new EventTable()),
    }));
  }

  /**
   * Gives a batch its senders, and adds its events unless an earlier pass has.
   * @param first the number of events before it in its log; by default, all that were added
   */
  attribute(log: number, batch: EventBatch, first = this.lengthOf(log)): EventBatch {
    const known = this.logs[log];
    if (known?.log.length === first && batch.length > 0) {
      if (first === 0)
        this.logs[log] = { ...known, name: batch.context.stream, cluster: batch.origin(0).cluster };
      for (const { piece, rows } of batch.table.parts()) known.log.table.extend(piece, rows);
      this.who = undefined;
      this.former = undefined;
    }
    return batch.withWho((row) => this.senderOf(log, first + row));
  }

  /** Adds events to a log that has only some logins and logouts. See `RecordLog.isExcerpt`. */
  addExcerpt(log: number, batch: EventBatch): void {
    const known = this.logs[log];
    if (known !== undefined) this.logs[log] = { ...known, isExcerpt: true };
    this.attribute(log, batch);
  }

  /** Gives senders to events that follow all that were added, but may still change. It does not add them. */
  preview(log: number, batch: EventBatch): EventBatch {
    const copy = new SenderAttribution([], this.needsEvidence, this.run);
    for (const known of this.logs) {
      const table = known.log.table.head(known.log.length);
      copy.logs.push({ ...known, log: new AuditLog('', table) });
    }
    return copy.attribute(log, batch);
  }

  /** The events that were added to a log. */
  tableOf(log: number): EventTable | undefined {
    return this.logs[log]?.log.table;
  }

  hsmOf(log: number, row: number): string | undefined {
    return row < this.lengthOf(log) ? (this.who ??= this.replay()).hsmOf(log, row) : undefined;
  }

  get formerNames(): FormerNames {
    return (this.former ??= new FormerNames(this.logs.map(toRecordLog)));
  }

  private lengthOf(log: number): number {
    return this.tableOf(log)?.length ?? 0;
  }

  senderOf(log: number, row: number): SenderView {
    // The file has grown since the first pass.
    if (row >= this.lengthOf(log)) return noSender;
    const who = (this.who ??= this.replay());
    return this.needsEvidence ? who.find(log, row) : who.findWithoutEvidence(log, row);
  }

  private replay(): SenderLookup {
    this.set = new LogSet([...this.logs], this.set);
    return this.run(this.set.senderLookup(), l10n.t('Finding who sent each command'));
  }
}

/** `hsmOf` takes the number of an event in the whole file. */
export type ReplayedFile = LogFile &
  Pick<SearchedLog, 'hsmOf'> & {
    readonly formerNames?: () => FormerNames;
    /** See `SenderAttribution.preview`. */
    readonly preview?: (batch: EventBatch) => EventBatch;
  };

/**
 * Wraps files so that events carry their sender, based on everything read so far. Later events can
 * reveal who sent earlier ones, so a second pass knows more.
 * @param needsEvidence whether to include the login, and the original of a replicated event
 */
export function withSenders(
  files: readonly LogFile[],
  needsEvidence: boolean,
  run: RunAtOnce,
): readonly ReplayedFile[] {
  const logs = new SenderAttribution(
    files.map(({ name }) => name),
    needsEvidence,
    run,
  );
  async function* read(file: LogFile, log: number): AsyncIterable<Batch> {
    let first = 0;
    // The replay holds on to the index anyway.
    for await (const batch of file.batches(Infinity)) {
      yield batch.client === undefined ? logs.attribute(log, batch, first) : batch;
      first += batch.length;
    }
  }
  return files.map((file, log) => ({
    ...file,
    hsmOf: (row) => logs.hsmOf(log, row),
    formerNames: () => logs.formerNames,
    preview: (batch) => logs.preview(log, batch),
    async assertUnchanged() {
      const table = logs.tableOf(log);
      if (table !== undefined && table.length > 0) await file.version?.assertUnchanged(table);
    },
    batches: () => read(file, log),
  }));
}
