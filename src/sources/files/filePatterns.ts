/** Patterns such as `logs\*.log`, which Windows leaves to each program to expand. */
import { lstat, readdir } from 'node:fs/promises';
import { win32 } from 'node:path';

/** The file system, replaceable so that Windows paths can be tested anywhere. */
export interface PatternDisk {
  readdir(folder: string): Promise<readonly string[]>;
  lstat(file: string): Promise<unknown>;
}

/** Windows allows neither `*` nor `?` in a name. The `?` of `\\?\C:\` is part of the root. */
export function isFilePattern(operand: string): boolean {
  return /[*?]/.test(operand.slice(win32.parse(operand).root.length));
}

/**
 * The files and folders that match a Windows path with `*` and `?` in any of its parts, sorted by
 * name as the files of a folder are. Case is ignored, and what precedes a wildcard stays as typed.
 * A folder that cannot be listed is returned itself, so that reading it reports the error.
 */
export function expandFilePattern(
  pattern: string,
  disk: PatternDisk = { readdir, lstat },
): Promise<readonly string[]> {
  const { root } = win32.parse(pattern);
  return matchesBelow(root, pattern.slice(root.length), disk);
}

async function matchesBelow(start: string, rest: string, disk: PatternDisk): Promise<string[]> {
  const part = /[^\\/]*[*?][^\\/]*/.exec(rest);
  const known = start + rest.slice(0, part?.index);
  let names: readonly string[];
  try {
    if (part === null) return await disk.lstat(known).then(() => [known]);
    names = await disk.readdir(known || '.');
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    return code === 'ENOENT' || code === 'ENOTDIR' ? [] : [known || '.'];
  }
  const [expression, after] = [wildcardToRegExp(part[0]), rest.slice(part.index + part[0].length)];
  const paths = names.filter((name) => expression.test(name)).map((name) => known + name);
  paths.sort();
  if (after === '') return paths;
  const below: string[][] = [];
  for (const folder of paths) below.push(await matchesBelow(folder, after, disk));
  return below.flat();
}

/** As in a POSIX shell, a wildcard leaves out hidden names. As in Windows, `*.*` needs no dot. */
function wildcardToRegExp(part: string): RegExp {
  const source = (part === '*.*' ? '*' : part)
    .replace(/[$()+.[\]^{|}]/g, '\\$&')
    .replaceAll('?', '.')
    .replace(/\*+/g, '.*');
  return new RegExp(`^${part.startsWith('.') ? '' : '(?!\\.)'}${source}$`, 'isu');
}
