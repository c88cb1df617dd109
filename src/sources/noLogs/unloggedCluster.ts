import * as l10n from '@vscode/l10n';
import { printable } from '../../log/text/printable';
import { awsCauseOf } from '../cloudwatch/errors/awsErrorKind';
import { HumanError } from '../humanError';
import { defaultLogGroupPrefix } from '../model/connection';
import { collectPages } from '../model/listPage';
import type { ClusterFacts } from '../model/healthSource';
import type { Cluster, LogStream } from '../model/logGroup';
import type { LogSource } from '../model/logSource';

/**
 * Awaits a list of streams. Explains a missing log group with what CloudHSM knows of the cluster,
 * which may never have logged.
 * @throws HumanError with the remedy `checkLogs` if there is no log group
 */
export async function explainIfUnlogged(
  listing: Promise<readonly LogStream[]>,
  source: LogSource,
  cluster: Cluster,
  signal: AbortSignal,
): Promise<readonly LogStream[]> {
  try {
    return await listing;
  } catch (error) {
    if (!isMissingGroup(error)) throw error;
    const reason = await findWhyUnlogged(source, cluster, signal);
    signal.throwIfAborted();
    const { logGroup } = cluster;
    const { message, cause, summary, connection } = error;
    throw new HumanError(reason ?? message, 'checkLogs', { cause, summary, connection, logGroup });
  }
}

/** Explains why a cluster has no log group; undefined if CloudHSM does not list it, or cannot be asked. */
export async function findWhyUnlogged(
  source: LogSource,
  cluster: Cluster,
  signal: AbortSignal,
): Promise<string | undefined> {
  const health = await source.health?.();
  const facts = await health?.facts(cluster, signal).catch(() => undefined); // the caller reports the missing group
  const isListed = facts !== undefined && facts.state !== 'DELETED';
  return isListed ? describeUnlogged(facts, cluster.logGroup) : undefined;
}

/** Gives the ids of the clusters whose `Name` tag was taken for a log group; undefined if there are none. */
export async function explainNameTag(
  source: LogSource,
  { logGroup }: Cluster,
  signal: AbortSignal,
): Promise<string | undefined> {
  const health = await source.health?.();
  if (health === undefined) return undefined;
  const name = logGroup.replace(defaultLogGroupPrefix, '');
  const clusters = await collectPages(health.allFacts(signal)).catch(() => []); // the caller reports the missing group
  const ids = clusters.flatMap(({ id, nameTag }) =>
    nameTag?.toLowerCase() === name.toLowerCase() ? id : [],
  );
  if (ids.length === 0) return undefined;
  return l10n.t(
    'There is no log group {0}. {1} is the Name tag of {2}. Use the cluster’s id instead, because a tag can change.',
    logGroup,
    name,
    ids.join(', '),
  );
}

/** Whether listing a log group's streams failed because there is no such log group. */
export function isMissingGroup(error: unknown): error is HumanError {
  // A sign-in can fail with the same name.
  if (!(error instanceof HumanError) || error.remedy !== 'retry') return false;
  return awsCauseOf(error).name === 'ResourceNotFoundException';
}

function describeUnlogged({ id, hsms }: ClusterFacts, logGroup: string): string {
  return l10n.t(
    hsms.length === 0
      ? 'Cluster {0} has no HSM, and only an HSM writes a log. There is no log group {1}.'
      : 'Cluster {0} exists, but there is no log group {1}. The cluster may be too new or lack its service role, or the log group may have been deleted.',
    printable(id),
    printable(logGroup, 520),
  );
}
