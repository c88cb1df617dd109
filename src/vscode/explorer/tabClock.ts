import * as l10n from '@vscode/l10n';
import type { ExplorerModel } from '../../answers/explorerModel/explorerModel';
import { plainNote } from '../../answers/explorerModel/pageNotes';
import type { PageAction, PageNote } from '../../answers/explorerModel/viewModel';
import type { ReadTime } from '../../answers/loaders/logLoader';
import type { Steps } from '../../log/collections/slices';
import { hourMs, msToUsecs } from '../../log/time/units';

/** Rows that were read this long ago no longer count as current. */
const maxAgeMs = hourMs;

export interface ClockInput {
  /** When the rows that the tab shows were last known to be complete. Undefined for files and the sample. */
  readonly lastRead: () => ReadTime | undefined;
  /** Runs steps between the model's own jobs, and then shows the result. */
  readonly redraw: (steps: () => Steps<void>) => void;
}

/** Keeps a tab true as time passes: it dates old rows, and redraws "today" and "yesterday" at midnight. It fetches nothing. */
export class TabClock {
  private drawnFor: string;

  constructor(
    private readonly model: ExplorerModel,
    private readonly input: ClockInput,
  ) {
    this.drawnFor = this.drawingKey;
  }

  get isOld(): boolean {
    return this.oldRead !== undefined;
  }

  /** @param canReload false if the tab has another link that updates it */
  notes(canReload: boolean): readonly PageNote[] {
    const { oldRead, model } = this;
    if (oldRead === undefined) return [];
    const time = model.facts.format.full(msToUsecs(oldRead.serviceMs), 'minutes');
    // Live may still bring the events of the streams that it can read.
    const text =
      model.facts.state.isGrowing === true
        ? l10n.t('Read up to {0}. Later events may be missing.', time)
        : l10n.t('Read up to {0}. Later events are not shown.', time);
    const reload: PageAction = { kind: 'reload', label: l10n.t('Reload Events') };
    return [{ ...plainNote(text, canReload ? reload : undefined), isAlwaysShown: true }];
  }

  /** Call it whenever the page is heard from. A long timer would be late by as long as the computer has slept. */
  check(): void {
    const { drawingKey } = this;
    if (drawingKey === this.drawnFor) return;
    this.drawnFor = drawingKey;
    this.input.redraw(() => this.redraw());
  }

  private *redraw(): Steps<void> {
    const { model, isOld } = this;
    model.setState({ ...model.facts.state, isOld });
    yield* model.redraw();
  }

  private get oldRead(): ReadTime | undefined {
    const read = this.input.lastRead();
    return read && this.model.facts.format.nowMs() - read.localMs >= maxAgeMs ? read : undefined;
  }

  /** Changes when the page must be redrawn. */
  private get drawingKey(): string {
    const { format } = this.model.facts;
    return `${format.dayStartUsecs(msToUsecs(format.nowMs()))} ${this.isOld}`;
  }
}
