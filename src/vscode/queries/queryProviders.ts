import * as vscode from 'vscode';
import { auditParseCommands } from '../../log/cloudwatchSearch/auditParse';
import { opcodes } from '../../log/reference/opcodes';
import { formatEstimate } from '../../sources/insights/queryCost';
import { headerKeys, parseQueryDocument } from '../../sources/insights/queryDocument';
import { hasMistakes, type QueryDocuments } from './queryDocuments';
import {
  auditFields,
  builtInFields,
  findDefinedFields,
  queryCommandKeywords,
  queryFunctionKeywords,
  type QueryKeyword,
} from './queryKeywords';
import { commandLink, type CommandId } from '../platform/commandIds';

const { CompletionItemKind: Kind } = vscode;

/** Completion for a query and its header. */
export class QueryCompletion implements vscode.CompletionItemProvider {
  static readonly triggers = ['@', '|', '"', '#', ':'];

  /** @param connections returns the connection names */
  constructor(private readonly connections: () => readonly string[]) {}

  provideCompletionItems(
    document: vscode.TextDocument,
    position: vscode.Position,
  ): vscode.CompletionItem[] {
    const line = document.lineAt(position.line).text.slice(0, position.character);
    const { textAt, text } = parseQueryDocument(document.getText());
    const [, key] = /^\s*#\s*([\w ]+?)\s*:/.exec(line) ?? [];
    if (key !== undefined) return this.valuesOf(key.toLowerCase(), document, position, line);
    if (/^\s*#/.test(line)) return document.offsetAt(position) <= textAt + 1 ? keyItems() : [];
    const quote = /"([\w]*)$/.exec(line);
    if (quote !== null && line.split('"').length % 2 === 0) return opcodeItems();
    const isStart = /(?:^|\|)\s*\w*$/.test(line);
    return isStart ? commandItems() : wordItems(document, position, text);
  }

  private valuesOf(
    key: string,
    document: vscode.TextDocument,
    position: vscode.Position,
    line: string,
  ): vscode.CompletionItem[] {
    const start = line.indexOf(':') + 1;
    const blanks = /^\s*/.exec(line.slice(start))?.[0].length ?? 0;
    const value = new vscode.Range(
      position.with({ character: start + blanks }),
      document.lineAt(position.line).range.end,
    );
    return this.values(key).map((word, index) => {
      const item = itemOf(word, Kind.Value);
      item.range = value;
      item.insertText = blanks === 0 ? ` ${word.name}` : word.name;
      item.filterText = item.insertText;
      item.sortText = String(index).padStart(3, '0');
      return item;
    });
  }

  private values(key: string): readonly QueryKeyword[] {
    if (key === 'connection') return this.connections().map((name) => ({ name, meaning: '' }));
    if (key !== 'range') return [];
    return [
      { name: '15m', meaning: vscode.l10n.t('the last 15 minutes') },
      { name: '1h', meaning: vscode.l10n.t('the last hour') },
      { name: '1d', meaning: vscode.l10n.t('the last day') },
      { name: '7d', meaning: vscode.l10n.t('the last week') },
      { name: '30d', meaning: vscode.l10n.t('the last 30 days') },
      {
        name: '2026-03-12 03:00 to 04:00',
        meaning: vscode.l10n.t('from one time to another, UTC'),
      },
      { name: 'start to end', meaning: vscode.l10n.t('everything that is stored') },
    ];
  }
}

function keyItems(): vscode.CompletionItem[] {
  return headerKeys.map((key) => {
    const item = new vscode.CompletionItem(`${key}:`, Kind.Property);
    item.insertText = `${key}: `;
    return item;
  });
}

function opcodeItems(): vscode.CompletionItem[] {
  return opcodes.map(({ name, short }) =>
    itemOf({ name, meaning: vscode.l10n.t(short) }, Kind.EnumMember),
  );
}

function commandItems(): vscode.CompletionItem[] {
  const items = queryCommandKeywords().map((word) => itemOf(word, Kind.Keyword));
  const parse = new vscode.CompletionItem('parse CloudHSM events', Kind.Snippet);
  parse.insertText = auditParseCommands;
  parse.detail = vscode.l10n.t('Extracts the fields of audit events, in both format generations');
  parse.documentation = auditFields.join(', ');
  return [...items, parse];
}

function wordItems(
  document: vscode.TextDocument,
  position: vscode.Position,
  text: string,
): vscode.CompletionItem[] {
  // Include `@`, which is not always a word character.
  const range = document.getWordRangeAtPosition(position, /@?\w+|@/);
  const own = findDefinedFields(text);
  const parsed = auditFields.filter((name) => !own.includes(name));
  const items = [
    ...own.map((name) => ({ name, meaning: vscode.l10n.t('A field of this query') })),
    ...parsed.map((name) => ({
      name,
      meaning: vscode.l10n.t('A field that “parse CloudHSM events” extracts'),
    })),
    ...builtInFields(),
  ].map((word) => itemOf(word, Kind.Field));
  for (const item of items) if (range !== undefined) item.range = range;
  return [...items, ...queryFunctionKeywords().map((word) => itemOf(word, Kind.Function))];
}

function itemOf({ name, meaning }: QueryKeyword, kind: vscode.CompletionItemKind) {
  const item = new vscode.CompletionItem(name, kind);
  item.detail = meaning;
  return item;
}

/** The code lenses above a query: run, range and estimate. */
export class QueryLenses implements vscode.CodeLensProvider {
  readonly onDidChangeCodeLenses: vscode.Event<void>;

  constructor(private readonly queries: QueryDocuments) {
    this.onDidChangeCodeLenses = queries.onDidChange;
  }

  provideCodeLenses(document: vscode.TextDocument): vscode.CodeLens[] {
    const top = new vscode.Range(0, 0, 0, 0);
    const lens = (title: string, id: CommandId) => new vscode.CodeLens(top, commandLink(title, id));
    const query = this.queries.parse(document);
    const bytes = hasMistakes(query) ? undefined : this.queries.estimate(query);
    return [
      lens(`$(play)\u00a0${vscode.l10n.t('Run Query')}`, 'cloudhsm.runQuery'),
      lens(vscode.l10n.t('Change the Range'), 'cloudhsm.chooseQueryRange'),
      // The longest goes last, since a narrow window truncates it.
      lens(
        bytes === undefined
          ? vscode.l10n.t('Estimate the Cost')
          : vscode.l10n.t('Estimate: {0}', formatEstimate(bytes)),
        'cloudhsm.estimateQuery',
      ),
    ];
  }
}
