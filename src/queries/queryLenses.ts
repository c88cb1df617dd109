import * as vscode from 'vscode';
import { estimateWords } from '../sources/insights/scanWords';
import { isMistaken, type QueryDocuments } from './queryDocuments';

/** The code lenses above a query: run, range and estimate. */
export class QueryLenses implements vscode.CodeLensProvider {
  readonly onDidChangeCodeLenses: vscode.Event<void>;

  constructor(private readonly queries: QueryDocuments) {
    this.onDidChangeCodeLenses = queries.onDidChange;
  }

  provideCodeLenses(document: vscode.TextDocument): vscode.CodeLens[] {
    const top = new vscode.Range(0, 0, 0, 0);
    const lens = (title: string, name: string): vscode.CodeLens =>
      new vscode.CodeLens(top, { title, command: `cloudhsm.${name}` });
    const query = this.queries.query(document);
    const bytes = isMistaken(query) ? undefined : this.queries.estimate(query);
    return [
      lens(`$(play)\u00a0${vscode.l10n.t('Run Query')}`, 'runQuery'),
      lens(vscode.l10n.t('Change the Range'), 'chooseQueryRange'),
      // The longest goes last, since a narrow window truncates it.
      lens(
        bytes === undefined
          ? vscode.l10n.t('Estimate the Cost')
          : vscode.l10n.t('Estimate: {0}', estimateWords(bytes)),
        'estimateQuery',
      ),
    ];
  }
}
