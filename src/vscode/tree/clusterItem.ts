import * as vscode from 'vscode';
import { printable } from '../../log/text/printable';
import { accountOf } from '../../sources/model/arn';
import type { ClusterFacts, HsmFacts } from '../../sources/model/healthSource';
import { clusterState } from './resourceState';
import type { ClusterNode, HsmNode, NoLogsNode } from './nodes';
import { formatBytes } from '../../log/text/quantities';
import { logContextValue, setAccessibleLabel, themeIcon } from './itemText';
import { commandLink } from '../platform/commandIds';
import { shortNameTag } from '../ui/clusterTitle';

/** Audit logs must often be kept for a year or more, so shorter retention gets a warning. */
const shortRetentionDays = 365;

/** @param openLog the click command for a cluster that has logs */
export function clusterItem(
  node: ClusterNode,
  openLog: vscode.Command,
  nowMs: number,
): vscode.TreeItem {
  const isGone = clusterState(node) === 'gone';
  const { cluster, connection } = node;
  const facts = connection.facts.of(cluster);
  const nameTag = facts?.nameTag;
  const id = printable(cluster.name);
  // The sample needs no request, so it starts expanded.
  const item = new vscode.TreeItem(
    nameTag === undefined ? id : shortNameTag(nameTag),
    connection.aws === undefined
      ? vscode.TreeItemCollapsibleState.Expanded
      : vscode.TreeItemCollapsibleState.Collapsed,
  );
  item.contextValue = logContextValue('cluster', cluster.arn, isGone);
  if (node.hasLogGroup) item.command = openLog;
  const isWarning = facts?.state === 'DEGRADED' || !node.hasLogGroup || expiresSoon(node);
  const usualColour = isGone ? 'disabledForeground' : undefined;
  const colour = isWarning ? 'problemsWarningIcon.foreground' : usualColour;
  item.iconPath = themeIcon('server-environment', colour);
  const short = listClusterDetails(node, nameTag === undefined ? undefined : id);
  if (short.length > 0) item.description = short.join(' · ');
  item.tooltip = tooltip(node, facts, nowMs).join('\n');
  item.accessibilityInformation = {
    label: [printable(nameTag ?? cluster.name), ...short].join(', '),
  };
  return item;
}

/** An HSM without a log stream. Other HSMs appear as their streams. */
export function hsmItem({ hsm }: HsmNode): vscode.TreeItem {
  const item = new vscode.TreeItem(printable(hsm.id));
  item.iconPath = themeIcon('circuit-board', 'disabledForeground');
  item.description = vscode.l10n.t('no log stream');
  item.tooltip = [
    printable(hsm.id),
    ...hsmTooltipLines(hsm),
    vscode.l10n.t(
      'This HSM has no log stream. It may be new, or its stream may have been deleted.',
    ),
  ].join('\n');
  setAccessibleLabel(item);
  return item;
}

/** A possible reason for a missing log group, or the link to the check. Labels must be short. */
export function noLogsItem(node: NoLogsNode): vscode.TreeItem {
  const [name, message] = noLogsMessages[node.reason];
  const label = vscode.l10n.t(name);
  const sentence = vscode.l10n.t(message, node.parent.connection.aws?.region ?? '');
  const item = new vscode.TreeItem(label);
  item.iconPath = themeIcon(node.reason === 'check' ? 'checklist' : 'info');
  item.description = sentence;
  item.tooltip = `${label} ${sentence}`;
  item.accessibilityInformation = { label: item.tooltip };
  if (node.reason === 'check') item.command = commandLink(label, 'cloudhsm.checkLogs', node.parent);
  return item;
}

export function hsmTooltipLines({
  state,
  stateMessage,
  zone,
  address,
  addressV6,
}: HsmFacts): readonly string[] {
  return [
    ...(state === undefined ? [] : [vscode.l10n.t('State: {0}', printable(state))]),
    ...(stateMessage === undefined ? [] : [printable(stateMessage, 300)]),
    ...(zone === undefined ? [] : [vscode.l10n.t('Zone: {0}', printable(zone))]),
    ...(address === undefined ? [] : [vscode.l10n.t('IP address: {0}', printable(address))]),
    ...(addressV6 === undefined ? [] : [vscode.l10n.t('IPv6 address: {0}', printable(addressV6))]),
  ];
}

/**
 * The parts of the row's description, most important first.
 * @param id follows the warnings. For a row whose label lacks it.
 */
