/** The users and keys at the end of the period. */
import * as l10n from '@vscode/l10n';
import { openIncidents } from '../../findings/verdict';
import { formatList } from '../../../log/text/lists';
import { pluralise, formatInteger } from '../../../log/text/quantities';
import { formatNames } from '../../phrases';
import { dayOf } from '../../series';
import type { InventoryKey, InventoryUser } from '../../findings/activity/inventory/inventory';
import {
  keyColumns,
  type KeyColumn,
  type InventoryCell,
  buildInventoryCell,
  type UserColumn,
  userColumns,
} from '../../findings/activity/inventory/inventoryColumns';
import type { UserEntry } from '../../record/tables/users';
import { userRole } from '../periodFacts';
import type { DocBlock, DocColumn, Inline, DocSection, DocText } from './document';
import type { DocumentFacts } from './documentFacts';
import { column, heading, muted, note, buildDocTable } from './wording';

/** The most rows in the tables of users and keys. Further rows go in an appendix. */
const maxUsers = 60;
const maxKeys = 40;
/** The most rows of keys without a label, which tell a reviewer little. */
const maxBareKeys = 8;
/** The most ranges of handles in one row. */
const maxRuns = 12;

export function buildUsersSection(input: DocumentFacts): DocSection {
  const { state, access, facts } = input;
  const names = new Set(state.users.map(({ name }) => name));
  const others = access.filter(({ user }) => !names.has(user));
  const gone = others.filter(({ logins }) => logins > 0).map(({ user }) => user);
  const refused = others.filter(({ logins }) => logins === 0);
  const hasEnded = ({ ended }: UserEntry): boolean => facts.isInPeriod(ended?.timeUsecs ?? NaN);
  const reused = [...names].filter((name) => facts.usersNamed(name).slice(0, -1).some(hasEnded));
  const blocks = [
    ...buildUserTable(input, state.users.slice(0, maxUsers)),
    ...referToAppendix(state.users.length - maxUsers),
  ];
  if (gone.length > 0)
    blocks.push(
      note(l10n.t('Logged in during this period, and no longer there: {0}.', formatNames(gone))),
    );
  if (reused.length > 0)
    blocks.push(
      note(l10n.t('The counts include earlier users of the same name: {0}.', formatNames(reused))),
    );
  if (refused.length > 0) {
    const count = formatInteger(refused.reduce((sum, one) => sum + one.refused, 0));
    const who = formatNames(refused.map(({ user }) => user));
    blocks.push(note(l10n.t('Refused logins under other names: {0} ({1}).', count, who)));
  }
  if (!facts.showsUsersAndKeys)
    blocks.push(
      note(
        l10n.t('The log may lack users and keys that are older than it, or were created in a gap.'),
      ),
    );
  return {
    id: 'users',
    title: l10n.t('Users'),
    aside: l10n.t('At the end of the period, with their logins during it'),
    blocks,
  };
}

/** A column, and its cell for an item; undefined if that is unknown. */
type Field<Item> = readonly [DocColumn, (item: Item) => DocText | undefined];

/** Builds a table without its empty columns, such as those that need a listing. */
function buildFilledTable<Item>(
  items: readonly Item[],
  fields: readonly Field<Item>[],
): readonly DocBlock[] {
  const filled = fields.filter(([, cellOf]) => items.some((item) => cellOf(item) !== undefined));
  const columns = filled.map(([own]) => own);
  return buildDocTable(columns, items, (item) => filled.map(([, cellOf]) => cellOf(item) ?? '–'));
}

/** Renders a cell; undefined if its value is unknown. */
function renderCell(
  { value, text, look }: InventoryCell,
  { calendar }: DocumentFacts,
): Inline | undefined {
  if (text === undefined) return value === null ? undefined : calendar.day(Number(value));
  if (look === 'inferred') return { kind: 'inferred', text };
  return value === null ? muted(text) : text;
}

