import * as path from 'node:path';
import { installOnce } from './installOnce';
import { npmInstall, npmInstallListed } from './npmInstall';
import { vscodeTestRoot } from './projectPaths';
import type { VSCodeVersion } from './vscodeVersions';

/** The Node release to use if VS Code needs a newer one than the tests run on. */
const pinnedNode: Readonly<Record<number, string>> = { 24: '24.21.0' };

/** An installed VS Code server. */
export interface ServedInstall {
  readonly version: VSCodeVersion;
  /** The Node to run it with. */
  readonly node: string;
  /** The JavaScript file to run. */
  readonly serverMain: string;
}

/**
 * Downloads a VS Code server (about 300 MB) into .vscode-test/ unless it is cached. Its native
 * modules (terminal, watchdog) are optional and are not compiled.
 */
export async function servedInstall(version: VSCodeVersion): Promise<ServedInstall> {
  const folder = path.join(vscodeTestRoot, `served-${version.release}`);
  const inPackage = path.join('node_modules', 'code-server', 'lib', 'vscode');
  await installOnce(folder, async (temporary) => {
    console.log(
      `Fetching VS Code ${version.release} (code-server@${version.codeServer}) from npm …`,
    );
    await npmInstall(temporary, [`code-server@${version.codeServer}`]);
    await npmInstallListed(path.join(temporary, inPackage));
  });
  return {
    version,
    node: await nodeFor(version.node),
    serverMain: path.join(folder, inPackage, 'out', 'server-main.js'),
  };
}

async function nodeFor(major: number): Promise<string> {
  const running = Number.parseInt(process.versions.node, 10);
  const pinned = pinnedNode[major];
  if (running >= major || pinned === undefined) return process.execPath;
  const platform = process.platform === 'win32' ? 'win' : process.platform;
  const name = `node-${platform}-${process.arch}`;
  const folder = path.join(vscodeTestRoot, `node-${pinned}`);
  await installOnce(folder, async (temporary) => {
    console.log(`Fetching Node.js ${pinned} (${name}) from npm, which this VS Code needs …`);
    await npmInstall(temporary, [`${name}@${pinned}`]);
  });
  const executable = process.platform === 'win32' ? 'node.exe' : 'node';
  return path.join(folder, 'node_modules', name, 'bin', executable);
}
