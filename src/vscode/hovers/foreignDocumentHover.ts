import * as vscode from 'vscode';
import { knownNameAt } from '../../log/embedded/eventClue';
import { liveTailScheme } from '../addresses/schemes';
import { type DocumentPiece, findEventPiece } from '../editor/reading/documentPieces';
import {
  auditLanguage,
  clientLanguage,
  decodedLanguage,
  detectionLength,
  mayHoldEvents,
} from '../platform/languageIds';

/** Gives hovers and the menus of a log to documents that hold events but keep their own language. */
export class ForeignDocumentHover implements vscode.HoverProvider {
  private readonly known = new Map<string, { uri: vscode.Uri; isClientLog: boolean }>();

  /**
   * @param enabled the per-file setting
   * @param explain loads the decoder, so it is called only if the text looks like an event
   */
  constructor(
    private readonly enabled: { valueFor(resource: vscode.Uri): boolean },
    private readonly explain: (piece: DocumentPiece) => Promise<vscode.Hover | undefined>,
  ) {}

  register(): vscode.Disposable {
    return vscode.Disposable.from(
      vscode.languages.registerHoverProvider('*', this),
      vscode.workspace.onDidCloseTextDocument(({ uri }) => {
        if (this.known.delete(uri.toString())) this.publish();
      }),
    );
  }

  add(uri: vscode.Uri, isClientLog = false): void {
    if (this.known.get(uri.toString())?.isClientLog === isClientLog) return;
    this.known.set(uri.toString(), { uri, isClientLog });
    this.publish();
  }

  async provideHover(
    document: vscode.TextDocument,
    position: vscode.Position,
  ): Promise<vscode.Hover | undefined> {
    if ([auditLanguage, decodedLanguage].includes(document.languageId)) return undefined;
    const piece = findEventPiece(document, position);
    if (piece === undefined) return this.explainTailedClientLine(document, position);
    if (!this.enabled.valueFor(document.uri)) return undefined;
    const name = knownNameAt(piece.text, piece.start);
    // The hover of a client's line explains its response, but not its opcode.
    const isOpcode = name?.startsWith('CN_') === true;
    if (document.languageId === clientLanguage && !isOpcode) return undefined;
    const hasEvent = /usecs:|op_code/.test(piece.text);
    const ofClient =
      hasEvent || isOpcode ? undefined : await this.explainTailedClientLine(document, position);
    const hover = ofClient ?? (await this.explain(piece));
    // Language detection scans only the start of a document, so it may have missed this event.
    const isEvent = hover !== undefined && hasEvent;
    if (isEvent && document.offsetAt(position) > detectionLength && mayHoldEvents(document))
      this.add(document.uri);
    return hover;
  }

  /** A client log gets our language, and its hovers with that, except in the AWS Toolkit's Live Tail. */
  private async explainTailedClientLine(
    document: vscode.TextDocument,
    position: vscode.Position,
  ): Promise<vscode.Hover | undefined> {
    const { uri } = document;
    if (uri.scheme !== liveTailScheme || !this.known.has(uri.toString())) return undefined;
    const { ClientHover } = await import(/* webpackChunkName: "client" */ './clientHover.js');
    return new ClientHover().provideHover(document, position);
  }

  /** Sets the context keys for the menus. They hold URIs, not strings: a remote window gives files another scheme. */
  private publish(): void {
    const known = [...this.known.values()];
    const uris = known.map(({ uri }) => uri);
    const clientUris = known.flatMap(({ uri, isClientLog }) => (isClientLog ? uri : []));
    void vscode.commands.executeCommand('setContext', 'cloudhsm.filesWithEvents', uris);
    void vscode.commands.executeCommand('setContext', 'cloudhsm.clientLogFiles', clientUris);
  }
}
