import * as vscode from 'vscode';
import { clientLanguage } from '../languages';
import { ClientHover } from './clientHover';
import { ClientLogs } from './clientLogs';
import { ClientProblems } from './clientProblems';
import { ConfigurationProblems, type ConfigurationChecks } from './configurationProblems';
import { describeClientFailure } from '../../client/describeClientFailure';
import { plainLabel } from '../plainLabel';

/**
 * Registers the features for client logs and configuration files, when the first one opens. They
 * are a separate bundle because they need neither the index nor the workbench.
 */
export function registerClientLanguage(
  checks: ConfigurationChecks,
  report: (error: unknown) => void,
): vscode.Disposable {
  const logs = new ClientLogs();
  const { languages } = vscode;
  return vscode.Disposable.from(
    languages.registerHoverProvider(clientLanguage, new ClientHover()),
    languages.registerDocumentSymbolProvider(clientLanguage, new ClientOutline(logs), {
      label: 'CloudHSM',
    }),
    new ClientProblems(logs, report),
    new ConfigurationProblems(checks, report),
  );
}

/** Lists each distinct failure in the outline. */
class ClientOutline implements vscode.DocumentSymbolProvider {
  constructor(private readonly logs: ClientLogs) {}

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
