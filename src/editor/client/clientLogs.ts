import type * as vscode from 'vscode';
import { hostSlicing, inSlices } from '../../audit/slices';
import { ClientFailures, type ClientFailure } from '../../client/clientFailures';
import { withoutColours } from '../../client/looksLikeClientLog';
import { withoutSecrets } from '../../audit/text/secrets';

/** What is to be said about a log of the client. */
export interface ClientLog {
  readonly failures: readonly ClientFailure[];
  /** The lines that hold a password or PIN. */
  readonly secrets: readonly number[];
}

interface Reading {
  readonly version: number;
  readonly log: Promise<ClientLog | undefined>;
}

/** So many lines are read between two looks at the clock: some tenths of a millisecond. */
const linesOfStep = 128;

/** Reads open logs of the client, each version once for all that ask, in slices, so that no key waits. */
export class ClientLogs {
  private readonly readings = new WeakMap<vscode.TextDocument, Reading>();

  /** @returns undefined where the document is edited or closed meanwhile: whoever asks again gets the new one */
  read(document: vscode.TextDocument): Promise<ClientLog | undefined> {
    const { version } = document;
    const known = this.readings.get(document);
    if (known?.version === version) return known.log;
    const log = inSlices(readingSteps(document), hostSlicing);
    this.readings.set(document, { version, log });
    return log;
  }
}

function* readingSteps(
  document: vscode.TextDocument,
): Generator<undefined, ClientLog | undefined, undefined> {
  const { version } = document;
  const failures = new ClientFailures();
  const secrets: number[] = [];
  let next = 0;
  let line = document.lineAt(0).text;
  for (let at = 0; at < document.lineCount; at++) {
    if (at % linesOfStep === 0) {
      yield;
      if (document.version !== version || document.isClosed) return undefined;
    }
    const following = at + 1 < document.lineCount ? document.lineAt(at + 1).text : '';
    if (at === next) next += failures.add(line, following, at);
    const plain = withoutColours(line);
    if (withoutSecrets(plain) !== plain) secrets.push(at);
    line = following;
  }
  return { failures: failures.all, secrets };
}
