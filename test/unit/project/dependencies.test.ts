import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';

/** The package in `from 'a/b'`, `import 'a'`, `require('a')` or an `import()` with a comment. */
const imported =
  /(?:^(?:import(?! type )|export|\}).* from |^import |\b(?:import|require)\(\s*(?:\/\*.*\*\/\s*)?)'(?!node:)((?:@[\w.-]+\/)?\w[\w.-]*)/gm;

describe('the dependencies', () => {
  it('are exactly the packages that the product imports for more than types', () => {
    const packages = readdirSync('src', { recursive: true, encoding: 'utf8' })
      .filter((file) => file.endsWith('.ts'))
      .flatMap((file) => [...readFileSync(`src/${file}`, 'utf8').matchAll(imported)])
      .map(([, name]) => name)
      .filter((name) => name !== 'vscode');
    const manifest = JSON.parse(readFileSync('package.json', 'utf8')) as { dependencies: object };
    assert.deepEqual(new Set(Object.keys(manifest.dependencies)), new Set(packages));
  });

  it('are locked without the address of a registry', () => {
    assert.doesNotMatch(readFileSync('package-lock.json', 'utf8'), /"resolved":/);
  });
});
