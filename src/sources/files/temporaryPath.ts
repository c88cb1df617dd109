import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as l10n from '@vscode/l10n';
import { HumanError } from '../humanError';

// Module state, because exit and signals concern the whole process.
const existing = new Set<TemporaryPath>();
let onChange: ((hasAny: boolean) => void) | undefined;

/** A file or folder that is removed on exit or on a signal, at the latest. Prefer the nameless `ScratchFile`. */
export class TemporaryPath {
  readonly path: string;

  /**
   * @param create makes the file or folder and returns its path. No signal ends the command line meanwhile.
   * @throws whatever `create` throws
   */
  constructor(create: () => string) {
    if (existing.size === 0) process.on('exit', removeTemporaryPaths);
    existing.add(this);
    onChange?.(true);
    try {
      this.path = create();
    } catch (error) {
      this.keep();
      throw error;
    }
  }

  /** Does nothing after `keep`, or a second time. */
  remove(): void {
    if (existing.has(this)) rmSync(this.path, { recursive: true, force: true, maxRetries: 3 });
    this.keep();
  }

  /** Leaves whatever is at the path alone from now on. */
  keep(): void {
    if (!existing.delete(this) || existing.size > 0) return;
    process.off('exit', removeTemporaryPaths);
    onChange?.(false);
  }
}

/**
 * Makes a folder in TMPDIR that only this user can read.
 * @throws HumanError if TMPDIR is full or not writable
 */
export function makeTemporaryFolder(): TemporaryPath {
  try {
    return new TemporaryPath(() => mkdtempSync(join(tmpdir(), 'cloudhsm-logs-')));
  } catch (cause) {
    throw temporaryFetchError(cause);
  }
}

export function isTemporaryPath(path: string): boolean {
  return [...existing].some((temporary) => temporary.path === path);
}

export function temporaryFetchError(cause: unknown): HumanError {
  const message = l10n.t(
    'What is fetched cannot be put into the folder for temporary files, {0} ({1}). Make room there, or set {2} to another folder.',
    tmpdir(),
    String((Object(cause) as NodeJS.ErrnoException).code),
    process.platform === 'win32' ? 'TEMP' : 'TMPDIR',
  );
  return new HumanError(message, 'retry', { cause });
}

/** Tells the owner of the process's signals when it must catch them and call `removeTemporaryPaths`. */
export function watchTemporaryPaths(listener: (hasAny: boolean) => void): void {
  onChange = listener;
}

export function removeTemporaryPaths(): void {
  for (const temporary of existing) {
    try {
      temporary.remove();
    } catch {
      // The others must still go, and the process must still end.
    }
  }
}
