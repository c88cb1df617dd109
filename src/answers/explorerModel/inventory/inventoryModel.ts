import * as l10n from '@vscode/l10n';
import { readActivityHistory } from '../../../cluster/findings/activity/history';
import { RecordFacts } from '../../../cluster/findings/activity/recordFacts';
import {
  buildInventory,
  mayBePersistent,
} from '../../../cluster/findings/activity/inventory/inventory';
import { type NamedState, buildNamedState } from '../../../cluster/record/names/namedState';
import type { NamedListing } from '../../../log/listings/listing';
import type { Search } from '../../../log/search/search';
import { searchOfTime } from '../../../log/search/searchText';
import type { Steps } from '../../../log/collections/slices';
import type { LogSet } from '../../logSet/logSet';
import { whyNoRecord } from '../../questions/audit';
import type { ExplorerFacts } from '../explorerFacts';
import type { ExplorerModel } from '../explorerModel';
import { searchAction } from '../overview/emptyState';
import { plainNote, warningNote } from '../pageNotes';
import type { PageNote } from '../viewModel';
import {
  type SummaryGroup,
  type InventoryContent,
  type InventoryFacts,
  type InventoryItem,
  type Searchable,
  quietText,
} from './inventory';
import {
  inventoryLimitNotes,
  type ListingNotes,
  describeInventoryListings,
  scopeEndNote,
} from './inventoryNotes';
import { findScopeEndUsecs, InventoryPeriod } from './inventoryPeriod';
import { createEventTest, createScopeTest, ItemSearch, type ItemTest } from './inventorySearch';
import { buildKeyInventory } from './keyInventory';
import type {
  InventoryKind,
  InventoryLine,
  GroupView,
  InventoryViewModel,
  Sorting,
} from './inventoryViewModel';
import { buildUserInventory } from './userInventory';
import { withTime } from '../../../log/search/searchEdits';
import { hasOneHsm } from '../searchedHsms';
import { leaveScopeAction } from '../streamScope';

/** A group lists this many members. The search finds the others. */
const maxMembers = 50;
/** With more events, a table is too slow to build only for the number on its tab. */
const maxEventsToCount = 100_000;

type Source = Pick<ExplorerModel, 'facts' | 'logSet' | 'selection'>;

/** Caches a value as long as what it depends on stays the same. */
class Cached<Value> {
  private known: { readonly from: readonly unknown[]; readonly value: Value } | undefined;

  get value(): Value | undefined {
    return this.known?.value;
  }

  isFor(from: readonly unknown[]): boolean {
    return this.known?.from.every((one, at) => one === from[at]) === true;
  }

  *get(from: readonly unknown[], compute: () => Steps<Value>): Steps<Value> {
    if (this.known === undefined || !this.isFor(from))
      this.known = { from, value: yield* compute() };
    return this.known.value;
  }

  clear(): void {
    this.known = undefined;
  }
}

interface BuiltInventory extends ListingNotes {
  readonly inventory: InventoryContent;
  readonly notes: readonly PageNote[];
  /** Its rows, and the members of its groups. */
  readonly searchable: readonly Searchable[];
  readonly hasEnded: boolean;
}

/**
 * The Users view or the Keys view: the `state` of the explorer's logs at the end of its search. `build`
 * reads the record. Searching and sorting only use its result, and so are quick.
 */
export class InventoryModel {
  private readonly state = new Cached<NamedState>();
  private readonly activity = new Cached<Pick<InventoryFacts, 'facts' | 'history' | 'state'>>();
  private readonly built = new Cached<BuiltInventory>();
  private readonly eventFilter = new Cached<ItemTest>();
  private sorted:
    | {
        readonly from: BuiltInventory;
        readonly by: string;
        readonly items: readonly InventoryItem[];
      }
    | undefined;
  private visible: readonly (InventoryItem | string)[] = [];
  private columns: InventoryContent['columns'] = [];
  private version = 0;

  constructor(
    private readonly kind: InventoryKind,
    private readonly source: Source,
  ) {}

  /** Whether `buildView` would be up to date without `build`. */
  get isBuilt(): boolean {
    const { found } = this.source.selection;
    return (
      this.built.isFor(this.inputs) &&
      (this.eventFilter.isFor([found]) || !this.itemSearch.hasEventTerms)
    );
  }

