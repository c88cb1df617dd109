import * as vscode from 'vscode';
import { printable } from '../../log/text/printable';
import { withoutLinks } from '../../log/text/withoutLinks';
import { connectionLabel } from '../../sources/model/connection';
import { formatErrorForLog } from '../../sources/errorText';
import { HumanError } from '../../sources/humanError';
import type { CommandContext } from './context';
import { withCancellableProgress } from '../ui/progress';
import type { Cluster } from '../../sources/model/logGroup';
import { readFirstPage } from '../../sources/model/logSource';
import { findInPages } from '../../sources/model/listPage';

type TryContext = Pick<CommandContext, 'connections' | 'log' | 'sourceOf' | 'tree'>;

/**
 * Lists a connection's clusters and streams, reads a page and says how that went. A failure is shown
 * in the sidebar, because a notification cannot be withdrawn once its cause is gone.
 */
export async function tryConnection(context: TryContext, name: string): Promise<void> {
  const { tree, log } = context;
  tree.expand(name);
  await vscode.commands.executeCommand('cloudhsm.clusters.focus');
  const root = tree.connectionNodes().find((one) => one.name === name);
  await root?.clusters.loadVisible();
  const cluster = root?.clusters.loaded[0]?.cluster;
  if (root === undefined || cluster === undefined) return; // its rows say why
  try {
    const outcome = await withCancellableProgress(
      vscode.l10n.t('Trying the connection {0}', name),
      (signal) => tryReading(context, name, cluster, signal),
    );
    void vscode.window.showInformationMessage(withoutLinks(outcome));
  } catch (error) {
    if (!(error instanceof HumanError)) throw error;
    log.warn(formatErrorForLog(error));
    await tree.showTestError(root, error);
  }
}

/** @returns a sentence that says what was tested */
async function tryReading(
  context: TryContext,
  name: string,
  cluster: Cluster,
  signal: AbortSignal,
): Promise<string> {
  const source = context.sourceOf(name);
  const connection = context.connections.byName(name) ?? { name, region: '' };
  const label = connectionLabel(connection);
  const stream = await findInPages(source.streams(cluster, signal));
  if (stream === undefined) {
    return vscode.l10n.t(
      'The connection "{0}" lists clusters. Reading was not tested: {1} has no log stream yet.',
      label,
      printable(cluster.name),
    );
  }
  await readFirstPage(source, stream, signal);
  return vscode.l10n.t('The connection "{0}" works.', label);
}
