import * as vscode from 'vscode';
import { baseName } from '../files/baseName';
import { AuditLog } from '../../audit/table/auditLog';
import { readingNotes } from '../../audit/containers/account/readingNotes';
import { clusterInPath } from '../../audit/containers/streamNames';
import { unwrappedLog, type UnwrappedLog } from '../../audit/containers/unwrappedLog';
import type { NamedLog } from '../../audit/decoded/decodedView';
import { hsmIdIn } from '../../audit/event/hsmId';
import { hostSlicing, inSlices } from '../../audit/slices';
import { namesIn } from '../../sources/files/namesIn';
import { recordGunzip } from '../../sources/files/recordGunzip';
import { streamAddress } from '../streams/streamAddress';
import type { StreamDocuments } from '../streams/streamDocuments';
import { rangeAddress } from './releasedAddresses';

/** A log and the address of its text. */
export interface SourceLog extends NamedLog {
  readonly source: vscode.Uri;
  /** Whether the explorer's reader made it, rather than a document of the editor. */
  readonly isExplored?: boolean;
  /**
   * Of a patchy log, the part around the searched time that has every event.
   * @throws HumanError where that time was not read whole
   */
  readonly unbroken?: () => SourceLog;
}

function streamName(source: vscode.Uri): string | undefined {
  const file = rangeAddress(source)?.source ?? source;
  return streamAddress(source)?.stream ?? namesIn(file.path).stream ?? hsmIdIn(baseName(source));
}

/** The logs of what the editor can show as a document: streams, and files of text up to 50 MB. */
export class SourceLogs {
  private readonly logs = new Map<string, AuditLog>();
  /** The newest text of each stream, and its log when it is made. */
  private readonly indexing = new Map<
    string,
    { readonly text: string; readonly log: Promise<AuditLog> }
  >();
  /** What was found out of each text that is shown. */
  private readonly containers = new WeakMap<AuditLog, UnwrappedLog | undefined>();

  /**
   * @param readOpen gives the log of an open document; undefined where that is closed meanwhile
   * @param missingOf says what a search that was cut off did not search
   */
  constructor(
    private readonly streams: StreamDocuments,
    private readonly readOpen: (document: vscode.TextDocument) => Promise<AuditLog | undefined>,
    private readonly missingOf: (source: vscode.Uri) => Promise<string | undefined>,
  ) {}

  /**
   * A log as it is now: what the editor shows, unsaved changes too, or else what is stored.
   *
   * @returns undefined for a file that the editor gives no text of: large, compressed, a folder, or gone
   */
  async open(source: vscode.Uri): Promise<SourceLog | undefined> {
    const log = await this.log(source);
    if (log === undefined) return undefined;
    const name = this.nameOf(source);
    const cluster = clusterInPath(source.path);
    const unwrapped = this.unwrapped(log);
    if (unwrapped === undefined)
      return { source, log, name, cluster, missing: await this.missingOf(source) };
    const { log: events, reading, offsetOf: rawOffset, placeOf } = unwrapped;
    return { source, log: events, name, cluster, rawOffset, placeOf, notes: readingNotes(reading) };
  }

  /** The events of JSON or CSV, unwrapped once a text; undefined for a text that is a log itself. */
  private unwrapped(log: AuditLog): UnwrappedLog | undefined {
    if (!this.containers.has(log)) {
      this.containers.set(log, unwrappedLog(log.text, { gunzip: recordGunzip }));
    }
    return this.containers.get(log);
  }

  /** What a log's HSM is called, as far as its address, its file's name or a folder of that says it. */
  nameOf(source: vscode.Uri): string | undefined {
    return streamName(source);
  }

  /** Lets go of a log that nothing shows any more. */
  forget(source: vscode.Uri): void {
    this.logs.delete(source.toString());
    this.indexing.delete(source.toString());
  }

  private async log(source: vscode.Uri): Promise<AuditLog | undefined> {
    if (streamAddress(source) !== undefined) {
      return this.indexed(source, (await this.streams.open(source)).text);
    }
    const key = source.toString();
    const open = vscode.workspace.textDocuments.find(({ uri }) => uri.toString() === key);
    const shown = open && (await this.readOpen(open));
    if (shown !== undefined) return shown;
    let document: vscode.TextDocument;
    try {
      // Not the bytes: the editor knows the file's encoding.
      document = await vscode.workspace.openTextDocument(source);
    } catch (error) {
      if (source.scheme === 'file') return undefined;
      throw error;
    }
    return (await this.readOpen(document)) ?? this.indexed(source, document.getText());
  }

  /**
   * The same log for all that ask for the same text, also while it is indexed. Of one that has grown the new
   * part is indexed, in slices: hovers and keys elsewhere do not wait for it.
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
      // Tried anew by the next who asks.
      if (this.indexing.get(key)?.log === log) this.indexing.delete(key);
    });
    return log;
  }
}
