/** A download that says it is incomplete is incomplete, unless other files make up for it. */
import * as l10n from '@vscode/l10n';
import type { ClusterRecord } from '../../cluster/record/clusterRecord';
import { hsmOfRow } from '../../cluster/record/replay/bootEvents';
import { hsmIdIn } from '../../log/syntax/hsmId';
import { getOrAdd } from '../../log/collections/maps';
import { firstAtLeast } from '../../log/collections/binarySearch';
import type { Steps } from '../../log/collections/slices';
import type { EventTable } from '../../log/table/eventTable';
import type { Page } from '../../log/table/logPart';
import { formatInteger } from '../../log/text/quantities';
import { minuteUsecs } from '../../log/time/units';
import type { NamedLog } from './namedLog';
import type { Note } from './note';
import { findRowsByLog } from './timeline';
import { markFullPages } from './fullPages';

/** A page, or a whole file without pages, with the HSMs and the times of its events. */
interface DownloadPart extends Page {
  readonly file: string;
  readonly table: EventTable;
  readonly hsms: readonly string[];
  readonly firstUsecs: number;
  readonly lastUsecs: number;
  readonly isNewestFirst: boolean;
}

/** How far CloudWatch's time of an event may be from the HSM's, in µs. */
const maxSkewUsecs = minuteUsecs;

/** Digits in a file's name that number no page. */
const noPageNumber = /hsm-\w{11}|(?:hsm|day|week)\W?\d+|(?:\d{4}[-_])?\d\d[-_]\d\d(?!\d)|\d{8,}/gi;

export function* findIncompleteDownloads(
  logs: readonly NamedLog[],
  record: ClusterRecord,
): Steps<readonly Note[]> {
  const pagesByLog: (readonly Page[])[] = [];
  for (const log of logs) {
    pagesByLog.push(markFullPages(log));
    yield;
  }
  const isDoubtful = (page: Page): boolean =>
    !!page.stop || isShort(page) || (page.to === 0 && page.rows !== undefined);
  if (!pagesByLog.flat().some(isDoubtful)) return [];
  const downloads = new Downloads(record);
  const distinct = yield* findRowsByLog(logs, { duplicates: 'drop' }, undefined);
  for (const [number, log] of logs.entries()) {
    downloads.add(log, number, pagesByLog[number] ?? [], distinct[number]);
    yield;
  }
  const notes = new Map<string, Note>();
  for (const part of downloads.sorted()) {
    const sentence = downloads.describeLack(part);
    if (sentence) notes.set(part.file, { code: 'next-page', file: part.file, sentence });
    yield;
  }
  return [...notes.values()];
}

export function tokenMessage(): string {
  return l10n.t('it has a token for the next page, and no file continues it. Get all pages.');
}

/** A way in which a part with messages can be incomplete. */
interface Lack {
  readonly shows: (part: DownloadPart) => boolean;
  /** Whether other parts have what it lacks. */
  readonly isMadeUp: (part: DownloadPart) => boolean;
  readonly describe: (part: DownloadPart) => string;
}

class Downloads {
  /** Only the first that applies is reported. */
  private readonly lacks: readonly Lack[] = [
    {
      shows: ({ stop }) => stop === 'query',
      isMadeUp: (part) => this.isFinished(part),
      describe: () =>
        l10n.t('its query was still running, or did not finish. Get the result again.'),
    },
    {
      shows: isShort,
      isMadeUp: (part) => this.hasAllRows(part),
      describe: ({ rows = 0, total = 0 }) =>
        l10n.t(
          'it has only {0} of at least {1} matching rows. Raise the limit, or query shorter periods.',
          formatInteger(rows),
          formatInteger(total),
        ),
    },
    {
      shows: ({ stop }) => stop === 'token',
      isMadeUp: (part) => this.isContinued(part),
      describe: tokenMessage,
    },
    {
      shows: ({ stop }) => stop === 'full',
      isMadeUp: (part) => !(this.openPages ??= this.findOpenPages()).has(part),
      describe: () =>
        l10n.t(
          'it is as large as one page of get-log-events, and no file has the last page. Get all pages, or use filter-log-events.',
        ),
    },
    {
      shows: ({ stop }) => stop === 'error',
      isMadeUp: (part) => this.isContinued(part),
      describe: () =>
        l10n.t('the AWS CLI stopped with an error, and no file continues it. Get it again.'),
    },
    {
      shows: ({ rows }) => rows === 0,
      isMadeUp: ({ hsms }) => hsms.every((hsm) => this.times.has(hsm)),
      describe: () =>
        l10n.t('it is an empty page, and no file has events of its HSM. Get all pages.'),
    },
  ];
  private readonly parts: DownloadPart[] = [];
  /** The first answer in each file, by `pageName`. */
  private readonly numbered = new Map<string, DownloadPart>();
  /** The times of each HSM's events, without duplicates. */
  private readonly times = new Map<string, number[]>();
  /** The cache of `findOpenPages`. */
  private openPages: ReadonlySet<DownloadPart> | undefined;

