import type * as vscode from 'vscode';
import type { LogSet } from '../../../answers/logSet';
import { hasKeyStore } from '../../../answers/questions/audit';
import { hostSlicing, inSlices } from '../../../log/slices';
import { type GroupSafety, readGroupSafety } from '../../../sources/clusterHealth/groupSafety';
import { streamAddress } from '../../documents/streams/streamAddress';
import type { Context } from '../context';
import { clusterAt } from '../../../sources/logGroup';

/** Asks AWS how well the logs' log group is protected; undefined for files. */
export async function shownSafety(
  { sourceOf }: Pick<Context, 'sourceOf'>,
  sources: readonly vscode.Uri[],
  set: LogSet,
  signal: AbortSignal,
): Promise<GroupSafety | undefined> {
  const [stream] = sources.flatMap((source) => streamAddress(source) ?? []);
  if (stream === undefined) return undefined;
  const { connection, logGroup } = stream;
  const cluster = clusterAt(logGroup);
  const isKeyStore = await inSlices(hasKeyStore(set), hostSlicing, signal);
  return readGroupSafety(sourceOf(connection), cluster, isKeyStore, signal);
}
