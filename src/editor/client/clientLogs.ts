import type * as vscode from 'vscode';
import { hostSlicing, inSlices } from '../../audit/slices';
import { ClientFailures, type ClientFailure } from '../../client/clientFailures';
import { ClientReader } from '../../client/clientReader';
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

/** So many lines are read between two looks at the clock: a millisecond or two. */
const linesOfStep = 512;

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
  const encoder = new TextEncoder();
  let reader: ClientReader | undefined;
  for (let from = 0; from < document.lineCount; from += linesOfStep) {
    yield;
    if (document.version !== version || document.isClosed) return undefined;
    let text = '';
    for (let at = from; at < Math.min(from + linesOfStep, document.lineCount); at++) {
      const plain = withoutColours(document.lineAt(at).text);
      if (withoutSecrets(plain) !== plain) secrets.push(at);
      text += `${plain}\n`;
    }
    reader ??= new ClientReader(text);
    failures.addPiece(reader.read(encoder.encode(text)));
  }
  if (reader !== undefined) failures.addPiece(reader.end());
  return { failures: failures.all, secrets };
}