  constructor(private readonly record: ClusterRecord) {}

  add(
    { fileName, name, pages }: NamedLog,
    number: number,
    marked: readonly Page[],
    distinct: Iterable<number> = [],
  ): void {
    const log = this.record.logs[number];
    if (log === undefined) return;
    const { table } = log;
    for (const row of distinct)
      if (table.timeUsecs(row))
        getOrAdd(this.times, hsmOfRow(log, row), () => []).push(table.timeUsecs(row));
    for (const page of marked) {
      const hsms = new Set<string>(page.to === 0 && name && hsmIdIn(name) ? [name] : page.hsms);
      let [firstUsecs, lastUsecs, trend] = [Infinity, -Infinity, 0];
      for (let row = page.from; row < Math.min(page.to, table.length); row++) {
        const time = table.timeUsecs(row);
        hsms.add(hsmOfRow(log, row));
        if (time < firstUsecs) [firstUsecs, trend] = [time, trend - 1];
        if (time > lastUsecs) [lastUsecs, trend] = [time, trend + 1];
      }
      const file = fileName ?? name ?? '';
      const part = {
        ...page,
        file,
        table,
        hsms: [...hsms],
        firstUsecs,
        lastUsecs,
        isNewestFirst: trend < 0,
      };
      this.parts.push(part);
      if (pages) getOrAdd(this.numbered, pageName(file, 0), () => part);
    }
  }

  sorted(): readonly DownloadPart[] {
    for (const times of this.times.values()) times.sort((one, other) => one - other);
    return this.parts;
  }

  /** What a part lacks; undefined if it is complete, or other parts make up for it. */
  describeLack(part: DownloadPart): string | undefined {
    const { total = 0, times, hsms } = part;
    if (times !== undefined) {
      const named = hsms.length > 0 ? hsms : this.times.keys();
      const count = this.count(
        named,
        times.firstUsecs - maxSkewUsecs,
        times.lastUsecs + maxSkewUsecs,
      );
      if (count >= total) return undefined;
      return l10n.t('its rows have no messages. Run the query again with the field @message.');
    }
    return this.lacks.find(({ shows, isMadeUp }) => shows(part) && !isMadeUp(part))?.describe(part);
  }

  /** The full pages from which no run of adjoining pages leads to one that is not full. */
  private findOpenPages(): ReadonlySet<DownloadPart> {
    const open = new Set(
      this.parts.filter((part) => part.stop === 'full' && !this.isLastFullPage(part)),
    );
    const settled = this.parts.filter((part) => !open.has(part) && !isEmpty(part));
    // The loop also visits the pages that it appends.
    for (const part of settled) {
      for (const page of open) {
        if (!leadsInto(page, part) && !leadsInto(part, page)) continue;
        open.delete(page);
        settled.push(page);
      }
    }
    return open;
  }

  /** At the end of a stream, `get-log-events` returns no events, and the token that it was given. */
  private isLastFullPage(page: DownloadPart): boolean {
    const next = this.next(page);
    const follows = (one: DownloadPart): boolean =>
      one === next ||
      sharesHsm(one, page) ||
      !!one.tokens?.some((own) => page.tokens?.includes(own));
    const empty = this.parts.filter((one) => one.rows === 0 && !one.stop && mayShareHsm(one, page));
    return empty.some(follows) || this.isRepeated(page);
  }

  /** If pages are missing before the next event, that leaves a gap in the sequence numbers. */
  private isContinued(part: DownloadPart): boolean {
    if (isEmpty(part)) return this.isPassed(part);
    const { hsms, firstUsecs, lastUsecs } = part;
    const [from, to] = part.isNewestFirst ? [0, firstUsecs - 1] : [lastUsecs + 1, Infinity];
    if (this.count(hsms, from, to) > 0 || this.isRepeated(part)) return true;
    const next = part.stop === 'token' ? this.next(part) : undefined;
    return next !== undefined && isEmpty(next);
  }

  /** An unfinished query may lack rows at either end. */
  private isFinished(part: DownloadPart): boolean {
    if (isEmpty(part)) return this.isPassed(part);
    const others = this.sharingHsm(part).filter(({ stop }) => stop !== 'query');
    const { firstUsecs, lastUsecs } = spanOf(others);
    const isWithin = firstUsecs <= part.firstUsecs && lastUsecs >= part.lastUsecs;
    return (
      isWithin &&
      (firstUsecs < part.firstUsecs || lastUsecs > part.lastUsecs || this.isRepeated(part))
    );
  }

