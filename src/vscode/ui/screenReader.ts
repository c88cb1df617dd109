import * as vscode from 'vscode';
import { withoutLinks } from '../../log/text/withoutLinks';
import { ConfigValue } from '../platform/configValue';

/**
 * With a screen reader, shows a notification, which VS Code announces. It never announces the status bar.
 * An extension learns of a screen reader only from the setting, which VS Code offers to turn on when it detects one.
 */
export function tellScreenReader(describe: () => string): void {
  if (new ConfigValue<string>('accessibilitySupport', 'auto', 'editor').value !== 'on') return;
  void vscode.window.showInformationMessage(withoutLinks(describe()));
}
