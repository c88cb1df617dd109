/** Downloads what the tests in one VS Code need into .vscode-test/: `node prepare.js 1.139`. */
import { findChromium } from './chromium';
import { exitOnSignals } from './childProcess';
import { servedInstall, servingObstacle } from './servedInstall';
import { vscodeVersionNamed } from './vscodeVersions';

async function main(): Promise<void> {
  if (servingObstacle) {
    console.log(`${servingObstacle}. Extension tests use a desktop one; window tests are skipped.`);
    return;
  }
  const { executable } = await findChromium();
  console.log(`Chromium: ${executable}`);
  const version = vscodeVersionNamed(process.argv[2] ?? '');
  const { serverMain, node } = await servedInstall(version);
  console.log(`VS Code ${version.release}: ${serverMain} with ${node}`);
}

exitOnSignals();
main().catch((error: unknown) => {
  console.error(error);
  process.exit(1);
});
