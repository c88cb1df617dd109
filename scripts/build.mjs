// npm run build: rebuilds dist/ from scratch, so that no stale file ends up in the .vsix.
// With --development, the bundles are readable and have source maps. With --maps, the usual bundles
// get source maps beside them, for the stack traces of tests; no package includes those. With
// --cached, webpack reuses its work on unchanged files, which it keeps in node_modules/.cache. With
// --watch, it builds again whenever a source changes.
import { spawnSync } from 'node:child_process';
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { manualPage } from './extensionPage.mjs';
import { root, setup } from './setup.mjs';

// npm runs `prepare` when packing (which includes installing from git) and after every `npm
// install` in a checkout. Only packing needs the bundles.
const needsBundles = process.env.npm_package_resolved;
if (process.env.npm_lifecycle_event === 'prepare' && !needsBundles) process.exit();

const mode = process.argv.includes('--development') ? 'development' : 'production';
const maps = process.argv.includes('--maps') ? ['--devtool', 'hidden-nosources-source-map'] : [];
const cached = process.argv.includes('--cached') ? ['--env', 'cached'] : [];
const watch = process.argv.includes('--watch') ? ['--watch'] : [];

setup();
rmSync(path.join(root, 'dist'), { recursive: true, force: true });
mkdirSync(path.join(root, 'dist'));
writeFileSync(path.join(root, 'dist/manual.md'), manualPage());
const { status } = spawnSync(
  process.execPath,
  ['node_modules/webpack-cli/bin/cli.js', 'build', '--mode', mode, ...maps, ...cached, ...watch],
  { cwd: root, stdio: 'inherit' },
);
process.exitCode = status ?? 1;
