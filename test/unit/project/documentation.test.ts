import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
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

  for (const page of ['ARCHITECTURE.md', 'CONTRIBUTING.md']) {
    it(`links every path in ${page}, unless it is generated or a placeholder`, () => {
      const text = read(page).replaceAll(/^```.*?^```|\[[^\]]*\]\([^)]*\)/gms, '');
      const paths = Array.from(text.matchAll(/`([^`]+)`/g), ([, code = '']) => code).filter(
        (code) => /^[\w./-]+(?:\/|\.(?:ts|mjs|js|json|md|txt|yml))$/.test(code),
      );
      assert.deepEqual(
        paths.filter((name) => !/^(?:dist|out|\.vscode-test)\/|\bPATH\b/.test(name)),
        [],
      );
    });

    it(`leads each link in ${page} to the path that it shows`, () => {
      const links = [...read(page).matchAll(/\[`([^`]+)`\]\((?!https:|#)([^)#]+)/g)];
      assert.ok(links.length > 50);
      for (const [link, shown, target] of links)
        assert.ok(`/${target}`.endsWith(`/${shown}`), link);
    });
  }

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
