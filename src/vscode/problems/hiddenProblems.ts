import * as vscode from 'vscode';
import { findOpenDocument } from '../platform/openTexts';

const stateKey = 'cloudhsm.hiddenProblems';

/** The problem codes that the user has hidden, per file. Stored in the workspace state, unless it is untitled. */
export class HiddenProblems implements vscode.Disposable {
  private readonly changes = new vscode.EventEmitter<void>();
  readonly onDidChange = this.changes.event;

  /** The excerpts that the user asked to check as whole logs. Not stored: a new tab reuses a name. */
  private readonly wholeLogs = new WeakSet<vscode.TextDocument>();
  /** The hidden codes of untitled documents, which are not stored for the same reason. */
  private readonly untitledCodes = new WeakMap<vscode.TextDocument, readonly string[]>();

  /** @param keyOf the key under which a document's codes are stored */
  constructor(
    private readonly state: vscode.Memento,
    private readonly keyOf = (uri: vscode.Uri): string => uri.toString(),
  ) {}

  isHidden(uri: vscode.Uri, code: string): boolean {
    return this.codes(uri).includes(code);
  }

  async hide(uri: vscode.Uri, code: string): Promise<void> {
    if (!this.isHidden(uri, code)) await this.write(uri, [...this.codes(uri), code]);
  }

  /**
   * Shows all problems of a file again.
   * @returns how many kinds were hidden
   */
  async showAll(uri: vscode.Uri): Promise<number> {
    const { length } = this.codes(uri);
    if (length > 0) await this.write(uri, []);
    return length;
  }

  isCheckedAsWhole(uri: vscode.Uri): boolean {
    const document = findOpenDocument(uri);
    return document !== undefined && this.wholeLogs.has(document);
  }

  /** Turns on the checks that are skipped in an excerpt, until its document closes. */
  checkAsWhole(document: vscode.TextDocument): void {
    this.wholeLogs.add(document);
    this.changes.fire();
  }

  dispose(): void {
    this.changes.dispose();
  }

  private codes(uri: vscode.Uri): readonly string[] {
    if (uri.scheme !== 'untitled') return this.all()[this.keyOf(uri)] ?? [];
    const document = findOpenDocument(uri);
    return (document && this.untitledCodes.get(document)) ?? [];
  }

  private all(): Readonly<Record<string, readonly string[]>> {
    return this.state.get(stateKey, {});
  }

  private async write(uri: vscode.Uri, codes: readonly string[]): Promise<void> {
    const document = findOpenDocument(uri);
    if (uri.scheme !== 'untitled') await this.store(uri, codes);
    else if (document !== undefined) this.untitledCodes.set(document, codes);
    this.changes.fire();
  }

  private async store(uri: vscode.Uri, codes: readonly string[]): Promise<void> {
    const all = new Map(Object.entries(this.all()));
    all.delete(this.keyOf(uri));
    if (codes.length > 0) all.set(this.keyOf(uri), codes);
    await this.state.update(stateKey, Object.fromEntries(all));
  }
}
