/** What the Users and Keys views have in common: items, their columns and their groups. */
import * as l10n from '@vscode/l10n';
import type { ActivityHistory } from '../../../cluster/findings/activity/history';
import type { RecordFacts } from '../../../cluster/findings/activity/recordFacts';
import { formatLevel } from '../../../cluster/findings/rules/ruleWording';
import type { Verdict } from '../../../cluster/findings/verdict';
import type { DescribedFinding } from '../../../cluster/findings/wording/describedFinding';
import type { ClusterInventory } from '../../../cluster/findings/activity/inventory/inventory';
import {
  type InventoryColumns,
  type InventoryCell,
  buildInventoryCell,
} from '../../../cluster/findings/activity/inventory/inventoryColumns';
import { formatName } from '../../../cluster/phrases';
import type { CommandSender } from '../../../cluster/record/senders';
import { addTo } from '../../../log/collections/maps';
import type { TimeFormatter } from '../timeFormatter';
import type { RichTextPart, RichText } from '../viewModel';
import type { InventoryPeriod } from './inventoryPeriod';
import {
  type CellView,
  type IncidentLevel,
  type ColumnView,
  type GroupView,
  dashText,
} from './inventoryViewModel';

/** A cluster at one time. */
export interface InventoryFacts {
  readonly state: ClusterInventory;
  readonly facts: RecordFacts;
  readonly history: ActivityHistory;
  /** Undefined until the rules have been checked. */
  readonly verdict: Verdict | undefined;
  readonly format: TimeFormatter;
  readonly hasOneHsm: boolean;
  readonly period: InventoryPeriod;
}

/** What a search can find an item by. Untrusted. */
export interface Searchable {
  /** The term that finds its events. */
  readonly term: string;
  /** All its text in lower case, for free-text terms. */
  readonly text: string;
  readonly users: readonly string[];
  readonly keys: readonly { readonly handle: string; readonly label: string | null }[];
  readonly hsms: readonly string[];
}

/** A finding of an open incident. */
export interface IncidentLink {
  readonly level: IncidentLevel;
  /** The incident's index in the verdict. */
  readonly rank: number;
  readonly label: string;
  readonly finding: DescribedFinding;
}

export interface InventoryItem extends Searchable {
  readonly involvement: IncidentLink | undefined;
}

export interface ItemColumn<Own> extends ColumnView {
  /** Null sorts last. */
  order(item: Own): string | number | boolean | null;
  cell(item: Own): CellView;
}

export interface SummaryGroup extends Omit<GroupView, 'title' | 'summary' | 'items' | 'search'> {
  readonly members: readonly SummaryMember[];
  /** Builds the group's heading from the members that match the search. */
  describe(
    members: readonly SummaryMember[],
  ): Pick<GroupView, 'title' | 'search'> & { summary?: string };
}

export interface SummaryMember extends Searchable {
  readonly count: number;
  describe(): RichText;
}

/** The table of users or keys. It must not read the record later, because the next replay consumes that. */
export interface InventoryContent<Own extends InventoryItem = InventoryItem> {
  /** In their default order. */
  readonly items: readonly Own[];
  readonly columns: readonly ItemColumn<Own>[];
  readonly groups: readonly SummaryGroup[];
}

export const dashCell: CellView = { content: [quietText(dashText)] };

export function quietText(text: string): RichTextPart {
  return { text, look: 'quiet' };
}

/** Says when a user or key was deleted, and by whom. */
export function formatDeletion(date: string, { name, sure }: CommandSender): string {
  if (name === undefined) return l10n.t('Deleted on {0}.', date);
  return sure === 'inferred'
    ? l10n.t('Deleted on {0} by {1} (inferred).', date, formatName(name))
    : l10n.t('Deleted on {0} by {1}.', date, formatName(name));
}

