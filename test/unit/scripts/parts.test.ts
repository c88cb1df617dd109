import assert from 'node:assert/strict';
import { script, type Part } from './script';

async function chosen(...names: string[]): Promise<readonly Part[]> {
  const { chosenParts } = await script<{ chosenParts: (names: string[]) => Part[] }>('parts.mjs');
  return chosenParts(names);
}

const namesOf = (parts: readonly Part[]): readonly string[] => parts.map(({ name }) => name);

describe('the parts of npm test', () => {
  for (const [runner, usual, released] of [
    [
      'runWindowTests',
      { CLOUDHSM_TEST_MARKED: '@journey' },
      { CLOUDHSM_TEST_UNMARKED: '@journey' },
    ],
    ['runExtensionTests', { CLOUDHSM_TEST_UNMARKED: '@data' }, { CLOUDHSM_TEST_MARKED: '@data' }],
  ] as const) {
    it(`leave to release exactly what they omit in ${runner}, in the same VS Code`, async () => {
      const [part, ...others] = (await chosen()).filter(({ run }) => run.join().includes(runner));
      assert.deepEqual([part?.env, others], [usual, []]);
      const rest = (await chosen('release')).filter(({ run }) => run.join() === part?.run.join());
      assert.deepEqual(
        rest.map(({ env }) => env).filter((env) => !env?.CLOUDHSM_TEST_MAC),
        [released],
      );
    });
  }

  it('try fewer generated cases, all of which release and a named part try', async () => {
    const shortened = async (...names: string[]) =>
      namesOf((await chosen(...names)).filter(({ env }) => env?.CLOUDHSM_TEST_FEWER_CASES));
    assert.deepEqual(await shortened(), ['unit-main', 'unit-log']);
    assert.deepEqual(await shortened('release', 'unit'), []);
    const released = (await chosen('release')).flatMap(({ run }) => run);
    for (const test of ['log/print/eventWriter', 'log/containers/records/recordTemplates'])
      assert.ok(released.includes(`out/test/unit/${test}.test.js`), test);
  });

  it('include the grammar in a quick run, and no build', async () => {
    const names = namesOf(await chosen('quick'));
    assert.ok(names.includes('grammar'));
    assert.ok(!names.includes('build'));
  });

  it('run both halves of the window tests under their common name', async () => {
    const names = namesOf(await chosen('window'));
    assert.deepEqual(names.slice(-2), ['window-journeys', 'window-others']);
  });

  it('refuse an unknown name', async () => {
    await assert.rejects(chosen('windo'), /There is no part "windo"/);
  });
});
