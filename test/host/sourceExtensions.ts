import { mkdir, readFile, writeFile } from 'node:fs/promises';
import * as path from 'node:path';

interface Manifest {
  readonly publisher: string;
  readonly name: string;
  readonly version: string;
}

interface Entry extends Record<string, unknown> {
  readonly identifier: { readonly id: string };
}

/**
 * Registers source folders in VS Code's list of installed extensions, so that they run in place.
 * @param extensionsDir created if missing; entries of other extensions are kept
 * @param folders absolute paths of folders with a package.json
 */
export async function addSourceExtensions(
  extensionsDir: string,
  folders: readonly string[],
): Promise<void> {
  if (folders.length === 0) return;
  await mkdir(extensionsDir, { recursive: true });
  const list = path.join(extensionsDir, 'extensions.json');
  const known = await readFile(list, 'utf8').then(
    (text) => JSON.parse(text) as Entry[],
    (error: unknown) => {
      if ((error as NodeJS.ErrnoException).code === 'ENOENT') return [];
      throw error;
    },
  );
  const added = await Promise.all(folders.map(entry));
  const byId = new Map([...known, ...added].map((one) => [one.identifier.id, one]));
  await writeFile(list, JSON.stringify([...byId.values()]));
}

async function entry(folder: string): Promise<Entry> {
  const text = await readFile(path.join(folder, 'package.json'), 'utf8');
  const { publisher, name, version } = JSON.parse(text) as Manifest;
  return {
    identifier: { id: `${publisher}.${name}` },
    version,
    location: { $mid: 1, path: folder, scheme: 'file' },
    metadata: { installedTimestamp: 0, pinned: true, source: 'vsix' },
  };
}
