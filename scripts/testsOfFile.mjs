// Finds the tests that `npm test -- FILE` runs.
import { existsSync, readdirSync } from 'node:fs';
import path from 'node:path';
import { importersAmong } from './importers.mjs';

/** Where the tests of the sources in a folder are, under the same relative path. */
const mirrors = [
  ['src/', 'test/unit/'],
  ['src/vscode/', 'test/extension/'],
  ['scripts/', 'test/unit/scripts/'],
];
const grammarFolders = ['syntaxes/', 'test/grammar/'];

const isTest = (file) => file.endsWith('.test.ts');
const withSlashes = (file) => file.replaceAll(path.sep, '/');

/**
 * @param {string} root absolute
 * @param {string} given a source, a test or a folder of either, absolute
 * @returns {{ tests: string[]; note?: string }} paths relative to the root, and what to tell the
 *   reader if they are not the file's own tests
 * @throws Error if there is no such file, or no test for it
 */
export function testsOfFile(root, given) {
  if (!existsSync(given)) throw new Error(`There is no file ${given}.`);
  const name = withSlashes(path.relative(root, given));
  const files = projectFiles(root);
  const tests = files.filter(isTest);
  const own = ownTests(name, tests);
  if (own.length > 0) return { tests: own };

  const nearest = nearestTests(name, tests, importersAmong(root, files));
  if (nearest.length === 0) {
    throw new Error(
      `No test has the name of ${name} or imports it. What only VS Code loads is tested by "npm test -- extension window", and everything else by "npm test".`,
    );
  }
  const note = `No test has the name of ${name}. These are the nearest that import it, and may not cover it:`;
  return { tests: nearest, note: [note, ...nearest].join('\n  ') };
}

function projectFiles(root) {
  return ['generators', 'scripts', 'src', 'test']
    .flatMap((folder) =>
      readdirSync(path.join(root, folder), { recursive: true }).map(
        (file) => `${folder}/${withSlashes(file)}`,
      ),
    )
    .filter((file) => path.extname(file))
    .sort();
}

/** For `a/b.ts` these are `a/b.test.ts` and `a/b.topic.test.ts`; for a folder, all that it mirrors. */
function ownTests(name, tests) {
  const under = (start) => tests.filter((test) => test.startsWith(start));
  if (isTest(name)) return tests.filter((test) => test === name);
  if (grammarFolders.some((folder) => `${name}/`.startsWith(folder))) return under('test/grammar/');
  const start = path.extname(name) ? name.replace(/\.\w+$/, '.') : `${name}/`;
  if (start === `${name}/` && start.startsWith('test/')) return under(start);
  const mirrored = mirrors
    .filter(([sources]) => start.startsWith(sources))
    .flatMap(([sources, folder]) => under(folder + start.slice(sources.length)));
  return [...new Set(mirrored)];
}

/**
 * Follows imports backwards, a step at a time, until one leads to tests or to sources that have
 * some. All tests that load a file would often be most of the suite.
 */
function nearestTests(name, tests, importers) {
  // Tests import the editor's tables of commands and providers for a name, and run nothing behind it.
  const isWiring = (file) => file !== name && file.startsWith('src/vscode/');
  const importersOf = (file) =>
    (importers.get(file) ?? []).filter((other) => !(isWiring(file) && other.startsWith('test/')));
  const seen = new Set([name]);
  let step = [name];
  while (step.length > 0) {
    step = step.flatMap(importersOf).filter((file) => !seen.has(file));
    for (const file of step) seen.add(file);
    const found = new Set(step.flatMap((file) => ownTests(file, tests)));
    // Those in VS Code take far longer.
    const unit = [...found].filter((test) => test.startsWith('test/unit/'));
    if (found.size > 0) return (unit.length > 0 ? unit : [...found]).sort();
  }
  return [];
}
