import * as vscode from 'vscode';
import { prepareSingleLogRecord } from '../../../cluster/subjects/singleLogRecord';
import { streamOfRow } from '../../../answers/input/namedLog';
import { eventIdOfRow } from '../../../answers/explorerModel/columns/eventIds';
import { formatAnyOfTerm, timeTerm } from '../../../log/search/searchText';
import { formatTerm } from '../../../log/search/searchTerms';
import { formatHex } from '../../../log/text/exactNumber';
import { unknownSessionMessage } from '../../../cluster/describe/describeHandle';
import { findSession } from '../../../cluster/subjects/relations';
import { hostSlicing, inSlices } from '../../../log/collections/slices';
import type { AuditLog } from '../../../log/table/auditLog';
import type { EventTable } from '../../../log/table/eventTable';
import { sessionBits } from '../../../log/event/sessionHandle';
import { HumanError } from '../../../sources/humanError';
import { requireSelection } from '../activeLog';
import { getChosenEvents } from '../export/chosenEvents';
import type { CommandFactory } from '../context';
import { updateExplorer } from './explore';
import { openDecodedText } from './openAsText';
import { pickName } from '../pickers/namePick';
import { appendTerms } from '../../../log/search/searchEdits';

/**
 * Creates a command that narrows the search by a field of the selected event.
 * @param filterAt returns the terms to add; undefined if the event lacks the field
 * @param nothing the error message for that case
 */
function createFilterCommand(
  filterAt: (
    log: AuditLog,
    row: number,
    known: { readonly user: string | undefined; readonly hsm: string | undefined },
  ) => Promise<string | undefined>,
  nothing: () => string,
): CommandFactory {
  return (context) => async () => {
    requireSelection(context);
    const { address, logs, event, events } = await getChosenEvents(context);
    const named = event && logs[event.log];
    if (event === undefined || named === undefined) throw new HumanError(nothing());
    const user = events.subject(event, 'user');
    const filter = await filterAt(named.log, event.row, {
      user: user?.kind === 'user' ? user.name : undefined,
      hsm:
        logs.length > 1
          ? (streamOfRow(named, event.row) ?? named.fileName)
          : streamOfRow({ ...named, name: undefined }, event.row),
    });
    if (filter === undefined) throw new HumanError(nothing());
    const narrowed = (search: string): string => appendTerms(search, filter);
    if (context.prefersText())
      await openDecodedText(context, { ...address, search: narrowed(address.search) }, event);
    else
      await updateExplorer(context, (search) => ({
        search: narrowed(search),
        event: eventIdOfRow(named.log.table, event.row),
      }));
  };
}

/** Every event on the keys of the event at the cursor. */
export const filterByKey = createFilterCommand(
  ({ table }, row) => {
    const handles = [table.privateKey(row), table.publicKey(row), table.key(row)];
    const keys = [...new Set(handles.filter((key) => key !== undefined))].filter(
      (key) => key !== 0n,
    );
    return Promise.resolve(
      keys.length === 0 ? undefined : formatAnyOfTerm('key', keys.map(String)),
    );
  },
  () => vscode.l10n.t('This event names no key. Put the cursor on one that does.'),
);

/** Every event by or about the user at the cursor. */
export const filterByUser = createFilterCommand(
  async ({ table }, row, { user }) => {
    const names = [table.user(row), table.targetUser(row)].filter((name) => name !== undefined);
    const [first = user] = names;
    if (names.length < 2) return first === undefined ? undefined : formatTerm('user', first);
    const chosen = await pickName(names, { title: vscode.l10n.t('Filter by which user?') });
    if (chosen === undefined) throw new vscode.CancellationError();
    return formatTerm('user', chosen);
  },
  () => vscode.l10n.t('This event names no user. Put the cursor on one that does.'),
);

/** The first and last time of `rows` in Unix µs; empty if any row has no time. */
function timesOf(table: EventTable, rows: readonly number[]): readonly bigint[] {
  let first = Infinity;
  let last = -Infinity;
  for (const row of rows) {
    first = Math.min(first, table.timeUsecs(row));
    last = Math.max(last, table.timeUsecs(row));
  }
  return isNaN(first) ? [] : [BigInt(first), BigInt(last)];
}

/** Every event of the session at the cursor, as Find References lists them. */
export const filterBySession = createFilterCommand(
  async (log, row, { hsm: stream }) => {
    const { table } = log;
    const handle = table.sessionHandle(row);
    if (handle === undefined) return undefined;
    await inSlices(prepareSingleLogRecord(log), hostSlicing);
    const session = findSession(log, row);
    if (session === undefined) throw new HumanError(unknownSessionMessage());
    const [first, last] = timesOf(table, session.rows);
    const reboot = table.rebootCounter(row);
    return appendTerms(
      formatTerm('connection', formatHex((handle >> sessionBits) << sessionBits)),
      reboot === undefined ? '' : formatTerm('start', formatHex(reboot)),
      stream === undefined ? '' : formatTerm('hsm', stream),
      // Exclude earlier and later sessions on the same connection.
      first === undefined ? '' : (timeTerm('since', first) ?? ''),
      session.isOver && last !== undefined ? (timeTerm('until', last + 1n) ?? '') : '',
    );
  },
  () => vscode.l10n.t('This event has no session handle. Put the cursor on one that has.'),
);
