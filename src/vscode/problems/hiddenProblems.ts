import * as vscode from 'vscode';
import { findOpenDocument } from '../platform/openTexts';

const stateKey = 'cloudhsm.hiddenProblems';

/** The problem codes that the user has hidden, per file. Stored in the workspace state. */
export class HiddenProblems implements vscode.Disposable {
  private readonly changes = new vscode.EventEmitter<void>();
  readonly onDidChange = this.changes.event;

  /** The excerpts that the user asked to check as whole logs. Not stored: a new tab reuses a name. */
  private readonly wholeLogs = new WeakSet<vscode.TextDocument>();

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
    return this.all()[this.keyOf(uri)] ?? [];
  }

  private all(): Readonly<Record<string, readonly string[]>> {
    return this.state.get(stateKey, {});
  }

  private async write(uri: vscode.Uri, codes: readonly string[]): Promise<void> {
    const all = new Map(Object.entries(this.all()));
    all.delete(this.keyOf(uri));
    if (codes.length > 0) all.set(this.keyOf(uri), codes);
    await this.state.update(stateKey, Object.fromEntries(all));
    this.changes.fire();
  }
}
