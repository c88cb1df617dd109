import * as fs from 'node:fs';
import * as path from 'node:path';
import * as vscode from 'vscode';
import { getOrAdd } from '../../log/collections/maps';
import { findEnclosingArchive } from '../../sources/files/archives/archives';
import { findOpenDocument } from '../platform/openTexts';

/** How often a file behind a link is checked for changes. */
const linkPollMs = 500;

/**
 * Watches the source files of decoded views. Document events are not enough: VS Code drops
 * documents without a tab, and has none for large or compressed files.
 */
export class SourceWatch implements vscode.Disposable {
  private readonly watches = new Map<string, vscode.Disposable>();

  constructor(private readonly changed: (source: vscode.Uri) => void) {}

  /** Replaces the set of watched files. */
  watch(sources: readonly vscode.Uri[]): void {
    const onDisk = sources.filter(({ scheme }) => scheme === 'file');
    const files = new Map(onDisk.map((source) => [source.toString(), source]));
    for (const [key, watch] of this.watches) {
      if (files.has(key)) continue;
      watch.dispose();
      this.watches.delete(key);
    }
    for (const [key, source] of files) {
      getOrAdd(this.watches, key, () =>
        watchFile(source, () => this.changed(source), { orDeleted: true }),
      );
    }
  }

  dispose(): void {
    this.watch([]);
  }
}

/** Whether a file no longer exists, not even as unsaved text. A member of an archive does not count. */
export function isDeleted(file: vscode.Uri): boolean {
  if (file.scheme !== 'file' || findOpenDocument(file)?.isDirty === true) return false;
  return !fs.existsSync(file.fsPath) && findEnclosingArchive(file.fsPath) === undefined;
}

/** Calls back when a file is written to or replaced. */
export function watchFile(
  file: vscode.Uri,
  changed: () => void,
  { orDeleted = false } = {},
): vscode.Disposable {
  if (file.scheme === 'file' && isBehindLink(file.fsPath))
    return pollFile(file.fsPath, changed, orDeleted);
  // Watch the whole folder: the file name may contain glob characters.
  const pattern = new vscode.RelativePattern(vscode.Uri.joinPath(file, '..'), '*');
  const watcher = vscode.workspace.createFileSystemWatcher(pattern, false, false, !orDeleted);
  const onFileEvent = (uri: vscode.Uri): void => {
    if (uri.toString() === file.toString()) changed();
  };
  return vscode.Disposable.from(
    watcher,
    watcher.onDidChange(onFileEvent),
    watcher.onDidCreate(onFileEvent),
    watcher.onDidDelete(onFileEvent),
  );
}

/** Whether the file, or any folder above it, is a symbolic link. VS Code's watchers do not follow those. */
function isBehindLink(file: string): boolean {
  const parent = path.dirname(file);
  if (parent === file) return false;
  try {
    return fs.lstatSync(file).isSymbolicLink() || isBehindLink(parent);
  } catch {
    return isBehindLink(parent); // it may be created later
  }
}

/** Unlike a watcher on the link's target, this also notices when the link is pointed elsewhere. */
function pollFile(file: string, changed: () => void, orDeleted: boolean): vscode.Disposable {
  const onChange = (now: fs.Stats, before: fs.Stats): void => {
    // A missing file has only zeros.
    if (now.nlink > 0 || (orDeleted && before.nlink > 0)) changed();
  };
  fs.watchFile(file, { interval: linkPollMs, persistent: false }, onChange);
  return new vscode.Disposable(() => fs.unwatchFile(file, onChange));
}
