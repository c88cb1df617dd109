import type * as vscode from 'vscode';
import { AuditLog } from '../../audit/table/auditLog';
import { inSlices, type Slicing } from '../../audit/slices';
import { ChunkedText } from './documentText';

/** VS Code joins this many lines in a few milliseconds. */
const fewLines = 20_000;

/** Indexes one version of a document, in slices or synchronously. All callers share the result. */
export class DocumentReading {
  private readonly version: number;
  private log: AuditLog | undefined;
  private running: Promise<AuditLog | undefined> | undefined;

  constructor(private readonly document: vscode.TextDocument) {
    this.version = document.version;
  }

  /** Whether the document is unchanged since reading began. */
  get isCurrent(): boolean {
    return this.document.version === this.version;
  }

  /** Synchronously returns the log with its full text. Valid only while `isCurrent`. */
  now(): AuditLog {
    // Starting over with the whole text is faster than finishing chunk by chunk.
    this.log ??= AuditLog.of(this.document.getText());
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
    const { document } = this;
    let steps: Generator<unknown, AuditLog | undefined, undefined> | undefined;
    try {
      while (this.isCurrent && !document.isClosed) {
        if (this.log !== undefined) return this.log;
        steps ??= AuditLog.inSteps(
          document.lineCount <= fewLines ? document.getText() : new ChunkedText(document),
        );
        const step = steps.next();
        if (step.done === true) this.log = step.value;
        else yield;
      }
      return undefined;
    } finally {
      steps?.return(undefined); // releases the scanner after an early stop
    }
  }
}
