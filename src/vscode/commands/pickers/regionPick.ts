import * as vscode from 'vscode';
import { printable } from '../../../log/text/printable';
import { resolveEndpoint } from '../../../sources/cloudwatch/calls/serviceConnection';
import { findDefaultRegion } from '../../../sources/cloudwatch/credentials/profiles';
import { regions, regionsToSearch } from '../../../sources/cloudwatch/regions';
import {
  openRegionSearch,
  type RegionResult,
  type SearchRegion,
} from '../../../sources/cloudwatch/regionSearch';
import {
  type AwsConnection,
  defaultLogGroupPrefix,
  regionName,
} from '../../../sources/model/connection';
import { asHumanError } from '../../../sources/humanError';
import { plainLabel } from '../../ui/plainLabel';
import { confirm, createPick, withFocus } from '../../ui/prompts';
import type { CommandContext } from '../context';
import { withCancellableProgress } from '../../ui/progress';
import { pickOrType } from './pickOrType';

type RegionContext = Pick<CommandContext, 'clientOptions' | 'connections' | 'log'>;

/**
 * Asks for a region, and offers to look for clusters in all of them.
 * @returns several after a search, and none on Escape
 */
export async function pickRegions(
  context: RegionContext,
  title: string,
  connection: AwsConnection,
): Promise<readonly string[]> {
  const preferred = await findDefaultRegion(connection.profile);
  const items = regions.map(({ name, location }) => ({ label: name, description: location }));
  const search = {
    label: `$(search) ${vscode.l10n.t('Look in all regions…')}`,
    description: vscode.l10n.t('finds your clusters'),
  };
  const chosen = await pickOrType({
    title,
    placeholder: vscode.l10n.t('Which region? Choose one or type its name.'),
    items: [
      ...items.filter(({ label }) => label === preferred),
      ...(regionsToSearch(connection).length > 0 ? [search] : []),
      ...items.filter(({ label }) => label !== preferred),
    ],
    parseTyped: (text) => (regionName.test(text) ? text : undefined),
    describeInvalid: (text) =>
      vscode.l10n.t('“{0}” is not a region. Use a name such as eu-central-1.', text),
  });
  if (chosen !== search.label) return chosen === undefined ? [] : [chosen];
  const found = await searchAndPickRegions(context, connection);
  return found.length > 0 ? found : pickRegions(context, title, connection);
}

/** Says what will be sent, looks for clusters in all regions, and returns those that the user picks. */
export async function searchAndPickRegions(
  context: RegionContext,
  connection: AwsConnection,
): Promise<readonly string[]> {
  const { endpoint } = await resolveEndpoint(connection, 'logs');
  const { profile, logGroupPrefix = defaultLogGroupPrefix } = connection;
  const count = regionsToSearch(connection).length;
  const question = vscode.l10n.t('Look for clusters in {0} regions?', count);
  const detail = vscode.l10n.t(
    'For each region, this sends a DescribeLogGroups request for {0} to {1}, with {2}. It reads no events and changes nothing. The requests may appear in CloudTrail, even in regions that you do not use.',
    logGroupPrefix,
    printable(endpoint ?? 'CloudWatch Logs'),
    profile === undefined
      ? vscode.l10n.t('your default credentials')
      : vscode.l10n.t('profile "{0}"', printable(profile)),
  );
  const yes = vscode.l10n.t('Look in All Regions');
  if (!(await withFocus(() => confirm(question, detail, yes)))) return [];
  // Sign in before the list opens, because a prompt for an MFA code would close it.
  const search = await withCancellableProgress(vscode.l10n.t('Signing in'), async (signal) => {
    const opened = await openRegionSearch(connection, context.clientOptions);
    signal.throwIfAborted();
    return opened;
  });
  return pickFromResults(context, connection, search);
}

