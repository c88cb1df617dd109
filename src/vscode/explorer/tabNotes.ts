import * as l10n from '@vscode/l10n';
import { rulesFaultNote } from '../../answers/explorerModel/findings/findingNotes';
import type { Note } from '../../answers/explorerModel/shown';
import { warning } from '../../answers/reading/readableLogs';
import { printable } from '../../log/text/printable';
import { asHumanError } from '../../sources/humanError';
import type { TabLink } from './tabView';
import type { TabTable } from './tabTable';

/** What a tab says about itself: that it failed, or lacks the team's rules or a linked event. */
export class TabNotes {
  /** The event that a link asked for, until the search changes. */
  linked: string | undefined;
  private failure: string | undefined;

  constructor(
    private readonly tab: TabLink,
    private readonly table: TabTable,
  ) {}

  /** Says why the page may be empty. It needs no overview, because making one may be what failed. */
  showFailure(error: unknown): void {
    const reason = printable(asHumanError(error).message, 512);
    this.failure = l10n.t('These logs cannot be shown in full. {0}', reason);
    this.load();
  }

  /** Tells a page that has just loaded. */
  load(): void {
    if (this.failure !== undefined) this.tab.send({ type: 'failure', sentence: this.failure });
  }

  /** Forgets what held only for the last search or reading. */
  clear(): void {
    if (this.failure !== undefined) this.tab.send({ type: 'failure', sentence: undefined });
    this.failure = this.linked = undefined;
  }

  /** @param isSettled whether the table has everything that will be read */
  notes(rulesFault: string | undefined, isSettled: boolean): readonly Note[] {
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
      ...(isGone ? [warning(gone)] : []),
    ];
  }
}
