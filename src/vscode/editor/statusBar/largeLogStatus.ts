import * as vscode from 'vscode';
import { activeTabUri, findOpenDocument } from '../../platform/openTexts';
import type { CommandId } from '../../platform/commandIds';

/**
 * Offers the explorer in the status bar while the active log is too large for extensions. A
 * notification alone could vanish before the file renders.
 */
export class LargeLogStatus implements vscode.Disposable {
  private readonly item = vscode.window.createStatusBarItem(
    'cloudhsm.largeLog',
    vscode.StatusBarAlignment.Right,
    102,
  );
  private readonly logs = new Set<string>();
  private readonly subscription: vscode.Disposable;

  constructor() {
    this.item.name = vscode.l10n.t('CloudHSM: Large Audit Log');
    this.item.text = `$(info) ${vscode.l10n.t('Large Audit Log')}`;
    this.item.tooltip = vscode.l10n.t(
      'This audit log is larger than 50 MB: VS Code shows its text, but lets no extension explain or colour it. Click to explore it.',
    );
    this.item.accessibilityInformation = {
      label: vscode.l10n.t('Large audit log: explore it'),
      role: 'button',
    };
    this.item.command = 'cloudhsm.openLargeLog' satisfies CommandId;
    this.subscription = vscode.Disposable.from(
      vscode.window.tabGroups.onDidChangeTabs(() => this.update()),
      vscode.window.tabGroups.onDidChangeTabGroups(() => this.update()),
      vscode.window.onDidChangeActiveTextEditor(() => this.update()),
    );
  }

  /** Registers a log that is too large for extensions. */
  add(uri: vscode.Uri): void {
    this.logs.add(uri.toString());
    this.update();
  }

  dispose(): void {
    vscode.Disposable.from(this.subscription, this.item).dispose();
  }

  private update(): void {
    const uri = activeTabUri();
    // A log that was rotated may be small again.
    if (uri !== undefined && this.logs.has(uri.toString()) && findOpenDocument(uri) === undefined)
      this.item.show();
    else this.item.hide();
  }
}
