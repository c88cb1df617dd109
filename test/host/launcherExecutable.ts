import { mkdir, rename, writeFile } from 'node:fs/promises';
import * as path from 'node:path';
import { vscodeTestRoot } from './projectPaths';

/**
 * Writes an executable that runs launcher.js with the current Node.
 * @returns its path, for `vscodeExecutablePath`
 */
export async function launcherExecutable(): Promise<string> {
  const launcher = path.join(__dirname, 'launcher.js');
  const windows = process.platform === 'win32';
  const file = path.join(vscodeTestRoot, windows ? 'launcher.cmd' : 'launcher');
  const lines = windows
    ? ['@echo off', `"${process.execPath}" "${launcher}" %*`]
    : ['#!/bin/sh', `exec "${process.execPath}" "${launcher}" "$@"`];
  await mkdir(vscodeTestRoot, { recursive: true });
  // Write, then rename: another run cannot execute the file while it is open for writing.
  const written = `${file}-${process.pid}`;
  await writeFile(written, `${lines.join('\n')}\n`, { mode: 0o755 });
  await rename(written, file);
  return file;
}
