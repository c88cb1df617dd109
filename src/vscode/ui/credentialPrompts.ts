import * as vscode from 'vscode';
import { printable } from '../../log/text/printable';
import { withoutLinks } from '../../log/text/withoutLinks';
import { parseMfaCode, type AskForMfaCode } from '../../sources/cloudwatch/credentials/mfaSessions';
import { askText } from './prompts';

/** Prompts for an MFA code. The code is used once and never stored. */
export const askForMfaCode: AskForMfaCode = async (profile, device) => {
  const text = await askText({
    title: vscode.l10n.t('MFA code for profile {0}', printable(profile)),
    prompt: withoutLinks(vscode.l10n.t('The six digits that {0} shows now.', printable(device))),
    placeHolder: '123456',
    validateInput: (typed) =>
      parseMfaCode(typed) === undefined
        ? vscode.l10n.t('A code has six digits. Press Escape to cancel.')
        : undefined,
  });
  return text === undefined ? undefined : parseMfaCode(text);
};

export function showSignInWarning(message: string): void {
  void vscode.window.showWarningMessage(withoutLinks(message));
}