function cellOf(
  { value, text, look, why }: InventoryCell,
  time: (usecs: number) => CellView,
): CellView {
  if (text === undefined)
    return value === null ? { content: [quietText(l10n.t('Unknown'))] } : time(Number(value));
  return {
    content: [{ text, ...(look !== undefined && look !== 'warning' && { look }) }],
    ...(look === 'warning' && { tone: look }),
    ...(why !== undefined && { title: why }),
  };
}

/** The width of a column that may have such a cell as `orLaterCell`. */
export const unreadColumnWidth = 140;

/** The cell for the last login or export, if a later one may not have been read. */
export function orLaterCell(usecs: number, format: TimeFormatter): CellView {
  return {
    content: [{ text: l10n.t('{0} or later', format.shortDate(usecs)) }],
    title: l10n.t('{0}, or later in the time that was not read.', format.full(usecs)),
  };
}

export function toSearchText(...texts: readonly (string | null | undefined)[]): string {
  return texts.join('\n').toLowerCase();
}

/** The findings of open incidents up to the time, by the users or keys that they name. Highest first. */
export function indexIncidentLinks(
  { verdict, state }: InventoryFacts,
  of: 'users' | 'keys',
): ReadonlyMap<string, readonly IncidentLink[]> {
  const all = new Map<string, IncidentLink[]>();
  for (const [rank, { level, headline, findings, review }] of verdict?.incidents.entries() ?? []) {
    if (review !== undefined || level === 'low' || level === 'informational') continue;
    const label = l10n.t('In an incident ({0}): {1}', formatLevel(level), headline);
    for (const finding of findings) {
      if (finding.timeUsecs > state.at) continue;
      const involvement = { level, rank, label, finding };
      for (const name of finding[of]) addTo(all, name, involvement);
    }
  }
  return all;
}

/** The first involvement of a user or key, skipping those of a deleted one with the same name or handle. */
export function findIncidentLink(
  all: readonly IncidentLink[] | undefined,
  createdUsecs: number | null,
): IncidentLink | undefined {
  return all?.find(({ finding }) => finding.lastUsecs >= (createdUsecs ?? -Infinity));
}

export interface ItemColumnLayout<Own> extends Omit<ColumnView, 'id' | 'title'> {
  /** By default the key of the column. Tabs store it with their sorting. */
  readonly id?: string;
  /** Whether the column is left out if all its cells are empty. */
  readonly isOptional?: boolean;
  /** Whether a row without a value gets a dash, not “Unknown”. */
  readonly hasDash?: boolean;
  /** What this view adds to a cell. */
  more?(item: Own, content: InventoryCell): Partial<CellView> | false;
}

/** Returns a function that lays out one of the columns of users or keys, or leaves it out. */
export function createColumnFactory<Row, Own extends { readonly state: Row }>(
  all: InventoryColumns<Row>,
  items: readonly Own[],
  { format, facts, hasOneHsm }: InventoryFacts,
): (key: keyof Row & string, layout: ItemColumnLayout<Own>) => ItemColumn<Own> | false {
  const whyNoCreation = facts.showsUsersAndKeys
    ? l10n.t('The log never created it.')
    : l10n.t('It is older than the loaded events, or its creation is in a gap.');
  return (key, layout) => {
    const read = ({ state }: Own): InventoryCell => buildInventoryCell(all, key, state);
    if (layout.isOptional === true && items.every((item) => read(item).text === undefined))
      return false;
    if (key === 'on' && hasOneHsm && items.every((item) => read(item).look !== 'warning'))
      return false;
    const time = (usecs: number): CellView => ({
      content: [{ text: key === 'made' ? format.shortDate(usecs) : format.shortMoment(usecs) }],
      title: format.full(usecs),
    });
    const cell = (item: Own): CellView => {
      const content = read(item);
      const isEmpty = content.value === null;
      return {
        ...(isEmpty && layout.hasDash === true ? dashCell : cellOf(content, time)),
        ...(isEmpty && key === 'made' && { title: content.why ?? whyNoCreation }),
        ...layout.more?.(item, content),
      };
    };
    const title = all[key]?.title ?? key;
    return { id: key, ...layout, title, order: (item) => read(item).value, cell };
  };
}