  /** Whether `count` needs `build` first, and that is quick enough for a hidden view. */
  get countsRows(): boolean {
    const { facts, selection } = this.source;
    return selection.typed.terms.length > 0 && facts.events.length <= maxEventsToCount;
  }

  private get itemSearch(): ItemSearch {
    const { facts, selection } = this.source;
    return new ItemSearch(selection.typed, facts, this.built.value?.searchable ?? []);
  }

  /** Applies the typed search. What is built is within the scope already. */
  private createTest(): ItemTest {
    const { itemSearch } = this;
    return itemSearch.createTest(itemSearch.hasEventTerms ? this.eventFilter.value : undefined);
  }

  /** The moment that is shown, Unix µs; Infinity for the end of the logs. */
  private get atUsecs(): number {
    const { facts, selection } = this.source;
    return Math.min(selection.search.time.to - 1, findScopeEndUsecs(facts));
  }

  private get inputs(): readonly unknown[] {
    const { facts, logSet, selection } = this.source;
    return [
      logSet,
      this.atUsecs,
      selection.search.time.from,
      selection.search.time.to,
      facts.verdict,
      facts.format,
      JSON.stringify(facts.state.unread),
      facts.state.isReading,
    ];
  }

  /** The logs, if they are replayed, are of one cluster and have an event with a time. */
  private get set(): LogSet | undefined {
    const { logSet, facts } = this.source;
    return logSet?.refusal === undefined && Number.isFinite(facts.record?.firstUsecs)
      ? logSet
      : undefined;
  }

  /** For the view's tab: how many rows the search finds, and of how many. Undefined if that needs `build`. */
  *count(): Steps<readonly [found: number, all: number] | undefined> {
    const { set, source } = this;
    if (set === undefined) return undefined;
    const { users, keys } = yield* this.computeState(set);
    const isInScope = createScopeTest(source.facts);
    const all = this.kind === 'users' ? users : keys.filter(mayBePersistent);
    const { length } = all.filter(({ on }) => isInScope(on));
    if (source.selection.typed.terms.length === 0) return [length, length];
    const items = this.isBuilt ? this.built.value?.inventory.items : undefined;
    return items && [items.filter(this.createTest()).length, length];
  }

  private computeState(set: LogSet): Steps<NamedState> {
    const { atUsecs } = this;
    return this.state.get([set, atUsecs], function* () {
      const record = yield* set.record();
      return buildNamedState(record, atUsecs === Infinity ? record.lastUsecs : atUsecs);
    });
  }

  /** @param added the listings that the user has added, including any that could not be read */
  *build(added: readonly NamedListing[] = []): Steps<void> {
    const { set, kind, inputs } = this;
    const { facts, selection } = this.source;
    if (set === undefined) return;
    const state = yield* this.computeState(set);
    const faults = facts.verdict?.facts.faults ?? [];
    const basis = [state, faults.length];
    const activity = yield* this.activity.get(basis, function* () {
      const facts = yield* RecordFacts.read(yield* set.record(), -Infinity, state.at + 1);
      facts.faults = faults;
      return {
        facts,
        history: yield* readActivityHistory(facts),
        state: yield* buildInventory(facts, state),
      };
    });
    yield* this.built.get(inputs, function* () {
      const known = {
        ...activity,
        verdict: facts.verdict,
        format: facts.format,
        hasOneHsm: hasOneHsm(facts),
        period: new InventoryPeriod(selection.search.time, facts),
      };
      const inventory = limitInventory(
        yield* (kind === 'users' ? buildUserInventory : buildKeyInventory)(known),
        facts,
      );
      const endUsecs = findScopeEndUsecs(facts);
      const listings = describeInventoryListings(kind, known, added);
      const hasListing = state.listings.some((listing) => listing[kind] > 0);
      return {
        inventory,
        ...listings,
        notes: [
          ...(state.at === endUsecs ? [scopeEndNote(endUsecs, facts)] : []),
          ...inventoryLimitNotes(kind, known, facts, hasListing),
        ],
        searchable: [...inventory.items, ...inventory.groups.flatMap(({ members }) => members)],
        hasEnded: endUsecs !== Infinity,
      };
    });
    if (this.itemSearch.hasEventTerms)
      yield* this.eventFilter.get([selection.found], () =>
        createEventTest(facts, selection.found, kind),
      );
    else this.eventFilter.clear();
  }

