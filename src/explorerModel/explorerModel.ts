import { findingsInSteps } from '../audit/findings/findings';
import { type RuleSet, bundledRules } from '../audit/findings/rule';
import { inParts } from '../audit/inParts';
import { ClusterRecord } from '../audit/record/clusterRecord';
import { atOnce } from '../audit/slices';
import { AuditLinks } from '../client/auditLinks';
import type { ClientInput } from './client/clientSelection';
import { ClientTimeline, type ClientRow } from './client/clientTimeline';
import { Clock, type ClockOptions } from './clock';
import { EventActions } from './eventActions';
import { EventColumns } from './eventColumns';
import { type Explored, type ExplorerState, timeEnds } from './explored';
import { type ExploredLog, areOfSeveralClusters } from './exploredLog';
import { ExplorerTable } from './explorerTable';
import { fingerprintOf } from './foundEvents';
import { lineText } from './lineWords';
import { missingIn } from './missingEvents';
import { overviewOf, readingOf, type Said } from './overviewOf';
import { parseSearch } from '../audit/search/parseSearch';
import { type Search, allOf, withoutTime } from '../audit/search/search';
import { stateOf, withTerm } from '../audit/search/searchTerms';
import type { SearchClock } from '../audit/search/searchTimes';
import { suggestions, type KnownValue, type Suggestions } from '../audit/search/suggestions';
import { inOrder, noSelection, selectionOf, type Selection } from './selection';
import { seriousFindings } from './seriousFindings';
import type { Details, Line, Overview } from './shown';
import { timeTerms } from './timeTerms';
import { countKinds, knownValues } from './valueCounts';

/** So many selections are kept for searches that find the same, each up to 9 bytes an event. */
const keptSelections = 3;

const nothingFound = { missing: [], ruleFindings: [], isJudged: false } as const;

const noReading: ExplorerState = {
  isReading: false,
  readTo: '',
  canFetch: false,
  live: 'unavailable',
};

/**
 * All that the explorer's page asks, from the logs and the search. It does not read logs nor wait: whoever has them gives
 * them to `take`, again whenever they have grown. What may take longer is written as steps, for `inSlices`; until they are
 * done, everything is answered as before. One such work at a time, but a whole `search` may run between two steps of
 * `explain` or `judge`.
 */
export class ExplorerModel {
  private explored: Explored;
  private actions: EventActions;
  private table: ExplorerTable;
  private current: Overview;
  private known: readonly KnownValue[] | undefined;
  /** The latest selections and that of all events, while the events and their order stay the same. */
  private reusable: readonly Selection[] = [];
  /** How many searches have begun. */
  private searches = 0;

  constructor(options: ClockOptions) {
    const events = new EventColumns();
    this.explored = {
      logs: [],
      events,
      counts: atOnce(countKinds(events)),
      clients: { rows: atOnce(ClientTimeline.of([])), hsms: undefined, links: undefined },
      record: undefined,
      ...nothingFound,
      state: noReading,
      clock: new Clock(options),
    };
    this.actions = new EventActions(events);
    const selection = noSelection(parseSearch('', this.searchClock), this.explored);
    this.table = this.tableOf(selection, 'newest', new Set());
    this.current = this.told(atOnce(overviewOf(this.explored, selection, () => this.values)), 0);
  }

  /** What stands around the lines. Another one has another version. */
  get overview(): Overview {
    return this.current;
  }

  private told(said: Said, version = this.current.version + 1): Overview {
    const { length: lines, marks, order } = this.table;
    return { ...said, version, lines, marks, order };
  }

  private tableOf(
    selection: Selection,
    order: Overview['order'],
    open: ReadonlySet<number>,
  ): ExplorerTable {
    const { locked } = this.actions.wrongPasswords;
    return new ExplorerTable(this.explored, selection, order, open, locked);
  }

