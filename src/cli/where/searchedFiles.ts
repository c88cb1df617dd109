import * as l10n from '@vscode/l10n';
import { matchingRows } from '../../log/search/matchingRows';
import { NothingFound } from '../../log/search/nothingFound';
import { parseSearch } from '../../log/search/parseSearch';
import { type Search, within } from '../../log/search/search';
import { clockOfNow, type SearchClock } from '../../log/search/searchTimes';
import type { SearchedLog } from '../../log/search/termPredicates';
import { formatIsoRange } from '../../sources/fetch/fetchMessages';
import { searchedRange } from '../../sources/timeRange';
import { type CommandArgs, stringValue } from '../command';
import type { Batch, EventBatch } from '../../answers/input/eventBatch';
import type { LogFile } from '../../answers/input/logFile';
import { BatchTimes } from '../../answers/input/batchTimes';
import { tell, type Io } from '../io';
import { whoFiles } from '../../answers/input/whoLogs';
import { asksForNames, SearchedNames } from '../../answers/input/searchedNames';
import { checkedSearch, clockOfLogs } from './whereOption';
import { givenPeriod } from './periodOptions';
import { watching } from '../progress';
import type { NamedFiles } from '../listings';

/** The events and client lines that `--where`, `--since` and `--until` select. */
export class SearchedFiles {
  /** The filtered files. */
  readonly files: readonly LogFile[];
  /** Whether any event or client line was found. */
  hasFound = false;
  private clientLines = 0;
  private readonly nothing: NothingFound;

  private constructor(
    private readonly search: Search,
    files: readonly LogFile[],
    private readonly io: Pick<Io, 'complain' | 'status'>,
    private readonly names: SearchedNames,
    private readonly showsWho: boolean,
  ) {
    this.nothing = new NothingFound(search);
    const select = (batch: Batch): Batch => this.select(batch);
    this.files = files.map((file) => ({
      ...file,
      async *batches() {
        for await (const batch of file.batches()) yield select(batch);
      },
    }));
  }

  /**
   * Parses those options and prints notes about them. Undefined without any.
   * @param showsWho whether the output includes who sent each command
   */
  static async of(
    words: CommandArgs,
    { files: named, names: keyNames }: NamedFiles,
    io: Pick<Io, 'complain' | 'status' | 'now'>,
    showsWho = false,
  ): Promise<SearchedFiles | undefined> {
    const text = stringValue(words, 'where') ?? '';
    const period = givenPeriod(words, io);
    if (text === '' && period === undefined) return undefined;
    const now = Date.now() * 1000;
    let search = parseSearch(text, clockOfNow(now));
    const isRelative = hasRelativeTimes(text, search, now);
    const names = new SearchedNames(search);
    const asksWho = showsWho || asksForNames(search);
    const files = asksWho ? whoFiles(named, showsWho, watching(io)) : named;
    // Later events can reveal who sent earlier ones, and relative times count back from the last
    // event.
    const clock =
      asksWho || isRelative ? await readBefore(files, now, names, isRelative) : clockOfNow(now);
    if (isRelative) {
      search = parseSearch(text, clock);
      tell(io, l10n.t('Time: {0}.', formatIsoRange(searchedRange(search.time))));
    }
    search = within(checkedSearch(search, keyNames, io), period);
    // A time term that is invalid for this log is dropped, which would match everything.
    if (search.faults.some(({ isLeftOut }) => isLeftOut)) {
      search = { ...search, time: { from: Infinity, to: -Infinity } };
    }
    return new SearchedFiles(search, files, io, names, showsWho);
  }

  private select(batch: Batch): Batch {
    if (batch.client !== undefined) {
      const selected = batch.select(this.search);
      this.clientLines += batch.length;
      this.hasFound ||= selected.length > 0;
      return selected;
    }
    const log = searchedLog(batch, this.names.areIn(batch.table));
    const rows = matchingRows(this.search, log);
    if (rows.length > 0) this.hasFound = true;
    else if (!this.hasFound) this.nothing.add(log);
    return (this.showsWho ? batch : batch.withWho(undefined)).select(rows);
  }

  /** Reports an empty result, with suggestions. */
  end(): void {
    const { nothing, hasFound, io } = this;
    if (hasFound) return;
    // Matches at other times cannot be counted in a part of the log.
    const isPartial = this.files.some((file) => file.isPartial) && nothing.correction === undefined;
    if (nothing.events > 0)
      tell(io, isPartial ? l10n.t('No event in that time range matches.') : nothing.message);
    if (this.clientLines === 0) return;
    const count = this.clientLines.toLocaleString('en-US');
    tell(io, l10n.t('No client line matches. {0} were searched.', count));
  }
}

/** @param asksWho whether the sender can affect the result */
function searchedLog(batch: EventBatch, asksWho: boolean): SearchedLog {
  const { table, context, who } = batch;
  return {
    table,
    name: context.stream,
    textOf: (row) => batch.eventText(row),
    ...(asksWho && who && { by: (row) => who(row).name }),
  };
}

/** Whether a search has relative times. */
function hasRelativeTimes(text: string, { time }: Search, now: number): boolean {
  const hours = 25 * 3_600_000_000;
  const { from, to } = parseSearch(text, clockOfNow(now - hours)).time;
  return from !== time.from || to !== time.to;
}

/**
 * A first pass over the files that can be read twice.
 * @returns the reference for relative times: the last event, or now if any input is a pipe
 */
async function readBefore(
  files: readonly LogFile[],
  now: number,
  names: SearchedNames,
  needsTimes: boolean,
): Promise<SearchClock> {
  const times = new BatchTimes();
  for (const file of files.filter(({ isOnce }) => !isOnce)) {
    try {
      for await (const batch of file.batches()) {
        if (batch.client === undefined) names.areIn(batch.table);
        else if (!needsTimes) break;
        times.add(batch);
      }
    } catch {
      // The second pass reports the error.
    }
  }
  return clockOfLogs(files.some(({ isOnce }) => isOnce) ? undefined : times, now);
}
