import { indexFetchedEvents } from '../../answers/input/fetchedBatch';
import { atOnce, type Steps } from '../../log/collections/slices';
import { leavesOf, type Search } from '../../log/search/search';
import {
  type Diagnosis,
  type DiagnosisContext,
  diagnoseWithoutEvents,
  formatOffer,
  type Matches,
  SearchDiagnoser,
} from '../../log/search/searchDiagnosis';
import { ValueTally } from '../../log/search/valueTally';
import type { EventTable } from '../../log/table/eventTable';
import { shellQuote } from '../../log/text/printable';
import { filterEntries } from '../../sources/fetch/newestEvents';
import type { Io } from '../io';
import { formatWhereDiagnosis, isScript } from '../options/whereOption';

type Entries = Parameters<typeof filterEntries>[1];

/** Diagnoses a search by the events that were read for it. The events are not kept, so an offer has no count. */
export class FetchDiagnosis {
  private readonly diagnoser: SearchDiagnoser;
  private readonly tally = new ValueTally();
  /** Whether the search matches an event. Options such as `--text` may still leave that event out, which is no fault of its terms. */
  hasFound = false;
  private hasEvents = false;

  constructor(private readonly where: Search) {
    this.diagnoser = new SearchDiagnoser(where);
  }

  observe(entries: Entries): void {
    this.hasEvents ||= entries.length > 0;
    if (!this.diagnoser.hasDoubts) return;
    function* count(where: Search): Steps<Matches> {
      yield;
      return { count: filterEntries({ where }, entries).length };
    }
    const found = atOnce(count(this.where)).count;
    this.hasFound ||= found > 0;
    atOnce(this.diagnoser.observe(found, count));
    const { table, context } = indexFetchedEvents(entries);
    this.tally.add({ table, name: context.stream });
  }

  /** Takes spellings from events that were read only to find senders. */
  noteValues(table: EventTable): void {
    if (this.diagnoser.hasDoubts) this.tally.add({ table });
  }

  /**
   * @param isWhole whether the whole time range was read
   * @param lacksSenders whether some senders were not looked up
   * @returns empty if there is nothing to say
   */
  conclude(isWhole: boolean, lacksSenders: boolean, io: Pick<Io, 'status'>): string {
    return formatWhereDiagnosis(this.diagnose(isWhole, lacksSenders, io));
  }

  /** For the search that `--user` stands for: the options that may have been meant, or else empty. */
  suggestUsers(isWhole: boolean, io: Pick<Io, 'status'>): string {
    const { offer } = this.diagnose(isWhole, false, io);
    if (offer === undefined) return '';
    const names = listUserNames(this.diagnoser.parse(offer.text));
    const options = names.map((name) => `--user ${shellQuote(name)}`);
    return options.length === 0 ? '' : formatOffer(offer, options.join(' '));
  }

  /** The user names that it takes for misspelt so far. */
  listDoubtedNames(io: Pick<Io, 'status'>): readonly string[] {
    const { offer } = this.diagnose(false, false, io);
    if (offer === undefined) return [];
    const kept = new Set(listUserNames(this.diagnoser.parse(offer.text)));
    return listUserNames(this.where).filter((name) => !kept.has(name));
  }

  private diagnose(isWhole: boolean, lacksSenders: boolean, io: Pick<Io, 'status'>): Diagnosis {
    const { diagnoser, tally } = this;
    if (!isWhole && !this.hasEvents) return diagnoseWithoutEvents(this.where);
    const tested = isWhole ? 'fetched' : 'too little';
    const context: DiagnosisContext = {
      tested,
      content: 'events',
      isScript: isScript(io),
      lacksSenders,
    };
    const proposals = diagnoser.propose(() => tally.values, context);
    return diagnoser.conclude(proposals, undefined, context);
  }
}

function listUserNames({ terms }: Search): readonly string[] {
  return leavesOf(terms).flatMap(({ wanted }) =>
    wanted.kind === 'user' || wanted.kind === 'by' ? wanted.values.map(({ text }) => text) : [],
  );
}

/** Whether a search names a user, and nothing else in it looks wrong before any event is read. */
export function needsNameCheck(where: Search): boolean {
  return listUserNames(where).length > 0 && diagnoseWithoutEvents(where).sentences.length === 0;
}
