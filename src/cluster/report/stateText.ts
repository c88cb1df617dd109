import * as l10n from '@vscode/l10n';
import { isGuessedName } from '../../log/syntax/hsmId';
import { formatLostUsers, formatNames } from '../phrases';
import type { ClusterInventory } from '../findings/activity/inventory/inventory';
import { buildInventoryTables, withInferences } from './namedTables';
import { pluraliseOrNone } from '../../log/text/quantities';
import { formatUtc } from '../../log/time/moments';
import type { LogTimes } from '../../log/time/timeInput';
import { formatAlignedTable } from './alignedTable';
import type { RecordTable } from './recordTable';

export function logSpanMessage(
  { firstUsecs, lastUsecs }: LogTimes,
  time: (usecs: number) => string,
): string {
  return l10n.t('The log goes from {0} to {1}.', time(firstUsecs), time(lastUsecs));
}

/** `6 users, 1 key, no open logins` */
function summariseState(tables: readonly RecordTable[]): string {
  const rowsOf = (name: string) => tables.find((table) => table.name === name)?.rows ?? [];
  const locked = rowsOf('users').flatMap(({ name, locked }) =>
    locked === true ? (name as string) : [],
  );
  const counts = [
    pluraliseOrNone(rowsOf('users').length, 'no users', '1 user', '{0} users'),
    pluraliseOrNone(rowsOf('keys').length, 'no keys', '1 key', '{0} keys'),
    pluraliseOrNone(
      rowsOf('hsms').filter(({ ended }) => ended === null).length,
      'no HSMs',
      '1 HSM',
      '{0} HSMs',
    ),
    pluraliseOrNone(rowsOf('logins').length, 'no open logins', '1 open login', '{0} open logins'),
  ];
  return `${counts.join(', ')}.${locked.length > 0 ? ` ${l10n.t('Locked: {0}.', formatNames(locked))}` : ''}`;
}

/** `3 changes.` */
export function formatChangeCount(tables: readonly RecordTable[]): string {
  const count = tables.reduce(
    (sum, { name, rows }) => sum + (name === 'gaps' ? 0 : rows.length),
    0,
  );
  return `${pluraliseOrNone(count, 'no changes', '1 change', '{0} changes')}.`;
}

/**
 * The header of a cluster state: its time and any caveats.
 * @param tables what the first line counts
 */
export function formatStateHeader(
  { at, gaps, hsms, keys, logins, lostUsers, blindCaveat }: ClusterInventory,
  log: LogTimes | undefined,
  time: (usecs: number) => string,
  tables?: readonly RecordTable[],
): string {
  const lines = [l10n.t('At {0}', time(at)) + (tables ? `: ${summariseState(tables)}` : '')];
  if (log !== undefined) lines.push(logSpanMessage(log, time));
  if (gaps.some(({ after }) => after === null)) {
    lines.push(
      l10n.t('Earlier events are not in this log, so older users and keys may not be listed.'),
    );
  }
  if (hsms.some(({ name }) => isGuessedName(name))) {
    lines.push(l10n.t('The log names no HSM, so they are guessed from session handles.'));
  }
  if (hsms.length > 0 && hsms.every(({ ended }) => ended !== null))
    lines.push(l10n.t('No HSM is left. The users and keys live on in the backup of the last one.'));
  if (lostUsers.length > 0) lines.push(formatLostUsers(lostUsers));
  const holes = gaps.filter(({ after }) => after !== null);
  if (holes.length > 0) {
    lines.push(
      holes.every(({ isGuessed }) => isGuessed)
        ? l10n.t('It may be an excerpt, so this state may be incomplete.')
        : l10n.t('Events are missing from the log, so this state may be incomplete.'),
    );
  }
  if (blindCaveat !== undefined) lines.push(blindCaveat);
  // Only the executing HSM records a logout, and a gap at the time of the login hides which HSM that is.
  const doubtful = logins.filter(
    ({ since, hsm }) =>
      since !== null &&
      gaps.some(
        (gap) =>
          since < (gap.before ?? Infinity) && (gap.hsm === hsm || since > (gap.after ?? -Infinity)),
      ),
  );
  if (doubtful.length > 0) {
    const users = formatNames([...new Set(doubtful.map(({ user }) => user))]);
    lines.push(l10n.t('A logout of {0} may be among the events that are not in the log.', users));
  }
  if (hsms.length === 1 && logins.length > 0) {
    lines.push(
      l10n.t('This is the log of one HSM. A login that ended on another HSM is listed as open.'),
    );
  }
  if (keys.some(({ kind, made }) => kind === null && made !== null)) {
    lines.push(l10n.t('A key without a kind may be a session key that no longer exists.'));
  }
  if (keys.some(({ isExportUnsure }) => isExportUnsure))
    lines.push(l10n.t('An export names two keys, and only one left. Both are listed as exported.'));
  return `${lines.join('\n')}\n`;
}

/**
 * Renders a cluster state for the editor.
 * @param other the state to diff against
 */
export function renderStateDocument(
  state: ClusterInventory,
  log: LogTimes,
  other?: ClusterInventory,
): string {
  const buildTables = (one: ClusterInventory): readonly RecordTable[] =>
    buildInventoryTables(one).map(withInferences);
  const others = other && buildTables(other);
  const tables = buildTables(state).map((table, index) =>
    formatAlignedTable(others === undefined ? table : prepareDiff(table, others[index]), {
      time: formatUtc,
      alignWith: others?.[index]?.rows,
    }),
  );
  return [formatStateHeader(state, log, (usecs) => `${formatUtc(usecs)} UTC`), ...tables].join(
    '\n',
  );
}

/**
 * Both sides get the same columns. The last login and the last event would mark every active user and
 * HSM as changed.
 */
function prepareDiff(table: RecordTable, other: RecordTable | undefined): RecordTable {
  const lastSeen = table.name === 'hsms' ? 'last' : 'lastLogin';
  const [more, fewer] = [table.columns, other?.columns ?? {}].sort(
    (one, next) => Object.keys(next).length - Object.keys(one).length,
  );
  const columns = Object.entries({ ...more, ...fewer }).filter(([key]) => key !== lastSeen);
  return { ...table, columns: Object.fromEntries(columns) };
}
