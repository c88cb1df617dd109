import * as vscode from 'vscode';
import { printable } from '../../log/text/printable';
import { type AwsConnection, connectionLabel, regionalName } from '../../sources/model/connection';
import { allTime } from '../../sources/model/timeRange';
import { describeExpiry } from '../../sources/noLogs/expiry';
import { healthItem, statusItem } from './healthItems';
import { clusterItem, hsmItem, hsmTooltipLines, noLogsItem } from './clusterItem';
import { actionItem, messageItem } from './messageItems';
import { streamState } from './resourceState';
import type {
  ConnectionNode,
  EndpointNode,
  FilterNode,
  MoreNode,
  TreeNode,
  StreamNode,
} from './nodes';
import { type TreeTimeFormat, logContextValue, setAccessibleLabel, themeIcon } from './itemText';
import { commandLink } from '../platform/commandIds';

/** Renders a node. Names are untrusted and always shown as plain text. */
export function renderTreeItem(
  node: TreeNode,
  openLog: vscode.Command,
  time: TreeTimeFormat,
): vscode.TreeItem {
  const item = itemOf(node, openLog, time);
  item.id = nodeId(node);
  item.contextValue ??= node.kind;
  return item;
}

/** Says on a row that AWS has not answered. That comes first, because a narrow sidebar cuts off the rest. */
export function markWaiting(item: vscode.TreeItem): void {
  const waiting = vscode.l10n.t('waiting for AWS…');
  const advice = vscode.l10n.t(
    'AWS has not answered yet. Check your network or VPN, or finish signing in.',
  );
  item.iconPath = themeIcon('loading~spin');
  item.description = [waiting, item.description].filter(Boolean).join(' · ');
  item.tooltip = `${advice}\n${item.tooltip as string}`;
  setAccessibleLabel(item, advice);
}

function itemOf(node: TreeNode, openLog: vscode.Command, time: TreeTimeFormat): vscode.TreeItem {
  switch (node.kind) {
    case 'connection':
      return connectionItem(node);
    case 'cluster':
      return clusterItem(node, openLog, time.nowMs());
    case 'stream':
      return streamItem(node, openLog, time);
    case 'health':
      return healthItem(node, time);
    case 'status':
      return statusItem(node);
    case 'hsm':
      return hsmItem(node);
    case 'noLogs':
      return noLogsItem(node);
    case 'filter':
      return filterItem(node);
    case 'endpoint':
      return endpointItem(node);
    case 'more':
      return moreItem(node);
    case 'message':
      return messageItem(node);
    case 'action':
      return actionItem(node);
  }
}

/** A stable id, so that expansion and selection survive a refresh. */
export function nodeId(node: TreeNode): string {
  switch (node.kind) {
    case 'connection':
      return connectionId(node.name);
    case 'cluster':
      return JSON.stringify([node.connection.name, node.cluster.logGroup]);
    case 'stream':
      return JSON.stringify([
        node.parent.connection.name,
        node.parent.cluster.logGroup,
        node.stream.name,
      ]);
    case 'health':
    case 'filter':
    case 'more':
      return `${node.kind} ${nodeId(node.parent)}`;
    case 'status':
      return `status ${node.index} ${nodeId(node.parent)}`;
    case 'hsm':
      return `hsm ${JSON.stringify(node.hsm.id)} ${nodeId(node.parent)}`;
    case 'noLogs':
      return `no logs ${node.reason} ${nodeId(node.parent)}`;
    case 'endpoint':
      return `endpoint ${JSON.stringify([node.endpoint.url, node.endpoint.setBy])} ${nodeId(node.parent)}`;
    case 'message':
      return `message ${node.index ?? ''} ${node.parent ? nodeId(node.parent) : ''}`;
    case 'action':
      return `${node.command} ${node.message ? nodeId(node.message) : ''}`;
  }
}

export function connectionId(name: string): string {
  return JSON.stringify([name]);
}

function connectionItem(node: ConnectionNode): vscode.TreeItem {
  const { aws } = node;
  const item = new vscode.TreeItem(
    aws === undefined ? vscode.l10n.t('Sample cluster') : printable(connectionLabel(aws)),
    vscode.TreeItemCollapsibleState.Collapsed,
  );
  item.contextValue = aws === undefined ? 'sample' : 'connection';
  if (aws === undefined)
    item.command = commandLink(vscode.l10n.t('Explore'), 'cloudhsm.showSample');
  item.iconPath = themeIcon(aws === undefined ? 'beaker' : 'cloud');
  item.description =
    aws === undefined ? vscode.l10n.t('bundled, no network') : describeConnection(aws);
  item.tooltip =
    aws === undefined
      ? vscode.l10n.t('A made-up cluster to look around in. It needs no account and no network.')
      : [printable(connectionLabel(aws)), item.description].join('\n').trim();
  setAccessibleLabel(item);
  return item;
}

