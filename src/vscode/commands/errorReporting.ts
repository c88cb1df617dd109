import * as vscode from 'vscode';
import { withoutLinks } from '../../log/text/withoutLinks';
import { asHumanError, HumanError } from '../../sources/humanError';
import { typeInTerminal } from './credentialPrompts';
import type { Command, CommandFactory } from './context';

function isCancellation(error: unknown): boolean {
  return (
    error instanceof vscode.CancellationError ||
    (error instanceof Error && error.name === 'AbortError')
  );
}

/**
 * Wraps a command to show its errors: a `HumanError` with a button for its remedy, anything else
 * with a link to the log. Cancellation is ignored.
 * @param report logs an error
 */
export function withErrorReporting(command: Command, report: (error: unknown) => void): Command {
  const reported: Command = async (...args: never[]) => {
    try {
      return await command(...args);
    } catch (error) {
      if (isCancellation(error)) return undefined;
      report(error);
      await showError(asHumanError(error), () => reported(...args));
      return undefined;
    }
  };
  return reported;
}

/** Shows an error with a button for its remedy. */
export async function showError(error: HumanError, retry?: () => unknown): Promise<void> {
  const button = remedyButton(error, retry);
  const titles = button === undefined ? [] : [button.title];
  const choice = await vscode.window.showErrorMessage(withoutLinks(error.message), ...titles);
  if (button !== undefined && choice === button.title) await button.run();
}

/**
 * For an error that is shown where there can be no button: if it asks the user to sign in or to
 * correct the region, a notification offers that.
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
  { remedy, terminal, connection }: HumanError,
  retry?: () => unknown,
): Button | undefined {
  const command = (title: string, name: string, ...args: readonly unknown[]): Button => ({
    title,
    run: () => vscode.commands.executeCommand(`cloudhsm.${name}`, ...args),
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
      return command(vscode.l10n.t('Edit Connections'), 'editConnections');
    case 'changeRegion':
      return command(vscode.l10n.t('Change Region…'), 'changeRegion', connection);
    case 'addConnection':
      return command(vscode.l10n.t('Add Connection'), 'addConnection');
    case 'showLog':
      return command(vscode.l10n.t('Show Log'), 'showLog');
    case 'openLargeLog':
      return command(vscode.l10n.t('Explore'), 'openLargeLog');
    case 'query':
      return command(vscode.l10n.t('Query Logs'), 'queryInsights');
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

export const showLog: CommandFactory =
  ({ log }) =>
  () =>
    log.show();
