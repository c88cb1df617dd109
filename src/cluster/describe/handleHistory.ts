import * as l10n from '@vscode/l10n';
import { OutcomeCode } from '../../log/event/outcome';
import { prose } from '../../log/reference/hoverDescription';
import { opcodeByName, opcodeByStem } from '../../log/reference/opcodes';
import type { EventTable } from '../../log/table/eventTable';
import { joinPhrases, type Phrase } from '../../log/text/phrase';
import { capitalised } from '../../log/text/printable';
import { formatInteger } from '../../log/text/quantities';
import { linkRow, type HoverContext } from './hoverContext';

/** What can happen to a key or certificate, most notable first, by verb, command or operation. */
const actions = new Map([
  ['generate-key', 'created'],
  ['CreateObject', 'created'],
  ['import', 'imported'],
  ['delete', 'deleted'],
  ['DestroyObject', 'deleted'],
  ['export', 'exported'],
  ['share', 'shared or unshared'],
  ['modify', 'changed'],
  ['SetAttributeValues', 'changed'],
  ['insert-key', 'received as a copy'],
  ['extract-key', 'copied for another HSM'],
  ['use-key', 'used'],
]);
const otherAction = 'named';
const ranking = [...new Set(actions.values()), otherAction];
const maxLinks = 3;

interface HandleEvent {
  readonly row: number;
  readonly action: string;
}

function actionOf(table: EventTable, row: number): string {
  if (table.outcome(row) !== OutcomeCode.success) return otherAction;
  const name = table.opcode(row) ?? '';
  const { verb = '', command = name } = opcodeByName(name) ?? opcodeByStem(name) ?? {};
  return actions.get(verb) ?? actions.get(command) ?? otherAction;
}

/** Links to the most notable other events with a handle, and counts the rest. */
export function describeHandleHistory(handle: bigint, context: HoverContext): Phrase {
  const { table, lookups } = context.log;
  const all = Array.from(lookups.onKey(handle), (row) => ({ row, action: actionOf(table, row) }));
  const others = eventsOfSameKey(table, all, context.row).filter(({ row }) => row !== context.row);
  const firstRows = new Map<string, number>();
  for (const { row, action } of others) if (!firstRows.has(action)) firstRows.set(action, row);
  const links = ranking
    .flatMap((action) => firstRows.get(action) ?? [])
    .slice(0, maxLinks)
    .sort((one, other) => table.timeUsecs(one) - table.timeUsecs(other))
    .map((row, at) => {
      const action = l10n.t(actionOf(table, row));
      return linkRow(context, at === 0 ? capitalised(action) : action, row);
    });
  const rest = others.length - links.length;
  const more = prose(
    rest === 1 ? '1 more event in this log' : '{0} more events in this log',
    formatInteger(rest),
  );
  return joinPhrases([
    others.length + 1 < all.length ? prose('The log also has another key with this handle.') : [],
    joinPhrases([...links, rest === 0 ? [] : more], ' · '),
  ]);
}

/** Drops the events of other keys with the handle. A creation begins a new key if one was created or deleted before. */
function eventsOfSameKey(
  table: EventTable,
  events: readonly HandleEvent[],
  own: number,
): readonly HandleEvent[] {
  const ownTime = table.timeUsecs(own);
  const creations: number[] = [];
  let first = Infinity;
  for (const { row, action } of events) {
    const isCreation = action === 'created' || action === 'imported';
    if (isCreation) creations.push(table.timeUsecs(row));
    if (isCreation || action === 'deleted') first = Math.min(first, table.timeUsecs(row));
  }
  let [from, to] = [-Infinity, Infinity];
  for (const time of creations.filter((one) => one > first)) {
    if (time <= ownTime) from = Math.max(from, time);
    else to = Math.min(to, time);
  }
  // An event without a time stays.
  return events.filter(({ row }) => !(table.timeUsecs(row) < from || table.timeUsecs(row) >= to));
}
