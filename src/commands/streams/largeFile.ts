import * as vscode from 'vscode';
import { baseName } from '../../documents/files/baseName';
import { looksLikeAuditLog } from '../../audit/text/looksLikeAuditLog';
import { fileHead } from '../../sources/files/fileHead';
import type { CommandFactory } from '../context';
import { withoutLinks } from '../../audit/text/withoutLinks';

const headBytes = 4096;

/** Offers the explorer for an audit log that is too large for extensions. */
export const offerWaysOut: CommandFactory =
  ({ largeLogs }) =>
  async (uri: vscode.Uri) => {
    if (!looksLikeAuditLog(await fileHead(uri.fsPath, headBytes))) return;
    largeLogs.add(uri);
    const explore = vscode.l10n.t('Explore');
    const name = baseName(uri);
    const choice = await vscode.window.showInformationMessage(
      withoutLinks(
        vscode.l10n.t(
          '{0} is larger than 50 MB: VS Code shows its text, but lets no extension explain or colour it.',
          name,
        ),
      ),
      explore,
    );
    if (choice === explore) await vscode.commands.executeCommand('cloudhsm.explore', uri);
  };
