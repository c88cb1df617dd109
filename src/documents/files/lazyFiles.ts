import * as vscode from 'vscode';
import type { ReadonlyFiles } from './readonlyFiles';

/**
 * A proxy that loads a scheme's provider on first use. VS Code needs a provider at startup, but
 * reads a file only when a tab shows it.
 */
export class LazyFiles implements vscode.FileSystemProvider, vscode.Disposable {
  private readonly changes = new vscode.EventEmitter<vscode.FileChangeEvent[]>();
  readonly onDidChangeFile = this.changes.event;
  private subscription: vscode.Disposable | undefined;

  /** @param load must return the same instance each time */
  constructor(
    private readonly scheme: string,
    private readonly load: () => Promise<ReadonlyFiles>,
  ) {}

  async stat(uri: vscode.Uri): Promise<vscode.FileStat> {
    return (await this.files()).stat(uri);
  }

  async readFile(uri: vscode.Uri): Promise<Uint8Array> {
    return (await this.files()).readFile(uri);
  }

  async readDirectory(): Promise<[string, vscode.FileType][]> {
    return (await this.files()).readDirectory();
  }

  watch(): vscode.Disposable {
    return new vscode.Disposable(() => undefined);
  }

  async createDirectory(uri: vscode.Uri): Promise<void> {
    (await this.files()).createDirectory(uri);
  }

  async writeFile(uri: vscode.Uri): Promise<void> {
    (await this.files()).writeFile(uri);
  }

  async delete(uri: vscode.Uri): Promise<void> {
    (await this.files()).delete(uri);
  }

  async rename(uri: vscode.Uri): Promise<void> {
    (await this.files()).rename(uri);
  }

  dispose(): void {
    this.subscription?.dispose();
    this.changes.dispose();
  }

  private async files(): Promise<ReadonlyFiles> {
    const files = await this.load();
    this.subscription ??= vscode.Disposable.from(
      files.onDidChangeFile((events) =>
        this.changes.fire(events.filter(({ uri }) => uri.scheme === this.scheme)),
      ),
      // Revealing a tab and a change event can start two concurrent reads. If the older text
      // arrives first, VS Code drops the newer one. So announce a change again after every update;
      // if the text is current, that costs only a `stat`.
      vscode.workspace.onDidChangeTextDocument(({ contentChanges, document: { uri } }) => {
        if (uri.scheme !== this.scheme || contentChanges.length === 0) return;
        this.changes.fire([{ type: vscode.FileChangeType.Changed, uri }]);
      }),
    );
    return files;
  }
}
