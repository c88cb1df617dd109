import * as vscode from 'vscode';
import { tabName } from './tabName';
import { noLogsScheme } from './schemes';
import { clusterFromLogGroup, clusterLabel } from '../../sources/model/logGroup';
import type { ClusterAddress } from './explorerAddress';

const extension = '.md';

/** The query holds the whole address, so the tab survives a reload. */
export function noLogsUri({ connection, logGroup }: ClusterAddress): vscode.Uri {
  const name = clusterLabel(clusterFromLogGroup(logGroup));
  return vscode.Uri.from({
    scheme: noLogsScheme,
    path: `/${tabName(connection)}/${tabName(name)} logs${extension}`,
    query: new URLSearchParams({ connection, logGroup }).toString(),
  });
}

/** Parses a report's URI; undefined for any other URI, including its folders. */
export function parseNoLogsUri({ scheme, path, query }: vscode.Uri): ClusterAddress | undefined {
  if (scheme !== noLogsScheme || !path.endsWith(extension)) return undefined;
  const parts = new URLSearchParams(query);
  const connection = parts.get('connection');
  const logGroup = parts.get('logGroup');
  return connection === null || logGroup === null ? undefined : { connection, logGroup };
}
