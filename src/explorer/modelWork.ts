import type { ExplorerState } from '../audit/explore/explored';
import { exploredLog } from '../audit/explore/exploredLog';
import type { ExplorerModel } from '../audit/explore/explorerModel';
import type { RuleSet } from '../audit/findings/rule';
import { hostSlicing, inSlices, backgroundSlicing } from '../audit/slices';
import type { ReadLogs } from './readableLogs';

/** What a model is kept up with. */
export interface ModelInput {
  readonly logs: () => ReadLogs;
  readonly state: () => ExplorerState;
  readonly rules: () => Promise<RuleSet>;
  /** Called whenever the model has another overview. */
  readonly changed: () => void;
  /** Takes every error, for the log. */
  readonly report: (error: unknown) => void;
}

/** Keeps a model up with its logs and its search. The model does one job at a time, and a search goes first. */
export class ModelWork {
  /** The logs that the model's lines are of. */
  taken: ReadLogs | undefined;
  private wantedSearch: string | undefined;
  private readonly due = { update: false, explain: false, judge: false };
  private working: Promise<void> | undefined;
  /** Ends a job that gives way to a search. */
  private job = new AbortController();
  private isDisposed = false;

  constructor(
    private readonly model: ExplorerModel,
    private readonly input: ModelInput,
  ) {}

  search(text: string): void {
    this.wantedSearch = text;
    this.job.abort();
    this.proceed();
  }

  /** The logs or the state have changed. */
  update(): void {
    this.due.update = true;
    this.proceed();
  }

  /** The rules have changed. */
  judge(): void {
    this.due.judge = true;
    this.proceed();
  }

  dispose(): void {
    this.isDisposed = true;
    this.job.abort();
  }

  private proceed(): void {
    this.working ??= this.catchUp().catch(this.input.report);
  }

  private async catchUp(): Promise<void> {
    try {
      await hostSlicing.pause();
      for (let job = this.nextJob(); job !== undefined; job = this.nextJob()) {
        const { signal } = (this.job = new AbortController());
        await job(signal).catch((error: unknown) => {
          if (!signal.aborted) throw error;
        });
        if (!signal.aborted) this.input.changed();
      }
    } finally {
      this.working = undefined;
    }
  }

  private nextJob(): ((signal: AbortSignal) => Promise<unknown>) | undefined {
    const { due, input, model, wantedSearch } = this;
    if (this.isDisposed) return undefined;
    if (wantedSearch !== undefined) {
      this.wantedSearch = undefined;
      return (signal) => {
        model.tell(input.state());
        return inSlices(model.search(wantedSearch), hostSlicing, signal);
      };
    }
    const { isReading, canFetch } = input.state();
    // A file is soon read to its end; a cluster may take minutes, and a live one never rests.
    if (due.explain && (canFetch || !(isReading || due.update))) {
      return async (signal) => {
        await inSlices(model.explain(), backgroundSlicing, signal);
        due.explain = false;
        due.judge = true;
      };
    }
    if (due.judge && !due.explain && !isReading) {
      return async (signal) => {
        await inSlices(model.judge(await input.rules()), backgroundSlicing, signal);
        due.judge = false;
      };
    }
    return due.update ? () => this.take() : undefined;
  }

  private async take(): Promise<void> {
    const { due, input, model, taken } = this;
    due.update = false;
    const [read, state] = [input.logs(), input.state()];
    if (read.logs !== taken?.logs) {
      // What is half taken cannot be given up.
      await inSlices(
        model.take(read.logs.map(exploredLog), read.edition !== taken?.edition),
        hostSlicing,
      );
      due.explain = true;
    }
    // What counts as missing depends on what was read.
    if (JSON.stringify(read.unread) !== JSON.stringify(taken?.unread)) due.explain = true;
    this.taken = read;
    model.tell(state);
  }
}
