import * as vscode from 'vscode';
import { parseSearch } from '../../../log/search/parseSearch';
import { searchedIncident } from '../../../log/search/search';
import { clockOfNow } from '../../../log/search/searchTimes';
import { printable } from '../../../log/text/printable';
import { HumanError } from '../../../sources/humanError';
import { clusterUri } from '../../addresses/explorerAddress';
import { type ClusterLink, connectionsFor, readLink } from '../../explorer/explorerLink';
import { plainLabel } from '../../ui/plainLabel';
import type { CommandFactory, CommandContext } from '../context';
import {
  decodedAddressOf,
  askForLogs,
  resolveExplorerTarget,
  restoreScope,
} from './explorerTarget';
import { pickName } from '../pickers/namePick';

/**
 * Opens a link from **Copy Link**. It reads what a click on the logs reads, and passes on only the
 * search and the event: it never adds a connection, starts a tail or runs a query.
 */
export const openLink: CommandFactory = (context) => async (uri: vscode.Uri) => {
  const link = readLink(uri);
  const { event } = link;
  const logs = await ('files' in link
    ? resolveLinkedFiles(context, link.files)
    : resolveLinkedCluster(context, link));
  if (logs === undefined) return;
  const { uri: tab, search } = restoreScope({ uri: logs, search: link.search });
  const isOfIncident = searchedIncident(parseSearch(search, clockOfNow(0))) !== undefined;
  const request = {
    search,
    view: isOfIncident && event === '' ? 'findings' : 'events',
    ...(event !== '' && { event, isLinked: true }),
  } as const;
  await (await context.explorers()).show(tab, request);
};

/** The open tab of that name, or else what the user chooses. Undefined on Escape. */
async function resolveLinkedFiles(
  context: CommandContext,
  name: string,
): Promise<vscode.Uri | undefined> {
  const open = (await context.explorers()).findByFilesName(name);
  if (open !== undefined) return open;
  const title = vscode.l10n.t('The link is to “{0}”. Where are these logs?', plainLabel(name, 64));
  const chosen = await askForLogs(context, { title });
  const sources = chosen.flatMap((one) => decodedAddressOf(one).sources);
  return sources.length === 0
    ? undefined
    : (await resolveExplorerTarget({ sources, search: '' })).uri;
}

/** Undefined on Escape. */
async function resolveLinkedCluster(
  context: CommandContext,
  link: ClusterLink,
): Promise<vscode.Uri | undefined> {
  const { logGroup, region } = link;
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
  if (names.includes(link.connection)) return clusterUri(link.connection, logGroup);
  const placeHolder = vscode.l10n.t(
    'The link names "{0}". Which of your connections has {1}?',
    named,
    group,
  );
  // The pick must outlast a focus change: VS Code refocuses an open explorer after the user confirms the link.
  const connection = await pickName(names, { placeHolder }, region);
  return connection === undefined ? undefined : clusterUri(connection, logGroup);
}
