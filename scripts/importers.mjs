// Which files of the project import which.
import { readFileSync } from 'node:fs';
import path from 'node:path';

/** `import type` is not matched: no test runs what it names. */
const importPattern =
  /(?:^(?:import|export) (?!type )[^;']*|\b(?:import|require|require\.resolve)\((?:\s*\/\*.*?\*\/)?\s*)'(\.[^']*)'/gm;

/**
 * @param {string} root absolute
 * @param {readonly string[]} files relative to the root, with forward slashes
 * @returns {Map<string, string[]>} for each imported file, those that import it
 */
export function importersAmong(root, files) {
  const known = new Set(files);
  const importers = new Map();
  for (const file of files.filter((name) => /\.(ts|mjs)$/.test(name))) {
    const text = readFileSync(path.join(root, file), 'utf8');
    for (const [, request] of text.matchAll(importPattern)) {
      const target = path.posix.join(path.posix.dirname(file), request);
      const stem = target.replace(/\.js$/, '');
      const imported = [target, `${stem}.ts`, `${stem}.d.ts`].find((name) => known.has(name));
      if (imported) importers.set(imported, [...(importers.get(imported) ?? []), file]);
    }
  }
  return importers;
}
