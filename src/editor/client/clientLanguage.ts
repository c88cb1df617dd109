import * as vscode from 'vscode';
import { clientLanguage } from '../languages';
import { ClientHover } from './clientHover';
import { ClientLogs } from './clientLogs';
import { ClientOutline } from './clientOutline';
import { ClientProblems } from './clientProblems';
import { ConfigurationProblems, type ConfigurationChecks } from './configurationProblems';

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
