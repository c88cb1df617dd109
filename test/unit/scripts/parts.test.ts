import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { importScript, type Part } from './importScript';

async function chooseParts(...names: string[]): Promise<readonly Part[]> {
  const { chosenParts } = await importScript<{ chosenParts: (names: string[]) => Part[] }>(
    'parts.mjs',
  );
  return chosenParts(names);
}

const namesOf = (parts: readonly Part[]): readonly string[] => parts.map(({ name }) => name);

describe('the parts of npm test', () => {
  it('run the window journeys by default, and the other window tests in release, in the same VS Code', async () => {
    const [part, ...others] = (await chooseParts()).filter(({ run }) =>
      run.join().includes('runWindowTests'),
    );
    assert.deepEqual([part?.env, others], [{ CLOUDHSM_TEST_MARKED: '@journey' }, []]);
    const rest = (await chooseParts('release')).filter(
      ({ run }) => run.join() === part?.run.join(),
    );
    assert.deepEqual(
      rest.map(({ env }) => env).filter((env) => !env?.CLOUDHSM_TEST_MAC),
      [{ CLOUDHSM_TEST_UNMARKED: '@journey' }],
    );
  });

  it('run the extension tests only in release', async () => {
    assert.ok(!namesOf(await chooseParts()).includes('extension'));
    const part = (await chooseParts('release')).find(({ name }) => name === 'extension');
    assert.deepEqual([part?.run[0], part?.env], ['out/test/host/runExtensionTests.js', undefined]);
  });

  it('install no browser and no served VS Code for extension tests in a desktop VS Code', () => {
    const script = `import { chosenParts } from './scripts/parts.mjs';
      console.log(chosenParts(['extension']).map(({ name }) => name).join());`;
    const partsWith = (DESKTOP_VSCODE: string): string =>
      execFileSync(process.execPath, ['--input-type=module', '--eval', script], {
        env: { ...process.env, DESKTOP_VSCODE },
        encoding: 'utf8',
      }).trim();
    assert.equal(partsWith(''), 'assembly,build,types,vscode,extension');
    assert.equal(partsWith(process.execPath), 'assembly,build,types,extension');
  });

  it('run fewer generated cases by default, and all of them in release or a named part', async () => {
    const partsWithFewerCases = async (...names: string[]) =>
      namesOf((await chooseParts(...names)).filter(({ env }) => env?.CLOUDHSM_TEST_FEWER_CASES));
    assert.deepEqual(await partsWithFewerCases(), ['quick-1', 'quick-2']);
    assert.deepEqual(await partsWithFewerCases('release', 'unit'), []);
    const releaseArgs = (await chooseParts('release')).flatMap(({ run }) => run);
    assert.ok(releaseArgs.includes('out/test/unit/**/*.test.js'));
  });

  it('list what only release runs', async () => {
    const { omissions } = await importScript<{
      omissions: (parts: readonly Part[]) => string | undefined;
    }>('testReport.mjs');
    assert.match(omissions(await chooseParts()) ?? '', /^Not run: [^]*npm test -- release$/);
    assert.equal(omissions(await chooseParts('release')), undefined);
  });

  it('include the grammar in a quick run, and no build', async () => {
    const names = namesOf(await chooseParts('quick'));
    assert.ok(names.includes('grammar'));
    assert.ok(!names.includes('build'));
  });

  it('run both halves of the window tests under their common name', async () => {
    const names = namesOf(await chooseParts('window'));
    assert.deepEqual(names.slice(-2), ['window-journeys', 'window-others']);
  });

  it('refuse an unknown name', async () => {
    await assert.rejects(chooseParts('windo'), /There is no part "windo"/);
  });
});
