/** The rows, columns and groups of the Keys view. */
import * as l10n from '@vscode/l10n';
import { formatName, formatNames } from '../../../cluster/findings/names';
import { eachInSteps, visitInSteps } from '../../../cluster/findings/series';
import type { NamedKey } from '../../../cluster/names/clusterNames';
import type { NamedKeyState } from '../../../cluster/names/namedState';
import { creationOf } from '../../../cluster/record/clusterState';
import { exists } from '../../../cluster/record/tables/presence';
import { inferredLabel, shownLabel } from '../../../log/listings/keyLabel';
import { termOf } from '../../../log/search/searchTerms';
import type { Steps } from '../../../log/slices';
import { printable } from '../../../log/text/printable';
import {
  type Column,
  createdCell,
  type Group,
  type Held,
  hsmColumn,
  type Inventory,
  type InventoryFacts,
  involvements,
  involvementSince,
  type Item,
  type Member,
  namePart,
  none,
  quiet,
  searchable,
  unknown,
  yesOrNo,
} from './inventory';
import { sessionKeys } from './sessionKeys';
import type { Cell } from './shownInventory';

export interface KeyItem extends Item, Held {
  readonly state: NamedKeyState;
  readonly match: NamedKey['match'] | undefined;
  /** Unix µs. */
  readonly exported: number | null;
  /** The incident that its last export belongs to, if any. */
  readonly exportLevel: Cell['tone'];
}

/** The keys that the table lists. Session keys are summed up below it. */
export function isListedKey({ kind }: NamedKeyState): boolean {
  return kind !== 'session';
}

export function* keyInventory(known: InventoryFacts): Steps<Inventory<KeyItem>> {
  const { state, facts } = known;
  const listed = new Map(facts.record.names.keysAt(state.at).map((key) => [`${key.handle}`, key]));
  const exports = yield* lastExports(known);
  const involved = involvements(known, 'keys');
  const items: KeyItem[] = [];
  yield* visitInSteps(state.keys.filter(isListedKey), (key) => {
    const { handle, label, owner, madeBy, made, sharedWith, type, origin } = key;
    const own = listed.get(handle);
    const last = exports.get(handle);
    const exported = last !== undefined && last >= (made ?? -Infinity) ? last : null;
    const users = [owner ?? [], madeBy ?? [], sharedWith ?? []].flat();
    const isExport = ({ finding }: { finding: { time: number; last: number } }): boolean =>
      exported !== null && finding.time <= exported && exported <= finding.last;
    items.push({
      term: `key:${handle}`,
      text: searchable(label, label && shownLabel(label), handle, type, origin, ...users),
      users,
      keys: [key],
      hsms: key.on,
      involvement: involvementSince(involved.get(handle), made),
      state: key,
      match: own?.match,
      coverage: coverageOf(own),
      exported,
      exportLevel: involved.get(handle)?.find(isExport)?.level,
    });
  });
  items.sort((one, other) => (other.state.made ?? 0) - (one.state.made ?? 0));
  const groups = [yield* deletedKeys(known), sessionKeys(known)];
  return { items, columns: keyColumns(items, known), groups };
}

/** Only a verbose list gives the coverage, and the owner with it. */
function coverageOf(key: NamedKey | undefined): Held['coverage'] {
  if (key?.source !== 'list') return undefined;
  if (key.inconsistent?.includes('cluster-coverage') === true) return 'partial';
  return key.owner === undefined ? undefined : 'full';
}

function* lastExports({ history }: InventoryFacts): Steps<ReadonlyMap<string, number>> {
  const times = new Map<string, number>();
  for (const activity of history.activities) {
    if (activity.verb !== 'export' || activity.object !== 'persistent keys') continue;
    yield* visitInSteps(activity.rows(), ({ handles: [handle = ''], time }) =>
      times.set(handle, Math.max(time, times.get(handle) ?? time)),
    );
  }
  return times;
}