/** The settings that the connection's label does not already give. */
function describeConnection(aws: AwsConnection): string {
  const { name, profile, region, endpoint } = aws;
  const isRegional = connectionLabel(aws) === regionalName(profile, region);
  const parts = isRegional
    ? [endpoint]
    : [profile === name ? undefined : profile, region, endpoint];
  return parts.flatMap((part) => (part === undefined ? [] : printable(part))).join(' · ');
}

/** Shown above the clusters because the settings do not reveal the override. */
function endpointItem({ endpoint: { url, setBy, services } }: EndpointNode): vscode.TreeItem {
  const item = new vscode.TreeItem(printable(url));
  item.iconPath = themeIcon('plug');
  item.description = printable(setBy);
  const sentence = vscode.l10n.t(
    'Requests to {0} go to {1}, because {2} says so.',
    services.join(', '),
    item.label as string,
    item.description,
  );
  item.tooltip = sentence;
  item.accessibilityInformation = { label: sentence };
  return item;
}

function streamItem(
  node: StreamNode,
  openLog: vscode.Command,
  time: TreeTimeFormat,
): vscode.TreeItem {
  const { stream, parent } = node;
  const item = new vscode.TreeItem(printable(stream.name, 520));
  const isEnded = streamState(node, time.nowMs()) === 'gone';
  item.contextValue = logContextValue('stream', stream.arn, isEnded);
  item.command = openLog;
  item.iconPath = themeIcon(
    streamKinds[stream.kind].icon,
    isEnded ? 'disabledForeground' : undefined,
  );
  const { lastEventTime } = stream;
  const none = vscode.l10n.t('no events listed');
  const last =
    lastEventTime === undefined
      ? vscode.l10n.t('unknown')
      : vscode.l10n.t('{0} or later', time.long(lastEventTime));
  const kind = vscode.l10n.t(streamKinds[stream.kind].name);
  const short = lastEventTime === undefined ? none : time.short(lastEventTime);
  const hsm = parent.connection.facts
    .of(parent.cluster)
    ?.hsms.find(({ id }) => id === stream.name && stream.kind === 'hsm');
  const zone = hsm?.zone === undefined ? [] : [printable(hsm.zone)];
  const ended = isEnded ? [vscode.l10n.t('ended')] : [];
  item.description = stream.kind === 'hsm' ? [...ended, short, ...zone].join(' · ') : kind;
  item.tooltip = [
    printable(stream.name, 520),
    kind,
    vscode.l10n.t('Last event: {0}', last),
    vscode.l10n.t('This time can lag. Open the stream to see its newest events.'),
    ...(hsm === undefined ? [] : hsmTooltipLines(hsm)),
    ...(isEnded ? [describeEnded(node, time.nowMs())] : []),
  ].join('\n');
  item.accessibilityInformation = {
    label: [
      vscode.l10n.t('{0}, {1}, last event {2}', printable(stream.name, 520), kind, last),
      ...ended,
      ...zone,
    ].join(', '),
  };
  return item;
}

/** The tree reads no events, so only the retention can show that some have expired. */
function describeEnded({ stream, parent }: StreamNode, nowMs: number): string {
  const { retentionDays = Infinity } = parent.cluster;
  const read = { streams: [stream], range: allTime, firstMs: Infinity, isPartial: true, nowMs };
  const events =
    retentionDays === Infinity
      ? vscode.l10n.t('Its events stay.')
      : (describeExpiry(read, retentionDays)?.sentence ??
        vscode.l10n.t('Its events stay until they expire.'));
  return vscode.l10n.t('Ended: this HSM no longer exists. {0}', events);
}

const streamKinds = {
  hsm: { name: 'HSM audit log', icon: 'circuit-board' }, // a lock would suggest a read-only file
  certificates: { name: 'certificates', icon: 'verified' },
  other: { name: 'other stream', icon: 'output' },
};

function filterItem(node: FilterNode): vscode.TreeItem {
  const item = new vscode.TreeItem(vscode.l10n.t('Filter: {0}', printable(node.text)));
  item.iconPath = themeIcon('filter-filled');
  item.description = vscode.l10n.t('{0} found', node.count);
  item.tooltip = vscode.l10n.t('Only names with this text are shown. Click to change it.');
  setAccessibleLabel(item);
  item.command = commandLink(vscode.l10n.t('Filter by Name'), 'cloudhsm.filterNames', node);
  return item;
}

function moreItem(node: MoreNode): vscode.TreeItem {
  const item = new vscode.TreeItem(vscode.l10n.t('Load more…'));
  item.iconPath = themeIcon('ellipsis');
  item.command = commandLink(vscode.l10n.t('Load more'), 'cloudhsm.loadMore', node);
  return item;
}
