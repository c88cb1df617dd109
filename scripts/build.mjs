// npm run build: rebuilds dist/ from scratch, so that no stale file ends up in the .vsix.
// With --development, the bundles are readable and have source maps.
import { spawnSync } from 'node:child_process';
import { rmSync } from 'node:fs';
import path from 'node:path';
import { root, setup } from './setup.mjs';

// npm runs `prepare` when packing (which includes installing from git) and after every `npm
// install` in a checkout. Only packing needs the bundles.
if (process.env.npm_lifecycle_event === 'prepare' && !process.env.npm_package_resolved) {
  process.exit();
}

const mode = process.argv.includes('--development') ? 'development' : 'production';

setup();
rmSync(path.join(root, 'dist'), { recursive: true, force: true });
const { status } = spawnSync(
  process.execPath,
  ['node_modules/webpack-cli/bin/cli.js', 'build', '--mode', mode],
  { cwd: root, stdio: 'inherit' },
);
process.exitCode = status ?? 1;
