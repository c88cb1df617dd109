/** What the Users and Keys views have in common: items, their columns and their groups. */
import * as l10n from '@vscode/l10n';
import type { History } from '../../../cluster/findings/history';
import { type Finding, formatLevel } from '../../../cluster/findings/finding';
import { formatName, formatNames } from '../../../cluster/findings/names';
import type { RecordFacts } from '../../../cluster/findings/recordFacts';
import type { Verdict } from '../../../cluster/findings/verdict';
import type { NamedKeyState, NamedState, NamedUserState } from '../../../cluster/names/namedState';
import type { Clock } from '../clock';
import type { Part, Words } from '../shown';
import type { Cell, IncidentLevel, ShownColumn, ShownGroup } from './shownInventory';

/** A cluster at one time. */
export interface InventoryFacts {
  readonly state: NamedState;
  readonly facts: RecordFacts;
  readonly history: History;
  /** Undefined until the rules have been checked. */
  readonly verdict: Verdict | undefined;
  readonly clock: Clock;
}

/** What a search can find an item by. Untrusted. */
export interface Subject {
  /** The term that finds its events. */
  readonly term: string;
  /** For words: all its text, in lower case. */
  readonly text: string;
  readonly users: readonly string[];
  readonly keys: readonly { readonly handle: string; readonly label: string | null }[];
  readonly hsms: readonly string[];
}

/** A finding of an open incident. */
export interface Involvement {
  readonly level: IncidentLevel;
  /** The incident's place in the verdict. */
  readonly rank: number;
  readonly label: string;
  readonly finding: Finding;
}

export interface Item extends Subject {
  readonly involvement: Involvement | undefined;
}

export interface Column<Own> extends ShownColumn {
  /** Null sorts last. */
  order(item: Own): string | number | boolean | null;
  cell(item: Own): Cell;
}

export interface Group extends Omit<ShownGroup, 'title' | 'summary' | 'items' | 'search'> {
  readonly members: readonly Member[];
  /** Describes the members that a search has left. */
  describe(members: readonly Member[]): Pick<ShownGroup, 'title' | 'summary' | 'search'>;
}

export interface Member extends Subject {
  readonly count: number;
  words(): Words;
}

/** Nothing in it reads the record, which the next replay consumes. */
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

export function unknown(): Cell {
  return { words: [quiet(l10n.t('Unknown'))] };
}

export function yesOrNo(value: boolean | null, yes = l10n.t('Yes'), no = l10n.t('No')): Cell {
  return value === null ? unknown() : { words: [value ? { text: yes } : quiet(no)] };
}

export function namePart(name: string, isInferred = false): Part {
  return { text: formatName(name), ...(isInferred && { look: 'inferred' }) };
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
      for (const name of finding[of]) {
        const own = all.get(name);
        if (own === undefined) all.set(name, [involvement]);
        else own.push(involvement);
      }
    }
  }
  return all;
}

/** The first that is not about an earlier holder of the name or handle. */
export function involvementSince(
  all: readonly Involvement[] | undefined,
  made: number | null,
): Involvement | undefined {
  return all?.find(({ finding }) => finding.last >= (made ?? -Infinity));
}

/** The day of creation, or why it is not known. */
export function createdCell(made: number | null, { facts, clock }: InventoryFacts): Cell {
  if (made !== null) return { words: [{ text: clock.shortDate(made) }], title: clock.full(made) };
  const title = facts.isWhole
    ? l10n.t('The log never created it.')
    : l10n.t('It is older than the loaded events, or its creation is in a gap.');
  return { words: [quiet(l10n.t('Not in log'))], title };
}

export interface Held {
  readonly state: NamedKeyState | NamedUserState;
  /** What a listing says about its cluster coverage. */
  readonly coverage: 'full' | 'partial' | undefined;
}

/** On how many HSMs an item is. The log shows absence only for what it saw created. */
export function hsmColumn<Own extends Held>(title: string, known: InventoryFacts): Column<Own> {
  const members = known.facts.membersAt(known.state.at).map(({ name }) => name);
  const { isMixed } = known.facts.record;
  const cell = ({ state: { on, made }, coverage }: Held): Cell => {
    const missing = members.filter((name) => !on.includes(name));
    const total = on.length + missing.length;
    const text = total === 1 ? l10n.t('1 HSM') : l10n.t('{0} of {1} HSMs', on.length, total);
    const isTold = !isMixed && made !== null && missing.length > 0;
    if (isTold) {
      const sentences = [
        l10n.t('The log does not show it on {0}.', formatNames(missing)),
        coverage === 'full' ? l10n.t('The listing has it on all HSMs.') : [],
      ];
      return { words: [{ text }], tone: 'warning', title: sentences.flat().join(' ') };
    }
    if (coverage === 'partial') {
      const why = l10n.t('The listing gives its cluster coverage as inconsistent.');
      return { words: [{ text: l10n.t('Not on all') }], tone: 'warning', title: why };
    }
    if (!isMixed && on.length > 0 && missing.length === 0)
      return { words: [quiet(text)], title: formatNames(on) };
    if (coverage === 'full')
      return { words: [quiet(l10n.t('All HSMs'))], title: l10n.t('According to the listing.') };
    if (isMixed || on.length === 0) return unknown();
    const seen = l10n.t('Seen on {0}. It may be on the others too.', formatNames(on));
    return { words: [quiet(l10n.t('At least {0}', on.length))], title: seen };
  };
  return {
    id: 'on',
    title,
    width: 96,
    order: (item) => (cell(item).tone === undefined ? item.state.on.length : -1),
    cell,
  };
}
