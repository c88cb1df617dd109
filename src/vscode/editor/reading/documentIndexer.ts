import type * as vscode from 'vscode';
import { indexAffixedText, isAffixedText } from '../../../answers/input/affixedDocument';
import { nameAfterPath } from '../../../answers/input/documentOrigin';
import { prepareSingleLogRecord } from '../../../cluster/subjects/singleLogRecord';
import { AuditLog } from '../../../log/table/auditLog';
import { EventTable } from '../../../log/table/eventTable';
import { indexSteps } from '../../../log/table/indexLog';
import { atOnce, inSlices, type Slicing, type Steps } from '../../../log/collections/slices';
import { ChunkedText, textLength } from './documentText';
import { hasAffixedEvents } from './rawLines';
import { matchesSavedFile, openSavedBytes, type OpenSaved, type SavedBytes } from './savedBytes';
import { lazy } from '../../platform/lazy';

/** Indexes one version of a document, in slices or synchronously. All callers share the result. */
export class DocumentIndexer {
  private readonly version: number;
  private log: AuditLog | undefined;

  constructor(
    private readonly document: vscode.TextDocument,
    private readonly openSaved: OpenSaved,
    private readonly slicing: Slicing,
  ) {
    this.version = document.version;
  }

  /** Whether the document is unchanged since reading began. */
  get isCurrent(): boolean {
    return this.document.version === this.version;
  }

  /** Synchronously returns the log with its full text. Valid only while `isCurrent`. */
  indexSync(): AuditLog {
    // Starting over with the whole text is faster than finishing chunk by chunk.
    this.log ??= nameAfterPath(atOnce(indexWholeText(this.document)), this.document.uri.path);
    this.log.content.toString(); // pins the text against later edits
    return this.log;
  }

  /** Resolves to undefined if the document is edited or closed first. */
  readonly index = lazy(async () => {
    const steps = readingSteps(this.document, this.openSaved);
    const log = await this.run(steps, () => this.log === undefined);
    return (this.log ??= log && nameAfterPath(log, this.document.uri.path));
  });

  /** Builds the record of the indexed log, unless the document is edited or closed first. */
  readonly replay = lazy(async () => {
    if (this.log !== undefined) await this.run(prepareSingleLogRecord(this.log));
  });

  /** Runs steps in slices; undefined if they are abandoned. */
  private run<Result>(
    steps: Generator<unknown, Result, undefined>,
    isWanted = () => true,
  ): Promise<Result | undefined> {
    const shouldContinue = (): boolean => this.isCurrent && !this.document.isClosed && isWanted();
    return inSlices(stepsWhile(steps, shouldContinue), this.slicing);
  }
}

function* stepsWhile<Result>(
  steps: Generator<unknown, Result, undefined>,
  shouldContinue: () => boolean,
): Steps<Result | undefined> {
  while (shouldContinue()) {
    const step = steps.next();
    if (step.done === true) return step.value;
    yield;
  }
  steps.return(undefined as Result); // closes the file
  return undefined;
}

/** VS Code joins this many lines in a few milliseconds. */
const fewLines = 20_000;

function indexWholeText(document: vscode.TextDocument): Generator<unknown, AuditLog, undefined> {
  const text = document.getText();
  return isAffixedText(text) ? indexAffixedText(text, document.uri.path) : AuditLog.inSteps(text);
}

function* readingSteps(
  document: vscode.TextDocument,
  openSaved: OpenSaved,
): Generator<unknown, AuditLog, undefined> {
  if (document.lineCount <= fewLines || hasAffixedEvents(document))
    return yield* indexWholeText(document);
  const saved = openSavedBytes(document, openSaved);
  if (saved !== undefined) {
    try {
      const table = yield* indexSavedFile(saved);
      if (matchesSavedFile(document, saved, table)) {
        return new AuditLog(new ChunkedText(document, saved.size, table), table);
      }
    } finally {
      saved.close();
    }
  }
  return yield* AuditLog.inSteps(new ChunkedText(document, textLength(document)));
}

/** Indexes a file, stopping early if it proves unusable. */
function* indexSavedFile(saved: SavedBytes): Steps<EventTable> {
  const table = new EventTable();
  const steps = indexSteps(saved, saved.size, { table, offset: 0, line: 0 });
  try {
    while (saved.isGood && steps.next().done !== true) yield;
  } finally {
    steps.return(table); // releases the scanner after an early stop
  }
  return table;
}
