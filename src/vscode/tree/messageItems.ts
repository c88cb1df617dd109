import * as vscode from 'vscode';
import { printable } from '../../log/text/printable';
import { regionsToSearch } from '../../sources/cloudwatch/regions';
import { defaultLogGroupPrefix } from '../../sources/model/connection';
import { themeIcon } from './itemText';
import type { ActionNode, MessageNode } from './nodes';
import { commandLink } from '../platform/commandIds';

/** The label and icon of each command that a row can run. */
const actions: Readonly<Record<ActionNode['command'], readonly [string, string]>> = {
  addConnection: ['Connect to AWS…', 'add'],
  changeRegion: ['Change the region…', 'globe'],
  editConnections: ['Edit the connection…', 'edit'],
  findClusters: ['Look in all regions…', 'search'],
  openManual: ['Allow {0}', 'book'],
  retry: ['Try again', 'refresh'],
  showLog: ['Show the details', 'output'],
  signIn: ['Sign in…', 'sign-in'],
};

/** A message row, followed by a row for each remedy. Unlike a notification, rows can be removed with their cause. */
export function withRemedies(message: MessageNode): (MessageNode | ActionNode)[] {
  const { parent } = message;
  const remedies = remedyCommands(message).map((command): ActionNode => ({
    kind: 'action',
    parent,
    command,
    message,
  }));
  return [message, ...remedies];
}

function remedyCommands({ error, parent }: MessageNode): readonly ActionNode['command'][] {
  if (error === undefined) {
    if (parent?.kind !== 'connection' || parent.aws === undefined) return [];
    const canSearch = regionsToSearch(parent.aws).length > 0;
    return canSearch ? ['findClusters', 'changeRegion'] : ['changeRegion'];
  }
  const { remedy, summary, terminal } = error;
  if (summary?.missingAction !== undefined) return ['openManual'];
  if (terminal !== undefined) return ['signIn'];
  const retry = summary?.retryLabel === undefined ? [] : (['retry'] as const);
  if (remedy === 'editConnection') return [...retry, 'editConnections'];
  return remedy === 'changeRegion' || remedy === 'showLog' ? [...retry, remedy] : ['retry'];
}

/** Names the cause in the few words that fit. The tooltip has the whole message. */
export function messageItem(node: MessageNode): vscode.TreeItem {
  const [label, sentence] = messageTexts(node);
  const item = new vscode.TreeItem(label);
  item.contextValue = node.error === undefined ? 'message' : 'error';
  item.iconPath =
    node.error === undefined
      ? themeIcon('info')
      : themeIcon('error', 'problemsErrorIcon.foreground');
  item.tooltip = sentence;
  item.accessibilityInformation = { label: sentence };
  return item;
}

export function actionItem({ command, message }: ActionNode): vscode.TreeItem {
  const [label, iconId] = actions[command];
  const { missingAction = '', refusingPolicy, retryLabel } = message?.error?.summary ?? {};
  const usualTitle =
    refusingPolicy === undefined
      ? vscode.l10n.t(label, printable(missingAction))
      : vscode.l10n.t('{0} blocks {1}', refusingPolicy, printable(missingAction));
  const title = command === 'retry' ? (retryLabel ?? usualTitle) : usualTitle;
  const item = new vscode.TreeItem(title);
  item.iconPath = themeIcon(iconId, 'textLink.foreground');
  item.tooltip = message && messageTexts(message)[1];
  item.accessibilityInformation = { label: title };
  const argument = command === 'openManual' ? 'permissions' : message;
  item.command = commandLink(title, `cloudhsm.${command}`, ...(argument ? [argument] : []));
  return item;
}

function messageTexts({ error, parent }: MessageNode): [label: string, sentence: string] {
  if (error !== undefined) {
    const sentence = printable(error.message, 2048);
    return [error.summary?.cause ?? sentence, sentence];
  }
  if (parent?.kind !== 'connection') {
    return [
      vscode.l10n.t('No log streams yet'),
      vscode.l10n.t('No log streams yet: the first HSM writes one when it starts.'),
    ];
  }
  return [
    vscode.l10n.t('No clusters in this region'),
    vscode.l10n.t(
      'No log group in {0} begins with {1}. Your clusters may be in another region or account.',
      parent.aws?.region ?? '',
      parent.aws?.logGroupPrefix ?? defaultLogGroupPrefix,
    ),
  ];
}
