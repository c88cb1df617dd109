import * as vscode from 'vscode';
import { withoutLinks } from '../../log/text/withoutLinks';
import {
  checkAddresses,
  parseClientConfiguration,
  type ListedCluster,
  type ClientSetting,
} from '../../log/client/configuration';
import { clientConfiguration } from '../platform/languageIds';
import { problemAt } from '../problems/problemSource';
import { onEachDocument, rangeBetween } from '../platform/openTexts';

/** The lookups needed to validate a configuration. */
export interface ConfigurationChecks {
  /** The clusters of all connections, and a message for each connection that failed. */
  clusters(): Promise<{
    readonly clusters: readonly ListedCluster[];
    readonly errors: readonly string[];
  }>;
  /** Whether this user cannot write the log that a configuration file names. */
  isUnwritable(logFile: string, configurationFile: string): Promise<boolean>;
}

/** Internal to the CodeLens. */
const checkCommand = '_cloudhsm.checkAddresses';

/**
 * Warns about addresses that match no HSM and about an unwritable log file. AWS is called only on
 * request, because it may need a sign-in.
 */
export class ConfigurationProblems implements vscode.CodeLensProvider, vscode.Disposable {
  private readonly collection =
    vscode.languages.createDiagnosticCollection('cloudhsm-configuration');
  private readonly changes = new vscode.EventEmitter<void>();
  readonly onDidChangeCodeLenses = this.changes.event;
  private readonly listed = new WeakMap<vscode.TextDocument, readonly ListedCluster[]>();
  private readonly subscription: vscode.Disposable;

  constructor(
    private readonly checks: ConfigurationChecks,
    logError: (error: unknown) => void,
  ) {
    const { workspace } = vscode;
    const update = (document: vscode.TextDocument): void =>
      void this.update(document).catch(logError);
    this.subscription = vscode.Disposable.from(
      onEachDocument(update),
      workspace.onDidChangeTextDocument(({ document }) => update(document)),
      workspace.onDidCloseTextDocument(({ uri }) => this.collection.delete(uri)),
      vscode.languages.registerCodeLensProvider(clientConfiguration, this),
      vscode.commands.registerCommand(checkCommand, (uri: vscode.Uri) => this.checkAddresses(uri)),
    );
  }

  dispose(): void {
    vscode.Disposable.from(this.subscription, this.changes, this.collection).dispose();
  }

  provideCodeLenses(document: vscode.TextDocument): vscode.CodeLens[] {
    const listed = this.listed.get(document);
    return parseClientConfiguration(document.getText()).clusters.flatMap((cluster) => {
      const [first] = cluster.addresses;
      if (first === undefined) return [];
      const title =
        listed !== undefined && checkAddresses(cluster, listed).length === 0
          ? vscode.l10n.t('All addresses are HSMs of the cluster. Check Again')
          : vscode.l10n.t('Check Addresses with AWS');
      return new vscode.CodeLens(rangeOf(document, first), {
        title,
        command: checkCommand,
        arguments: [document.uri],
      });
    });
  }

  private async checkAddresses(uri: vscode.Uri): Promise<void> {
    const document = await vscode.workspace.openTextDocument(uri);
    const { clusters, errors } = await vscode.window.withProgress(
      { location: vscode.ProgressLocation.Window, title: vscode.l10n.t('Listing the HSMs') },
      () => this.checks.clusters(),
    );
    for (const error of errors) void vscode.window.showWarningMessage(withoutLinks(error));
    if (clusters.length === 0 && errors.length > 0) return;
    this.listed.set(document, clusters);
    this.changes.fire();
    await this.update(document);
  }

  private async update(document: vscode.TextDocument): Promise<void> {
    if (vscode.languages.match(clientConfiguration, document) === 0) return;
    const { uri, version } = document;
    const { clusters, logFile } = parseClientConfiguration(document.getText());
    const isUnwritable =
      logFile !== undefined &&
      uri.scheme === 'file' &&
      (await this.checks.isUnwritable(logFile.value, uri.fsPath));
    if (document.version !== version || document.isClosed) return;
    const listed = this.listed.get(document);
    const warnings =
      listed === undefined ? [] : clusters.flatMap((one) => checkAddresses(one, listed));
    if (isUnwritable) {
      const message = vscode.l10n.t(
        'You cannot write this log on this machine. Make sure that the user who runs the application can, or log to the terminal: --log-type term',
      );
      warnings.push({ setting: logFile, message });
    }
    this.collection.set(
      uri,
      warnings.map(({ setting, message }) =>
        problemAt(
          rangeOf(document, setting),
          withoutLinks(message),
          vscode.DiagnosticSeverity.Warning,
        ),
      ),
    );
  }
}

function rangeOf(document: vscode.TextDocument, { offset, length }: ClientSetting): vscode.Range {
  return rangeBetween(document, offset, offset + length);
}
