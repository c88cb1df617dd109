import * as vscode from 'vscode';
import { tabName } from '../documents/files/tabName';
import { timeInName } from '../audit/time/moments';
import type { QueryResult } from '../sources/insights/keptTables';
import { resultScheme } from './resultScheme';

const extension = '.hsmresult';
/** A longer title makes the tab wider than the window. */
const longestTitle = 60;

/**
 * `cloudhsm-result:/prod/Key exports 2026-11-24 13.05.07.hsmresult?ID`. The path is for display;
 * only the id identifies the result.
 */
export function resultUri(id: string, { title, query, asked }: QueryResult): vscode.Uri {
  const name = `${tabName(title, longestTitle)} ${timeInName(asked, 'seconds')}`;
  return vscode.Uri.from({
    scheme: resultScheme,
    path: `/${tabName(query.connection)}/${name}${extension}`,
    query: id,
  });
}

/** A result's id; undefined for any other URI, including its parent folder. */
export function resultId({ scheme, path, query }: vscode.Uri): string | undefined {
  return scheme === resultScheme && path.endsWith(extension) && query !== '' ? query : undefined;
}