  /** Forgets what `build` made, and so the records that it was made from. */
  release(): void {
    for (const cached of [this.activity, this.built, this.eventFilter]) cached.clear();
    this.sorted = undefined;
    this.visible = [];
    this.columns = [];
  }

  /** Searches and sorts what was last built. */
  buildView(sorting: Sorting | undefined): InventoryViewModel {
    const { kind, source } = this;
    const { facts, selection } = source;
    const { search } = selection;
    const reason = whyNoState(facts, source.logSet);
    const built = reason === undefined ? this.built.value : undefined;
    const { items = [], columns = [], groups = [] } = built?.inventory ?? {};
    const test = this.createTest();
    const found = built === undefined ? [] : this.sort(built, sorting).filter(test);
    const groupViews = groups.flatMap((group) => buildGroupView(group, test, facts));
    const waiting = plainNote(l10n.t('Reading the logs…'));
    const { to } = search.time;
    this.columns = columns;
    this.visible = withHeadings(found, kind);
    return {
      version: ++this.version,
      lines: this.visible.length,
      count: built === undefined ? '' : formatCount(kind, found.length, items.length, facts),
      asOf:
        to === Infinity
          ? undefined
          : `${facts.format.shortDate(to - 1)} ${facts.format.time(to - 1)}`,
      hasEnded: built?.hasEnded === true,
      columns: columns.map(({ id, title, width, grow, drop, startsDown }) => ({
        id,
        title,
        width,
        grow,
        drop,
        startsDown,
      })),
      sorting,
      notes: built?.notes ?? [],
      listings: built?.listings ?? [],
      command: built?.command,
      add: {
        kind: 'addListing',
        label: kind === 'keys' ? l10n.t('Add a key list…') : l10n.t('Add a user list…'),
      },
      empty:
        found.length > 0
          ? undefined
          : (reason ?? (built ? nothingFound(kind, search, items.length, facts) : waiting)),
      groups: groupViews,
    };
  }

  /** Up to `count` lines of the last `buildView`, starting at the zero-based `first`. */
  lines(first: number, count: number): readonly InventoryLine[] {
    return this.visible.slice(first, first + count).map((item) => {
      if (typeof item === 'string') return { kind: 'heading', text: item };
      const { term, involvement } = item;
      const incident = involvement && { level: involvement.level, label: involvement.label };
      const cells = this.columns.map((column) => column.cell(item));
      return { kind: 'row', search: term, ...(incident && { incident }), cells };
    });
  }

  /** The line of a row by its `search`; undefined if it is not shown. */
  lineOf(search: string | undefined): number | undefined {
    const line = this.visible.findIndex((item) => typeof item !== 'string' && item.term === search);
    return line < 0 ? undefined : line;
  }

  private sort(built: BuiltInventory, sorting: Sorting | undefined): readonly InventoryItem[] {
    const by = JSON.stringify(sorting ?? null);
    if (this.sorted?.from !== built || this.sorted.by !== by)
      this.sorted = { from: built, by, items: sortItems(built.inventory, sorting) };
    return this.sorted.items;
  }
}

/** Keeps what a stream's tab shows. The members of a group name their HSMs, if they are a stream's at all. */
function limitInventory(inventory: InventoryContent, facts: ExplorerFacts): InventoryContent {
  if (facts.scope === undefined) return inventory;
  const isInScope = createScopeTest(facts);
  return {
    ...inventory,
    items: inventory.items.filter(({ hsms }) => isInScope(hsms)),
    groups: inventory.groups.map((group) => ({
      ...group,
      members: group.members.filter(({ hsms }) => hsms.length > 0 && isInScope(hsms)),
    })),
  };
}

