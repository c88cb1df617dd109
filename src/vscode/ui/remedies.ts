import * as vscode from 'vscode';
import { withoutLinks } from '../../log/text/withoutLinks';
import { HumanError } from '../../sources/humanError';
import { executeCommand, type CommandId } from '../platform/commandIds';

/** Shows an error with a button for its remedy. */
export async function showError(error: HumanError, retry?: () => unknown): Promise<void> {
  const button = remedyButton(error, retry);
  const titles = button === undefined ? [] : [button.title];
  const choice = await vscode.window.showErrorMessage(withoutLinks(error.message), ...titles);
  if (button !== undefined && choice === button.title) await button.run();
}

/**
 * Shows a notification with a button if an error's remedy is to sign in or to change the region.
 * Use it where the error itself appears without buttons.
 * @param retry omit it if the caller tries again by itself
 */
export function offerRemedy(error: unknown, retry?: () => unknown): void {
  if (!(error instanceof HumanError)) return;
  if (error.remedy !== 'signIn' && error.remedy !== 'changeRegion') return;
  void showError(error, retry);
}

interface Button {
  readonly title: string;
  readonly run: () => unknown;
}

export function remedyButton(
  { remedy, terminal, connection, logGroup }: HumanError,
  retry?: () => unknown,
): Button | undefined {
  const command = (title: string, id: CommandId, ...args: readonly unknown[]): Button => ({
    title,
    run: () => executeCommand(id, ...args),
  });
  switch (remedy) {
    case 'retry':
      return retry && { title: vscode.l10n.t('Try Again'), run: retry };
    case 'signIn':
      return terminal === undefined
        ? undefined
        : {
            title: vscode.l10n.t('Sign In'),
            run: () => (retry ? signInAndRetry(terminal, retry) : void typeInTerminal(terminal)),
          };
    case 'editConnection':
      return command(vscode.l10n.t('Edit Connections'), 'cloudhsm.editConnections');
    case 'changeRegion':
      return command(vscode.l10n.t('Change Region…'), 'cloudhsm.changeRegion', connection);
    case 'addConnection':
      return command(vscode.l10n.t('Add Connection'), 'cloudhsm.addConnection');
    case 'checkLogs': {
      const address = logGroup === undefined ? undefined : { connection, logGroup };
      return command(vscode.l10n.t('Why Are There No Logs?'), 'cloudhsm.checkLogs', address);
    }
    case 'showLog':
      return command(vscode.l10n.t('Show Extension Output'), 'cloudhsm.showLog');
    case 'openLargeLog':
      return command(vscode.l10n.t('Open Log Decoded'), 'cloudhsm.openLargeLog');
    case 'query':
      return command(vscode.l10n.t('Query Logs'), 'cloudhsm.queryInsights');
    case undefined:
      return undefined;
  }
}

async function signInAndRetry(terminal: string, retry: () => unknown): Promise<void> {
  const again = vscode.l10n.t('Try Again');
  const signedIn = typeInTerminal(terminal).then(() => again);
  const asked = vscode.window.showInformationMessage(
    vscode.l10n.t('Press Enter in the terminal to sign in, then try again.'),
    again,
  );
  if ((await Promise.race([asked, signedIn])) === again) await retry();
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
        void executeCommand('cloudhsm.refresh');
        resolve();
      }),
      vscode.window.onDidCloseTerminal((closed) => {
        if (closed === terminal) watch.dispose();
      }),
    );
  });
}
