import type * as vscode from 'vscode';
import { inSlices, type Slicing } from '../../audit/slices';
import type { AuditLog } from '../../audit/table/auditLog';

/** A document's record. Extended when events are appended, rebuilt after any other edit. */
export class DocumentRecord {
  private latest: { readonly log: AuditLog; readonly made: Promise<boolean> } | undefined;
  /** The last log whose record is complete. */
  private whole: AuditLog | undefined;
  /** The lowest offset edited since then. */
  private firstEdit = Infinity;

  constructor(
    private readonly document: vscode.TextDocument,
    private readonly edits: Pick<FirstEdits, 'since'>,
  ) {}

  /**
   * Builds a log's record in slices.
   * @param log from the document's current version
   * @returns false if the document was edited meanwhile
   */
  make(log: AuditLog, slicing: Slicing): Promise<boolean> {
    if (this.latest?.log !== log) {
      const made = inSlices(this.steps(log), slicing).catch((error: unknown) => {
        this.latest = undefined; // let the next caller retry
        throw error;
      });
      this.latest = { log, made };
    }
    return this.latest.made;
  }

  private *steps(log: AuditLog): Generator<undefined, boolean, undefined> {
    const { document, edits } = this;
    const { version } = document;
    this.firstEdit = Math.min(this.firstEdit, edits.since(document));
    const before = this.whole;
    const isGrown = before !== undefined && isLonger(before, log, this.firstEdit);
    this.whole = undefined; // the replay consumes it
    const steps = log.lookups.recordSteps(isGrown ? before.lookups : undefined);
    while (steps.next().done !== true) {
      if (document.version !== version || document.isClosed) return false;
      yield;
    }
    this.whole = log;
    this.firstEdit = Infinity;
    return document.version === version;
  }
}

/** Whether the newer log starts with all events of the older one, unchanged. */
function isLonger({ table: before }: AuditLog, { table }: AuditLog, firstEdit: number): boolean {
  const last = before.length - 1;
  return (
    last < 0 ||
    (before.end(last) <= firstEdit && last < table.length && table.end(last) === before.end(last))
  );
}

/** Tracks the lowest edited offset in each document. */
export class FirstEdits implements vscode.Disposable {
  private readonly offsets = new WeakMap<vscode.TextDocument, number>();
  private readonly subscription: vscode.Disposable;

  constructor(changes: vscode.Event<vscode.TextDocumentChangeEvent>) {
    this.subscription = changes(({ document, contentChanges }) => {
      const known = this.offsets.get(document) ?? Infinity;
      const first = contentChanges.reduce((least, one) => Math.min(least, one.rangeOffset), known);
      this.offsets.set(document, first);
    });
  }

  /** The lowest offset edited since the last call, in UTF-16 code units; Infinity if none. */
  since(document: vscode.TextDocument): number {
    const first = this.offsets.get(document) ?? Infinity;
    this.offsets.delete(document);
    return first;
  }

  dispose(): void {
    this.subscription.dispose();
  }
}
