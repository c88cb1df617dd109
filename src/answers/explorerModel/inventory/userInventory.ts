/** The rows and columns of the Users view. */
import * as l10n from '@vscode/l10n';
import { formatName, formatTimes } from '../../../cluster/findings/names';
import { groupedBy, visitInSteps } from '../../../cluster/findings/series';
import type { NamedUserState } from '../../../cluster/names/namedState';
import { roleName } from '../../../cluster/report/document/inventory';
import { userKey } from '../../../log/event/who';
import { termOf } from '../../../log/search/searchTerms';
import type { Steps } from '../../../log/slices';
import { capitalised, printable } from '../../../log/text/printable';
import {
  type Column,
  createdCell,
  type Held,
  hsmColumn,
  type Inventory,
  type InventoryFacts,
  involvements,
  involvementSince,
  type Item,
  namePart,
  none,
  quiet,
  searchable,
  unknown,
  yesOrNo,
} from './inventory';
import { isListedKey } from './keyInventory';
import type { Cell } from './shownInventory';
import { refusalsByName, userGroups } from './userGroups';

export interface UserItem extends Item, Held {
  readonly state: NamedUserState;
  /** How many keys it owns. */
  readonly owned: number;
  /** Its refused logins since its last login. */
  readonly refused: number;
  readonly usual: string;
}

const applianceUser = 'appliance user';

export function* userInventory(known: InventoryFacts): Steps<Inventory<UserItem>> {
  const { state, facts } = known;
  const refusals = yield* refusalsByName(known);
  const involved = involvements(known, 'users');
  const keys = state.keys.filter(isListedKey);
  const owned = groupedBy(keys, ({ owner, madeBy }) => userKey(owner ?? madeBy ?? ''));
  const usual = usualWork(known);
  const items: UserItem[] = [];
  yield* visitInSteps(state.users, (user) => {
    const { name, made, lastLogin } = user;
    const listed = facts.record.names.user(name, state.at);
    const own = owned.get(userKey(name)) ?? [];
    const since = lastLogin ?? made ?? -Infinity;
    items.push({
      term: termOf('user', name),
      text: searchable(name, user.role, roleName(user.role)),
      users: [name],
      keys: own,
      hsms: user.on,
      involvement: involvementSince(involved.get(name), made),
      state: user,
      coverage: listed && (listed.inconsistent.includes('cluster-coverage') ? 'partial' : 'full'),
      owned: own.length,
      refused: refusals.get(userKey(name))?.times.filter((time) => time > since).length ?? 0,
      usual: usual(user),
    });
  });
  items.sort((one, other) => (other.state.lastLogin ?? 0) - (one.state.lastLogin ?? 0));
  return { items, columns: userColumns(items, known), groups: userGroups(known, refusals) };
}

/** A user's routine, or else how often they logged in. */
function usualWork({ verdict, history, state }: InventoryFacts): (user: NamedUserState) => string {
  const begun = verdict?.routine.filter(({ first }) => first <= state.at) ?? [];
  const routines = groupedBy(begun, ({ user }) => user);
  return ({ name, role }) => {
    if (role === applianceUser) return l10n.t('Used by AWS to keep the HSMs in sync');
    const own = routines.get(name) ?? [];
    const routine = own.find(({ verb }) => verb === 'export') ?? own[0];
    if (routine !== undefined) return capitalised(`${routine.what}, ${routine.howOften}`);
    const logins = history.logins.get(name)?.tally.count ?? 0;
    return logins === 0
      ? l10n.t('No login in the log')
      : l10n.t('No routine. Logged in {0}', formatTimes(logins));
  };
}

function userColumns(
  items: readonly UserItem[],
  known: InventoryFacts,
): readonly Column<UserItem>[] {
  const { clock } = known;
  const all: readonly (Column<UserItem> | false)[] = [
    {
      id: 'name',
      title: l10n.t('Name'),
      width: 116,
      grow: 1,
      order: ({ state }) => state.name,
      cell: ({ state, owned }) => {
        const keys = owned === 1 ? l10n.t('1 key') : l10n.t('{0} keys', clock.count(owned));
        return {
          words: [{ ...namePart(state.name), look: 'strong' }],
          ...(owned > 0 && { below: [quiet(keys)] }),
        };
      },
    },
    {
      id: 'role',
      title: l10n.t('Role'),
      width: 94,
      grow: 0.5,
      order: ({ state: { role } }) => role && roleName(role),
      cell: ({ state: { role } }) =>
        role === null ? unknown() : { words: [{ text: printable(roleName(role), 64) }] },
    },
    {
      id: 'made',
      title: l10n.t('Created'),
      width: 78,
      grow: 0.7,
      drop: 2,
      startsDown: true,
      order: ({ state }) => state.made,
      cell: ({ state: { made, madeBy, sure } }) => ({
        ...createdCell(made, known),
        ...(madeBy !== null && {
          below: [quiet(`${l10n.t('by')} `), namePart(madeBy, sure === 'inferred')],
        }),
      }),
    },
    {
      id: 'lastLogin',
      title: l10n.t('Last login'),
      width: 98,
      grow: 0.5,
      startsDown: true,
      order: ({ state }) => state.lastLogin,
      cell: ({ state: { lastLogin }, refused }) => ({
        ...(lastLogin === null
          ? none
          : { words: [{ text: clock.shortMoment(lastLogin) }], title: clock.full(lastLogin) }),
        ...(refused > 0 && { below: [quiet(refusedText(clock.count(refused), lastLogin))] }),
      }),
    },
    {
      id: 'usual',
      title: l10n.t('What it usually does'),
      width: 150,
      grow: 8,
      drop: 1,
      order: ({ usual }) => usual,
      cell: (item) => usualCell(item, known),
    },
    items.some(({ state }) => state.mfa !== null) && {
      id: 'mfa',
      title: l10n.t('MFA'),
      width: 38,
      order: ({ state }) => (state.role === applianceUser ? null : state.mfa),
      cell: ({ state: { mfa, role } }) =>
        mfa === null || role === applianceUser ? none : yesOrNo(mfa, l10n.t('On'), l10n.t('Off')),
    },
    items.some(({ state }) => state.locked !== null) && {
      id: 'locked',
      title: l10n.t('Locked'),
      width: 54,
      startsDown: true,
      order: ({ state }) => state.locked,
      cell: ({ state: { locked } }) =>
        locked === null ? none : { ...yesOrNo(locked), ...(locked && { tone: 'warning' }) },
    },
    hsmColumn(l10n.t('Exists on'), known),
  ];
  return all.filter((column) => column !== false);
}

function refusedText(count: string, lastLogin: number | null): string {
  return lastLogin === null ? l10n.t('{0} refused', count) : l10n.t('{0} refused since', count);
}

function usualCell({ usual, involvement, state }: UserItem, { clock }: InventoryFacts): Cell {
  if (involvement === undefined) return { words: [{ text: usual }] };
  const { finding, level } = involvement;
  const own = `${formatName(state.name)} `;
  const headline = finding.headline.slice(finding.headline.startsWith(own) ? own.length : 0);
  const below = [{ text: `${clock.shortDate(finding.time)}: ${headline}` }];
  return { words: [{ text: usual }], below, tone: level };
}
