import type * as vscode from 'vscode';
import { hostSlicing, inSlices, type Steps } from '../../log/collections/slices';
import { ClientFailures, type ClientFailure } from '../../log/client/clientFailures';
import { ClientReader } from '../../log/client/indexing/clientReader';
import { LogOrder, type OrderDoubt } from '../../log/client/indexing/logOrder';
import { withoutColours } from '../../log/text/printable';
import { nextMaskContext, maskSecrets } from '../../log/text/secrets';
import { TruncationWatch } from '../../log/text/truncationMark';
import { rangeBetween } from '../platform/openTexts';

/** The result of analysing a client log. */
export interface ClientLogAnalysis {
  readonly failures: readonly ClientFailure[];
  /** The lines that hold a password or another secret. */
  readonly secrets: readonly number[];
  /** See `ClientLog`. */
  readonly isReversed: boolean;
  readonly orderDoubt: OrderDoubt | undefined;
  /** Whether Systems Manager has cut the log. */
  readonly isTruncated: boolean;
}

interface CachedClientLog {
  readonly version: number;
  readonly log: Promise<ClientLogAnalysis | undefined>;
}

/** Characters to scan for the log's format and time zone. */
const headLength = 1 << 16;

/** One or two milliseconds of work. */
const linesPerStep = 512;

/** Analyses open client logs once per version, in slices so that typing is not blocked. */
export class ClientLogAnalyses {
  private readonly cache = new WeakMap<vscode.TextDocument, CachedClientLog>();

  /** The beginning of a log, which tells its form. */
  readHead(document: vscode.TextDocument): string {
    return `${document.getText(rangeBetween(document, 0, headLength))}\n`;
  }

  /** @returns undefined if the document is edited or closed meanwhile */
  read(document: vscode.TextDocument): Promise<ClientLogAnalysis | undefined> {
    const { version } = document;
    const known = this.cache.get(document);
    if (known?.version === version) return known.log;
    const log = inSlices(readingSteps(document, this.readHead(document)), hostSlicing);
    this.cache.set(document, { version, log });
    return log;
  }
}

function* readingSteps(
  document: vscode.TextDocument,
  head: string,
): Steps<ClientLogAnalysis | undefined> {
  const { version } = document;
  const failures = new ClientFailures();
  const order = new LogOrder((piece) => failures.addPiece(piece));
  const secrets: number[] = [];
  const encoder = new TextEncoder();
  const reader = new ClientReader(head);
  const truncation = new TruncationWatch();
  let above: string | undefined;
  for (let from = 0; from < document.lineCount; from += linesPerStep) {
    yield;
    if (document.version !== version || document.isClosed) return undefined;
    let text = '';
    for (let at = from; at < Math.min(from + linesPerStep, document.lineCount); at++) {
      const plain = withoutColours(document.lineAt(at).text);
      if (maskSecrets(plain, above) !== plain) secrets.push(at);
      above = nextMaskContext(plain, above);
      text += `${plain}\n`;
    }
    truncation.add(text);
    order.add(reader.read(encoder.encode(text)), undefined);
  }
  order.add(reader.end(), undefined);
  yield* order.end();
  if (document.version !== version || document.isClosed) return undefined;
  return {
    failures: failures.all,
    secrets,
    isReversed: order.isReversed,
    orderDoubt: order.findDoubt(failures.all),
    isTruncated: truncation.isCut,
  };
}