export function listClusterDetails(node: ClusterNode, id?: string): readonly string[] {
  const { cluster, hasLogGroup } = node;
  const facts = node.connection.facts.of(cluster);
  const parts: string[] = [];
  const account = accountOf(cluster.arn ?? '');
  if (node.connection.aws?.linkedAccounts === true && account !== undefined) parts.push(account);
  if (!hasLogGroup) parts.push(vscode.l10n.t('no logs'));
  if (clusterState(node) === 'unlisted') parts.push(vscode.l10n.t('copy or deleted'));
  // An active cluster is the usual case, and the side bar is narrow.
  if (facts?.state !== undefined && facts.state !== 'ACTIVE') parts.push(printable(facts.state));
  const retention = cluster.retentionDays === undefined ? [] : [expiry(cluster.retentionDays)];
  const ids = id === undefined ? [] : [id];
  parts.push(...(expiresSoon(node) ? [...retention, ...ids] : [...ids, ...retention]));
  if (facts !== undefined) parts.push(hsmCount(facts.hsms.length));
  if (cluster.storedBytes !== undefined) parts.push(formatBytes(cluster.storedBytes));
  return parts;
}

function tooltip(
  node: ClusterNode,
  facts: ClusterFacts | undefined,
  now: number,
): readonly string[] {
  const { cluster, connection, hasLogGroup } = node;
  const lines: string[] = [];
  if (facts?.nameTag !== undefined)
    lines.push(vscode.l10n.t('Name: {0}', printable(facts.nameTag)));
  if (hasLogGroup) {
    lines.push(vscode.l10n.t('Log group {0}', printable(cluster.logGroup, 520)));
    lines.push(
      cluster.retentionDays === undefined
        ? vscode.l10n.t('Events never expire.')
        : cluster.retentionDays === 1
          ? vscode.l10n.t('Events expire after 1 day.')
          : vscode.l10n.t('Events expire after {0} days.', cluster.retentionDays),
    );
    if (cluster.storedBytes !== undefined) {
      lines.push(vscode.l10n.t('Stored, compressed: {0}', formatBytes(cluster.storedBytes)));
    }
  } else lines.push(vscode.l10n.t('There is no log group {0}.', printable(cluster.logGroup)));
  if (facts !== undefined) {
    const { state, stateMessage, hsmType, mode, hsms, networkType, typeRollbackUntilMs } = facts;
    if (state !== undefined) lines.push(vscode.l10n.t('State: {0}', printable(state)));
    if (stateMessage !== undefined) lines.push(printable(stateMessage, 300));
    if (hsmType !== undefined) lines.push(vscode.l10n.t('Type: {0}', printable(hsmType)));
    if (typeRollbackUntilMs !== undefined && typeRollbackUntilMs > now) {
      const day = new Date(typeRollbackUntilMs).toISOString().slice(0, 10);
      lines.push(vscode.l10n.t('The type change can be rolled back until {0} (UTC).', day));
    }
    if (networkType !== undefined) {
      lines.push(vscode.l10n.t('Network: {0}', printable(networkType)));
    }
    if (mode !== undefined) lines.push(vscode.l10n.t('Mode: {0}', printable(mode)));
    for (const { id, zone, address, addressV6, state: hsmState } of hsms) {
      const details = [id, zone, address, addressV6, hsmState].filter((part) => part !== undefined);
      lines.push(details.map((part) => printable(part)).join(' · '));
    }
  } else if (clusterState(node) === 'unlisted') {
    lines.push(
      vscode.l10n.t(
        'CloudHSM does not list the cluster in this account and region. It may have been deleted, or the log group may be a copy.',
      ),
    );
  } else if (connection.facts.error !== undefined) {
    lines.push(vscode.l10n.t('State and HSMs are not known: {0}', connection.facts.error.message));
  }
  return lines;
}

function expiresSoon({ cluster }: ClusterNode): boolean {
  return (cluster.retentionDays ?? Infinity) < shortRetentionDays;
}

function expiry(days: number): string {
  return days === 1
    ? vscode.l10n.t('expires after 1 day')
    : vscode.l10n.t('expires after {0} days', days);
}

function hsmCount(count: number): string {
  return count === 1 ? vscode.l10n.t('1 HSM') : vscode.l10n.t('{0} HSMs', count);
}

/** `{0}` is the connection's region. */
const noLogsMessages: Readonly<Record<NoLogsNode['reason'], [label: string, sentence: string]>> = {
  noHsm: ['No HSM.', 'Only an HSM writes a log. Create one first.'],
  new: [
    'Cluster too new?',
    'CloudHSM creates the log group with the first audit event, a few minutes after the first login.',
  ],
  role: [
    'Service role missing?',
    'CloudHSM cannot write logs without the service-linked role AWSServiceRoleForCloudHSM.',
  ],
  region: ['Wrong region?', 'This connection reads {0}. The log group may also have been deleted.'],
  check: ['Why Are There No Logs?', 'Checks each step.'],
};
