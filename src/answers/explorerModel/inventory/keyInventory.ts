/** The rows, columns and groups of the Keys view. */
import * as l10n from '@vscode/l10n';
import { eachInSteps, visitInSteps } from '../../../cluster/series';
import {
  type InventoryKey,
  mayBePersistent,
} from '../../../cluster/findings/activity/inventory/inventory';
import {
  keyColumns,
  buildInventoryCell,
} from '../../../cluster/findings/activity/inventory/inventoryColumns';
import { describeCreation } from '../../../cluster/record/senders';
import { existsAt } from '../../../cluster/record/tables/presence';
import { formatKeyLabel } from '../../../log/event/keyLabel';
import { formatTerm } from '../../../log/search/searchTerms';
import type { Steps } from '../../../log/collections/slices';
import { printable } from '../../../log/text/printable';
import {
  type ItemColumn,
  createColumnFactory,
  type SummaryGroup,
  type InventoryContent,
  type InventoryFacts,
  indexIncidentLinks,
  findIncidentLink,
  type InventoryItem,
  type SummaryMember,
  orLaterCell,
  formatDeletion,
  quietText,
  toSearchText,
  unreadColumnWidth,
} from './inventory';
import { groupSessionKeys } from './sessionKeys';
import type { CellView } from './inventoryViewModel';

export interface KeyItem extends InventoryItem {
  readonly state: InventoryKey;
  /** The level of the incident that its last export belongs to, if any. */
  readonly exportLevel: CellView['tone'];
}

/** Lists the persistent keys. Deleted keys and session keys are summed up below the table. */
export function* buildKeyInventory(known: InventoryFacts): Steps<InventoryContent<KeyItem>> {
  const involved = indexIncidentLinks(known, 'keys');
  const items: KeyItem[] = [];
  yield* visitInSteps(known.state.keys.filter(mayBePersistent), (key) => {
    const { handle, label, owner, madeBy, made, sharedWith, type, origin, lastExport } = key;
    const users = [owner ?? [], madeBy ?? [], key.inferredSharedWith ?? sharedWith ?? []].flat();
    const isExport = ({
      finding,
    }: {
      finding: { timeUsecs: number; lastUsecs: number };
    }): boolean =>
      lastExport !== null && finding.timeUsecs <= lastExport && lastExport <= finding.lastUsecs;
    items.push({
      term: `key:${handle}`,
      text: toSearchText(label, label && formatKeyLabel(label), handle, type, origin, ...users),
      users,
      keys: [key],
      hsms: key.on,
      involvement: findIncidentLink(involved.get(handle), made),
      state: key,
      exportLevel: involved.get(handle)?.find(isExport)?.level,
    });
  });
  items.sort((one, other) => (other.state.made ?? 0) - (one.state.made ?? 0));
  const groups = [yield* groupDeletedKeys(known), groupSessionKeys(known)];
  return { items, columns: buildColumns(items, known), groups };
}

function buildColumns(
  items: readonly KeyItem[],
  known: InventoryFacts,
): readonly ItemColumn<KeyItem>[] {
  const all = keyColumns();
  const column = createColumnFactory<InventoryKey, KeyItem>(all, items, known);
  const hasLabels = items.some(({ state }) => state.label !== null);
  const name: ItemColumn<KeyItem> = {
    id: 'key',
    title: hasLabels ? l10n.t('Label and handle') : all.handle.title,
    width: 184,
    grow: hasLabels ? 4 : 1,
    order: ({ state }) => (hasLabels ? state.label : Number(state.handle)),
    cell: ({ state }) => nameCell(state, buildInventoryCell(all, 'label', state).text, hasLabels),
  };
  return [
    name,
    column('type', { width: 76, grow: 1, drop: 1, isOptional: true }),
    column('owner', { width: 96, grow: 1 }),
    column('sharedWith', { width: 88, grow: 1, drop: 4, isOptional: true }),
    column('made', { width: 80, grow: 0.5, drop: 2, startsDown: true }),
    items.some(({ state }) => state.owner !== null) &&
      column('madeBy', { width: 96, grow: 1, drop: 5, hasDash: true }),
    column('origin', { width: 72, grow: 0.5, drop: 6, hasDash: true }),
    column('lastExport', {
      id: 'exported',
      width: known.facts.unread.isEmpty ? 92 : unreadColumnWidth,
      grow: 0.5,
      startsDown: true,
      more: ({ exportLevel, state: { lastExport, isExportUnread } }, { text }) => ({
        ...(exportLevel !== undefined && { tone: exportLevel }),
        ...(lastExport !== null &&
          isExportUnread &&
          text === undefined &&
          orLaterCell(lastExport, known.format)),
      }),
    }),
    items.some(({ state }) => state.extractable !== null) &&
      column('extractable', { width: 80, drop: 3, startsDown: true }),
    column('on', { width: 96 }),
  ].filter((one) => one !== false);
}

function nameCell(key: InventoryKey, text: string | undefined, hasLabels: boolean): CellView {
  const { handle, label, labelInferred, kind, match } = key;
  if (label !== null && text !== undefined) {
    const isSure = match === 'owner';
    const why = isSure
      ? l10n.t('The listed key has this handle and this owner.')
      : labelInferred
        ? l10n.t('CloudTrail has a call of AWS KMS at the time of this key’s creation or deletion.')
        : l10n.t('The listed key has this handle. Nothing else ties the two.');
    return {
      content: [{ text, ...(!isSure && { look: 'inferred' }) }, quietText(` ${handle}`)],
      title: `${why} ${l10n.t('Its label: {0}', printable(label))}`,
    };
  }
  if (kind === null)
    return { content: [{ text: handle }, quietText(` ${l10n.t('may be a session key')}`)] };
  if (!hasLabels) return { content: [{ text: handle }] };
  const why = match === null ? l10n.t('not in the list') : l10n.t('no label');
  return { content: [{ text: handle }, quietText(` ${why}`)] };
}

function* groupDeletedKeys({ facts, state: { at }, format }: InventoryFacts): Steps<SummaryGroup> {
  const { record, nonSessionKeys } = facts;
  const members: (SummaryMember & { readonly time: number })[] = [];
  yield* eachInSteps(nonSessionKeys.length, (index) => {
    const key = nonSessionKeys.at(index);
    const { ended } = key;
    if (ended === undefined || ended.timeUsecs > at || key.endedUnlogged) return;
    if (existsAt(key, record.hsms, at)) return;
    const { timeUsecs } = ended;
    const label = record.names.keyOf(key, timeUsecs)?.label;
    const handle = String(key.handle);
    const by = record.senderOf(ended.event);
    const users = [by.name ?? [], describeCreation(record, key.created).madeBy ?? []].flat();
    const term = formatTerm('key', handle);
    members.push({
      term,
      text: toSearchText(label, handle, ...users),
      users,
      keys: [{ handle, label: label ?? null }],
      hsms: [],
      count: 1,
      time: timeUsecs,
      describe: () => [
        { text: record.names.text(key.handle, timeUsecs), search: term },
        quietText(` ${formatDeletion(format.date(timeUsecs), by)}`),
      ],
    });
  });
  return {
    id: 'deleted',
    members: members.sort((one, other) => other.time - one.time),
    describe: ({ length }) => ({
      title: format.plural(length, '1 deleted key', '{0} deleted keys'),
    }),
  };
}
