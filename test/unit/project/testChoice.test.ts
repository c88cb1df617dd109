import assert from 'node:assert/strict';
import * as path from 'node:path';
import { chosenNames, isChosenFile } from '../../host/testChoice';

describe('the choice of tests in VS Code', () => {
  const names = ['a view opens (1) @mark', 'a view closes', 'a tree @mark\nopens'];
  const selectNames = (environment: Record<string, string>): readonly string[] =>
    names.filter((name) => chosenNames(environment).test(name));

  it('selects every test by default', () => {
    assert.deepEqual(selectNames({}), names);
  });

  it('selects each test in exactly one of the marked and unmarked runs', () => {
    assert.deepEqual(selectNames({ CLOUDHSM_TEST_MARKED: '@mark' }), [names[0], names[2]]);
    assert.deepEqual(selectNames({ CLOUDHSM_TEST_UNMARKED: '@mark' }), [names[1]]);
  });

  it('narrows the marked and the unmarked tests by literal text', () => {
    assert.deepEqual(selectNames({ CLOUDHSM_TEST_GREP: 'opens (1)' }), [names[0]]);
    assert.deepEqual(
      selectNames({ CLOUDHSM_TEST_GREP: 'opens', CLOUDHSM_TEST_UNMARKED: '@mark' }),
      [],
    );
  });

  it('includes or excludes files by the start of their paths', () => {
    const files = ['editor/outline.test.js', 'editor/labels.test.js', 'proxy.test.js'];
    const selectFiles = (environment: Record<string, string>): readonly string[] =>
      files.filter((file) => isChosenFile(path.normalize(file), environment));
    assert.deepEqual(selectFiles({}), files);
    assert.deepEqual(
      selectFiles({ CLOUDHSM_TEST_ONLY: 'editor/labels.test.js,proxy' }),
      files.slice(1),
    );
    assert.deepEqual(selectFiles({ CLOUDHSM_TEST_WITHOUT: 'editor' }), ['proxy.test.js']);
  });
});
