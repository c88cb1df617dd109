import type * as vscode from 'vscode';
import { AuditLog } from '../../audit/table/auditLog';
import { EventTable } from '../../audit/table/eventTable';
import { indexSteps } from '../../audit/table/indexLog';
import { inSlices, type Slicing } from '../../audit/slices';
import { ChunkedText, textLength } from './documentText';
import { isTextOf, savedBytes, type OpenSaved, type SavedBytes } from './savedBytes';

/** Indexes one version of a document, in slices or synchronously. All callers share the result. */
export class DocumentReading {
  private readonly version: number;
  private log: AuditLog | undefined;
  private steps: Generator<unknown, AuditLog, undefined> | undefined;
  private running: Promise<AuditLog | undefined> | undefined;

  constructor(
    private readonly document: vscode.TextDocument,
    private readonly openSaved: OpenSaved,
  ) {
    this.version = document.version;
  }

  /** Whether the document is unchanged since reading began. */
  get isCurrent(): boolean {
    return this.document.version === this.version;
  }

  /** Synchronously returns the log with its full text. Valid only while `isCurrent`. */
  now(): AuditLog {
    if (this.log === undefined) {
      // Starting over with the whole text is faster than finishing chunk by chunk.
      this.giveUp();
      this.log = AuditLog.of(this.document.getText());
    }
    this.log.content.toString(); // pins the text against later edits
    return this.log;
  }

  /** Resolves to undefined if the document is edited or closed first. */
  inSlices(slicing: Slicing): Promise<AuditLog | undefined> {
    this.running ??= inSlices(this.whileCurrent(), slicing).catch((error: unknown) => {
      this.running = undefined; // let the next caller retry
      throw error;
    });
    return this.running;
  }

  private *whileCurrent(): Generator<undefined, AuditLog | undefined, undefined> {
    while (this.isCurrent && !this.document.isClosed) {
      const log = this.log ?? this.step();
      if (log !== undefined) return log;
      yield;
    }
    this.giveUp();
    return undefined;
  }

  private step(): AuditLog | undefined {
    const steps = (this.steps ??= readingSteps(this.document, this.openSaved));
    try {
      const step = steps.next();
      if (step.done !== true) return undefined;
      this.log = step.value;
      this.steps = undefined;
      return this.log;
    } catch (error) {
      this.steps = undefined; // a retry starts over
      throw error;
    }
  }

  private giveUp(): void {
    this.steps?.return(undefined as never);
    this.steps = undefined;
  }
}

/** VS Code joins this many lines in a few milliseconds. */
const fewLines = 20_000;

function* readingSteps(
  document: vscode.TextDocument,
  openSaved: OpenSaved,
): Generator<unknown, AuditLog, undefined> {
  if (document.lineCount <= fewLines) return yield* AuditLog.inSteps(document.getText());
  const saved = savedBytes(document, openSaved);
  if (saved !== undefined) {
    try {
      const table = yield* savedTable(saved);
      if (isTextOf(document, saved, table)) {
        return new AuditLog(new ChunkedText(document, saved.size, table), table);
      }
    } finally {
      saved.close();
    }
  }
  return yield* AuditLog.inSteps(new ChunkedText(document, textLength(document)));
}

/** Indexes a file, stopping early if it proves unusable. */
function* savedTable(saved: SavedBytes): Generator<undefined, EventTable, undefined> {
  const table = new EventTable();
  const steps = indexSteps(saved, saved.size, { table, offset: 0, line: 0 });
  try {
    while (saved.isGood && steps.next().done !== true) yield;
  } finally {
    steps.return(table); // releases the scanner after an early stop
  }
  return table;
}
