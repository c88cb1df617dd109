import * as vscode from 'vscode';
import type { VirtualFile, VirtualFileSource } from './readonlyFiles';

/** Serves files that are loaded once and kept until they are reloaded or closed. */
export class LoadedDocuments<Address, Content extends VirtualFile>
  implements VirtualFileSource, vscode.Disposable
{
  private readonly loading = new Map<string, Promise<Content>>();
  private readonly loaded = new Map<string, Content>();
  private readonly changes = new vscode.EventEmitter<vscode.Uri>();
  readonly onDidChange = this.changes.event;
  private readonly subscription = vscode.workspace.onDidCloseTextDocument(({ isClosed, uri }) => {
    if (!isClosed) return;
    this.loading.delete(uri.toString());
    this.loaded.delete(uri.toString());
  });

  /** @param addressOf returns undefined for a folder */
  constructor(
    private readonly addressOf: (uri: vscode.Uri) => Address | undefined,
    private readonly load: (address: Address, signal?: AbortSignal) => Promise<Content>,
  ) {}

  /** What was last loaded. */
  get(uri: vscode.Uri): Content | undefined {
    return this.loaded.get(uri.toString());
  }

  async read(uri: vscode.Uri): Promise<Content | undefined> {
    return this.addressOf(uri) === undefined ? undefined : this.open(uri);
  }

  /** Loads a document unless it is cached. */
  async open(uri: vscode.Uri, signal?: AbortSignal): Promise<Content> {
    const key = uri.toString();
    const known = this.loading.get(key);
    if (known !== undefined) return known;
    const address = this.addressOf(uri);
    if (address === undefined) throw new Error(`No document has the address ${key}.`);
    const loading = this.load(address, signal);
    this.loading.set(key, loading);
    try {
      const content = await loading;
      if (this.loading.get(key) === loading) this.loaded.set(key, content);
      return content;
    } catch (error) {
      if (this.loading.get(key) === loading) this.loading.delete(key); // the next call retries
      throw error;
    }
  }

  /** Loads a document again and updates its editors. If that fails, its content stays. */
  async reload(uri: vscode.Uri, signal?: AbortSignal): Promise<Content> {
    const key = uri.toString();
    this.loading.delete(key);
    try {
      const content = await this.open(uri, signal);
      this.changes.fire(uri);
      return content;
    } catch (error) {
      const content = this.loaded.get(key);
      if (content !== undefined && !this.loading.has(key))
        this.loading.set(key, Promise.resolve(content));
      throw error;
    }
  }

  dispose(): void {
    vscode.Disposable.from(this.subscription, this.changes).dispose();
  }
}
