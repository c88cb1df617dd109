import type * as vscode from 'vscode';

/** Makes screen readers read the label, description and `more` instead of the tooltip. */
export function readOut(item: vscode.TreeItem, ...more: readonly string[]): void {
  const words = [item.label, item.description, ...more].filter((one) => typeof one === 'string');
  item.accessibilityInformation = { label: words.join(', ') };
}
