import * as vscode from 'vscode';
import { withoutLinks } from '../../log/text/withoutLinks';
import { defaultLogGroupPrefix } from '../../sources/connections/connection';
import { HumanError } from '../../sources/humanError';
import type { Context } from './context';
import { withErrorReporting } from './errorReporting';
import { withCancellableProgress } from './progress';
import { firstItem } from '../../sources/logSource';

type TryContext = Pick<Context, 'connections' | 'log' | 'sourceOf'>;

/**
 * Lists a connection's clusters and says how that went. A failure has a button for its remedy, and
 * Try Again repeats only the listing.
 */
export function tryConnection(context: TryContext, name: string): Promise<unknown> {
  const attempt = withErrorReporting(
    () => announceClusters(context, name),
    (error) => context.log.warn(error instanceof Error ? error.message : String(error)),
  );
  return attempt();
}

async function announceClusters(
  { connections, sourceOf }: TryContext,
  name: string,
): Promise<void> {
  const cluster = await withCancellableProgress(
    vscode.l10n.t('Trying the connection {0}', name),
    (signal) => firstItem(sourceOf(name).clusters(signal)),
  );
  const { region = '', logGroupPrefix = defaultLogGroupPrefix } = connections.byName(name) ?? {};
  if (cluster === undefined) {
    throw new HumanError(
      vscode.l10n.t(
        'The connection "{0}" works, but no log group in {1} begins with {2}. Your clusters may be in another region.',
        name,
        region,
        logGroupPrefix,
      ),
      'changeRegion',
      { connection: name },
    );
  }
  void vscode.window.showInformationMessage(
    withoutLinks(vscode.l10n.t('The connection "{0}" works.', name)),
  );
}
