import * as vscode from 'vscode';
import type { CommandFactory } from './context';

/** Opens the manual's first page, which the build writes from the README, or the IAM policy. */
export const openManual: CommandFactory =
  ({ extensionUri }) =>
  (topic?: unknown) =>
    vscode.commands.executeCommand(
      'markdown.showPreview',
      topic === 'permissions'
        ? vscode.Uri.joinPath(extensionUri, 'docs/connections.md').with({ fragment: topic })
        : vscode.Uri.joinPath(extensionUri, 'dist/manual.md'),
      undefined,
      // An unlocked preview is replaced by the next Markdown file that the user opens.
      { locked: true },
    );
