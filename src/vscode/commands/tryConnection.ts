import * as vscode from 'vscode';
import { printable } from '../../log/text/printable';
import { withoutLinks } from '../../log/text/withoutLinks';
import { connectionLabel, defaultLogGroupPrefix } from '../../sources/connections/connection';
import { errorText } from '../../sources/errorText';
import { HumanError } from '../../sources/humanError';
import type { Context } from './context';
import { withErrorReporting } from './errorReporting';
import { withCancellableProgress } from './progress';
import { firstPage } from '../../sources/logSource';
import { firstItem } from '../../sources/listPage';

type TryContext = Pick<Context, 'connections' | 'log' | 'sourceOf' | 'tree'>;

/**
 * Lists a connection's clusters and streams, reads a page and says how that went. A failure that
 * the sidebar does not show has a button for its remedy, and Try Again repeats only the test.
 */
export async function tryConnection(context: TryContext, name: string): Promise<void> {
  await vscode.commands.executeCommand('cloudhsm.clusters.focus');
  const announce = async (): Promise<void> => {
    try {
      const outcome = await withCancellableProgress(
        vscode.l10n.t('Trying the connection {0}', name),
        (signal) => tryReading(context, name, signal),
      );
      void vscode.window.showInformationMessage(withoutLinks(outcome));
    } catch (error) {
      if (!(error instanceof HumanError && (await context.tree.shows(name, error)))) throw error;
    }
  };
  await withErrorReporting(announce, (error) => context.log.warn(errorText(error)))();
}

/** @returns a sentence that says what was tested */
async function tryReading(context: TryContext, name: string, signal: AbortSignal): Promise<string> {
  const source = context.sourceOf(name);
  const connection = context.connections.byName(name) ?? { name, region: '' };
  const label = connectionLabel(connection);
  const cluster = await firstItem(source.clusters(signal));
  if (cluster === undefined) {
    throw new HumanError(
      vscode.l10n.t(
        'The connection "{0}" reaches AWS, but no log group in {1} begins with {2}. Your clusters may be in another region.',
        label,
        connection.region,
        connection.logGroupPrefix ?? defaultLogGroupPrefix,
      ),
      'changeRegion',
      { connection: name },
    );
  }
  const stream = await firstItem(source.streams(cluster, signal));
  if (stream === undefined) {
    return vscode.l10n.t(
      'The connection "{0}" lists clusters. Reading was not tested: {1} has no log stream yet.',
      label,
      printable(cluster.name),
    );
  }
  await firstPage(source, stream, signal);
  return vscode.l10n.t('The connection "{0}" works.', label);
}
