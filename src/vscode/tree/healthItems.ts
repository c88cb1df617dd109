import * as vscode from 'vscode';
import { commandLink } from '../platform/commandIds';
import type { HealthNode, StatusNode } from './nodes';
import { type TreeTimeFormat, setAccessibleLabel, themeIcon } from './itemText';

export function healthItem({ list }: HealthNode, time: TreeTimeFormat): vscode.TreeItem {
  const item = new vscode.TreeItem(
    vscode.l10n.t('Health'),
    vscode.TreeItemCollapsibleState.Collapsed,
  );
  item.iconPath = themeIcon('pulse');
  item.tooltip = vscode.l10n.t('What needs attention. Show Health has all metrics and alarms.');
  if (list.last !== undefined) {
    item.description = vscode.l10n.t('as of {0}', time.short(list.last.nowMs));
  }
  setAccessibleLabel(item, item.tooltip);
  return item;
}

const icons: Readonly<Record<StatusNode['level'], readonly [id: string, colour?: string]>> = {
  high: ['error', 'problemsErrorIcon.foreground'],
  medium: ['warning', 'problemsWarningIcon.foreground'],
  low: ['info'],
  tick: ['pass', 'testing.iconPassed'],
};

export function statusItem(node: StatusNode): vscode.TreeItem {
  const { None, Collapsed } = vscode.TreeItemCollapsibleState;
  const item = new vscode.TreeItem(node.reason, node.errors.length > 0 ? Collapsed : None);
  item.iconPath = themeIcon(...icons[node.level]);
  item.description = node.detail;
  item.tooltip = node.tooltip;
  // A click on a row with children expands it.
  if (node.errors.length === 0)
    item.command = commandLink(vscode.l10n.t('Show Health'), 'cloudhsm.showHealth', node.parent);
  setAccessibleLabel(item);
  return item;
}