/** Leaves out the columns that only a listing fills, if none does. */
function keyColumns(items: readonly KeyItem[], known: InventoryFacts): readonly Column<KeyItem>[] {
  const has = (fact: keyof NamedKeyState): boolean =>
    items.some(({ state }) => state[fact] !== null);
  const hasLabels = has('label');
  const origins = {
    generated: l10n.t('Generated'),
    imported: l10n.t('Imported'),
    derived: l10n.t('Derived'),
  };
  const all: readonly (Column<KeyItem> | false)[] = [
    {
      id: 'key',
      title: hasLabels ? l10n.t('Label and handle') : l10n.t('Handle'),
      width: 184,
      grow: hasLabels ? 4 : 1,
      order: ({ state }) => (hasLabels ? state.label : Number(state.handle)),
      cell: (item) => nameCell(item, hasLabels),
    },
    has('type') && {
      id: 'type',
      title: l10n.t('Type'),
      width: 76,
      grow: 1,
      drop: 1,
      order: ({ state }) => state.type,
      cell: ({ state: { type } }) =>
        type === null ? unknown() : { words: [{ text: printable(type, 64) }] },
    },
    {
      id: 'owner',
      title: l10n.t('Owner'),
      width: 96,
      grow: 1,
      order: ({ state }) => state.owner ?? state.madeBy,
      cell: ownerCell,
    },
    has('sharedWith') && {
      id: 'sharedWith',
      title: l10n.t('Shared with'),
      width: 88,
      grow: 1,
      drop: 4,
      order: ({ state }) => state.sharedWith?.[0] ?? null,
      cell: ({ state: { sharedWith } }) => {
        if (sharedWith === null) return unknown();
        return sharedWith.length === 0 ? none : { words: [{ text: formatNames(sharedWith) }] };
      },
    },
    {
      id: 'made',
      title: l10n.t('Created'),
      width: 80,
      grow: 0.5,
      drop: 2,
      startsDown: true,
      order: ({ state }) => state.made,
      cell: ({ state }) => createdCell(state.made, known),
    },
    has('owner') && {
      id: 'madeBy',
      title: l10n.t('By'),
      width: 96,
      grow: 1,
      drop: 5,
      order: ({ state }) => state.madeBy,
      cell: ({ state: { madeBy, sure } }) =>
        madeBy === null ? none : { words: [namePart(madeBy, sure === 'inferred')] },
    },
    {
      id: 'origin',
      title: l10n.t('Origin'),
      width: 72,
      grow: 0.5,
      drop: 6,
      order: ({ state }) => state.origin,
      cell: ({ state: { origin } }) =>
        origin === null ? none : { words: [quiet(origins[origin])] },
    },
    exportColumn(known),
    has('extractable') && {
      id: 'extractable',
      title: l10n.t('Extractable'),
      width: 80,
      drop: 3,
      startsDown: true,
      order: ({ state, exported }) => state.extractable ?? (exported === null ? null : true),
      cell: ({ state: { extractable }, exported }) =>
        extractable === null && exported !== null
          ? {
              words: [{ text: l10n.t('Yes'), look: 'inferred' }],
              title: l10n.t('It was exported.'),
            }
          : yesOrNo(extractable),
    },
    hsmColumn(l10n.t('Stored on'), known),
  ];
  return all.filter((column) => column !== false);
}

function nameCell({ state, match }: KeyItem, hasLabels: boolean): Cell {
  const { handle, label, labelInferred, kind } = state;
  if (label !== null) {
    const isSure = match === 'owner';
    const why = isSure
      ? l10n.t('The listed key has this handle and this owner.')
      : labelInferred
        ? l10n.t('CloudTrail has a call of AWS KMS at the time of this key’s creation or deletion.')
        : l10n.t('The listed key has this handle. Nothing else ties the two.');
    return {
      words: [
        {
          text: shownLabel(labelInferred ? inferredLabel(label) : label),
          ...(!isSure && { look: 'inferred' }),
        },
        quiet(` ${handle}`),
      ],
      title: `${why} ${l10n.t('Its label: {0}', printable(label))}`,
    };
  }
  if (kind === null)
    return { words: [{ text: handle }, quiet(` ${l10n.t('may be a session key')}`)] };
  if (!hasLabels) return { words: [{ text: handle }] };
  const why = match === undefined ? l10n.t('not in the list') : l10n.t('no label');
  return { words: [{ text: handle }, quiet(` ${why}`)] };
}

function ownerCell({ state: { owner, madeBy } }: KeyItem): Cell {
  if (owner !== null) return { words: [namePart(owner)] };
  if (madeBy === null) return unknown();
  return { words: [namePart(madeBy, true)], title: l10n.t('The user who creates a key owns it.') };
}

function exportColumn({ facts, clock, state }: InventoryFacts): Column<KeyItem> {
  const gaps = facts.gapsBetween(-Infinity, state.at);
  const wholeSince =
    facts.isPart || facts.lacksOtherHsms(state.at) ? Infinity : (gaps.at(-1)?.to ?? -Infinity);
  return {
    id: 'exported',
    title: l10n.t('Last export'),
    width: 92,
    grow: 0.5,
    startsDown: true,
    order: ({ exported }) => exported,
    cell: ({ exported, exportLevel, state: { made } }) => {
      if (exported === null) {
        const isWhole = made !== null && made >= wholeSince;
        return { words: [quiet(isWhole ? l10n.t('Never') : l10n.t('Not in log'))] };
      }
      return {
        words: [{ text: clock.shortMoment(exported) }],
        title: clock.full(exported),
        ...(exportLevel && { tone: exportLevel }),
      };
    },
  };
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
      title:
        length === 1 ? l10n.t('1 deleted key') : l10n.t('{0} deleted keys', clock.count(length)),
      summary: '',
    }),
  };
}
