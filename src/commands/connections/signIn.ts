import * as vscode from 'vscode';
import { plainLabel } from '../../editor/plainLabel';
import type { MessageNode } from '../../sidebar/nodes';
import { HumanError } from '../../sources/humanError';
import type { Command, CommandFactory, Context } from '../context';
import { withCancellableProgress } from '../progress';
import { pickConnectionRow } from '../tree/rowPick';

/**
 * Types an error's sign-in command into a terminal. Without an error row, asks for a connection and
 * probes it.
 */
export const signIn: CommandFactory =
  (context): Command =>
  async (node?: MessageNode) => {
    const command = node === undefined ? await askedCommand(context) : node.error?.terminal;
    if (command !== undefined) void typeInTerminal(command);
  };

async function askedCommand(context: Context): Promise<string | undefined> {
  const connection = await pickConnectionRow(
    context,
    vscode.l10n.t('Sign in for which connection?'),
    false,
  );
  if (connection === undefined) return undefined;
  try {
    await withCancellableProgress(
      vscode.l10n.t('Asking AWS whether {0} is signed in', connection.name),
      (signal) => context.sourceOf(connection.name).clusters(signal)[Symbol.asyncIterator]().next(),
    );
  } catch (error) {
    if (error instanceof HumanError && error.terminal !== undefined) return error.terminal;
    throw error;
  }
  const sentence = vscode.l10n.t('The connection {0} is signed in.', connection.name);
  vscode.window.setStatusBarMessage(`$(check) ${plainLabel(sentence)}`, 8000);
  return undefined;
}

/**
 * Types a sign-in command into a terminal. The user presses Enter: the extension never runs a
 * command that handles credentials.
 * @returns resolves once the command succeeds; never without shell integration
 */
export function typeInTerminal(command: string): Promise<void> {
  const terminal = vscode.window.createTerminal({ name: vscode.l10n.t('AWS sign-in') });
  terminal.show();
  terminal.sendText(command, false);
  return new Promise((resolve) => {
    const watch = vscode.Disposable.from(
      vscode.window.onDidEndTerminalShellExecution((ended) => {
        if (ended.terminal !== terminal || ended.exitCode !== 0) return;
        watch.dispose();
        // Other connections may share this sign-in.
        void vscode.commands.executeCommand('cloudhsm.refresh');
        resolve();
      }),
      vscode.window.onDidCloseTerminal((closed) => {
        if (closed === terminal) watch.dispose();
      }),
    );
  });
}
