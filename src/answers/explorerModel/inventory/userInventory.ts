/** The rows and columns of the Users view. */
import * as l10n from '@vscode/l10n';
import { formatName, formatTimes } from '../../../cluster/phrases';
import { visitInSteps } from '../../../cluster/series';
import {
  type InventoryUser,
  mayBePersistent,
} from '../../../cluster/findings/activity/inventory/inventory';
import { userColumns } from '../../../cluster/findings/activity/inventory/inventoryColumns';
import { userKey } from '../../../log/table/sender';
import { groupBy } from '../../../log/collections/maps';
import { termName } from '../../../log/reference/terms';
import { formatTerm } from '../../../log/search/searchTerms';
import type { Steps } from '../../../log/collections/slices';
import { capitalised } from '../../../log/text/printable';
import {
  type ItemColumn,
  createColumnFactory,
  type InventoryContent,
  type InventoryFacts,
  indexIncidentLinks,
  findIncidentLink,
  type InventoryItem,
  dashCell,
  orLaterCell,
  quietText,
  toSearchText,
  unreadColumnWidth,
} from './inventory';
import type { CellView } from './inventoryViewModel';
import { buildUserGroups } from './userGroups';

export interface UserItem extends InventoryItem {
  readonly state: InventoryUser;
  /** How many keys it owns. */
  readonly owned: number;
  /** Its refused logins since its last login. */
  readonly refused: number;
  readonly usual: string;
}

const applianceUser = 'appliance user';

export function* buildUserInventory(known: InventoryFacts): Steps<InventoryContent<UserItem>> {
  const { state, facts } = known;
  const involved = indexIncidentLinks(known, 'users');
  const keys = state.keys.filter(mayBePersistent);
  const owned = groupBy(keys, (key) => userKey(key.owner ?? key.inferredOwner ?? ''));
  const usual = describeUsualWork(known);
  const items: UserItem[] = [];
  yield* visitInSteps(state.users, (user) => {
    const { name, made, lastLogin } = user;
    const own = owned.get(userKey(name)) ?? [];
    const since = lastLogin ?? made ?? -Infinity;
    const refusals = facts.refusedLogins.byUser.get(facts.record.userName(name)) ?? [];
    items.push({
      term: formatTerm('user', name),
      text: toSearchText(name, user.role, user.role && termName(user.role)),
      users: [name],
      keys: own,
      hsms: user.on,
      involvement: findIncidentLink(involved.get(name), made),
      state: user,
      owned: own.length,
      refused: refusals.filter(({ timeUsecs }) => timeUsecs > since).length,
      usual: usual(user),
    });
  });
  items.sort((one, other) => (other.state.lastLogin ?? 0) - (one.state.lastLogin ?? 0));
  return { items, columns: buildColumns(items, known), groups: yield* buildUserGroups(known) };
}

/** A user's routine, or else how often they logged in. */
function describeUsualWork({
  verdict,
  history,
  state,
  facts: { unread },
}: InventoryFacts): (user: InventoryUser) => string {
  const begun = verdict?.routine.filter(({ firstUsecs }) => firstUsecs <= state.at) ?? [];
  const routines = groupBy(begun, ({ user }) => user);
  return ({ name, role }) => {
    if (role === applianceUser) return l10n.t('Used by AWS to keep the HSMs in sync');
    const own = routines.get(name) ?? [];
    const routine = own.find(({ verb }) => verb === 'export') ?? own[0];
    if (routine !== undefined) return capitalised(`${routine.what}, ${routine.howOften}`);
    const logins = history.logins.get(name)?.count ?? 0;
    if (logins === 0) return l10n.t('No login in {0}', unread.logName);
    return unread.isEmpty
      ? l10n.t('No routine. Logged in {0}', formatTimes(logins))
      : l10n.t('Logged in at least {0}', formatTimes(logins));
  };
}

function buildColumns(
  items: readonly UserItem[],
  known: InventoryFacts,
): readonly ItemColumn<UserItem>[] {
  const { format } = known;
  const column = createColumnFactory<InventoryUser, UserItem>(userColumns(), items, known);
  const usual: ItemColumn<UserItem> = {
    id: 'usual',
    title: l10n.t('What it usually does'),
    width: 150,
    grow: 8,
    drop: 1,
    order: (item) => item.usual,
    cell: (item) => usualCell(item, known),
  };
  return [
    column('name', {
      width: 116,
      grow: 1,
      more: ({ owned }, { text = '' }) => {
        const keys = format.plural(owned, '1 key', '{0} keys');
        return {
          content: [{ text, look: 'strong' }],
          ...(owned > 0 && { below: [quietText(keys)] }),
        };
      },
    }),
    column('role', { width: 94, grow: 0.5 }),
    column('made', { width: 78, grow: 0.7, drop: 2, startsDown: true, more: creatorBelow }),
    column('lastLogin', {
      width: known.facts.unread.isEmpty ? 98 : unreadColumnWidth,
      grow: 0.5,
      startsDown: true,
      hasDash: true,
      more: (item) => lastLoginCell(item, known),
    }),
    usual,
    column('mfa', { width: 38, isOptional: true, hasDash: true, more: mfaCell }),
    column('locked', {
      width: 54,
      startsDown: true,
      isOptional: true,
      hasDash: true,
      more: (_, { value }) => value === true && { tone: 'warning' },
    }),
    column('on', { width: 96 }),
  ].filter((one) => one !== false);
}

function creatorBelow({ state: { madeBy, sure } }: UserItem): Partial<CellView> | false {
  if (madeBy === null) return false;
  const look = sure === 'inferred' && ({ look: 'inferred' } as const);
  return { below: [quietText(`${l10n.t('by')} `), { text: formatName(madeBy), ...look }] };
}

function mfaCell({ state: { mfa, role } }: UserItem): CellView {
  if (mfa === null || role === applianceUser) return dashCell;
  return { content: [mfa ? { text: l10n.t('On') } : quietText(l10n.t('Off'))] };
}

function lastLoginCell(
  { refused, state: { lastLogin, isLoginUnread } }: UserItem,
  { format }: InventoryFacts,
): Partial<CellView> | false {
  const count = format.count(refused);
  if (isLoginUnread) {
    const unknown = { content: [quietText(l10n.t('Not read'))] };
    const below = refused > 0 && { below: [quietText(l10n.t('at least {0} refused', count))] };
    return { ...(lastLogin === null ? unknown : orLaterCell(lastLogin, format)), ...below };
  }
  const text = l10n.t(lastLogin === null ? '{0} refused' : '{0} refused since', count);
  return refused > 0 && { below: [quietText(text)] };
}

function usualCell({ usual, involvement, state }: UserItem, { format }: InventoryFacts): CellView {
  if (involvement === undefined) return { content: [{ text: usual }] };
  const { finding, level } = involvement;
  const { who, action = finding.headline } = finding.wording;
  const headline = who === formatName(state.name) ? action : finding.headline;
  const below = [{ text: `${format.shortDate(finding.timeUsecs)}: ${headline}` }];
  return { content: [{ text: usual }], below, tone: level };
}
