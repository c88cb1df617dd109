import { access, constants, stat } from 'node:fs/promises';
import * as path from 'node:path';
import type { ClusterFacts } from '../model/healthSource';
import type { Connections } from '../connections/connections';
import { HumanError } from '../humanError';

/* Inputs for checking a client configuration: the clusters in AWS and the local disk. */

/** Lists the clusters of all connections, with an error message for each connection that failed. */
export async function listClusters(
  connections: Pick<Connections, 'all' | 'source'>,
): Promise<{ readonly clusters: readonly ClusterFacts[]; readonly errors: readonly string[] }> {
  const clusters: ClusterFacts[] = [];
  const errors: string[] = [];
  // One at a time: each may ask for an MFA code.
  for (const { name } of connections.all()) {
    try {
      const health = await connections.source(name).health?.();
      for await (const { items } of health?.allFacts() ?? []) clusters.push(...items);
    } catch (error) {
      if (!(error instanceof HumanError)) throw error;
      errors.push(error.message);
    }
  }
  return { clusters, errors };
}

/** Where the client SDKs install their configuration. */
const installedPath = /^\/opt\/cloudhsm\/etc\/|\\Amazon\\CloudHSM\\/i;

/**
 * Whether this user cannot write a client's log. A missing folder counts only for
 * an installed configuration: any other may be a copy from another machine.
 */
export async function isUnwritable(logFile: string, configurationFile: string): Promise<boolean> {
  // Looking at a network path would contact a host that the file chose.
  if (!/^(?:\/(?![\\/?])|[a-z]:[\\/])/i.test(logFile) || !path.isAbsolute(logFile)) return false;
  const file = await stat(logFile).catch(() => undefined);
  if (file?.isDirectory() === true) return true;
  if (file !== undefined) return (await findWriteError(logFile)) !== undefined;
  const folder = path.dirname(logFile);
  if ((await stat(folder).catch(() => undefined))?.isDirectory() === false) return true;
  const error = await findWriteError(folder);
  return error === 'ENOENT' ? installedPath.test(configurationFile) : error !== undefined;
}

function findWriteError(file: string): Promise<string | undefined> {
  return access(file, constants.W_OK).then(
    () => undefined,
    (error: unknown) => (error as NodeJS.ErrnoException).code,
  );
}
