/**
 * Loads the parts of the extension that activation leaves out. Each waits between its bundles,
 * because compiling them all in one turn would block for longer than a frame.
 */
import type * as vscode from 'vscode';
import type { EmbeddedColours } from './editor/colours/embeddedColours';
import type { DocumentPiece } from './editor/reading/documentPieces';
import { nextTurn } from './platform/lazy';
import type { Subscriptions, Workbench } from './workbench';

/** Loads what the sidebar, virtual files and commands need. Call it once. */
export async function loadWorkbench(
  context: vscode.ExtensionContext,
  log: vscode.LogOutputChannel,
  logError: (error: unknown) => void,
  sharing: vscode.EventEmitter<void>,
): Promise<Workbench> {
  await nextTurn();
  await import(/* webpackChunkName: "log" */ '../log/table/auditLog.js');
  await nextTurn();
  const { startWorkbench } = await import(/* webpackChunkName: "workbench" */ './workbench.js');
  await nextTurn();
  return startWorkbench(context, log, logError, sharing);
}

/** Registers the hovers, outline and other editor features of audit logs. Call it once. */
export async function loadLanguageFeatures(
  workbench: () => Promise<Workbench>,
  subscriptions: Subscriptions,
): Promise<void> {
  const loaded = await workbench();
  await nextTurn();
  const { registerLanguageFeatures } = await import(
    /* webpackChunkName: "language" */ './languageFeatures.js'
  );
  await nextTurn();
  subscriptions.push(registerLanguageFeatures(loaded));
}

/** Registers the editor features of client logs. Call it once. */
export async function loadClientLogs(
  workbench: () => Promise<Workbench>,
  subscriptions: Subscriptions,
  logError: (error: unknown) => void,
): Promise<void> {
  await nextTurn();
  const { registerClientLanguage } = await import(
    /* webpackChunkName: "client" */ './clientLogs/clientLanguage.js'
  );
  const { isUnwritable, listClusters } = await import(
    /* webpackChunkName: "client" */ '../sources/clusterHealth/clientSetup.js'
  );
  const clusters = async () => listClusters((await workbench()).connections);
  subscriptions.push(registerClientLanguage({ clusters, isUnwritable }, logError));
}

/** Loads the colours of events in other languages' documents. Call it once. */
export async function loadColours(
  workbench: () => Promise<Workbench>,
  subscriptions: Subscriptions,
): Promise<EmbeddedColours> {
  await workbench(); // loads the shared code over several turns
  const { EmbeddedColours } = await import(
    /* webpackChunkName: "language" */ './editor/colours/embeddedColours.js'
  );
  const loaded = new EmbeddedColours();
  subscriptions.push(loaded);
  return loaded;
}

/** Loads the decoder, and builds the hover of an event in a document of another language. */
export async function loadEmbeddedHover(
  workbench: () => Promise<Workbench>,
  piece: DocumentPiece,
): Promise<vscode.Hover | undefined> {
  const { locale } = await workbench();
  const { buildEmbeddedHover } = await import(
    /* webpackChunkName: "language" */ './hovers/embeddedHover.js'
  );
  return buildEmbeddedHover(piece, locale);
}