  /** The pages of one search have the same total. Its other rows follow those that were saved. */
  private hasAllRows(part: DownloadPart): boolean {
    const { total = 0 } = part;
    if (isEmpty(part))
      return this.parts.some((one) => one.total === total && !isEmpty(one)) || this.isPassed(part);
    const pages = this.sharingHsm(part).filter((one) => one.total === total && isShort(one));
    const { firstUsecs, lastUsecs } = spanOf(pages);
    const [from, to] = pages.some((one) => one.isNewestFirst)
      ? [0, lastUsecs]
      : [firstUsecs, Infinity];
    const count = this.count(new Set(pages.flatMap(({ hsms }) => hsms)), from, to);
    return count >= total || this.isRepeated(part);
  }

  /** Whether a complete answer covers the same time. A mere copy of the events proves nothing. */
  private isRepeated(part: DownloadPart): boolean {
    return this.sharingHsm(part).some((one) => {
      const isComplete = !one.stop && !isShort(one) && (one.rows ?? -1) >= (part.total ?? 0);
      const isEarlierPage = one.file === part.file && one.to <= part.to;
      return (
        isComplete &&
        !isEarlierPage &&
        one.firstUsecs <= part.firstUsecs &&
        one.lastUsecs >= part.lastUsecs
      );
    });
  }

  /** Whether an empty answer has a next one, or stands between logs whose sequence numbers would show a loss. */
  private isPassed(part: DownloadPart): boolean {
    if (this.next(part) !== undefined) return true;
    const shape = ({ file }: DownloadPart): string => file.replace(/(hsm-?\w{1,11})|\d/g, '$1#');
    const alike = this.parts.filter((one) => !isEmpty(one) && shape(one) === shape(part));
    return alike.some(({ file }) => file < part.file) && alike.some(({ file }) => file > part.file);
  }

  /** The answer after this one: in its file, or in the file with the next number. */
  private next(part: DownloadPart): DownloadPart | undefined {
    const after = this.parts[this.parts.indexOf(part) + 1];
    return after?.file === part.file ? after : this.numbered.get(pageName(part.file, 1));
  }

  private sharingHsm(part: DownloadPart): readonly DownloadPart[] {
    return this.parts.filter((one) => sharesHsm(one, part));
  }

  /** The events of some HSMs in a period, both ends included. */
  private count(hsms: Iterable<string>, from: number, to: number): number {
    const all = Array.from(hsms, (hsm) => this.times.get(hsm) ?? []);
    return all.reduce((sum, own) => sum + firstAtLeast(own, to + 1) - firstAtLeast(own, from), 0);
  }
}

function sharesHsm(one: DownloadPart, other: DownloadPart): boolean {
  return one.hsms.some((hsm) => other.hsms.includes(hsm));
}

function mayShareHsm(one: DownloadPart, other: DownloadPart): boolean {
  return sharesHsm(one, other) || [one, other].some(({ hsms }) => !hsms.some(hsmIdIn));
}

/** Whether `later` goes on beyond `earlier`, with no event missing between them. */
function leadsInto(earlier: DownloadPart, later: DownloadPart): boolean {
  if (later.lastUsecs < earlier.lastUsecs || !mayShareHsm(earlier, later)) return false;
  const [last, next] = [earlier.table.sequence(earlier.to - 1), later.table.sequence(later.from)];
  const isSameBoot =
    earlier.table.rebootCounter(earlier.to - 1) === later.table.rebootCounter(later.from);
  if (isSameBoot && last !== undefined && next === last + 1n) return true;
  if (later.firstUsecs > earlier.lastUsecs) {
    // Certificate events have no numbers.
    return next === undefined ? last === undefined : next === 0n && sharesHsm(earlier, later);
  }
  // Overlapping parts adjoin, unless one is only a copy of events of a full page.
  const isCopy = (one: DownloadPart, page: DownloadPart): boolean =>
    one.stop !== 'full' && one.firstUsecs >= page.firstUsecs && one.lastUsecs <= page.lastUsecs;
  return sharesHsm(earlier, later) && !isCopy(earlier, later) && !isCopy(later, earlier);
}

function isShort({ rows = 0, total = 0 }: Page): boolean {
  return rows < total;
}

function isEmpty({ from, to }: Page): boolean {
  return from === to;
}

function spanOf(parts: readonly DownloadPart[]): Pick<DownloadPart, 'firstUsecs' | 'lastUsecs'> {
  return {
    firstUsecs: parts.reduce((least, { firstUsecs }) => Math.min(least, firstUsecs), Infinity),
    lastUsecs: parts.reduce((most, { lastUsecs }) => Math.max(most, lastUsecs), -Infinity),
  };
}

/** A file's name without extensions, with `step` added to its page number. Without one, it is page 1. */
function pageName(file: string, step: number): string {
  const stem = file
    .replace(/(?:\.[a-z]+)+$/i, '')
    .replace(noPageNumber, (kept) => kept.replace(/\d/g, '$&:'));
  const number = /[-_. ]?(\d+)(?!:)(?=(?:[^\d/\\]|\d:)*$)|$/;
  return stem.replace(number, (_, page?: string) => `#${Number(page ?? 1) + step}`);
}
