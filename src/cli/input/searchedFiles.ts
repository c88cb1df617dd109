import * as l10n from '@vscode/l10n';
import { findMatchingRows } from '../../log/search/matchingRows';
import { NoMatchExplainer, withLogEnd } from '../../log/search/noMatchExplainer';
import { type Search, limitToPeriod, noSearch, leavesOf } from '../../log/search/search';
import type { SearchedLog } from '../../log/search/termPredicates';
import { mayBeGuessedName } from '../../log/search/valueMatching';
import type { CommandArgs } from '../command';
import type { Batch, EventBatch } from '../../answers/input/eventBatch';
import type { LogFile } from '../../answers/input/logFile';
import { BatchTimes } from '../../answers/input/batchTimes';
import { printNote, type Io } from '../io';
import { type ReplayedFile, withSenders } from '../../answers/logSet/senderAttribution';
import { asksForNames, SearchedNames } from '../../answers/input/searchedNames';
import { resolveSearch, parseWhere } from '../options/whereOption';
import { statusRunner } from '../terminal/progress';
import type { NamedFiles } from './listings';
import { resolveAndPrintPeriod } from './periodOptions';
import { dependsOnLog, isRecent } from '../options/period';
import { type ReadAheadFile, withReadAhead } from '../../answers/input/readAhead';
import type { LogTimes } from '../../log/time/timeInput';

/** The events and client lines that `--where`, `--since` and `--until` select. */
export class SearchedFiles {
  /** The filtered files. */
  readonly files: readonly LogFile[];
  /** Whether any event or client line was found. */
  hasFound = false;
  private clientLines = 0;
  private readonly times = new BatchTimes();
  private readonly noMatches: NoMatchExplainer;

  private constructor(
    private readonly search: Search,
    files: readonly ReplayedFile[],
    private readonly io: Pick<Io, 'complain' | 'status'>,
    private readonly names: SearchedNames,
    private readonly showsWho: boolean,
  ) {
    this.noMatches = new NoMatchExplainer(search);
    this.files = files.map((file) => ({ ...file, batches: () => this.read(file) }));
  }

  private async *read(file: ReplayedFile): AsyncIterable<Batch> {
    let first = 0;
    const hsmOf = (row: number) => file.hsmOf?.(first + row);
    for await (const batch of file.batches()) {
      const replayed = asksForGuess(this.search)
        ? { hsmOf, formerNames: file.formerNames?.() }
        : {};
      yield this.select(batch, replayed);
      first += batch.length;
    }
  }

  /**
   * Parses `--where`, `--since` and `--until`, and prints notes on them. Undefined if none is given.
   * @param showsWho whether the output includes who sent each command
   */
  static async of(
    args: CommandArgs,
    { files: named, names: keyNames }: NamedFiles,
    io: Io,
    showsWho = false,
  ): Promise<SearchedFiles | undefined> {
    const { where, since, until } = args.values;
    if ((where ?? since ?? until) === undefined) return undefined;
    const asked = parseWhere(args, Date.now()) ?? noSearch;
    const names = new SearchedNames(asked);
    const asksWho = showsWho || asksForNames(asked) || asksForGuess(asked);
    const needsTimes = dependsOnLog(args) && named.every(({ readAt }) => readAt === undefined);
    const attributed = asksWho ? withSenders(named, showsWho, statusRunner(io)) : named;
    const files = needsTimes ? attributed.map(withReadAhead) : attributed;
    const now = io.now?.() ?? Date.now();
    const times =
      asksWho || needsTimes ? await runFirstPass(files, now, names, needsTimes) : undefined;
    const period = resolveAndPrintPeriod(args, io, times);
    const search = limitToPeriod(
      resolveSearch(period.search, keyNames, io) ?? noSearch,
      period.time,
    );
    return new SearchedFiles(search, files, io, names, showsWho);
  }

  private select(batch: Batch, replayed: Partial<SearchedLog>): Batch {
    if (!this.hasFound) this.times.add(batch);
    if (batch.client !== undefined) {
      const selected = batch.select(this.search);
      this.clientLines += batch.length;
      this.hasFound ||= selected.length > 0;
      return selected;
    }
    const log = { ...searchedLog(batch, this.names.areIn(batch.table)), ...replayed };
    const rows = findMatchingRows(this.search, log);
    if (rows.length > 0) this.hasFound = true;
    else if (!this.hasFound) this.noMatches.add(log);
    return (this.showsWho ? batch : batch.withWho(undefined)).select(rows);
  }

  /** Filters events that may still change, without counting them. */
  preview(batch: EventBatch): EventBatch {
    return batch.select(findMatchingRows(this.search, searchedLog(batch, true)));
  }

  /** Says what is doubtful about the search. Call it once the files have been read. */
  finish(): Promise<void> {
    this.end();
    return Promise.resolve();
  }

  /** Reports an empty result, with suggestions. */
  end(): void {
    const { noMatches, hasFound, io } = this;
    if (hasFound) return;
    // Matches at other times cannot be counted in a part of the log.
    const isPartial =
      this.files.some((file) => file.isPartial) && noMatches.correction === undefined;
    const say = (sentence: string) =>
      printNote(io, withLogEnd(sentence, this.search.time, this.times.last));
    if (noMatches.events > 0)
      say(isPartial ? l10n.t('No event in that time range matches.') : noMatches.message);
    if (this.clientLines === 0) return;
    const count = this.clientLines.toLocaleString('en-US');
    say(l10n.t('No client line matches. {0} were searched.', count));
  }
}

/** Whether the search may name a guessed HSM, whose events are known only after a replay. */
function asksForGuess({ terms }: Search): boolean {
  return leavesOf(terms).some(
    ({ wanted }) => wanted.kind === 'hsm' && wanted.values.some(mayBeGuessedName),
  );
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

/**
 * A first pass, because later events can reveal who sent earlier ones, and when the log ends.
 * @returns the times of the audit events, or else of client lines; undefined if a pipe may never end
 */
async function runFirstPass(
  files: readonly ReadAheadFile[],
  now: number,
  names: SearchedNames,
  needsTimes: boolean,
): Promise<LogTimes | undefined> {
  const [events, lines] = [new BatchTimes(), new BatchTimes()];
  let isLive = false;
  for (const file of files.filter(({ isSingleUse }) => needsTimes || !isSingleUse)) {
    try {
      let held = 1;
      await file.readAhead?.(held);
      for await (const batch of file.batches()) {
        if (batch.client === undefined) names.areIn(batch.table);
        else if (!needsTimes) break;
        const times = batch.client === undefined ? events : lines;
        times.add(batch);
        isLive ||= file.isSingleUse && isRecent(times, now);
        if (file.isSingleUse && isLive) break;
        await file.readAhead?.(++held);
      }
    } catch {
      // The second pass reports the error.
    }
  }
  return isLive ? undefined : [events, lines].find(({ last }) => Number.isFinite(last));
}
