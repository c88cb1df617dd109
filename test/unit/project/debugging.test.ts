import assert from 'node:assert/strict';
import { existsSync, readFileSync } from 'node:fs';
import * as path from 'node:path';
import { projectRoot } from '../../host/projectPaths';
import { testEnvironment } from '../../host/testEnvironment';
import { importScript, type Part } from '../scripts/importScript';

interface Entry {
  readonly name: string;
  readonly program?: string;
  readonly args: string | readonly string[];
  readonly preLaunchTask?: string;
  readonly attachSimplePort?: number;
}

interface Task {
  readonly label: string;
  readonly script?: string;
  readonly args?: readonly string[];
  readonly dependsOn?: readonly string[];
}

function readJson(file: string): unknown {
  return JSON.parse(readFileSync(path.join(projectRoot, file), 'utf8'));
}

async function debuggedParts(...tests: string[]): Promise<Map<string, Part>> {
  const { fileParts, withDebugger } = await importScript<{
    fileParts: (tests: string[]) => Part[];
    withDebugger: (parts: Part[]) => Part[];
  }>('fileParts.mjs');
  return new Map(withDebugger(fileParts(tests)).map((part) => [part.name, part]));
}

describe('the launch entries', () => {
  const { configurations } = readJson('.vscode/launch.json') as { configurations: Entry[] };
  const { tasks } = readJson('.vscode/tasks.json') as { tasks: Task[] };
  const { scripts } = readJson('package.json') as { scripts: Record<string, string> };

  it('name only tasks, scripts and programs that exist', () => {
    const labels = [
      ...configurations.flatMap(({ preLaunchTask }) => preLaunchTask ?? []),
      ...tasks.flatMap(({ dependsOn }) => dependsOn ?? []),
    ];
    const files = [
      ...configurations.flatMap(({ program }) => program?.replace('${workspaceFolder}', '') ?? []),
      ...tasks.flatMap(({ args }) => args?.[0] ?? []),
    ];
    const missing = [
      ...labels.filter((wanted) => !tasks.some(({ label }) => label === wanted)),
      ...tasks.flatMap(({ script }) => script ?? []).filter((script) => !(script in scripts)),
      ...files.filter((file) => !existsSync(path.join(projectRoot, file))),
    ];
    assert.deepEqual(missing, []);
  });

  it('run tests through npm test, and attach to the port on which those wait', async () => {
    const port = (await debuggedParts('test/unit/a.test.ts')).get('files')?.env?.[
      testEnvironment.debugPort
    ];
    const entries = configurations.filter(({ name }) => name.includes('test'));
    assert.ok(entries.length > 0);
    for (const { program, args, attachSimplePort } of entries) {
      assert.match(program ?? '', /scripts\/test\.mjs$/);
      assert.ok(args.includes('--debug'));
      assert.equal(String(attachSimplePort), port);
    }
  });
});

describe('npm test -- FILE --debug', () => {
  it('builds readable bundles for extension tests, and makes only the tests wait', async () => {
    const parts = await debuggedParts('test/extension/a.test.ts');
    assert.ok(parts.get('build')?.run.includes('--development'));
    const waiting = [...parts.values()].filter(({ env }) => env?.[testEnvironment.debugPort]);
    assert.deepEqual(
      waiting.map(({ name }) => name),
      ['extension'],
    );
  });

  it('refuses tests that would wait in several processes', async () => {
    await assert.rejects(
      debuggedParts('test/unit/a.test.ts', 'test/extension/a.test.ts'),
      /name one test file/,
    );
  });
});
