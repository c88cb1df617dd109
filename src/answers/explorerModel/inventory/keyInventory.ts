/** The rows, columns and groups of the Keys view. */
import * as l10n from '@vscode/l10n';
import { formatName } from '../../../cluster/findings/phrases';
import { eachInSteps, visitInSteps } from '../../../cluster/findings/series';
import { type InventoryKey, isLasting } from '../../../cluster/names/inventory';
import { keyColumns, inventoryCell } from '../../../cluster/names/inventoryColumns';
import { creationOf } from '../../../cluster/record/actors';
import { exists } from '../../../cluster/record/tables/presence';
import { shownLabel } from '../../../log/listings/keyLabel';
import { termOf } from '../../../log/search/searchTerms';
import type { Steps } from '../../../log/slices';
import { printable } from '../../../log/text/printable';
import {
  type Column,
  columnMaker,
  type Group,
  type Inventory,
  type InventoryFacts,
  involvements,
  involvementSince,
  type Item,
  type Member,
  quiet,
  searchable,
} from './inventory';
import { sessionKeys } from './sessionKeys';
import type { Cell } from './shownInventory';

export interface KeyItem extends Item {
  readonly state: InventoryKey;
  /** The level of the incident that its last export belongs to, if any. */
  readonly exportLevel: Cell['tone'];
}

/** Lists the persistent keys. Deleted keys and session keys are summed up below the table. */
export function* keyInventory(known: InventoryFacts): Steps<Inventory<KeyItem>> {
  const involved = involvements(known, 'keys');
  const items: KeyItem[] = [];
  yield* visitInSteps(known.state.keys.filter(isLasting), (key) => {
    const { handle, label, owner, madeBy, made, sharedWith, type, origin, lastExport } = key;
    const users = [owner ?? [], madeBy ?? [], key.inferredSharedWith ?? sharedWith ?? []].flat();
    const isExport = ({ finding }: { finding: { time: number; last: number } }): boolean =>
      lastExport !== null && finding.time <= lastExport && lastExport <= finding.last;
    items.push({
      term: `key:${handle}`,
      text: searchable(label, label && shownLabel(label), handle, type, origin, ...users),
      users,
      keys: [key],
      hsms: key.on,
      involvement: involvementSince(involved.get(handle), made),
      state: key,
      exportLevel: involved.get(handle)?.find(isExport)?.level,
    });
  });
  items.sort((one, other) => (other.state.made ?? 0) - (one.state.made ?? 0));
  const groups = [yield* deletedKeys(known), sessionKeys(known)];
  return { items, columns: shownColumns(items, known), groups };
}

function shownColumns(
  items: readonly KeyItem[],
  known: InventoryFacts,
): readonly Column<KeyItem>[] {
  const all = keyColumns();
  const column = columnMaker<InventoryKey, KeyItem>(all, items, known);
  const hasLabels = items.some(({ state }) => state.label !== null);
  const name: Column<KeyItem> = {
    id: 'key',
    title: hasLabels ? l10n.t('Label and handle') : all.handle.title,
    width: 184,
    grow: hasLabels ? 4 : 1,
    order: ({ state }) => (hasLabels ? state.label : Number(state.handle)),
    cell: ({ state }) => nameCell(state, inventoryCell(all, 'label', state).text, hasLabels),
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
      width: 92,
      grow: 0.5,
      startsDown: true,
      more: ({ exportLevel }) => exportLevel !== undefined && { tone: exportLevel },
    }),
    items.some(({ state }) => state.extractable !== null) &&
      column('extractable', { width: 80, drop: 3, startsDown: true }),
    column('on', { width: 96 }),
  ].filter((one) => one !== false);
}

function nameCell(key: InventoryKey, text: string | undefined, hasLabels: boolean): Cell {
  const { handle, label, labelInferred, kind, match } = key;
  if (label !== null && text !== undefined) {
    const isSure = match === 'owner';
    const why = isSure
      ? l10n.t('The listed key has this handle and this owner.')
      : labelInferred
        ? l10n.t('CloudTrail has a call of AWS KMS at the time of this key’s creation or deletion.')
        : l10n.t('The listed key has this handle. Nothing else ties the two.');
    return {
      words: [{ text, ...(!isSure && { look: 'inferred' }) }, quiet(` ${handle}`)],
      title: `${why} ${l10n.t('Its label: {0}', printable(label))}`,
    };
  }
  if (kind === null)
    return { words: [{ text: handle }, quiet(` ${l10n.t('may be a session key')}`)] };
  if (!hasLabels) return { words: [{ text: handle }] };
  const why = match === null ? l10n.t('not in the list') : l10n.t('no label');
  return { words: [{ text: handle }, quiet(` ${why}`)] };
}

function* deletedKeys({ facts, state: { at }, clock }: InventoryFacts): Steps<Group> {
  const { record, lastingKeys } = facts;
  const members: (Member & { readonly time: number })[] = [];
  yield* eachInSteps(lastingKeys.length, (index) => {
    const key = lastingKeys.at(index);
    const { ended } = key;
    if (ended === undefined || ended.time > at || key.wentUnseen) return;
    if (exists(key, record.hsms, at)) return;
    const { time } = ended;
    const label = record.names.keyOf(key, time)?.label;
    const handle = String(key.handle);
    const by = record.actor(ended.event).name;
    const users = [by ?? [], creationOf(record, key.made).madeBy ?? []].flat();
    const term = termOf('key', handle);
    const sentence = (): string =>
      by === undefined
        ? l10n.t('Deleted on {0}.', clock.date(time))
        : l10n.t('Deleted on {0} by {1}.', clock.date(time), formatName(by));
    members.push({
      term,
      text: searchable(label, handle, ...users),
      users,
      keys: [{ handle, label: label ?? null }],
      hsms: [],
      count: 1,
      time,
      words: () => [
        { text: record.names.text(key.handle, time), search: term },
        quiet(` ${sentence()}`),
      ],
    });
  });
  return {
    id: 'deleted',
    members: members.sort((one, other) => other.time - one.time),
    describe: ({ length }) => ({
      title: clock.counted(length, '1 deleted key', '{0} deleted keys'),
    }),
  };
}
