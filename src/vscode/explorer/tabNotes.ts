import * as l10n from '@vscode/l10n';
import { rulesFaultNote } from '../../answers/explorerModel/findings/findingNotes';
import { warningNote } from '../../answers/explorerModel/pageNotes';
import type { PageNote } from '../../answers/explorerModel/viewModel';
import { printable } from '../../log/text/printable';
import { asHumanError } from '../../sources/humanError';
import type { TabContext } from './tabView';
import type { TabTable } from './tabTable';

/** A tab's own warnings: an internal failure, an unusable rules file, or a linked event that was not found. */
export class TabNotes {
  /** The event that a link asked for, until the search changes. */
  linked: string | undefined;
  private failure: string | undefined;

  constructor(
    private readonly tab: TabContext,
    private readonly table: TabTable,
  ) {}

  /** Shows an error on the page. It is sent apart from the overview, because building that may be what failed. */
  showFailure(error: unknown): void {
    const reason = printable(asHumanError(error).message, 512);
    this.failure = l10n.t('These logs cannot be shown in full. {0}', reason);
    this.load();
  }

  /** Sends the current failure, if any. A page that has just loaded needs it again. */
  load(): void {
    if (this.failure !== undefined) this.tab.send({ type: 'failure', sentence: this.failure });
  }

  /** Clears the warnings about the previous search or load. */
  clear(): void {
    if (this.failure !== undefined) this.tab.send({ type: 'failure', sentence: undefined });
    this.failure = this.linked = undefined;
  }

  /** @param isSettled whether the table has everything that will be read */
  notes(rulesFault: string | undefined, isSettled: boolean): readonly PageNote[] {
    const { linked, table } = this;
    const isGone =
      linked !== undefined &&
      linked === table.selectedId &&
      isSettled &&
      table.lineOf(linked) === undefined;
    const gone = l10n.t(
      'The linked event was not found. It may have expired, or be in another account.',
    );
    return [
      ...(rulesFault === undefined ? [] : [rulesFaultNote(rulesFault)]),
      ...(isGone ? [warningNote(gone)] : []),
    ];
  }
}
