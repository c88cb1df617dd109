import * as vscode from 'vscode';
import { parseSearch } from '../../../log/search/parseSearch';
import { searchedIncident } from '../../../log/search/search';
import { clockOfNow } from '../../../log/search/searchTimes';
import { printable } from '../../../log/text/printable';
import { HumanError } from '../../../sources/humanError';
import { clusterUri } from '../../documents/explorerAddress';
import { connectionsFor, readLink } from '../../explorer/explorerLink';
import { plainLabel } from '../../editor/plainLabel';
import type { CommandFactory } from '../context';

/**
 * Opens a link from **Copy Link**. It reads what a click on the cluster reads, and passes on only the
 * search and the event: it never adds a connection, starts a tail or runs a query.
 */
export const openLink: CommandFactory = (context) => async (uri: vscode.Uri) => {
  const link = readLink(uri);
  const { logGroup, region, search, event } = link;
  const names = connectionsFor(link, context.connections.all());
  const [named, group] = [printable(link.connection, 64), printable(logGroup, 128)];
  if (names.length === 0)
    throw new HumanError(
      vscode.l10n.t(
        'None of your connections reads {0} in {1}. If you trust this link, add a connection for it in the sidebar, then open the link again.',
        group,
        region,
      ),
    );
  const connection = names.includes(link.connection)
    ? link.connection
    : (
        await vscode.window.showQuickPick(
          names.map((name) => ({ label: plainLabel(name), description: region, name })),
          {
            placeHolder: vscode.l10n.t(
              'The link names "{0}". Which of your connections has {1}?',
              named,
              group,
            ),
          },
        )
      )?.name;
  if (connection === undefined) return;
  const isOfIncident = searchedIncident(parseSearch(search, clockOfNow(0))) !== undefined;
  const request = {
    search,
    view: isOfIncident && event === '' ? 'findings' : 'events',
    ...(event !== '' && { event, isLinked: true }),
  } as const;
  await (await context.explorers()).show(clusterUri(connection, logGroup), request);
};
