import * as vscode from 'vscode';
import { AuditLog } from '../../../log/table/auditLog';
import { unwrappedText, type UnwrappedText } from '../../../answers/input/unwrappedText';
import { wrappingContainer } from '../../../log/containers/containers';
import { textClaims } from '../../../log/containers/notes/pages';
import { clusterInPath } from '../../../log/containers/streamNames';
import type { NamedLog } from '../../../answers/namedLog';
import { hsmIdIn, isUsualHsmId } from '../../../log/event/hsmId';
import { hostSlicing, inSlices } from '../../../log/slices';
import { hsmInPath, namesInPath } from '../../../sources/files/pathNames';
import { recordGunzip } from '../../../sources/files/gunzip';
import { baseName } from '../files/tabName';
import { streamAddress } from '../streams/streamAddress';
import type { StreamDocuments } from '../streams/streamDocuments';
import { rangeAddress } from './legacyAddresses';
import { openDocument } from '../../openTexts';

export interface SourceLog extends NamedLog {
  readonly source: vscode.Uri;
  /** Whether it comes from the explorer's reader rather than a document. */
  readonly isExplored?: boolean;
  /**
   * For a log with unread ranges, the fully read part around the searched time.
   * @throws HumanError if that time was not fully read
   */
  readonly unbroken?: () => SourceLog;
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
    const unwrapped = await this.unwrapped(log, name);
    if (unwrapped !== undefined) return { source, name, cluster, ...unwrapped };
    const claims = textClaims(log.content);
    const pages = claims && [{ ...claims, rows: log.length, from: 0, to: log.length }];
    return { source, log, name, cluster, pages, missing: await this.missingOf(source) };
  }

  /** Extracts the events from JSON or CSV; undefined for a plain log. */
  private async unwrapped(
    log: AuditLog,
    name: string | undefined,
  ): Promise<UnwrappedText | undefined> {
    const options = { gunzip: recordGunzip, ...(await wrappingContainer(log.text)?.load?.()) };
    if (!this.containers.has(log)) {
      this.containers.set(log, unwrappedText(log.text, options, { known: name }));
    }
    return this.containers.get(log);
  }

  /** The name of a log's HSM, if its URI, file name or folder reveals it. */
  nameOf(source: vscode.Uri): string | undefined {
    const file = rangeAddress(source)?.source ?? source;
    const id = hsmInPath(file.path);
    const inPath = isUsualHsmId(id) ? id : namesInPath(file.path).stream;
    return streamAddress(source)?.stream ?? inPath ?? hsmIdIn(baseName(source));
  }

  forget(source: vscode.Uri): void {
    this.logs.delete(source.toString());
    this.indexing.delete(source.toString());
  }

  private async log(source: vscode.Uri): Promise<AuditLog | undefined> {
    if (streamAddress(source) !== undefined) {
      return this.indexed(source, (await this.streams.open(source)).text);
    }
    const open = openDocument(source);
    const shown = open && (await this.readOpen(open));
    if (shown !== undefined) return shown;
    let document: vscode.TextDocument;
    try {
      // Open it as a document because VS Code knows the file's encoding.
      document = await vscode.workspace.openTextDocument(source);
    } catch (error) {
      if (source.scheme === 'file') return undefined;
      throw error;
    }
    return (await this.readOpen(document)) ?? this.indexed(source, document.getText());
  }

  /**
   * Callers with the same text share one index. If the text has grown, only the new part is
   * indexed, in slices so that the editor stays responsive.
   */
  private indexed(source: vscode.Uri, text: string): Promise<AuditLog> {
    const key = source.toString();
    const known = this.indexing.get(key);
    if (known?.text === text) return known.log;
    const log = inSlices(AuditLog.inSteps(text, this.logs.get(key)), hostSlicing).then((made) => {
      if (this.indexing.get(key)?.log === log) this.logs.set(key, made);
      return made;
    });
    this.indexing.set(key, { text, log });
    log.catch(() => {
      // Let the next caller retry.
      if (this.indexing.get(key)?.log === log) this.indexing.delete(key);
    });
    return log;
  }
}
