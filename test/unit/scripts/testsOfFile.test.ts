import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import * as path from 'node:path';
import { temporaryFolder, type TemporaryFolder } from '../../host/temporaryFolder';
import { importScript } from './importScript';

interface FoundTests {
  readonly tests: readonly string[];
  readonly note?: string;
}

const project = {
  'generators/grammar.ts': '',
  'scripts/pack.mjs': '',
  'src/log/read.ts': "import {\n  cut,\n} from './cut';\nimport type { Shape } from './shape';",
  'src/log/readAll.ts': "await import(/* webpackChunkName: 'late' */ './late.js');",
  'src/log/cut.ts': "import { deep } from './deep';",
  'src/log/deep.ts': "import { cut } from './cut';",
  'src/log/late.ts': '',
  'src/log/shape.ts': '',
  'src/log/shared.ts': '',
  'src/vscode/hover.ts': '',
  'src/vscode/commands.ts': "import { save } from './save';",
  'src/vscode/save.ts': '',
  'syntaxes/audit.tmLanguage.json': '',
  'test/extension/hover.test.ts':
    "import { ids } from '../../src/vscode/commands';\nimport { a } from '../../src/log/shared';",
  'test/fixtures/logs.ts': '',
  'test/grammar/grammar.test.ts': '',
  'test/grammar/events.hsmaudit': '',
  'test/unit/log/read.test.ts': '',
  'test/unit/log/read.damage.test.ts': '',
  'test/unit/log/readAll.test.ts': '',
  'test/unit/scenarios/day.test.ts':
    "import { a } from '../../../src/log/shared';\nimport { logs } from '../../fixtures/logs';",
  'test/unit/scripts/pack.test.ts': '',
};
const readTests = ['test/unit/log/read.damage.test.ts', 'test/unit/log/read.test.ts'];

describe('the tests of a file', () => {
  let root: TemporaryFolder;
  let testsOf: (file: string) => FoundTests;

  before(async () => {
    root = await temporaryFolder('cloudhsm-project');
    for (const [name, text] of Object.entries(project)) {
      mkdirSync(path.dirname(path.join(root.path, name)), { recursive: true });
      writeFileSync(path.join(root.path, name), text);
    }
    const { testsOfFile } = await importScript<{
      testsOfFile: (root: string, file: string) => FoundTests;
    }>('testsOfFile.mjs');
    testsOf = (file) => testsOfFile(root.path, path.resolve(root.path, file));
  });
  after(() => root.remove());

  for (const [what, file, tests] of [
    ['a source file are those with its name', 'src/log/read.ts', readTests],
    ['a test file are that file alone', readTests[1]!, [readTests[1]]],
    [
      'editor code include extension tests',
      'src/vscode/hover.ts',
      ['test/extension/hover.test.ts'],
    ],
    ['a script are those with its name', 'scripts/pack.mjs', ['test/unit/scripts/pack.test.ts']],
    ['a grammar are its tests', 'syntaxes/audit.tmLanguage.json', ['test/grammar/grammar.test.ts']],
    [
      'a grammar case are the grammar tests',
      'test/grammar/events.hsmaudit',
      ['test/grammar/grammar.test.ts'],
    ],
    [
      'a source folder are those in the matching test folder',
      'src/log/',
      [...readTests, 'test/unit/log/readAll.test.ts'],
    ],
    [
      'a test folder are all the tests in it',
      'test/unit/scenarios',
      ['test/unit/scenarios/day.test.ts'],
    ],
  ] as const) {
    it(`for ${what}`, () => assert.deepEqual(testsOf(file), { tests }));
  }

  for (const [what, file, tests] of [
    ['the tests of the source that imports it', 'src/log/cut.ts', readTests],
    [
      'the tests of its importers, through several sources and a cycle',
      'src/log/deep.ts',
      readTests,
    ],
    [
      'the tests of the source that imports it dynamically',
      'src/log/late.ts',
      ['test/unit/log/readAll.test.ts'],
    ],
    [
      'unit tests rather than slower ones',
      'src/log/shared.ts',
      ['test/unit/scenarios/day.test.ts'],
    ],
    [
      'the tests that import it, for a fixture',
      'test/fixtures/logs.ts',
      ['test/unit/scenarios/day.test.ts'],
    ],
  ] as const) {
    it(`that no test is named after are ${what}, with a note`, () => {
      const found = testsOf(file);
      assert.deepEqual(found.tests, tests);
      assert.ok(found.note?.startsWith(`No test has the name of ${file}.`), found.note);
    });
  }

  it('are an error if only its types are imported', () => {
    assert.throws(() => testsOf('src/log/shape.ts'), /No test has the name of src\/log\/shape\.ts/);
  });

  it('are an error if tests reach it only through the table of commands', () => {
    assert.throws(() => testsOf('src/vscode/save.ts'), /npm test -- extension window/);
  });

  it('are an error if the file does not exist, although a test has its name', () => {
    assert.throws(() => testsOf('src/log/read.js'), /There is no file .*read\.js/);
  });
});
