// The folder that `npm start` and F5 open.
import { existsSync } from 'node:fs';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import * as path from 'node:path';
import { gunzipSync } from 'node:zlib';
import { projectRoot, vscodeTestRoot } from './projectPaths';

const sampleLog = path.join(projectRoot, 'sample/cluster-sampledemo2/hsm-a4tzqk7wnme.log.gz');

/** Writes a raw log of the sample to the default folder. What the user puts there stays. */
export async function unpackSampleLog(): Promise<string> {
  const folder = path.join(vscodeTestRoot, 'workspace');
  const log = path.join(folder, path.basename(sampleLog, '.gz'));
  await mkdir(folder, { recursive: true });
  if (!existsSync(log)) await writeFile(log, gunzipSync(await readFile(sampleLog)));
  return log;
}

if (require.main === module) void unpackSampleLog();
