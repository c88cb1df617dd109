import type * as vscode from 'vscode';
import type { AuditLog } from '../../../log/table/auditLog';
import { hostSlicing, type Slicing } from '../../../log/collections/slices';
import { DocumentIndexer } from './documentIndexer';
import type { OpenSaved } from './savedBytes';

/** After this many restarts caused by edits, a document is read synchronously. */
const maxEdits = 3;

/**
 * Caches the index of each open document. Providers use `read`, so that a large log does not block
 * typing. Features that span the whole log read its columns and decode only visible or suspicious
 * events.
 */
export class AuditDocuments {
  private readonly indexers = new WeakMap<vscode.TextDocument, DocumentIndexer>();

  /**
   * @param openSaved opens the file of an unmodified document
   * @param slicing how reading shares the thread
   */
  constructor(
    private readonly openSaved: OpenSaved = () => undefined,
    private readonly slicing: Slicing = hostSlicing,
  ) {}

  /** Synchronously returns the log with its full text. Cached per version. */
  readSync(document: vscode.TextDocument): AuditLog {
    return this.indexerOf(document).indexSync();
  }

  /**
   * Reads the latest version in slices; undefined if the document is closed. A large document's
   * text is loaded lazily, so a caller that needs it after an edit must read `text` right away.
   */
  async read(document: vscode.TextDocument): Promise<AuditLog | undefined> {
    for (let edits = 0; edits < maxEdits && !document.isClosed; edits++) {
      const indexer = this.indexerOf(document);
      const log = await indexer.index();
      if (log !== undefined && indexer.isCurrent) return log;
    }
    return document.isClosed ? undefined : this.readSync(document);
  }

  /** Like `read`, and also builds the record of who did what. */
  async readRecord(document: vscode.TextDocument): Promise<AuditLog | undefined> {
    while ((await this.read(document)) !== undefined) {
      const indexer = this.indexerOf(document);
      const log = await indexer.index();
      await indexer.replay();
      if (indexer.isCurrent && !document.isClosed) return log;
    }
    return undefined;
  }

  private indexerOf(document: vscode.TextDocument): DocumentIndexer {
    const known = this.indexers.get(document);
    if (known?.isCurrent === true) return known;
    const indexer = new DocumentIndexer(document, this.openSaved, this.slicing);
    this.indexers.set(document, indexer);
    return indexer;
  }
}
