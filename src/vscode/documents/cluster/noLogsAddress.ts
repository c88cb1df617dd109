import * as vscode from 'vscode';
import { tabName } from '../files/tabName';
import { noLogsScheme } from '../schemes';
import { clusterAt, clusterLabel } from '../../../sources/logGroup';

const extension = '.md';

/** The log group to diagnose and its connection. */
export interface NoLogsAddress {
  readonly connection: string;
  readonly logGroup: string;
}

/** The query holds the whole address, so the tab survives a reload. */
export function noLogsUri({ connection, logGroup }: NoLogsAddress): vscode.Uri {
  const name = clusterLabel(clusterAt(logGroup));
  return vscode.Uri.from({
    scheme: noLogsScheme,
    path: `/${tabName(connection)}/${tabName(name)} logs${extension}`,
    query: new URLSearchParams({ connection, logGroup }).toString(),
  });
}

/** Parses a report's URI; undefined for any other URI, including its folders. */
export function noLogsAddress({ scheme, path, query }: vscode.Uri): NoLogsAddress | undefined {
  if (scheme !== noLogsScheme || !path.endsWith(extension)) return undefined;
  const parts = new URLSearchParams(query);
  const connection = parts.get('connection');
  const logGroup = parts.get('logGroup');
  return connection === null || logGroup === null ? undefined : { connection, logGroup };
}