  /**
   * Takes the logs as they are: more of them, or with more events. Of those that have grown only the new part is read.
   *
   * @param isRewritten whether rows that were taken before have changed
   */
  *take(
    logs: readonly ExploredLog[],
    isRewritten = false,
    { clients = [], hsms }: ClientInput = {},
  ): Generator<undefined, Overview, undefined> {
    const before = this.explored.clients;
    const clientRows = before.rows.isOf(clients) ? before.rows : yield* ClientTimeline.of(clients);
    const known = this.explored.events;
    // Reading a few events again is quicker than copying very many behind them.
    const rows = logs.reduce((sum, { table }) => sum + table.length, 0);
    const isWorthKeeping = this.explored.record !== undefined || known.length * 16 > rows;
    const isGrown = !isRewritten && isWorthKeeping && known.isOf(logs);
    const events = isGrown ? known : new EventColumns();
    const { moves } = events;
    yield* events.read(logs);
    if (!isGrown || events.moves !== moves) this.actions = new EventActions(events);
    this.explored = {
      ...this.explored,
      logs,
      events,
      clients: { rows: clientRows, hsms, links: undefined },
    };
    if (!isGrown) this.explored = { ...this.explored, record: undefined, ...nothingFound };
    if (events.moves === moves) return yield* this.anew({});
    const findings = this.explored.ruleFindings.map(({ finding }) => finding);
    return yield* this.anew({ ruleFindings: yield* seriousFindings(findings, this.explored) });
  }

  /** Whether these are the client logs that were taken last. */
  hasClients({ clients, hsms }: ClientInput): boolean {
    return this.explored.clients.rows.isOf(clients) && this.explored.clients.hsms === hsms;
  }

  /** Takes how far the logs are read. */
  tell(state: ExplorerState): Overview {
    this.explored = { ...this.explored, state };
    const { selection, order, open } = this.table;
    this.table = this.tableOf(selection, order, open);
    const reading = readingOf(this.explored, selection, () => this.values);
    return (this.current = this.told({ ...this.current, ...reading }));
  }

  /**
   * Finds out who did what, what is missing, and which events are one action, by a replay of all that was taken: a second
   * for a million events. Until it is done, or where it is given up, lines say what is printed.
   */
  *explain(): Generator<undefined, Overview, undefined> {
    const { record: before, logs, events } = this.explored;
    this.explored = { ...this.explored, record: undefined }; // it is used up
    const record = yield* ClusterRecord.inSteps(logs, before);
    if (record.answers !== before?.answers) this.actions = new EventActions(events);
    yield* this.actions.explain(record);
    const { rows, hsms } = this.explored.clients;
    const canLink = rows.length > 0 && events.length > 0 && !areOfSeveralClusters(logs);
    const clients = { rows, hsms, links: canLink ? new AuditLinks(record, hsms) : undefined };
    return yield* this.anew({
      record,
      clients,
      missing: missingIn(record, this.explored.state.unread),
    });
  }

  /** Looks for what the rules find, once the logs are explained: on a large log that takes longer than all else. */
  *judge(
    rules: RuleSet = { rules: bundledRules, exceptions: [] },
  ): Generator<undefined, Overview, undefined> {
    const { record, logs } = this.explored;
    if (record === undefined || areOfSeveralClusters(logs)) return this.current;
    const ruleFindings = yield* seriousFindings(
      yield* findingsInSteps(
        record,
        rules,
        -Infinity,
        Infinity,
        (this.explored.state.unread ?? []).length > 0,
      ),
      this.explored,
    );
    this.explored = { ...this.explored, ruleFindings, isJudged: true };
    return yield* this.search(this.current.search);
  }

  /** Shows what the search finds where more is known of the logs. */
  private *anew(known: Partial<Explored>): Generator<undefined, Overview, undefined> {
    const counts = yield* countKinds(this.explored.events);
    this.explored = { ...this.explored, ...known, counts };
    this.known = undefined;
    this.reusable = [];
    return yield* this.search(this.current.search);
  }

