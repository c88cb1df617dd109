import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import * as path from 'node:path';
import { pathToFileURL } from 'node:url';
import { temporaryFolder } from '../host/temporaryFolder';

interface LayerConfig {
  readonly layers: Readonly<
    Record<
      string,
      { readonly imports: readonly string[]; readonly vscode: boolean; readonly node: boolean }
    >
  >;
  readonly layerRules: readonly unknown[];
}

interface LintReport {
  readonly diagnostics: readonly {
    readonly filename: string;
    readonly labels: readonly [{ readonly span: { readonly line: number } }];
  }[];
}

/**
 * Lints a file in each layer that imports all the modules, with the layer rules alone.
 * @returns the modules that a layer is refused
 */
async function refusals(
  { layers, layerRules }: LayerConfig,
  modules: readonly string[],
): Promise<(layer: string) => (string | undefined)[]> {
  const folder = await temporaryFolder('cloudhsm-layers');
  try {
    const config = { categories: { correctness: 'off' }, overrides: layerRules };
    writeFileSync(path.join(folder.path, '.oxlintrc.json'), JSON.stringify(config));
    const text = modules.map((name, line) => `import x${line} from '${name}';\n`).join('');
    for (const layer of Object.keys(layers)) {
      const deep = path.join(folder.path, 'src', layer, 'deep');
      mkdirSync(deep, { recursive: true });
      writeFileSync(path.join(deep, 'file.ts'), text);
    }
    const oxlint = [path.resolve('node_modules/oxlint/bin/oxlint'), '--format', 'json'];
    const { stdout } = spawnSync(process.execPath, oxlint, { cwd: folder.path, encoding: 'utf8' });
    const { diagnostics } = JSON.parse(stdout) as LintReport;
    return (layer) =>
      diagnostics
        .filter(({ filename }) => filename === `src/${layer}/deep/file.ts`)
        .map(({ labels: [{ span }] }) => modules[span.line - 1]);
  } finally {
    await folder.remove();
  }
}

describe('the layer rule', () => {
  let config: LayerConfig;
  before(async () => {
    config = (await import(pathToFileURL(path.resolve('oxlint.config.mjs')).href)) as LayerConfig;
  });

  it('knows every folder of src', () => {
    const foldersIn = (folder: string): string[] =>
      readdirSync(folder, { withFileTypes: true })
        .filter((entry) => entry.isDirectory())
        .map(({ name }) => name);
    const folders = foldersIn('src').flatMap((name) =>
      name === 'vscode' ? foldersIn('src/vscode').map((view) => `vscode/${view}`) : name,
    );
    assert.deepEqual(folders.sort(), Object.keys(config.layers).sort());
  });

  it('says that a layer needs Node or VS Code if one of its imports does', () => {
    for (const [name, layer] of Object.entries(config.layers)) {
      // The pages import only from `answers/explorerModel/shown.ts`, and are compiled without Node.
      for (const other of name === 'webview' ? [] : layer.imports) {
        const { node, vscode } = config.layers[other]!;
        assert.ok((layer.node || !node) && (layer.vscode || !vscode), `${name} → ${other}`);
      }
    }
  });

  it('lets a layer import what it may and refuses every other @slow', async () => {
    const names = Object.keys(config.layers);
    const fileOf = (layer: string): string => `../../${layer}/x`;
    const refused = await refusals(config, names.map(fileOf));
    for (const [layer, { imports }] of Object.entries(config.layers)) {
      const others = names.filter((other) => other !== layer && !imports.includes(other));
      assert.deepEqual(refused(layer), others.map(fileOf), layer);
    }
  });

  it('lets no front end open a log, build a record or apply rules @slow', async () => {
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
