import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import * as path from 'node:path';
import { pathToFileURL } from 'node:url';
import { temporaryFolder } from '../../host/temporaryFolder';

interface LayerConfig {
  readonly layers: Readonly<
    Record<
      string,
      { readonly imports: readonly string[]; readonly vscode: boolean; readonly node: boolean }
    >
  >;
  readonly stages: readonly string[];
  readonly layerRules: readonly unknown[];
}

interface LintReport {
  readonly diagnostics: readonly {
    readonly filename: string;
    readonly labels: readonly [{ readonly span: { readonly line: number } }];
  }[];
}

/**
 * Lints some files with the layer rules alone.
 * @param files the modules that each file imports, by its path
 * @returns the modules that a file is refused
 */
async function refusalsOf(
  { layerRules }: LayerConfig,
  files: Readonly<Record<string, readonly string[]>>,
  kind: 'import' | 'import type' = 'import',
): Promise<(file: string) => (string | undefined)[]> {
  const folder = await temporaryFolder('cloudhsm-layers');
  try {
    const config = {
      plugins: ['import'],
      categories: { correctness: 'off' },
      overrides: layerRules,
    };
    writeFileSync(path.join(folder.path, '.oxlintrc.json'), JSON.stringify(config));
    for (const [file, modules] of Object.entries(files)) {
      const imports = modules.map((name, line) => `${kind} { x as x${line} } from '${name}';\n`);
      mkdirSync(path.join(folder.path, path.dirname(file)), { recursive: true });
      writeFileSync(path.join(folder.path, file), `${imports.join('')}export const x = 0;\n`);
    }
    const oxlint = [path.resolve('node_modules/oxlint/bin/oxlint'), '--format', 'json'];
    const { stdout } = spawnSync(process.execPath, oxlint, { cwd: folder.path, encoding: 'utf8' });
    const { diagnostics } = JSON.parse(stdout) as LintReport;
    return (file) =>
      diagnostics
        .filter(({ filename }) => filename === file)
        .map(({ labels: [{ span }] }) => files[file]?.[span.line - 1]);
  } finally {
    await folder.remove();
  }
}

/** Which of some modules each layer is refused. */
async function refusals(
  config: LayerConfig,
  modules: readonly string[],
): Promise<(layer: string) => (string | undefined)[]> {
  const fileOf = (layer: string): string => `src/${layer}/deep/file.ts`;
  const files = Object.keys(config.layers).map((layer) => [fileOf(layer), modules] as const);
  const refused = await refusalsOf(config, Object.fromEntries(files));
  return (layer) => refused(fileOf(layer));
}

function foldersIn(folder: string): string[] {
  return readdirSync(folder, { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => name);
}

/** What the sources below a folder import by a relative path, as paths from the project's root. */
function importsOf(folder: string): readonly { file: string; imported: string }[] {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.ts'))
    .map((name) => `${folder}/${name.replaceAll(path.sep, '/')}`)
    .flatMap((file) =>
      Array.from(readFileSync(file, 'utf8').matchAll(/'(\.\.\/[^']+)'/g), ([, name = '']) => ({
        file,
        imported: path.posix.join(file, '..', name),
      })),
    );
}

describe('the map in ARCHITECTURE.md', () => {
  const [map = ''] = /^## The map$.*?^## /ms.exec(readFileSync('ARCHITECTURE.md', 'utf8')) ?? [];
  const listed = Array.from(map.matchAll(/\]\((src\/\w+\/\w+)\/\)/g), ([, folder = '']) => folder);

  it('lists every folder of every layer once', () => {
    const folders = foldersIn('src').flatMap((layer) =>
      foldersIn(`src/${layer}`).map((name) => `src/${layer}/${name}`),
    );
    assert.deepEqual(listed.toSorted(), folders.toSorted());
  });

  it('lists each folder after those of its layer that it imports @slow', () => {
    const upwards = listed.flatMap((folder, at) => {
      const later = listed
        .slice(at + 1)
        .filter((one) => path.dirname(one) === path.dirname(folder));
      return importsOf(folder).filter(({ imported }) =>
        later.some((one) => imported.startsWith(`${one}/`)),
      );
    });
    assert.deepEqual(upwards, []);
  });
});

