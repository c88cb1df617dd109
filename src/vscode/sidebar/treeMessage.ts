import * as vscode from 'vscode';
import { printable } from '../../log/text/printable';
import type { HumanError } from '../../sources/humanError';

/** A list's error, with the connection, which the error itself does not name. */
interface ListFailure {
  readonly connection: string;
  readonly error: HumanError;
}

/** Shows the newest error above the tree, where text wraps. A row would truncate it. */
export class TreeMessage implements vscode.Disposable {
  /** By list id, newest last. */
  private readonly failures = new Map<string, ListFailure>();
  private readonly changes = new vscode.EventEmitter<string | undefined>();
  /** Fires with the message, or undefined to hide it. */
  readonly onDidChange = this.changes.event;

  /** Sets or clears the failure of the list with this id. */
  set(list: string, failure: ListFailure | undefined): void {
    if (this.failures.get(list)?.error.message === failure?.error.message) return;
    this.failures.delete(list);
    if (failure !== undefined) this.failures.set(list, failure);
    const newest = [...this.failures.values()].pop();
    this.changes.fire(newest && formatFailure(newest));
  }

  dispose(): void {
    this.changes.dispose();
  }
}

function formatFailure({ connection, error }: ListFailure): string {
  return vscode.l10n.t('{0}: {1}', printable(connection), printable(error.message, 2048));
}
