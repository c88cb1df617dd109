import assert from 'node:assert/strict';
import { importScript, type Part } from './importScript';

async function partsFor(...tests: string[]): Promise<Map<string, Part>> {
  const { fileParts } = await importScript<{ fileParts: (tests: string[]) => Part[] }>(
    'fileParts.mjs',
  );
  return new Map(fileParts(tests).map((part) => [part.name, part]));
}

describe('the parts of npm test for given test files', () => {
  it('run only the given unit and grammar tests, after compiling but without a build', async () => {
    const parts = await partsFor('test/unit/a.test.ts', 'test/grammar/b.test.ts');
    assert.deepEqual([...parts.keys()], ['assembly', 'compile', 'files']);
    assert.deepEqual(
      parts.get('files')?.run.filter((arg) => arg.includes('.test.')),
      ['out/test/unit/a.test.js', 'out/test/grammar/b.test.js'],
    );
  });

  it('run all tests of a file in VS Code, whatever their tags', async () => {
    const parts = await partsFor('test/extension/a/b.test.ts', 'test/window/c.test.ts');
    assert.deepEqual(parts.get('extension')?.env, { CLOUDHSM_TEST_ONLY: 'a/b.test.js' });
    assert.deepEqual(parts.get('window')?.env, { CLOUDHSM_TEST_ONLY: 'c.test.js' });
    assert.equal(parts.has('files'), false);
  });

  it("build with webpack's cache, which no other run does", async () => {
    const parts = await partsFor('test/extension/a.test.ts');
    assert.ok(parts.get('build')?.run.includes('--cached'));
    const { parts: usual } = await importScript<{ parts: Part[] }>('parts.mjs');
    assert.ok(!usual.some(({ run }) => run.includes('--cached')));
  });

  it('include every part that they depend on', async () => {
    for (const folder of ['unit', 'extension', 'window', 'install']) {
      const parts = await partsFor(`test/${folder}/a.test.ts`);
      const awaited = [...parts.values()].flatMap(({ after = [], needs = [] }) => [
        ...after,
        ...needs,
      ]);
      assert.deepEqual(
        awaited.filter((name) => !parts.has(name)),
        [],
      );
    }
  });
});
