import * as vscode from 'vscode';
import { clientLanguage } from '../platform/languageIds';
import { ClientHover } from '../hovers/clientHover';
import { ClientLogAnalyses } from './clientLogs';
import { ClientProblems } from './clientProblems';
import { ConfigurationProblems, type ConfigurationChecks } from './configurationProblems';
import { describeClientFailure } from '../../log/client/describeClientFailure';
import { decodeClientLines } from '../../log/client/lines/decodeClientLine';
import { isLinkable } from '../../log/client/links/clientMentions';
import { plainLabel } from '../ui/plainLabel';
import { commandLink } from '../platform/commandIds';

/** Longer lines get no action. VS Code asks on every cursor move, and a line may be a whole JSON document. */
const maxActionLength = 1 << 14;

/**
 * Registers the features for client logs and configuration files, when the first one opens. They
 * are a separate bundle because they need neither the index nor the workbench.
 */
export function registerClientLanguage(
  checks: ConfigurationChecks,
  logError: (error: unknown) => void,
): vscode.Disposable {
  const logs = new ClientLogAnalyses();
  const { languages } = vscode;
  return vscode.Disposable.from(
    languages.registerHoverProvider(clientLanguage, new ClientHover(logs)),
    languages.registerDocumentSymbolProvider(clientLanguage, new ClientOutline(logs), {
      label: 'CloudHSM',
    }),
    languages.registerCodeActionsProvider(clientLanguage, { provideCodeActions: auditLogActions }),
    new ClientProblems(logs, logError),
    new ConfigurationProblems(checks, logError),
  );
}

/** An action rather than a link in the hover, which has log text and so may not run commands. */
function auditLogActions(document: vscode.TextDocument, range: vscode.Range): vscode.CodeAction[] {
  const { text } = document.lineAt(range.start);
  if (text.length > maxActionLength || !decodeClientLines(text).some(isLinkable)) return [];
  const title = vscode.l10n.t('Show Beside the Audit Log…');
  const action = new vscode.CodeAction(title, vscode.CodeActionKind.QuickFix);
  const line = new vscode.Location(document.uri, range);
  action.command = commandLink(title, 'cloudhsm.mergeLogs', line);
  return [action];
}

/** Lists each distinct failure in the outline. */
class ClientOutline implements vscode.DocumentSymbolProvider {
  constructor(private readonly logs: ClientLogAnalyses) {}

  async provideDocumentSymbols(document: vscode.TextDocument): Promise<vscode.DocumentSymbol[]> {
    const log = await this.logs.read(document);
    return (log?.failures ?? []).map((failure) => {
      const { range } = document.lineAt(failure.first.at);
      const { title, sentences } = describeClientFailure(failure);
      return new vscode.DocumentSymbol(
        plainLabel(title, 200),
        plainLabel(sentences[0] ?? '', 200),
        vscode.SymbolKind.Event,
        range,
        range,
      );
    });
  }
}
