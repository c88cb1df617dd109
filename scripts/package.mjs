// npm run package: builds the .vsix and the npm package, and their checksums.
// The names have no version, so that commands in the manual stay the same.
//   --built   the bundles in dist/ are fresh: do not build them again
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { cpSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { extensionPage } from './extensionPage.mjs';
import { npmCommand, root, setup } from './setup.mjs';

const stage = 'out/vsix';
const page = 'extensionPage.md';
const readme = 'README.md';
const changelog = 'CHANGELOG.md';
const checksums = 'SHA256SUMS';

function run({ command = process.execPath, args, shell = false, cwd }) {
  const { status, error } = spawnSync(command, args, { stdio: 'inherit', shell, cwd });
  if (status === 0) return;
  console.error(`${args.join(' ') || command} failed: ${error?.message ?? `exit code ${status}`}.`);
  process.exit(1);
}

const megabytes = (bytes) => `${(bytes / 1e6).toFixed(2)} MB`;
const sha256 = (file) => createHash('sha256').update(readFileSync(file)).digest('hex');

setup();
process.chdir(root);
const manifest = JSON.parse(readFileSync('package.json', 'utf8'));
const { name, version, files: shipped } = manifest;
const vsix = `${name}.vsix`;
const tarball = `${name}.tgz`;
const files = [vsix, tarball];
for (const file of [...files, checksums]) rmSync(file, { force: true });
if (!process.argv.includes('--built')) run({ args: ['scripts/build.mjs'] });

// vsce matches every file of its folder against every pattern. In the checkout, with its downloads of
// VS Code, that takes most of a minute.
rmSync(stage, { recursive: true, force: true });
for (const pattern of [readme, ...shipped]) {
  const beforeWildcard = pattern.replace(/\/[^/]*[*{].*/, '');
  cpSync(beforeWildcard, path.join(stage, beforeWildcard), { recursive: true });
}
// Their links lead to the sources, which the packages lack.
for (const guide of ['ARCHITECTURE.md', 'CONTRIBUTING.md'])
  writeFileSync(path.join(stage, guide), extensionPage(readFileSync(guide, 'utf8')));
// The packages are built already, and npm warns of any script that it would run on installing one.
delete manifest.scripts;
// The bundles contain these, so there is nothing to install.
delete manifest.dependencies;
delete manifest.allowScripts;
writeFileSync(path.join(stage, 'package.json'), `${JSON.stringify(manifest, undefined, 2)}\n`);
run({ ...npmCommand(['pack', '--loglevel=error', '--pack-destination', '..']), cwd: stage });
renameSync(path.join(stage, '..', `${name}-${version}.tgz`), tarball);

rmSync(path.join(stage, readme));
writeFileSync(path.join(stage, page), extensionPage());
writeFileSync(path.join(stage, changelog), extensionPage(readFileSync(changelog, 'utf8')));
// Dependencies are bundled, and the page's links need no repository.
run({
  cwd: stage,
  args: [
    path.resolve('node_modules/@vscode/vsce/vsce'),
    'package',
    '--no-dependencies',
    '--allow-missing-repository',
    '--no-rewrite-relative-links',
    ...['--readme-path', page],
    ...['--out', path.resolve(vsix)],
  ],
});
rmSync(stage, { recursive: true });

for (const file of files)
  console.log(`${file}: version ${version}, ${megabytes(statSync(file).size)}`);
writeFileSync(checksums, files.map((file) => `${sha256(file)}  ${file}\n`).join(''));
console.log(`${checksums}: their checksums`);
