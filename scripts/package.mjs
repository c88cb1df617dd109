// npm run package: builds the bundles and makes the .vsix, which must stay small.
//   --built   the bundles in dist/ are fresh: do not build them again
import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { extensionPage } from './extensionPage.mjs';
import { root, setup } from './setup.mjs';

const maxBytes = 2.5 * 1024 * 1024;
const page = 'out/extensionPage.md';

function run(args) {
  const { status, error } = spawnSync(process.execPath, args, { cwd: root, stdio: 'inherit' });
  if (status === 0) return;
  console.error(`node ${args.join(' ')} failed: ${error?.message ?? `exit code ${status}`}.`);
  process.exit(1);
}

setup();
const { name, version } = JSON.parse(readFileSync(path.join(root, 'package.json'), 'utf8'));
const file = `${name}-${version}.vsix`;
if (!process.argv.includes('--built')) {
  run(['scripts/build.mjs']);
}
rmSync(path.join(root, file), { force: true });
mkdirSync(path.join(root, 'out'), { recursive: true });
writeFileSync(path.join(root, page), extensionPage());
// Dependencies are bundled, and the page's links need no repository.
run([
  'node_modules/@vscode/vsce/vsce',
  'package',
  '--no-dependencies',
  '--allow-missing-repository',
  '--no-rewrite-relative-links',
  ...['--readme-path', page],
  '--out',
  file,
]);
const bytes = statSync(path.join(root, file)).size;
const size = `${(bytes / 1024 / 1024).toFixed(2)} MB`;
if (bytes > maxBytes) {
  console.error(`${file} is ${size}: more than 2.5 MB. Look at what the list above holds.`);
  process.exit(1);
}
console.log(`${file}: ${size}`);