function buildUserTable(
  input: DocumentFacts,
  users: readonly InventoryUser[],
): readonly DocBlock[] {
  const { facts } = input;
  const access = new Map(input.access.map((one) => [one.user, one]));
  const all = userColumns();
  const cell = (key: UserColumn, user: InventoryUser) =>
    renderCell(buildInventoryCell(all, key, user), input);
  const field = (key: UserColumn, form?: DocColumn['form']): Field<InventoryUser> => [
    column(all[key].title, form),
    (user) => cell(key, user),
  ];
  const count = (title: string, of: 'logins' | 'refused'): Field<InventoryUser> => [
    column(title, 'number'),
    ({ name }) => formatInteger(access.get(name)?.[of] ?? 0),
  ];
  const rows = users.map((user) => ({
    ...user,
    role: userRole(facts, user.name, facts.endUsecs) ?? user.role,
  }));
  return buildFilledTable(rows, [
    field('name'),
    field('role', 'short'),
    field('mfa', 'short'),
    field('locked', 'short'),
    [column(all.made.title), (user) => formatCreation(cell('made', user), cell('madeBy', user))],
    field('lastLogin', 'short'),
    count(l10n.t('Logins'), 'logins'),
    count(l10n.t('Refused'), 'refused'),
  ]);
}

export function buildKeysSection(input: DocumentFacts): DocSection {
  const { shown, further } = splitKeyRows(input);
  const labels = [...shown, ...further].some(({ label }) => label !== null)
    ? l10n.t(
        'Labels and attributes come from the lists in Appendix C. The number after a label is the key’s handle, by which the two are matched.',
      )
    : l10n.t(
        'The log has no labels. To see them, add the output of “key list --verbose” to the logs.',
      );
  const unlisted = l10n.t('Session keys end with their connection, and are not listed.');
  return {
    id: 'keys',
    title: l10n.t('Keys'),
    aside: l10n.t('Persistent keys at the end of the period, those in incidents first'),
    blocks: [
      ...buildKeyTable(input, shown),
      ...referToAppendix(
        further
          .flatMap(({ runs }) => runs)
          .reduce((sum, { first, last }) => sum + Number(last - first) + 1, 0),
      ),
      note([labels, ...describeCreatedKeys(input), unlisted].join(' ')),
    ],
  };
}

/** `3 persistent keys`, or `3 keys (1 known to be persistent)` if the others may be session keys. */
export function formatKeyCount(kinds: readonly (string | null | undefined)[]): string {
  const { length } = kinds.filter((kind) => kind === 'token');
  if (length === kinds.length) return pluralise(length, '1 persistent key', '{0} persistent keys');
  const keys = pluralise(kinds.length, '1 key', '{0} keys');
  return length === 0
    ? l10n.t('{0} (not known to be persistent)', keys)
    : l10n.t('{0} ({1} known to be persistent)', keys, formatInteger(length));
}

/** Repeats the number of page 1, and adds the session keys that it leaves out. */
function describeCreatedKeys({ facts }: DocumentFacts): readonly string[] {
  const { nonSessionKeys, sessionKeyCount, record } = facts;
  const created = nonSessionKeys.filter((key) => facts.isInPeriod(key.created?.timeUsecs ?? NaN));
  const counts = [
    created.length > 0 && formatKeyCount(created.map((key) => record.names.kindOf(key))),
    sessionKeyCount > 0 && pluralise(sessionKeyCount, '1 session key', '{0} session keys'),
  ].filter((count) => count !== false);
  if (counts.length === 0 || record.isMixed) return [];
  return [l10n.t('Created in this period: {0}.', formatList(counts))];
}

/** A key, with others that differ from it only in their handles. */
interface KeyRow extends InventoryKey {
  /** The ranges of consecutive handles. */
  readonly runs: { readonly first: bigint; last: bigint }[];
}

/** Builds the rows of keys: those in open incidents first, by rank, then by label, then the newest first. */
function buildKeyRows({ state, verdict }: DocumentFacts): readonly KeyRow[] {
  const open = openIncidents(verdict);
  const ranks = new Map(
    open.flatMap(({ keys }, rank) => keys.map((key) => [key, rank] as const)).reverse(),
  );
  const rankOf = ({ handle }: InventoryKey): number => ranks.get(handle) ?? open.length;
  const byLabel = (one: string, other: string): number => (one < other ? -1 : Number(one > other));
  // Once no HSM is left, the state is that of the last one's final moment.
  const held = state.at < verdict.facts.endUsecs ? { on: [], notOn: [] } : {};
  const keys = state.keys.toSorted(
    (one, other) =>
      rankOf(one) - rankOf(other) ||
      byLabel(one.label ?? '\uffff', other.label ?? '\uffff') ||
      dayOf(other.made ?? 0) - dayOf(one.made ?? 0),
  );
  const rows: KeyRow[] = [];
  let before = '';
  for (const key of keys) {
    const days = { made: dayOf(key.made ?? 0), lastExport: dayOf(key.lastExport ?? 0) };
    const ignored = { handle: 0, event: 0, exportEvent: 0, on: key.on.length, notOn: 0 };
    const facts = JSON.stringify({ ...key, ...days, ...ignored });
    const handle = BigInt(key.handle);
    const { runs = [] } = facts === before && key.label === null ? (rows.at(-1) ?? {}) : {};
    const run = runs.at(-1);
    if (run?.last === handle - 1n) run.last = handle;
    else if (run !== undefined && runs.length < maxRuns) runs.push({ first: handle, last: handle });
    else rows.push({ ...key, ...held, runs: [{ first: handle, last: handle }] });
    before = facts;
  }
  return rows;
}

