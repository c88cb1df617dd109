import assert from 'node:assert/strict';
import { script, type Part } from './script';

async function chosen(...names: string[]): Promise<readonly Part[]> {
  const { chosenParts } = await script<{ chosenParts: (names: string[]) => Part[] }>('parts.mjs');
  return chosenParts(names);
}

const namesOf = (parts: readonly Part[]): readonly string[] => parts.map(({ name }) => name);

describe('the parts of npm test', () => {
  it('run the window journeys by default, and the other window tests in release, in the same VS Code', async () => {
    const [part, ...others] = (await chosen()).filter(({ run }) =>
      run.join().includes('runWindowTests'),
    );
    assert.deepEqual([part?.env, others], [{ CLOUDHSM_TEST_MARKED: '@journey' }, []]);
    const rest = (await chosen('release')).filter(({ run }) => run.join() === part?.run.join());
    assert.deepEqual(
      rest.map(({ env }) => env).filter((env) => !env?.CLOUDHSM_TEST_MAC),
      [{ CLOUDHSM_TEST_UNMARKED: '@journey' }],
    );
  });

  it('run the extension tests only in release', async () => {
    assert.ok(!namesOf(await chosen()).includes('extension'));
    const part = (await chosen('release')).find(({ name }) => name === 'extension');
    assert.deepEqual([part?.run[0], part?.env], ['out/test/host/runExtensionTests.js', undefined]);
  });

  it('run fewer generated cases by default, and all of them in release or a named part', async () => {
    const shortened = async (...names: string[]) =>
      namesOf((await chosen(...names)).filter(({ env }) => env?.CLOUDHSM_TEST_FEWER_CASES));
    assert.deepEqual(await shortened(), ['quick-1', 'quick-2']);
    assert.deepEqual(await shortened('release', 'unit'), []);
    const released = (await chosen('release')).flatMap(({ run }) => run);
    assert.ok(released.includes('out/test/unit/**/*.test.js'));
  });

  it('list what only release runs', async () => {
    const { omissions } = await script<{
      omissions: (parts: readonly Part[]) => string | undefined;
    }>('testReport.mjs');
    assert.match(omissions(await chosen()) ?? '', /^Not run: [^]*npm test -- release$/);
    assert.equal(omissions(await chosen('release')), undefined);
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
