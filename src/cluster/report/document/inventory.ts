/** The users and keys at the end of the period. */
import * as l10n from '@vscode/l10n';
import { capitalised } from '../../../log/text/printable';
import { inferredLabel, shownLabel } from '../../../log/listings/keyLabel';
import { formatInteger } from '../../../log/text/quantities';
import { formatName, formatNames } from '../../findings/names';
import { dayOf } from '../../findings/series';
import type { NamedKeyState, NamedUserState } from '../../names/namedState';
import { userRole } from '../periodFacts';
import type { Block, Column, Inline, Section, Text } from './document';
import type { DocumentFacts } from './documentFacts';
import { openIncidents } from './incidents';
import { column, heading, muted, note, tableOf } from './wording';

/** In rows. Further ones are in an appendix. */
const maxUsers = 60;
const maxKeys = 40;
/** In one row. */
const maxRuns = 12;

/** As findings and CloudHSM CLI name it. */
export function roleName(role: string | null): string {
  const names: Partial<Record<string, string>> = {
    'crypto officer': l10n.t('admin'),
    'precrypto officer': l10n.t('unactivated admin'),
  };
  return role === null ? '–' : capitalised(names[role] ?? role);
}

export function usersSection(known: DocumentFacts): Section {
  const { state, access, facts } = known;
  const names = new Set(state.users.map(({ name }) => name));
  const others = access.filter(({ user }) => !names.has(user));
  const gone = others.filter(({ logins }) => logins > 0).map(({ user }) => user);
  const refused = others.filter(({ logins }) => logins === 0);
  const blocks = [
    ...userTable(known, state.users.slice(0, maxUsers)),
    ...inAppendix(state.users.length - maxUsers),
  ];
  if (gone.length > 0)
    blocks.push(
      note(l10n.t('Logged in during this period, and no longer there: {0}.', formatNames(gone))),
    );
  if (refused.length > 0) {
    const count = formatInteger(refused.reduce((sum, one) => sum + one.refused, 0));
    const who = formatNames(refused.map(({ user }) => user));
    blocks.push(note(l10n.t('Refused logins under other names: {0} ({1}).', count, who)));
  }
  if (!facts.isWhole)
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
type Field<Item> = readonly [Column, (item: Item) => Text | undefined];

/** Leaves out the columns that nothing fills, as those of a listing if there is none. */
function knownTable<Item>(
  items: readonly Item[],
  fields: readonly Field<Item>[],
): readonly Block[] {
  const filled = fields.filter(([, cellOf]) => items.some((item) => cellOf(item) !== undefined));
  const columns = filled.map(([own]) => own);
  return tableOf(columns, items, (item) => filled.map(([, cellOf]) => cellOf(item) ?? '–'));
}

function yesOrNo(value: boolean | null): string | undefined {
  return value === null ? undefined : value ? l10n.t('Yes') : l10n.t('No');
}

function userTable(known: DocumentFacts, users: readonly NamedUserState[]): readonly Block[] {
  const { facts, calendar } = known;
  const access = new Map(known.access.map((one) => [one.user, one]));
  return knownTable(users, [
    [column(l10n.t('Name')), ({ name }) => formatName(name)],
    [
      column(l10n.t('Role'), 'short'),
      ({ name, role }) => roleName(userRole(facts, name, facts.end) ?? role),
    ],
    [column(l10n.t('MFA'), 'short'), ({ mfa }) => yesOrNo(mfa)],
    [column(l10n.t('Locked'), 'short'), ({ locked }) => yesOrNo(locked)],
    [column(l10n.t('Created')), (user) => creation(user, known)],
    [
      column(l10n.t('Last login'), 'short'),
      ({ lastLogin }) => (lastLogin === null ? '–' : calendar.day(lastLogin)),
    ],
    [
      column(l10n.t('Logins'), 'number'),
      ({ name }) => formatInteger(access.get(name)?.logins ?? 0),
    ],
    [
      column(l10n.t('Refused'), 'number'),
      ({ name }) => formatInteger(access.get(name)?.refused ?? 0),
    ],
  ]);
}

export function keysSection(known: DocumentFacts): Section {
  const keys = keyRows(known);
  const labels = keys.some(({ label }) => label !== null)
    ? l10n.t(
        'Labels and attributes come from the listings in Appendix C. The number after a label is the key’s handle, by which the two are matched.',
      )
    : l10n.t(
        'The log has no labels. To see them, add the output of “key list --verbose” to the logs.',
      );
  const sessionKeys = l10n.t(
    'Session keys end with their connection, and are not listed. Created in this period: {0}.',
    formatInteger(known.facts.sessionKeys),
  );
  return {
    id: 'keys',
    title: l10n.t('Keys'),
    aside: l10n.t('Persistent keys at the end of the period, those in incidents first'),
    blocks: [
      ...keyTable(known, keys.slice(0, maxKeys)),
      ...inAppendix(
        keys
          .slice(maxKeys)
          .flatMap(({ runs }) => runs)
          .reduce((sum, { first, last }) => sum + Number(last - first) + 1, 0),
      ),
      note(`${labels} ${sessionKeys}`),
    ],
  };
}

/** A key, with others that differ from it only in their handles. */
interface KeyRow extends NamedKeyState {
  /** Of consecutive handles. */
  readonly runs: { readonly first: bigint; last: bigint }[];
}

/** Those in open incidents by rank, then by label, then the newest. */
function keyRows({ state, verdict }: DocumentFacts): readonly KeyRow[] {
  const open = openIncidents(verdict);
  const ranks = new Map(
    open.flatMap(({ keys }, rank) => keys.map((key) => [key, rank] as const)).reverse(),
  );
  const rankOf = ({ handle }: NamedKeyState): number => ranks.get(handle) ?? open.length;
  const byLabel = (one: string, other: string): number => (one < other ? -1 : Number(one > other));
  const keys = state.keys.toSorted(
    (one, other) =>
      rankOf(one) - rankOf(other) ||
      byLabel(one.label ?? '\uffff', other.label ?? '\uffff') ||
      dayOf(other.made ?? 0) - dayOf(one.made ?? 0),
  );
  const rows: KeyRow[] = [];
  let before = '';
  for (const key of keys) {
    const facts = JSON.stringify({ ...key, handle: 0, event: 0, made: dayOf(key.made ?? 0) });
    const handle = BigInt(key.handle);
    const { runs = [] } = facts === before && key.label === null ? (rows.at(-1) ?? {}) : {};
    const run = runs.at(-1);
    if (run?.last === handle - 1n) run.last = handle;
    else if (run !== undefined && runs.length < maxRuns) runs.push({ first: handle, last: handle });
    else rows.push({ ...key, runs: [{ first: handle, last: handle }] });
    before = facts;
  }
  return rows;
}

function keyTable(known: DocumentFacts, keys: readonly KeyRow[]): readonly Block[] {
  const members = known.facts.membersAt(known.state.at).length;
  const origins = {
    generated: l10n.t('Generated'),
    imported: l10n.t('Imported'),
    derived: l10n.t('Derived'),
  };
  const hasListing = keys.some(({ type }) => type !== null);
  return knownTable(keys, [
    [column(l10n.t('Key')), keyName],
    [column(l10n.t('Type')), ({ type }) => type ?? undefined],
    [column(l10n.t('Owner')), ownersOf],
    [column(l10n.t('Extractable'), 'short'), ({ extractable }) => yesOrNo(extractable)],
    // With a listing, the page has no room for it.
    [
      column(l10n.t('Origin'), 'short'),
      ({ origin }) => (origin === null || hasListing ? undefined : origins[origin]),
    ],
    [
      column(l10n.t('Created')),
      (key) => creation(key.madeBy === key.owner ? { ...key, madeBy: null } : key, known),
    ],
    [
      column(l10n.t('HSMs'), 'number'),
      ({ on }) =>
        on.length === 0 || known.facts.record.isMixed
          ? undefined
          : l10n.t('{0} of {1}', on.length, members),
    ],
  ]);
}

/** The handle is always there, because a label is an inference. */
function keyName({ handle, runs, label, labelInferred, kind }: KeyRow): Text {
  const handles = runs.map(({ first, last }) => (first === last ? first : `${first}–${last}`));
  const name: Inline[] =
    label === null
      ? [handles.join(', ')]
      : [
          `${shownLabel(labelInferred ? inferredLabel(label) : label)} `,
          { kind: 'handle', text: handle },
        ];
  return kind === null ? [...name, ' ', muted(l10n.t('(not known to be persistent)'))] : name;
}

function ownersOf({ owner, sharedWith }: NamedKeyState): Text | undefined {
  if (owner === null) return undefined;
  if (sharedWith === null || sharedWith.length === 0) return formatName(owner);
  return [`${formatName(owner)} `, muted(l10n.t('shared with {0}', formatNames(sharedWith)))];
}

function creation(
  { made, madeBy, sure }: NamedUserState | NamedKeyState,
  { calendar }: DocumentFacts,
): Text {
  if (made === null) return muted(l10n.t('Not in the log'));
  if (madeBy === null) return calendar.day(made);
  const by = formatName(madeBy);
  return [
    `${l10n.t('{0} by', calendar.day(made))} `,
    sure === 'inferred' ? { kind: 'inferred', text: by } : by,
  ];
}

function inAppendix(count: number): readonly Block[] {
  if (count <= 0) return [];
  const link = { kind: 'link', target: 'history', text: l10n.t('Appendix A') } as const;
  return [note([`${l10n.t('{0} more: see', formatInteger(count))} `, link, '.'])];
}

/** The users and keys for which their sections have no room. */
export function furtherInventory(known: DocumentFacts): readonly Block[] {
  const [users, keys] = [known.state.users.slice(maxUsers), keyRows(known).slice(maxKeys)];
  return [
    ...(users.length === 0 ? [] : [heading(l10n.t('Further users')), ...userTable(known, users)]),
    ...(keys.length === 0 ? [] : [heading(l10n.t('Further keys')), ...keyTable(known, keys)]),
  ];
}
