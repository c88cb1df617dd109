import type * as vscode from 'vscode';

/** The fetch state that language features need. */
export interface FetchedDocument {
  readonly eventCount: number;
  /** Whether it is a time range, which does not grow at its start. */
  readonly isRange: boolean;
  /** Whether there may be events before the oldest one shown. */
  readonly hasOlder: boolean;
  /** A sentence describing what could not be fetched. */
  readonly missing: string | undefined;
}

/** Returns undefined for a document that was not fetched. */
export type FetchedLookup = (uri: vscode.Uri) => FetchedDocument | undefined;
