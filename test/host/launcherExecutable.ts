import { mkdir, rename, writeFile } from 'node:fs/promises';
import * as path from 'node:path';
import { vscodeTestRoot } from './projectPaths';

/**
 * Writes an executable that runs launcher.js with the current Node.
 * @returns its path, for `vscodeExecutablePath`
 */
export async function launcherExecutable(): Promise<string> {
  const launcher = path.join(__dirname, 'launcher.js');
  const file = path.join(vscodeTestRoot, 'launcher');
  const lines = ['#!/bin/sh', `exec "${process.execPath}" "${launcher}" "$@"`];
  await mkdir(vscodeTestRoot, { recursive: true });
  // Write, then rename: another run cannot execute the file while it is open for writing.
  const temporary = `${file}-${process.pid}`;
  await writeFile(temporary, `${lines.join('\n')}\n`, { mode: 0o755 });
  await rename(temporary, file);
  return file;
}
