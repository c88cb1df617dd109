import * as vscode from 'vscode';
import { formatDayNumber } from '../../../cluster/checkpoints/checkpoint';
import type { DecodedView } from '../../../answers/decoded/decodedView';
import { OutcomeCode } from '../../../log/event/outcome';
import { inSlices, backgroundSlicing, type Steps } from '../../../log/collections/slices';
import { EventNames } from '../symbols/eventName';
import { splitRowRuns } from '../symbols/outlineGroups';
import type { DecodedLookup } from './decodedViews';

/**
 * Larger views list only failures, up to this many, because VS Code copies every symbol to the
 * renderer.
 */
const maxListed = 10_000;

/** The outline of a decoded view: events grouped by day. */
export class DecodedOutline implements vscode.DocumentSymbolProvider {
  constructor(private readonly lookup: DecodedLookup) {}

  async provideDocumentSymbols({ uri }: vscode.TextDocument): Promise<vscode.DocumentSymbol[]> {
    const view = this.lookup(uri);
    return view === undefined ? [] : inSlices(daySymbols(view), backgroundSlicing);
  }
}

function* daySymbols({ eventCount, logs, parts }: DecodedView): Steps<vscode.DocumentSymbol[]> {
  const { order, lineOfEntry } = parts;
  const named = logs.map(({ log }) => ({
    table: log.table,
    names: new EventNames(log, parts.names?.labelAt),
  }));
  const logOf = (entry: number) => named[order.logs[entry] ?? 0];
  const symbol = (
    name: string,
    detail: string,
    kind: vscode.SymbolKind,
    first: number,
    last = first,
  ): vscode.DocumentSymbol => {
    const range = new vscode.Range(lineOfEntry[first] ?? 0, 0, lineOfEntry[last] ?? 0, 2 ** 16);
    return new vscode.DocumentSymbol(name, detail, kind, range, range.with({ end: range.start }));
  };
  const isCut = eventCount > maxListed;
  const days: vscode.DocumentSymbol[] = [];
  let left = maxListed;
  for (const { from, to, value } of yield* splitRowRuns(0, eventCount, (entry) =>
    logOf(entry)?.names.day(order.rows[entry] ?? 0),
  )) {
    yield;
    const day = symbol(
      value === undefined ? vscode.l10n.t('without a time') : formatDayNumber(value),
      '',
      vscode.SymbolKind.Namespace,
      from,
      to - 1,
    );
    for (let entry = from; entry < to && left > 0; entry++) {
      const log = logOf(entry);
      const row = order.rows[entry] ?? 0;
      if (log === undefined || (isCut && log.table.outcome(row) !== OutcomeCode.failure)) continue;
      day.children.push(
        symbol(log.names.name(row), log.names.subject(row), log.names.kind(row), entry),
      );
      left--;
    }
    if (isCut)
      day.detail = vscode.l10n.t('{0} events, {1} failures listed', to - from, day.children.length);
    days.push(day);
  }
  return days;
}
