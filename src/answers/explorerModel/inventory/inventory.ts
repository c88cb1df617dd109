/** What the Users and Keys views have in common: items, their columns and their groups. */
import * as l10n from '@vscode/l10n';
import type { History } from '../../../cluster/findings/activity/history';
import type { RecordFacts } from '../../../cluster/findings/activity/recordFacts';
import { formatLevel } from '../../../cluster/findings/rules/ruleWords';
import type { Verdict } from '../../../cluster/findings/verdict';
import type { DescribedFinding } from '../../../cluster/findings/words/describedFinding';
import type { Inventory as State } from '../../../cluster/names/inventory';
import {
  type InventoryColumns,
  type InventoryCell,
  inventoryCell,
} from '../../../cluster/names/inventoryColumns';
import { addTo } from '../../../log/maps';
import type { Clock } from '../clock';
import type { Part, Words } from '../shown';
import type { Cell, IncidentLevel, ShownColumn, ShownGroup } from './shownInventory';

/** A cluster at one time. */
export interface InventoryFacts {
  readonly state: State;
  readonly facts: RecordFacts;
  readonly history: History;
  /** Undefined until the rules have been checked. */
  readonly verdict: Verdict | undefined;
  readonly clock: Clock;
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
export interface Involvement {
  readonly level: IncidentLevel;
  /** The incident's index in the verdict. */
  readonly rank: number;
  readonly label: string;
  readonly finding: DescribedFinding;
}

export interface Item extends Searchable {
  readonly involvement: Involvement | undefined;
}

export interface Column<Own> extends ShownColumn {
  /** Null sorts last. */
  order(item: Own): string | number | boolean | null;
  cell(item: Own): Cell;
}

export interface Group extends Omit<ShownGroup, 'title' | 'summary' | 'items' | 'search'> {
  readonly members: readonly Member[];
  /** Builds the group's heading from the members that match the search. */
  describe(members: readonly Member[]): Pick<ShownGroup, 'title' | 'search'> & { summary?: string };
}

export interface Member extends Searchable {
  readonly count: number;
  words(): Words;
}

/** The table of users or keys. It must not read the record later, because the next replay consumes that. */
export interface Inventory<Own extends Item = Item> {
  /** In their default order. */
  readonly items: readonly Own[];
  readonly columns: readonly Column<Own>[];
  readonly groups: readonly Group[];
}

export const none: Cell = { words: [quiet('–')] };

export function quiet(text: string): Part {
  return { text, look: 'quiet' };
}

function cellOf({ value, text, look, why }: InventoryCell, time: (usecs: number) => Cell): Cell {
  if (text === undefined)
    return value === null ? { words: [quiet(l10n.t('Unknown'))] } : time(Number(value));
  return {
    words: [{ text, ...(look !== undefined && look !== 'warning' && { look }) }],
    ...(look === 'warning' && { tone: look }),
    ...(why !== undefined && { title: why }),
  };
}

export function searchable(...texts: readonly (string | null | undefined)[]): string {
  return texts.join('\n').toLowerCase();
}

/** The findings of open incidents up to the time, by the users or keys that they name. Highest first. */
export function involvements(
  { verdict, state }: InventoryFacts,
  of: 'users' | 'keys',
): ReadonlyMap<string, readonly Involvement[]> {
  const all = new Map<string, Involvement[]>();
  for (const [rank, { level, headline, findings, review }] of verdict?.incidents.entries() ?? []) {
    if (review !== undefined || level === 'low' || level === 'informational') continue;
    const label = l10n.t('In an incident ({0}): {1}', formatLevel(level), headline);
    for (const finding of findings) {
      if (finding.time > state.at) continue;
      const involvement = { level, rank, label, finding };
      for (const name of finding[of]) addTo(all, name, involvement);
    }
  }
  return all;
}

/** The first involvement of a user or key, skipping those of a deleted one with the same name or handle. */
export function involvementSince(
  all: readonly Involvement[] | undefined,
  made: number | null,
): Involvement | undefined {
  return all?.find(({ finding }) => finding.last >= (made ?? -Infinity));
}

export interface Layout<Own> extends Omit<ShownColumn, 'id' | 'title'> {
  /** By default the key of the column. Tabs store it with their sorting. */
  readonly id?: string;
  /** Whether the column is left out if all its cells are empty. */
  readonly isOptional?: boolean;
  /** Whether a row without a value gets a dash, not “Unknown”. */
  readonly hasDash?: boolean;
  /** What this view adds to a cell. */
  more?(item: Own, content: InventoryCell): Partial<Cell> | false;
}

/** Returns a function that lays out one of the columns of users or keys, or leaves it out. */
export function columnMaker<Row, Own extends { readonly state: Row }>(
  all: InventoryColumns<Row>,
  items: readonly Own[],
  { clock, facts }: InventoryFacts,
): (key: keyof Row & string, layout: Layout<Own>) => Column<Own> | false {
  const whyNotMade = facts.isWhole
    ? l10n.t('The log never created it.')
    : l10n.t('It is older than the loaded events, or its creation is in a gap.');
  return (key, layout) => {
    const read = ({ state }: Own): InventoryCell => inventoryCell(all, key, state);
    if (layout.isOptional === true && items.every((item) => read(item).text === undefined))
      return false;
    const time = (usecs: number): Cell => ({
      words: [{ text: key === 'made' ? clock.shortDate(usecs) : clock.shortMoment(usecs) }],
      title: clock.full(usecs),
    });
    const cell = (item: Own): Cell => {
      const content = read(item);
      const isEmpty = content.value === null;
      return {
        ...(isEmpty && layout.hasDash === true ? none : cellOf(content, time)),
        ...(isEmpty && key === 'made' && { title: whyNotMade }),
        ...layout.more?.(item, content),
      };
    };
    const title = all[key]?.title ?? key;
    return { id: key, ...layout, title, order: (item) => read(item).value, cell };
  };
}