describe('the layer rule', () => {
  let config: LayerConfig;
  before(async () => {
    config = (await import(pathToFileURL(path.resolve('oxlint.config.mjs')).href)) as LayerConfig;
  });

  it('covers every folder of src', () => {
    const folders = foldersIn('src').flatMap((name) =>
      name === 'vscode' ? foldersIn('src/vscode').map((view) => `vscode/${view}`) : name,
    );
    assert.deepEqual(folders.sort(), Object.keys(config.layers).sort());
  });

  it('says that a layer needs Node or VS Code if one of its imports does', () => {
    for (const [name, layer] of Object.entries(config.layers)) {
      // The pages are compiled without Node, which limits what they can import from `answers`.
      for (const other of name === 'webview' ? [] : layer.imports) {
        const { node, vscode } = config.layers[other]!;
        assert.ok((layer.node || !node) && (layer.vscode || !vscode), `${name} → ${other}`);
      }
    }
  });

  it('accepts the imports that are listed for a layer, and rejects all others @slow', async () => {
    const names = Object.keys(config.layers);
    const fileOf = (layer: string): string => `../../${layer}/x`;
    const refused = await refusals(config, names.map(fileOf));
    for (const [layer, { imports }] of Object.entries(config.layers)) {
      const others = names.filter((other) => other !== layer && !imports.includes(other));
      assert.deepEqual(refused(layer), others.map(fileOf), layer);
    }
  });

  it('rejects a front end that opens a log, builds a record or applies rules @slow', async () => {
    const modules = [
      '../../sources/files/openLog',
      '../../sources/files/indexedFile',
      '../../cluster/record/clusterRecord',
      '../../cluster/record/clusterRecords',
      '../../cluster/findings/findings.js',
    ];
    const refused = await refusals(config, modules);
    assert.deepEqual(refused('answers'), []);
    for (const layer of Object.keys(config.layers).filter((name) => /^(cli|vscode)/.test(name)))
      assert.deepEqual(refused(layer), modules, layer);
  });

  it('lets a stage of the findings import only earlier stages, types included @slow', async () => {
    const { stages } = config;
    const folders = readdirSync('src/cluster/findings').filter((name) => !name.includes('.'));
    assert.deepEqual(folders, stages.toSorted());
    const fileOf = (stage: string): string => `src/cluster/findings/${stage}/file.ts`;
    const modules = [...stages.map((stage) => `../${stage}/x`), '../verdict', '../../../cli/x'];
    const files = stages.map((stage) => [fileOf(stage), ['../../series', ...modules]] as const);
    const refused = await refusalsOf(config, Object.fromEntries(files), 'import type');
    for (const [at, stage] of stages.entries())
      assert.deepEqual(refused(fileOf(stage)), modules.slice(at + 1), stage);
  });

  it('rejects an import cycle in any folder of src, even if it imports only types @slow', async () => {
    const folders = [...Object.keys(config.layers), 'vscode', 'cluster/findings/detect'];
    const files = folders.flatMap((folder): [string, string[]][] => [
      [`src/${folder}/one.ts`, ['./other']],
      [`src/${folder}/other.ts`, ['./one']],
    ]);
    const refused = await refusalsOf(config, Object.fromEntries(files), 'import type');
    for (const [file, modules] of files) assert.deepEqual(refused(file), modules, file);
  });

  it('keeps VS Code, Node and AWS out of the layers that run without them @slow', async () => {
    const aws = '@aws-sdk/client-cloudwatch-logs';
    const refused = await refusals(config, ['vscode', 'node:fs', aws, '../../extension']);
    for (const [layer, { vscode, node }] of Object.entries(config.layers)) {
      const expected = [
        ...(vscode ? [] : ['vscode']),
        ...(node ? [] : ['node:fs']),
        ...(layer === 'sources' ? [] : [aws]),
        '../../extension',
      ];
      assert.deepEqual(refused(layer), expected, layer);
    }
  });
});
