import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import * as path from 'node:path';
import { projectRoot } from '../../host/projectPaths';
import { sourceStack } from '../../host/sourceStack';
import { temporaryFolder } from '../../host/temporaryFolder';

/** The file, line and column at which a text first stands. */
function placeOf(text: string, name: string): string {
  const file = path.join(projectRoot, name);
  const lines = readFileSync(file, 'utf8').split('\n');
  const line = lines.findIndex((one) => one.includes(text));
  return `${file}:${line + 1}:${lines[line]!.indexOf(text) + 1}`;
}

describe('the stack trace of a test in VS Code', () => {
  it('points at the source of compiled code', () => {
    const stack = (place: string): string => `Error\n    at read (${place})\n    at async ${place}`;
    assert.equal(
      sourceStack(stack(placeOf('stack.replace', 'out/test/host/sourceStack.js'))),
      stack(placeOf('stack.replace', 'test/host/sourceStack.ts')),
    );
  });

  it('points at the source of bundled code, even if its path has parentheses', async () => {
    const folder = await temporaryFolder('cloudhsm-bundle');
    try {
      const bundle = path.join(folder.path, 'a (1).js');
      const map = { version: 3, sources: ['webpack://name/./src/a.ts'], mappings: 'AAIE' };
      writeFileSync(`${bundle}.map`, JSON.stringify(map));
      const source = path.join(projectRoot, 'src/a.ts');
      assert.equal(sourceStack(`  at t (${bundle}:1:9)`), `  at t (${source}:5:3)`);
      assert.equal(sourceStack(`  at async ${bundle}:1:9`), `  at async ${source}:5:3`);
    } finally {
      await folder.remove();
    }
  });

  it('keeps a frame that has no map', () => {
    const stack = 'Error\n    at run (/opt/code/host.js:3:14)';
    assert.equal(sourceStack(stack), stack);
  });
});
