import * as l10n from '@vscode/l10n';
import { pickColumns } from '../../cluster/report/columns';
import {
  type InventoryColumn,
  keyColumns,
  userColumns,
} from '../../cluster/findings/activity/inventory/inventoryColumns';
import { formatForReading } from '../../cluster/report/namedTables';
import type { RecordRow, RecordTable } from '../../cluster/report/recordTable';
import type { NamedListing } from '../../log/listings/listing';
import { roleOfCliName } from '../../log/reference/userTypes';
import type { InputProblems } from '../input/inputProblems';
import { type Io, printNote } from '../io';
import { renderRecordTables } from '../terminal/moments';
import type { ClientReport } from './clientReport';

/** Warns that JSON and CSV omit listings that come without an audit log. */
export function noteLoneListings({ loneListings }: InputProblems, io: Io): void {
  if (loneListings.length > 0)
    printNote(
      io,
      l10n.t('without an audit log, only --format text shows the listed users and keys.'),
    );
}

/** For people: the users and keys of listings that have no audit log, then the failures of clients. */
export function loneListingsText(
  listings: readonly NamedListing[],
  client: ClientReport,
  io: Pick<Io, 'hasColours' | 'width'>,
  isLocal: boolean,
): string {
  const users = listings.flatMap(({ file, users }) =>
    users.map(({ name, role = '', hasMfa, isLocked }): RecordRow => {
      return { name, role: roleOfCliName(role) ?? role, mfa: hasMfa, locked: isLocked, file };
    }),
  );
  const keys = listings.flatMap(({ file, keys }) =>
    keys.map(({ handle, facts }): RecordRow => {
      return { ...facts, handle: String(handle), extractable: facts.isExtractable, file };
    }),
  );
  const table = (
    name: 'users' | 'keys',
    title: string,
    rows: readonly RecordRow[],
  ): RecordTable => {
    const listed = Object.entries<InventoryColumn<never>>(
      name === 'users' ? userColumns() : keyColumns(),
    ).filter(([key, { version }]) => version === 2 || ['name', 'role', 'handle'].includes(key));
    return {
      name,
      title,
      rows,
      columns: { ...Object.fromEntries(listed), ...pickColumns('file') },
    };
  };
  const tables = [table('users', l10n.t('Users'), users), table('keys', l10n.t('Keys'), keys)];
  const isSilent = client.hasOnlyCleanFiles(listings.map(({ file }) => file));
  return [
    ...renderRecordTables(tables.map(formatForReading), io, isLocal),
    ...(isSilent ? [] : [client.text(io, isLocal)]),
  ].join('\n');
}
