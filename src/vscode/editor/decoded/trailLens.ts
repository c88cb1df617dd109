import * as vscode from 'vscode';
import { commandLink, type CommandId } from '../../platform/commandIds';
import type { TrailText } from '../../../log/trail/trailText';

/** Returns the content of an open CloudTrail document. */
export type TrailLookup = (uri: vscode.Uri) => TrailText | undefined;

/** Opens a log stream at its start or end. Takes a `TrailStreamLink`. */
export const openTrailStreamCommand: CommandId = 'cloudhsm.openTrailStream';

/** A log stream that an event begins or ends. */
export interface TrailStreamLink {
  /** The URI of the document that contains the link. */
  readonly document: string;
  readonly cluster: string;
  readonly hsm: string;
  readonly end: 'begins' | 'ends';
  /** The event's time in Unix ms. */
  readonly timeMs: number;
}

/** Links an event that adds or removes an HSM to that HSM's log stream. */
export class TrailLens implements vscode.CodeLensProvider {
  constructor(private readonly lookup: TrailLookup) {}

  provideCodeLenses(document: vscode.TextDocument): vscode.CodeLens[] {
    const lines = this.lookup(document.uri)?.eventOfLine ?? [];
    return lines.flatMap((event, line) => {
      if (event?.stream === undefined) return [];
      const { cluster, hsm, end } = event.stream;
      const { timeMs } = event;
      const link: TrailStreamLink = {
        document: document.uri.toString(),
        cluster,
        hsm,
        end,
        timeMs,
      };
      const title =
        end === 'begins'
          ? vscode.l10n.t('Open stream {0}, which begins here', hsm)
          : vscode.l10n.t('Open stream {0}, which ends here', hsm);
      const range = new vscode.Range(line, 0, line, 0);
      return new vscode.CodeLens(range, commandLink(title, openTrailStreamCommand, link));
    });
  }
}
