import * as vscode from 'vscode';
import { localScheme } from '../addresses/schemes';

/**
 * Whether a file or folder was chosen with **Show Local** in a browser. The browser allows access
 * to nothing beside it, and its save dialog has already created the file.
 */
export function isChosenInBrowser(uri: vscode.Uri): boolean {
  return uri.scheme === localScheme && vscode.env.uiKind === vscode.UIKind.Web;
}

/**
 * Writes a file atomically, through a temporary name. Overwrites, since the save dialog has already
 * confirmed that. A browser allows no temporary name, but itself replaces the content in one step.
 */
export async function writeFileAtomically(uri: vscode.Uri, bytes: Uint8Array): Promise<void> {
  if (isChosenInBrowser(uri)) return vscode.workspace.fs.writeFile(uri, bytes);
  return writeAtomically(uri, async (unfinished) =>
    vscode.workspace.fs.writeFile(unfinished, bytes),
  );
}

/**
 * Writes a new folder atomically. A browser cannot rename a folder, so there it is written in place.
 * @param files by name, in the order of writing. The last should show that the folder is complete.
 */
export async function writeFolderAtomically(
  uri: vscode.Uri,
  files: ReadonlyMap<string, Uint8Array>,
  signal: AbortSignal,
): Promise<void> {
  const write = async (folder: vscode.Uri): Promise<void> => {
    await vscode.workspace.fs.createDirectory(folder);
    for (const [name, bytes] of files) {
      signal.throwIfAborted();
      await vscode.workspace.fs.writeFile(vscode.Uri.joinPath(folder, name), bytes);
    }
  };
  await (isChosenInBrowser(uri) ? writeOrDelete(uri, write) : writeAtomically(uri, write));
}

async function writeAtomically(
  uri: vscode.Uri,
  write: (unfinished: vscode.Uri) => Promise<void>,
): Promise<void> {
  await writeOrDelete(uri.with({ path: `${uri.path}.unfinished` }), async (unfinished) => {
    await write(unfinished);
    await vscode.workspace.fs.rename(unfinished, uri, { overwrite: true });
  });
}

async function writeOrDelete(
  uri: vscode.Uri,
  write: (uri: vscode.Uri) => Promise<void>,
): Promise<void> {
  try {
    await write(uri);
  } catch (error) {
    try {
      await vscode.workspace.fs.delete(uri, { recursive: true });
    } catch {
      // It may not exist. Report the original error.
    }
    throw error;
  }
}

/** Undefined if the file is missing or cannot be reached. */
export function tryStat(uri: vscode.Uri): Thenable<vscode.FileStat | undefined> {
  return vscode.workspace.fs.stat(uri).then(undefined, () => undefined);
}

export async function uriExists(uri: vscode.Uri): Promise<boolean> {
  return (await tryStat(uri)) !== undefined;
}

/** Whether a URI is on a writable file system. False for fetched and untitled documents. */
export function isStoredFile(uri: vscode.Uri | undefined): uri is vscode.Uri {
  return uri !== undefined && vscode.workspace.fs.isWritableFileSystem(uri.scheme) === true;
}

/** The first of `name.ext`, `name-2.ext` and so on that does not exist. */
export async function findUnusedFile(uri: vscode.Uri): Promise<vscode.Uri> {
  let file = uri;
  for (let number = 2; await uriExists(file); number++)
    file = uri.with({ path: uri.path.replace(/(?:\.\w+)?$/, `-${number}$&`) });
  return file;
}
