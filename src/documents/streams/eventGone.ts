import * as vscode from 'vscode';
import { HumanError } from '../../sources/humanError';

/** The error for an event that has disappeared from its stream. */
export function eventGone(): HumanError {
  return new HumanError(
    vscode.l10n.t(
      'The event is no longer in its stream: it has passed the retention period, or the stream was replaced.',
    ),
  );
}
