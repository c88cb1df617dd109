import * as vscode from 'vscode';
import type { ClientFailure } from '../../log/client/clientFailures';
import type { NumberedLine } from '../../log/client/errorReport';
import { describeClientFailure } from '../../log/client/describeClientFailure';
import { capitalised } from '../../log/text/printable';
import { truncationMessage } from '../../log/text/truncationMark';
import { withoutLinks } from '../../log/text/withoutLinks';
import { clientLanguage } from '../platform/languageIds';
import { maxProblems, problemAt } from '../problems/problemSource';
import type { ClientLogAnalyses } from './clientLogs';
import { onEachDocument } from '../platform/openTexts';

const debounceMs = 400;

/** Reports distinct failures and exposed passwords in open client logs as Problems. */
export class ClientProblems implements vscode.Disposable {
  private readonly collection = vscode.languages.createDiagnosticCollection('cloudhsm-client');
  private readonly timers = new Map<string, NodeJS.Timeout>();
  private readonly subscription: vscode.Disposable;

  constructor(
    private readonly logs: ClientLogAnalyses,
    private readonly logError: (error: unknown) => void,
  ) {
    const { workspace } = vscode;
    this.subscription = vscode.Disposable.from(
      onEachDocument((document) => this.scheduleUpdate(document, 0)),
      workspace.onDidChangeTextDocument(({ document }) =>
        this.scheduleUpdate(document, debounceMs),
      ),
      // A language change also fires close and open.
      workspace.onDidCloseTextDocument(({ uri }) => this.forget(uri)),
    );
  }

  dispose(): void {
    for (const timer of this.timers.values()) clearTimeout(timer);
    vscode.Disposable.from(this.subscription, this.collection).dispose();
  }

  private scheduleUpdate(document: vscode.TextDocument, ms: number): void {
    if (document.languageId !== clientLanguage) return;
    const key = document.uri.toString();
    clearTimeout(this.timers.get(key));
    const list = (): void => void this.update(document).catch(this.logError);
    this.timers.set(key, setTimeout(list, ms));
  }

  private async update(document: vscode.TextDocument): Promise<void> {
    const log = await this.logs.read(document);
    if (log === undefined || document.isClosed || document.languageId !== clientLanguage) return;
    const { failures, secrets, orderDoubt, isTruncated } = log;
    const remarks = [
      ...(isTruncated ? [logRemark(document, truncationMessage())] : []),
      ...(orderDoubt ? [logRemark(document, orderDoubt.sentence)] : []),
      ...secretRemark(document, secrets),
    ];
    this.collection.set(document.uri, [
      ...remarks,
      ...failures
        .slice(0, maxProblems - Math.max(1, remarks.length))
        .map((failure) => problemOf(document, failure)),
    ]);
  }

  private forget(uri: vscode.Uri): void {
    clearTimeout(this.timers.get(uri.toString()));
    this.timers.delete(uri.toString());
    this.collection.delete(uri);
  }
}

function problemOf(document: vscode.TextDocument, failure: ClientFailure): vscode.Diagnostic {
  const { title, link } = describeClientFailure(failure);
  const problem = problemAt(
    rangeOf(document, failure.first.at),
    // VS Code shows this above the hover, which has the meaning and the remedy.
    withoutLinks(title),
    severityOf(failure),
  );
  if (link !== undefined) {
    problem.code = { value: vscode.l10n.t('Documentation'), target: vscode.Uri.parse(link) };
  }
  const related = (placed: Pick<NumberedLine, 'at'> | undefined, message: string) =>
    placed === undefined || placed.at === failure.first.at
      ? []
      : [
          new vscode.DiagnosticRelatedInformation(
            new vscode.Location(document.uri, rangeOf(document, placed.at)),
            message,
          ),
        ];
  problem.relatedInformation = [
    ...related(failure.result, vscode.l10n.t('This call failed because of it.')),
    ...related(failure.last, vscode.l10n.t('Last occurrence.')),
    ...related(failure.connected, vscode.l10n.t('The HSM connected here.')),
  ];
  return problem;
}

function severityOf({ first, connected }: ClientFailure): vscode.DiagnosticSeverity {
  if (connected !== undefined) return vscode.DiagnosticSeverity.Information;
  return (first.line.level ?? 'ERR').startsWith('ERR')
    ? vscode.DiagnosticSeverity.Error
    : vscode.DiagnosticSeverity.Warning;
}

/** A warning about the whole log. */
function logRemark(document: vscode.TextDocument, sentence: string): vscode.Diagnostic {
  return problemAt(rangeOf(document, 0), capitalised(sentence), vscode.DiagnosticSeverity.Warning);
}

function secretRemark(
  document: vscode.TextDocument,
  [first, ...others]: readonly number[],
): vscode.Diagnostic[] {
  if (first === undefined) return [];
  const message =
    others.length === 0
      ? vscode.l10n.t(
          'This line seems to hold a password or another secret. Remove it before you share the log.',
        )
      : vscode.l10n.t(
          '{0} lines seem to hold a password or another secret; the first is here. Remove them before you share the log.',
          others.length + 1,
        );
  return [problemAt(rangeOf(document, first), message, vscode.DiagnosticSeverity.Warning)];
}

/** The range of a line without surrounding whitespace. */
function rangeOf(document: vscode.TextDocument, line: number): vscode.Range {
  const { firstNonWhitespaceCharacterIndex: start, text } = document.lineAt(line);
  return new vscode.Range(line, start, line, Math.max(start, text.trimEnd().length));
}
