import assert from 'node:assert/strict';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import * as path from 'node:path';
import { checks } from '../../../src/cluster/check/checks';
import { fieldsByName } from '../../../src/log/search/searchFields';
import { deadLinks } from '../../fixtures/markdownLinks';

interface Manifest {
  readonly version: string;
  readonly contributes: {
    readonly configuration: { readonly properties: Readonly<Record<string, object>> };
    readonly keybindings: readonly { readonly key: string; readonly win?: string }[];
  };
}

const { contributes, version } = JSON.parse(readFileSync('package.json', 'utf8')) as Manifest;
const pages = [
  'README.md',
  'CONTRIBUTING.md',
  'CHANGELOG.md',
  'SECURITY.md',
  'ARCHITECTURE.md',
  ...readdirSync('docs').map((page) => `docs/${page}`),
];

function read(page: string): string {
  return readFileSync(page, 'utf8');
}

describe('the documentation', () => {
  it('has no link to a missing file or heading', () => {
    assert.deepEqual(pages.flatMap(deadLinks), []);
  });

  it('links every page from the README', () => {
    for (const page of readdirSync('docs')) {
      assert.ok(read('README.md').includes(`(docs/${page})`), page);
    }
  });

  it('has the same commands in the README as in the CI workflow', () => {
    const steps = [...read('.github/workflows/ci.yml').matchAll(/- run: (.+)/g)];
    const blocks = [...read('README.md').matchAll(/^```sh\n(.+?)\n```/gms)];
    assert.deepEqual(
      steps.map(([, step = '']) => step.replace(/ '--' --screenshot .*/, '')),
      blocks.flatMap(([, block = '']) => block.split('\n')),
    );
  });

  it('has a changelog that begins with the version of the package', () => {
    const [, latest] = /^## (\d.*)/m.exec(read('CHANGELOG.md')) ?? [];
    assert.equal(latest, version);
  });

  it('names every setting, unless it is deprecated', () => {
    for (const [name, setting] of Object.entries(contributes.configuration.properties)) {
      const isNamed = read('README.md').includes(`\`${name}\``);
      assert.equal(isNamed, !('deprecationMessage' in setting), name);
    }
  });

  it('names every command', () => {
    const listed = read('docs/commands.md').split(/ *\| *|, |\*\*/);
    const titles = JSON.parse(read('package.nls.json')) as Record<string, string>;
    for (const [key, title] of Object.entries(titles))
      if (key.startsWith('command.')) assert.ok(listed.includes(title), title);
  });

  it('names every key', () => {
    const text = read('docs/commands.md').toLowerCase();
    for (const { key, win = key } of contributes.keybindings)
      assert.ok(text.includes(`\`${win}\``), win);
  });

  it('names every folder of the lower layers in ARCHITECTURE.md, and only files that exist', () => {
    const map = read('ARCHITECTURE.md');
    for (const layer of ['src/log', 'src/cluster', 'src/sources', 'src/answers']) {
      for (const entry of readdirSync(layer, { withFileTypes: true })) {
        if (entry.isDirectory()) assert.ok(map.includes(`\`${entry.name}/\``), entry.name);
      }
    }
    const files = ['src', 'test', 'assembly', 'generators', 'scripts'].flatMap((folder) =>
      readdirSync(folder, { recursive: true, encoding: 'utf8' }).map(
        (file) => `/${folder}/${file.replaceAll(path.sep, '/')}`,
      ),
    );
    const recipes = /^## Where to change what$.*?^## /ms.exec(read('CONTRIBUTING.md'))![0];
    for (const [, name = ''] of (map + recipes).matchAll(/([\w./]+\.(?:ts|mjs))\b/g)) {
      assert.ok(files.some((file) => file.endsWith(`/${name}`)) || existsSync(name), name);
    }
  });

  it('explains the code of every integrity check, and when it is harmless', () => {
    const rows = read('docs/checks.md').split('\n');
    for (const { code, harmless } of checks) {
      const row = rows.find((one) => one.startsWith(`| \`${code}\``));
      assert.equal(row?.split('|').at(-2)?.trim(), harmless, code);
    }
  });

  it('has every search field in the table of search terms', () => {
    const [table = ''] = /^\| Search .*?\n\r?\n/ms.exec(read('docs/search.md')) ?? [];
    assert.deepEqual(
      [...fieldsByName.keys()].filter((name) => !table.includes(`\`${name}:`)),
      [],
    );
  });
});
