import * as vscode from 'vscode';
import { AuditLog } from '../../log/table/auditLog';
import { nameAfterPath } from '../../answers/input/documentOrigin';
import { unwrapDocument, type UnwrappedText } from '../../answers/input/unwrappedText';
import { detectWrappingContainer } from '../../log/containers/containers';
import { parseTextClaims } from '../../log/containers/notes/pages';
import { clusterInPath } from '../../log/syntax/streamNames';
import type { NamedLog } from '../../answers/input/namedLog';
import { hsmIdIn, isUsualHsmId } from '../../log/syntax/hsmId';
import { hostSlicing, inSlices } from '../../log/collections/slices';
import { hsmInPath, namesInPath } from '../../sources/files/pathNames';
import { baseName } from '../addresses/tabName';
import { parseStreamUri } from '../addresses/streamAddress';
import type { StreamDocuments } from '../streams/streamDocuments';
import { parseRangeUri } from '../addresses/legacyAddresses';
import { findOpenDocument } from '../platform/openTexts';

export interface SourceLog extends NamedLog {
  readonly source: vscode.Uri;
  /** Whether it comes from the explorer's reader rather than a document. */
  readonly isExplored?: boolean;
  /**
   * For a log with unread ranges, the fully read part around the searched time.
   * @throws HumanError if that time was not fully read
   */
  readonly contiguousPart?: () => SourceLog;
  /** Whether `missing` tells of a fetch that failed or was cancelled, and can be tried again. */
  readonly hasFetchFailed?: boolean;
  /** Whether it has no events, and only carries the notice of a view whose first fetch was cancelled. */
  readonly isPlaceholder?: boolean;
  /** For a log that could not be read again: the same without that notice. */
  readonly lastRead?: SourceLog;
}

/** Indexes the logs that VS Code can open as documents: streams, and text files up to 50 MB. */
export class SourceLogs {
  private readonly logs = new Map<string, AuditLog>();
  /** The latest text of each stream and the promise of its index. */
  private readonly indexing = new Map<
    string,
    { readonly text: string; readonly log: Promise<AuditLog> }
  >();
  /** The cache of `unwrapped`. */
  private readonly containers = new WeakMap<AuditLog, UnwrappedText | undefined>();

  /**
   * @param readOpen returns an open document's log, or undefined if it closes meanwhile
   * @param missingOf describes what a truncated search left out
   */
  constructor(
    private readonly streams: StreamDocuments,
    private readonly readOpen: (document: vscode.TextDocument) => Promise<AuditLog | undefined>,
    private readonly missingOf: (source: vscode.Uri) => Promise<string | undefined>,
  ) {}

  /**
   * Reads a log from its open document, including unsaved changes, or else from storage.
   * @returns undefined if VS Code cannot open it as text: too large, compressed, a folder or
   * missing
   */
  async open(source: vscode.Uri): Promise<SourceLog | undefined> {
    const log = await this.log(source);
    if (log === undefined) return undefined;
    const name = this.nameOf(source);
    const cluster = clusterInPath(source.path);
    const unwrapped = await this.unwrap(log, name);
    if (unwrapped !== undefined) return { source, name, cluster, ...unwrapped };
    const claims = parseTextClaims(log.content);
    const pages = claims && [{ ...claims, rows: log.length, from: 0, to: log.length }];
    return { source, log, name, cluster, pages, missing: await this.missingOf(source) };
  }

  /** Extracts the events from JSON or CSV; undefined for a plain log. */
  private async unwrap(
    log: AuditLog,
    name: string | undefined,
  ): Promise<UnwrappedText | undefined> {
    const options = await detectWrappingContainer(log.text)?.load?.();
    if (!this.containers.has(log)) {
      this.containers.set(log, unwrapDocument(log.text, options, { known: name }));
    }
    return this.containers.get(log);
  }

  /** The name of a log's HSM, if its URI, file name or folder reveals it. */
  nameOf(source: vscode.Uri): string | undefined {
    const file = parseRangeUri(source)?.source ?? source;
    const id = hsmInPath(file.path);
    const inPath = isUsualHsmId(id) ? id : namesInPath(file.path).stream;
    return parseStreamUri(source)?.stream ?? inPath ?? hsmIdIn(baseName(source));
  }

  forget(source: vscode.Uri): void {
    this.logs.delete(source.toString());
    this.indexing.delete(source.toString());
  }

  private async log(source: vscode.Uri): Promise<AuditLog | undefined> {
    if (parseStreamUri(source) !== undefined) {
      return this.indexText(source, (await this.streams.restore(source)).text);
    }
    const open = findOpenDocument(source);
    const openLog = open && (await this.readOpen(open));
    if (openLog !== undefined) return openLog;
    let document: vscode.TextDocument;
    try {
      // Open it as a document because VS Code knows the file's encoding.
      document = await vscode.workspace.openTextDocument(source);
    } catch (error) {
      if (source.scheme === 'file') return undefined;
      throw error;
    }
    return (await this.readOpen(document)) ?? this.indexText(source, document.getText());
  }

  /**
   * Callers with the same text share one index. If the text has grown, only the new part is
   * indexed, in slices so that the editor stays responsive.
   */
  private indexText(source: vscode.Uri, text: string): Promise<AuditLog> {
    const key = source.toString();
    const known = this.indexing.get(key);
    if (known?.text === text) return known.log;
    const log = inSlices(AuditLog.inSteps(text, this.logs.get(key)), hostSlicing).then(
      (indexed) => {
        if (this.indexing.get(key)?.log === log) this.logs.set(key, indexed);
        return nameAfterPath(indexed, source.path);
      },
    );
    this.indexing.set(key, { text, log });
    log.catch(() => {
      // Let the next caller retry.
      if (this.indexing.get(key)?.log === log) this.indexing.delete(key);
    });
    return log;
  }
}
