import * as vscode from 'vscode';
import { HumanError } from '../../sources/humanError';

/** The error for an event that has disappeared from its stream. */
export function eventGone(): HumanError {
  return new HumanError(
    vscode.l10n.t(
      'The event is no longer in its stream: its time of retention is over, or the stream is another one now.',
    ),
  );
}
