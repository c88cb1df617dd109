import * as vscode from 'vscode';
import { describeClientFailure } from '../../client/describeClientFailure';
import { plainLabel } from '../plainLabel';
import type { ClientLogs } from './clientLogs';

/** Lists each distinct failure in the outline. */
export class ClientOutline implements vscode.DocumentSymbolProvider {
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