  /** Shows the events that a search finds. */
  *search(text: string): Generator<undefined, Overview, undefined> {
    const { explored } = this;
    const { locked } = this.actions.wrongPasswords;
    const search = this.parse(text);
    const number = ++this.searches;
    const { order } = this.table;
    const selection = yield* selectionOf(search, explored, order, locked, this.reusable);
    const said = yield* overviewOf(explored, selection, () => this.values);
    if (number !== this.searches) return this.current; // a later one has overtaken it
    if (order !== this.table.order) return yield* this.search(text);
    const whole = fingerprintOf(this.parse(''), explored.events, explored.counts.kinds);
    const others = this.reusable.filter(({ fingerprint }) => fingerprint !== selection.fingerprint);
    this.reusable = [selection, ...others].filter(
      ({ fingerprint }, age) => age < keptSelections || fingerprint === whole,
    );
    const { open } = this.table;
    const isSame = text === this.current.search;
    this.table = this.tableOf(selection, order, isSame ? open : new Set());
    return (this.current = this.told(said));
  }

  /** What typed times go from: now where events may still come, else the last one. */
  private get searchClock(): SearchClock {
    const { clock, state } = this.explored;
    const now = clock.now() * 1000;
    const [first, last] = timeEnds(this.explored) ?? [now, now];
    return { now, near: state.live === 'unavailable' ? last : now, first, last };
  }

  /** Shows the newest or the oldest events first. */
  sort(order: Overview['order']): Overview {
    const { selection, open } = this.table;
    const { locked } = this.actions.wrongPasswords;
    this.reusable = [];
    this.table = this.tableOf(inOrder(selection, this.explored, order, locked), order, open);
    return (this.current = this.told(this.current));
  }

  /** Opens a line that stands for several events, or closes it. */
  fold(line: number, isOpen: boolean): Overview {
    const place = this.table.openedBy(line);
    if (place === undefined) return this.current;
    const open = new Set(this.table.open);
    if (isOpen) open.add(place);
    else open.delete(place);
    this.table = this.tableOf(this.table.selection, this.table.order, open);
    return (this.current = this.told(this.current));
  }

  /** Lines of the table, from 0 on; fewer at its end. */
  lines(first: number, count: number): readonly Line[] {
    return this.table.lines(first, count);
  }

  /** Lines as text, one below the other. */
  copy(lines: readonly number[]): string {
    return lines.flatMap((line) => this.table.lines(line, 1).map(lineText)).join('\n');
  }

  /** The first lines of the table as text, in steps. */
  *text(most: number): Generator<undefined, string, undefined> {
    const { table } = this;
    const lines: string[] = [];
    const add = (from: number, to: number): void =>
      void lines.push(...table.lines(from, to - from).map(lineText));
    yield* inParts(0, Math.min(most, table.length), add, 32);
    return lines.join('\n');
  }

  /** What is said of the event of a line; undefined where it has none. */
  details(line: number): Details | undefined {
    return this.table.details(line);
  }

  clientRow(line: number): ClientRow | undefined {
    return this.table.clientRow(line);
  }

  /** The line of an event by its `id`; undefined where the search does not show it. */
  lineOf(id: string): number | undefined {
    return this.table.lineOf(id);
  }

  /** The events of all lines, and where among them one line is. */
  events(line: number | undefined): ReturnType<ExplorerTable['events']> {
    return this.table.events(line);
  }

  /** Reads a search, with its times taken against these logs. */
  parse(text: string): Search {
    return parseSearch(text, this.searchClock);
  }

  /**
   * The search with a term, or without it where it is there.
   *
   * @param not to show all others
   */
  withTerm(term: string, not = false): string {
    const { search } = this.current;
    const wanted = not ? 'not' : 'only';
    return withTerm(search, term, stateOf(search, term) === wanted ? 'none' : wanted);
  }

  /** The search with a time of the menu in the place of its own. */
  withTime(term: string): string {
    return allOf(withoutTime(this.parse(this.current.search)), term);
  }

  /** The search with a time chosen in the chart, Unix ms. */
  withRange(from: number, to: number): string {
    return timeTerms(from * 1000, to * 1000 - 1).reduce<string>(
      (text, term) => withTerm(text, term, 'only'),
      this.current.search,
    );
  }

  /** What the search line offers while somebody types. */
  suggest(text: string, caret: number): Suggestions {
    return suggestions(text, caret, this.values);
  }

  /** All values that there are, whatever is searched for. */
  private get values(): readonly KnownValue[] {
    const { events, counts } = this.explored;
    return (this.known ??= knownValues(events, counts));
  }
}