/** Lists and ticks regions with clusters as they answer. Cancelling the search keeps the list open; closing the list cancels the search. */
async function pickFromResults(
  { connections, log }: RegionContext,
  connection: AwsConnection,
  search: SearchRegion,
): Promise<readonly string[]> {
  const names = regionsToSearch(connection);
  const results: RegionResult[] = [];
  const pick = createPick(formatTally(results, names.length));
  pick.placeholder = vscode.l10n.t('Press Enter to add the ticked regions');
  pick.canSelectMany = true;
  pick.matchOnDetail = true;
  pick.busy = true;
  const closing = new AbortController();
  const picked = awaitSelection(pick).finally(() => closing.abort());
  // The window reports ticks late, so its report may lack those of the latest results.
  const unreported = new Set<vscode.QuickPickItem>();
  pick.onDidChangeSelection((items) => items.forEach((item) => unreported.delete(item)));
  await withFocus(() => pick.show());
  const show = (result: RegionResult): void => {
    if (closing.signal.aborted) return;
    const { region, outcome, error, clusters } = result;
    results.push(result);
    pick.title = formatTally(results, names.length);
    pick.busy = results.length < names.length;
    const reason = error === undefined ? outcome : asHumanError(error).message;
    if (outcome !== 'checked') log.warn(vscode.l10n.t('{0} was not checked: {1}', region, reason));
    if (clusters.length === 0) return;
    const { selectedItems, activeItems } = pick; // new items clear both
    const isAdded = connections.has({ ...connection, region });
    const item = regionItem(result, isAdded);
    if (!isAdded) unreported.add(item);
    pick.items = [...pick.items, item];
    pick.selectedItems = [...new Set([...selectedItems, ...unreported])];
    pick.activeItems = activeItems.length > 0 ? activeItems : pick.items.slice(0, 1);
  };
  await withCancellableProgress(vscode.l10n.t('Looking for clusters'), (cancel) => {
    const signal = AbortSignal.any([cancel, closing.signal]);
    return Promise.all(names.map((region) => search(region, signal).then(show)));
  });
  if (pick.items.length === 0 && !closing.signal.aborted) {
    pick.hide();
    await showNothingFound(results, connection);
  }
  return picked;
}

/** The ticked labels; none on Escape. */
function awaitSelection(pick: vscode.QuickPick<vscode.QuickPickItem>): Promise<readonly string[]> {
  return new Promise((resolve) => {
    pick.onDidAccept(() => {
      if (pick.items.length === 0) return;
      resolve(pick.selectedItems.map(({ label }) => label));
      pick.hide();
    });
    pick.onDidHide(() => {
      resolve([]);
      pick.dispose();
    });
  });
}

function regionItem({ region, clusters }: RegionResult, isAdded: boolean): vscode.QuickPickItem {
  const location = regions.find(({ name }) => name === region)?.location ?? region;
  return {
    label: region,
    description: isAdded ? vscode.l10n.t('{0} · already in the sidebar', location) : location,
    detail: plainLabel(clusters.map(({ name }) => name).join(', '), 400),
  };
}

const uncheckedCounts: Readonly<Record<Exclude<RegionResult['outcome'], 'checked'>, string>> = {
  rejected: '{0} rejected the credentials',
  denied: '{0} denied',
  noFips: '{0} without FIPS endpoint',
  silent: '{0} did not answer',
  failed: '{0} failed',
  cancelled: '{0} cancelled',
};

/** `Checked 17 of 34 regions · 15 rejected the credentials · 2 denied` */
function formatTally(results: readonly RegionResult[], total: number): string {
  const count = (wanted: string) => results.filter(({ outcome }) => outcome === wanted).length;
  const unchecked = Object.entries(uncheckedCounts)
    .filter(([outcome]) => count(outcome) > 0)
    .map(([outcome, text]) => vscode.l10n.t(text, count(outcome)));
  const checked = vscode.l10n.t('Checked {0} of {1} regions', count('checked'), total);
  return [checked, ...unchecked].join(' · ');
}

/** Uses a modal dialog, because a notification would stay after the user has found the clusters. */
async function showNothingFound(results: readonly RegionResult[], connection: AwsConnection) {
  if (results.some(({ outcome }) => outcome === 'cancelled')) return;
  const { error } = results.find(({ region }) => region === connection.region) ?? {};
  const [message, advice] = results.some(({ outcome }) => outcome === 'checked')
    ? [
        vscode.l10n.t('No clusters in the regions that were checked'),
        vscode.l10n.t('If they are in another account, add a connection with its profile.'),
      ]
    : [
        vscode.l10n.t('No region could be checked'),
        error === undefined
          ? vscode.l10n.t('Check the network, the VPN and the proxy, then try again.')
          : asHumanError(error).message,
      ];
  const detail = `${formatTally(results, results.length)}\n\n${advice}`;
  await withFocus(() => vscode.window.showInformationMessage(message, { modal: true, detail }));
}
