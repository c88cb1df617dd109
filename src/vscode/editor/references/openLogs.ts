import * as vscode from 'vscode';
import { clusterInPath } from '../../../log/syntax/streamNames';
import { looksLikeAuditLog } from '../../../log/table/looksLikeAuditLog';
import type { ViewedLog, ViewedLogs } from '../decoded/decodedViews';
import type { AuditDocuments } from '../reading/auditDocuments';
import { isAudit } from '../../platform/languageIds';
import type { FetchedLookup } from '../../streams/rawLogLenses';
import { rangeBetween, sameUri, textTabUris, waitFor } from '../../platform/openTexts';

/** The logs to search. */
export interface OpenLogs {
  readonly logs: readonly ViewedLog[];
  /** The number of log tabs that could not be searched. */
  readonly unread: number;
  /** Whether logs were skipped because a cluster is unknown. */
  readonly areLeftOut?: boolean;
}

export const noOpenLogs: OpenLogs = { logs: [], unread: 0 };

/** Every open log, including files in restored tabs that were never shown. */
export async function readOpenLogs(
  documents: AuditDocuments,
  views: ViewedLogs,
  isWanted: (uri: vscode.Uri) => boolean = () => true,
): Promise<OpenLogs> {
  const { opened, unread } = await openRestoredTabs(views, isWanted);
  const loaded = vscode.workspace.textDocuments.filter(
    (document) => isAudit(document) && isWanted(document.uri),
  );
  const read: ViewedLog[] = [];
  for (const document of new Set([...loaded, ...opened])) {
    const log = await documents.read(document);
    if (log !== undefined) read.push({ uri: document.uri, log }); // else it was closed
  }
  const known = new Set(read.map(({ uri }) => uri.toString()));
  const decodedOnly = views.logs().filter(({ uri }) => isWanted(uri) && !known.has(uri.toString()));
  return { logs: [...read, ...decodedOnly], unread };
}

/**
 * The other open logs of the same cluster. Handles and user names mean something else in other
 * clusters.
 */
export async function readOtherClusterLogs(
  documents: AuditDocuments,
  views: ViewedLogs,
  own: vscode.Uri,
): Promise<OpenLogs> {
  const cluster = clusterInPath(own.path);
  const isOther = (uri: vscode.Uri): boolean => !sameUri(uri, own);
  const { logs, unread } = await readOpenLogs(
    documents,
    views,
    (uri) => cluster !== undefined && clusterInPath(uri.path) === cluster && isOther(uri),
  );
  const loaded = [...vscode.workspace.textDocuments.filter(isAudit), ...views.logs()];
  const areLeftOut = loaded.some(({ uri }) => {
    const named = clusterInPath(uri.path);
    return isOther(uri) && (named === undefined || cluster === undefined);
  });
  return { logs, unread, areLeftOut };
}

/** Names the skipped logs: those with an unknown cluster or an unloaded tab. */
export function skippedLogMessages({ areLeftOut = false, unread }: OpenLogs): readonly string[] {
  const messages = areLeftOut
    ? [vscode.l10n.t('Other open logs are left out: their names do not show the same cluster.')]
    : [];
  return [...messages, ...skippedTabMessages(unread)];
}

/** Says if one of the searched logs may be only part of its stream. */
export function unfetchedMessages(
  searched: readonly ViewedLog[],
  fetched: FetchedLookup,
): readonly string[] {
  const isPart = searched
    .flatMap(({ uri }) => fetched(uri) ?? [])
    .some(({ hasOlder, missing }) => hasOlder || missing !== undefined);
  return isPart ? [vscode.l10n.t('Only the fetched events were searched.')] : [];
}

/** @param unread the number of log tabs that were not searched */
export function skippedTabMessages(unread: number): readonly string[] {
  if (unread === 0) return [];
  return [
    unread === 1
      ? vscode.l10n.t(
          '1 open log was skipped because its tab is not loaded yet. Select the tab to load it.',
        )
      : vscode.l10n.t(
          '{0} open logs were skipped because their tabs are not loaded yet. Select each tab to load it.',
          unread,
        ),
  ];
}

/** Tabs that failed to open are not retried. */
const unreadable = new Set<string>();

/** Files whose language is detected by content. */
const plainFile = /\.(?:log|txt)$/i;

/** Characters to scan. */
const headLength = 4096;

/** How long to wait for language detection. */
const detectionTimeoutMs = 2000;

/**
 * Opens restored tabs that VS Code has not loaded yet. Only files: looking up a key should not call
 * CloudWatch.
 */
async function openRestoredTabs(
  views: ViewedLogs,
  isWanted: (uri: vscode.Uri) => boolean,
): Promise<{ readonly opened: readonly vscode.TextDocument[]; readonly unread: number }> {
  const seen = [...vscode.workspace.textDocuments, ...views.logs()];
  const known = new Set(seen.map(({ uri }) => uri.toString()));
  const unseen = new Map<string, vscode.Uri>();
  for (const uri of textTabUris().flatMap((tab) => views.sourcesOf(tab))) {
    const mayBeLog = isLog(uri) || (uri.scheme === 'file' && plainFile.test(uri.path));
    if (mayBeLog && isWanted(uri) && !known.has(uri.toString())) unseen.set(uri.toString(), uri);
  }
  let unread = 0;
  const opened = await Promise.all(
    [...unseen].map(async ([key, uri]) => {
      try {
        if (uri.scheme === 'file' && !unreadable.has(key)) {
          return [await vscode.workspace.openTextDocument(uri)];
        }
      } catch {
        unreadable.add(key);
      }
      // Other files may not be logs at all.
      if (isLog(uri)) unread++;
      return [];
    }),
  );
  const recognised = await Promise.all(
    opened.flat().map(async (document) => ((await isRecognised(document)) ? [document] : [])),
  );
  return { opened: recognised.flat(), unread };
}

function isLog({ path }: vscode.Uri): boolean {
  return path.endsWith('.hsmaudit');
}

/** Whether a document is an audit log. Waits for language detection if it was just opened. */
async function isRecognised(document: vscode.TextDocument): Promise<boolean> {
  if (isAudit(document)) return true;
  if (!looksLikeAuditLog(document.getText(rangeBetween(document, 0, headLength)))) return false;
  // Detection never fires if the user chose another language.
  await waitFor(vscode.workspace.onDidOpenTextDocument, detectionTimeoutMs, () =>
    isAudit(document),
  );
  return isAudit(document);
}
