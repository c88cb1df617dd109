import * as vscode from 'vscode';
import type { ShownEvent } from '../../audit/decoded/decodedView';
import { foundOrder } from '../../audit/decoded/foundOrder';
import type { EventOrder } from '../../audit/decoded/mergedOrder';
import { viewRecords } from '../../audit/decoded/viewRecords';
import { inSlices, hostSlicing } from '../../audit/slices';
import { wantedEvents } from '../../documents/asText/decodedAddress';
import type { EventList } from '../../documents/export/exportedEvents';
import { HumanError } from '../../sources/humanError';
import type { ChosenEvents } from './chosenEvents';

export interface ExportChoice {
  readonly list: EventList;
  readonly isSelection: boolean;
}

/**
 * The events to export: all that the editor shows or, if the user prefers, the selection.
 * @param now Unix ms
 * @returns undefined on Escape
 */
export async function exportChoice(
  { address, logs, selected }: ChosenEvents,
  now: number,
): Promise<ExportChoice | undefined> {
  const sources = logs.map(({ source }) => source);
  const wanted = wantedEvents(address, logs, now);
  // Includes events that did not fit in the tab.
  const order = foundOrder(
    wanted,
    wanted.search && (await inSlices(viewRecords(logs), hostSlicing)),
  );
  const all = (): ExportChoice => ({
    list: { sources, logs, events: allEvents(order) },
    isSelection: false,
  });
  if (selected === undefined) return all();
  const count = ({ length }: { readonly length: number }): string =>
    length === 1
      ? vscode.l10n.t('1 event')
      : vscode.l10n.t('{0} events', length.toLocaleString(vscode.env.language));
  const items = [
    { label: vscode.l10n.t('The selection'), description: count(selected), isSelection: true },
    {
      label: vscode.l10n.t('Everything shown'),
      description: count(order),
      isSelection: false,
    },
  ];
  const title = vscode.l10n.t('Export which events?');
  const chosen = await vscode.window.showQuickPick(items, { title });
  if (chosen === undefined) return undefined;
  const { isSelection } = chosen;
  return isSelection ? { list: { sources, logs, events: selected }, isSelection } : all();
}

/** Exports are built in memory. */
const mostEvents = 1_500_000;

function allEvents(order: EventOrder): readonly ShownEvent[] {
  if (order.length === 0) throw new HumanError(vscode.l10n.t('There is no event to export here.'));
  if (order.length > mostEvents) {
    throw new HumanError(
      vscode.l10n.t(
        'More than 1.5 million events cannot be exported here. Narrow the search, or use cloudhsm-logs decode.',
      ),
    );
  }
  return Array.from(order.rows, (row, entry) => ({ log: order.logs[entry] ?? 0, row }));
}