/** The rows of the section, and those of the appendix. */
function splitKeyRows(input: DocumentFacts): Record<'shown' | 'further', readonly KeyRow[]> {
  const rows = buildKeyRows(input);
  let bare = 0;
  const shown = new Set(
    rows.filter(({ label }) => label !== null || ++bare <= maxBareKeys).slice(0, maxKeys),
  );
  return { shown: [...shown], further: rows.filter((row) => !shown.has(row)) };
}

function buildKeyTable(input: DocumentFacts, keys: readonly KeyRow[]): readonly DocBlock[] {
  const all = keyColumns();
  const cell = (key: KeyColumn, row: InventoryKey) =>
    renderCell(buildInventoryCell(all, key, row), input);
  const field = (key: KeyColumn, form?: DocColumn['form']): Field<KeyRow> => [
    column(all[key].title, form),
    (row) => cell(key, row),
  ];
  const owners = (row: KeyRow): DocText | undefined => {
    const owner = cell('owner', row);
    if (!(row.inferredSharedWith ?? row.sharedWith)?.length) return owner;
    const { text = '' } = buildInventoryCell(all, 'sharedWith', row);
    return [owner ?? '–', ' ', muted(l10n.t('shared with {0}', text))];
  };
  const creator = (row: KeyRow): Inline | undefined =>
    row.owner === null || row.madeBy === row.owner ? undefined : cell('madeBy', row);
  const { blind, endUsecs } = input.facts;
  const doubts = { isFullyLogged: false, isNeverExported: false };
  const rows = keys.map((key) =>
    blind.whyUnproven(key.made ?? -Infinity, endUsecs) ? { ...key, ...doubts } : key,
  );
  return buildFilledTable(rows, [
    [column(l10n.t('Key')), (row) => keyName(row, cell('label', row))],
    field('type'),
    [column(all.owner.title), owners],
    field('extractable', 'short'),
    // With the columns of a listing, the page has no room for the origin.
    ...(keys.some(({ type }) => type !== null) ? [] : [field('origin', 'short')]),
    [column(all.made.title), (row) => formatCreation(cell('made', row), creator(row))],
    field('lastExport', 'short'),
    field('on', 'short'),
  ]);
}

/** The handle is always there, because a label is an inference. */
function keyName({ handle, runs, kind }: KeyRow, label: Inline | undefined): DocText {
  const handles = runs.map(({ first, last }) => (first === last ? first : `${first}–${last}`));
  const name: Inline[] =
    label === undefined ? [handles.join(', ')] : [label, ' ', { kind: 'handle', text: handle }];
  return kind === null ? [...name, ' ', muted(l10n.t('(not known to be persistent)'))] : name;
}

function formatCreation(day: Inline | undefined, by: Inline | undefined): DocText | undefined {
  return typeof day === 'string' && by !== undefined ? [`${l10n.t('{0} by', day)} `, by] : day;
}

function referToAppendix(count: number): readonly DocBlock[] {
  if (count <= 0) return [];
  const link = { kind: 'link', target: 'history', text: l10n.t('Appendix A') } as const;
  return [note([`${l10n.t('{0} more: see', formatInteger(count))} `, link, '.'])];
}

/** The users and keys for which their sections have no room. */
export function buildFurtherInventory(input: DocumentFacts): readonly DocBlock[] {
  const users = input.state.users.slice(maxUsers);
  const keys = splitKeyRows(input).further;
  return [
    ...(users.length === 0
      ? []
      : [heading(l10n.t('Further users')), ...buildUserTable(input, users)]),
    ...(keys.length === 0 ? [] : [heading(l10n.t('Further keys')), ...buildKeyTable(input, keys)]),
  ];
}
