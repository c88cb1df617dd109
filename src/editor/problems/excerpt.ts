import type * as vscode from 'vscode';

/**
 * Why a document holds only part of its log, so that Problems does not call the rest a gap.
 * `incomplete` means that a fetch failed.
 */
export type Excerpt = 'newest' | 'range' | 'search' | 'incomplete';

/** Which documents are excerpts. */
export interface Excerpts {
  /** Undefined for a whole log. */
  of(uri: vscode.Uri): Excerpt | undefined;
  /** Whether all of a document was fetched from one log stream. */
  isOneStream(uri: vscode.Uri): boolean;
  /** Fires when a document's excerpt state may have changed, even if its text has not. */
  readonly onDidChange: vscode.Event<vscode.Uri>;
}
