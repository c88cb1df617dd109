import assert from 'node:assert/strict';
import { existsSync, readdirSync } from 'node:fs';
import * as path from 'node:path';
import { projectRoot } from '../../host/projectPaths';

function hasSource(test: string): boolean {
  const name = test.replace(/(\.\w+)?\.test\.ts$/, '');
  const sources = name.startsWith('scripts/')
    ? [`${name}.mjs`]
    : [`src/${name}.ts`, `src/${name}.json`];
  return sources.some((source) => existsSync(path.join(projectRoot, source)));
}

describe('a file of unit tests', () => {
  it('has the path of its source, unless it tests a scenario or the project', () => {
    const misplaced = readdirSync(path.join(projectRoot, 'test/unit'), {
      recursive: true,
      encoding: 'utf8',
    })
      .map((file) => file.replaceAll(path.sep, '/'))
      .filter((file) => file.endsWith('.test.ts') && !/^project\/|(^|\/)scenarios\//.test(file))
      .filter((file) => !hasSource(file));
    assert.deepEqual(
      misplaced,
      [],
      `Name these a/b.test.ts or a/b.topic.test.ts after src/a/b.ts, or move them to a folder "scenarios": ${misplaced.join(', ')}`,
    );
  });
});
