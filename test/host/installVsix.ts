import { execFile } from 'node:child_process';
import * as path from 'node:path';
import { promisify } from 'node:util';
import { projectRoot } from './projectPaths';
import { installServer } from './servedInstall';
import type { VSCodeVersion } from './vscodeVersions';
import { waitMs } from './timeouts';

export const vsix = path.join(projectRoot, 'cloudhsm-log-explorer.vsix');

/** Has VS Code install the .vsix from `npm run package` into an extensions folder. */
export async function installVsix(version: VSCodeVersion, extensionsDir: string): Promise<void> {
  const { node, serverMain } = await installServer(version);
  await promisify(execFile)(
    node,
    [
      serverMain,
      '--accept-server-license-terms',
      ...['--server-data-dir', `${extensionsDir}-server`],
      ...['--extensions-dir', extensionsDir, '--install-extension', vsix],
    ],
    { timeout: waitMs },
  );
}