/** Sorts by a column, or by default by incident. Either way, users and keys in incidents come first. */
function sortItems(
  { items, columns }: InventoryContent,
  sorting: Sorting | undefined,
): readonly InventoryItem[] {
  const column = columns.find(({ id }) => id === sorting?.column);
  const { compare } = new Intl.Collator('en', { numeric: true });
  const sign = sorting?.isDown === true ? -1 : 1;
  return items
    .map((item) => ({
      item,
      value: column ? column.order(item) : (item.involvement?.rank ?? null),
    }))
    .sort(({ item: one, value: own }, { item: other, value }) => {
      const first = Number(!one.involvement) - Number(!other.involvement);
      if (first !== 0 || own === null || value === null)
        return first || Number(own === null) - Number(value === null);
      const order =
        typeof own === 'string' ? compare(own, String(value)) : Number(own) - Number(value);
      return column ? sign * order : order;
    })
    .map(({ item }) => item);
}

function withHeadings(
  items: readonly InventoryItem[],
  kind: InventoryKind,
): readonly (InventoryItem | string)[] {
  const others = items.findIndex(({ involvement }) => involvement === undefined);
  // Users need no headings, because each row names its incident.
  if (others <= 0 || kind === 'users') return items;
  const inIncidents = l10n.t('In incidents');
  const otherKeys = l10n.t('Other persistent keys');
  return [inIncidents, ...items.slice(0, others), otherKeys, ...items.slice(others)];
}

function buildGroupView(
  group: SummaryGroup,
  test: ItemTest,
  { format, record }: ExplorerFacts,
): readonly GroupView[] {
  const members = group.members.filter(test);
  if (members.length === 0) return [];
  const items = members.slice(0, maxMembers).map((member) => member.describe());
  const more = members.length - items.length;
  if (more > 0)
    items.push([quietText(l10n.t('{0} more. Search for one to see it.', format.count(more)))]);
  const { id, isCompact = false } = group;
  const heading = group.describe(members);
  const title = record?.blind.holes.limit(heading.title) ?? heading.title;
  return [{ id, isCompact, items, summary: '', ...heading, title }];
}

/** `6 keys`, `2 of 6 keys` */
function formatCount(
  kind: InventoryKind,
  found: number,
  all: number,
  { format }: ExplorerFacts,
): string {
  const count = format.share(found, all);
  if (kind === 'keys') return all === 1 ? l10n.t('{0} key', count) : l10n.t('{0} keys', count);
  return all === 1 ? l10n.t('{0} user', count) : l10n.t('{0} users', count);
}

/** Says why no users or keys are known. Undefined during a replay, so the last table stays until the next is built. */
function whyNoState(
  { record, state, events, logs }: ExplorerFacts,
  set: LogSet | undefined,
): PageNote | undefined {
  if (set?.refusal !== undefined) return warningNote(set.refusal);
  if (state.isReading) return undefined;
  if (events.length === 0)
    return plainNote(l10n.t('There are no audit events, so no users or keys are known.'));
  return record?.firstUsecs === Infinity ? warningNote(whyNoRecord(logs)) : undefined;
}

function nothingFound(
  kind: InventoryKind,
  search: Search,
  all: number,
  { scope, state: { unread = [] } }: ExplorerFacts,
): PageNote {
  if (all > 0) {
    const text =
      kind === 'keys'
        ? l10n.t('No persistent key matches the search.')
        : l10n.t('No user matches the search.');
    const time = searchOfTime(search.time);
    return plainNote(text, searchAction(time, l10n.t('Clear the search')));
  }
  if (unread.length > 0)
    return plainNote(
      kind === 'keys'
        ? l10n.t('The loaded part shows no persistent key.')
        : l10n.t('The loaded part shows no user.'),
    );
  if (scope !== undefined && search.time.to === Infinity) {
    const text =
      kind === 'keys'
        ? l10n.t('This stream shows no persistent key.')
        : l10n.t('This stream shows no user.');
    return plainNote(text, leaveScopeAction());
  }
  const text =
    kind === 'keys'
      ? l10n.t('The log shows no persistent key at this time.')
      : l10n.t('The log shows no user at this time.');
  const now = searchAction(withTime(search.text, ''), l10n.t('Go to the end of the log'));
  return plainNote(text, search.time.to === Infinity ? undefined : now);
}
