import * as vscode from 'vscode';
import { HumanError } from '../../sources/humanError';
import { isCancellation } from '../platform/cancellation';
import { offerRemedy, showError } from '../ui/remedies';
import type { DocumentOwners } from './documentOwners';

/** Supplies the content of a scheme's files. */
export interface VirtualFileSource {
  /** @returns undefined if the URI is a folder */
  read(uri: vscode.Uri): Promise<VirtualFile | undefined>;
  /** Fires with a file that editors should read again. */
  readonly onDidChange?: vscode.Event<vscode.Uri>;
  /** For files that change by themselves. VS Code hears of that only while they have an owner. */
  readonly owners?: Pick<DocumentOwners, 'has' | 'isShown' | 'onDidOpen'>;
}

export interface VirtualFile {
  readonly text: string;
  /** Unix ms; must increase with every change. */
  readonly changedMs: number;
}

/** VS Code hides documents over 50 MB from extensions, which would break hovers and Go to Raw Event. */
export const maxCharacters = 45_000_000;

function refuse(uri: vscode.Uri): never {
  throw vscode.FileSystemError.NoPermissions(uri);
}

/**
 * A read-only file system over generated texts. Unlike with a text content provider, tabs survive a
 * reload and can be saved, compared and searched, and growth reaches the editor as a small edit
 * that keeps the cursor and scroll position.
 */
export class ReadonlyFiles implements vscode.FileSystemProvider, vscode.Disposable {
  private readonly changes = new vscode.EventEmitter<vscode.FileChangeEvent[]>();
  readonly onDidChangeFile = this.changes.event;
  private subscription: vscode.Disposable | undefined;
  /** VS Code reads a file several times at once, and all those reads fail with the same error. */
  private shownError: HumanError | undefined;
  private readonly sizes = new WeakMap<
    VirtualFile,
    { readonly changed: number; readonly size: number }
  >();

  /**
   * @param load must return the same instance each time. VS Code needs a provider at startup, but
   * reads a file only when a tab shows it.
   */
  constructor(
    private readonly scheme: string,
    private readonly load: () => Promise<VirtualFileSource>,
    private readonly logError: (error: unknown) => void,
  ) {}

  async stat(uri: vscode.Uri): Promise<vscode.FileStat> {
    const content = await this.content(uri);
    if (content === undefined)
      return { type: vscode.FileType.Directory, ctime: 0, mtime: 0, size: 0 };
    return {
      type: vscode.FileType.File,
      ctime: 0,
      mtime: content.changedMs,
      size: this.size(content),
      permissions: vscode.FilePermission.Readonly,
    };
  }

  async readFile(uri: vscode.Uri): Promise<Uint8Array> {
    const content = await this.content(uri);
    if (content === undefined) throw vscode.FileSystemError.FileIsADirectory(uri);
    return new TextEncoder().encode(content.text);
  }

  /** The tree is in the sidebar; folders exist for the breadcrumbs only. */
  readDirectory(): [string, vscode.FileType][] {
    return [];
  }

  watch(): vscode.Disposable {
    return new vscode.Disposable(() => undefined);
  }

  readonly createDirectory = refuse;
  readonly writeFile = refuse;
  readonly delete = refuse;
  readonly rename = refuse;

  dispose(): void {
    this.subscription?.dispose();
    this.changes.dispose();
  }

  /** The size in bytes. Cached because texts are long and `stat` is frequent. */
  private size(content: VirtualFile): number {
    const { changedMs } = content;
    const known = this.sizes.get(content);
    if (known?.changed === changedMs) return known.size;
    const size = Buffer.byteLength(content.text);
    this.sizes.set(content, { changed: changedMs, size });
    return size;
  }

  private follow({ onDidChange, owners }: VirtualFileSource): vscode.Disposable {
    const changed = (uri: vscode.Uri): void => {
      // VS Code would read the document of a closed tab again too.
      if (uri.scheme === this.scheme && owners?.has(uri) !== false)
        this.changes.fire([{ type: vscode.FileChangeType.Changed, uri }]);
    };
    return vscode.Disposable.from(
      ...[onDidChange, owners?.onDidOpen].flatMap((event) => event?.(changed) ?? []),
      // Revealing a tab and a change event can start two concurrent reads. If the older text
      // arrives first, VS Code drops the newer one. So announce a change again after every update;
      // if the text is current, that costs only a `stat`.
      vscode.workspace.onDidChangeTextDocument(({ contentChanges, document }) => {
        if (contentChanges.length > 0) changed(document.uri);
      }),
    );
  }

  private async content(uri: vscode.Uri): Promise<VirtualFile | undefined> {
    const contents = await this.load();
    this.subscription ??= this.follow(contents);
    try {
      return await contents.read(uri);
    } catch (error) {
      if (isCancellation(error)) throw vscode.FileSystemError.Unavailable(uri);
      this.logError(error);
      if (!(error instanceof HumanError)) throw error;
      // VS Code drops this message. The tab says only "unexpected error", with a button to try again.
      if (contents.owners?.isShown(uri) !== true) offerRemedy(error);
      else if (error !== this.shownError) void showError((this.shownError = error));
      throw vscode.FileSystemError.Unavailable(error.message);
    }
  }
}
