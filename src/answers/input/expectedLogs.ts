/** Decides by its name whether a file without events should have been a log. */
import { basename, sep } from 'node:path';
import { hsmIdIn, isUsualHsmId } from '../../log/syntax/hsmId';
import { dayInName } from '../../log/listings/listing';
import { groupBy } from '../../log/collections/maps';
import { partitionPoint } from '../../log/collections/binarySearch';
import { type InclusiveUsecsRange, usecsToMs } from '../../log/time/units';
import { exportedObjectName, hsmInPath, streamOfFileName } from '../../sources/files/pathNames';
import type { EventlessContent } from './inputErrors';
import { joinSequenceSpans, runsThrough, type SequenceSpan } from './sequenceSpans';

/** What differs between the names of a series: ids, numbers, months, weekdays and single letters. */
const ids = /(?<=hsm-|cluster-)[a-z\d]{11,20}|[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}/g;
const counters =
  /\d+[tz]?|(?<![a-z])(?:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec|[a-z]{3,6}day)(?:r?uary|ch|il|e|y|ust|t?ember|ober)?(?![a-z])/g;

/** A file's name with ids and counters masked, and without the suffix of a partial download or iCloud placeholder. */
function patternOf(file: string): string {
  const name = basename(file)
    .toLowerCase()
    .replace(/^\.(.*)\.icloud$/, '$1');
  const plain = name.replace(/(?:\.gz)?(?:\.part|\.crdownload|\.(?=\d*[a-f])[\da-f]{8})?$/, '');
  return plain
    .replace(ids, '#')
    .replace(counters, '#')
    .replace(/(?<![a-z])[a-z](?![a-z])/g, 'x')
    .replace(/#[#\W_]*#\)?/g, '#')
    .replace(/\.#$/, '');
}

/** Words usual in a download's name. `audit` needs `log`: an empty `audit-#.json` may be our own pending output. */
const downloadWords =
  /cloudhsm|cloudwatch|hsm(?:audit)?|aws|cluster|audit(?=.*log)|logs?|events|export|insights|viewer|results?|day|page|part/g;

/** Whether a pattern names an HSM's log, or has only those words and an extension. A sidecar file has others. */
function isOfDownload(pattern: string): boolean {
  if (/^\.|err|^#\.txt|^(?:log|result)s?\./.test(pattern)) return false;
  const rest = pattern
    .replace(/\.(?:(?:nd)?jsonl?|txt|[ct]sv|zip|tar|tgz)$/, '')
    .replace(downloadWords, '');
  return !/\p{L}/u.test(rest) || /hsm-#.*\.log$/.test(pattern);
}

/** The HSM that a file is named after. */
export function hsmOfFileName(file: string): string | undefined {
  return hsmIdIn(streamOfFileName(file) ?? basename(file));
}

export interface ReadFile {
  readonly file: string;
  readonly spans: readonly SequenceSpan[];
}

type FileTimes = InclusiveUsecsRange & Pick<ReadFile, 'file'>;

export class ExpectedLogs {
  private readonly order = new Intl.Collator('en', { numeric: true });
  /** By pattern and HSM, in the order of their names. */
  private readonly series = new Map<string, ReadonlyMap<string | undefined, FileTimes[]>>();
  private readonly runs: readonly SequenceSpan[];
  /** The HSMs that have events. */
  private readonly hsms: ReadonlySet<string | undefined>;
  private readonly idsInPaths: ReadonlySet<string | undefined>;
  private readonly files: ReadonlySet<string>;
  private readonly lastYear: number;

  /** @param logs the audit logs that were read */
  constructor(logs: readonly ReadFile[]) {
    const all = logs.flatMap(({ file, spans }) =>
      spans.map(({ from, to }) => ({ file, from, to })),
    );
    this.lastYear = new Date(usecsToMs(all.at(-1)?.to ?? NaN)).getUTCFullYear();
    this.runs = joinSequenceSpans(logs.flatMap(({ spans }) => spans));
    this.hsms = new Set(this.runs.map(({ hsm = '' }) => hsmIdIn(hsm)));
    this.idsInPaths = new Set(all.flatMap(({ file }) => file.split(sep).map(hsmIdIn)));
    this.files = new Set(all.map(({ file }) => file));
    all.sort((one, other) => this.order.compare(one.file, other.file));
    for (const [pattern, spans] of groupBy(all, ({ file }) => patternOf(file)))
      this.series.set(
        pattern,
        groupBy(spans, ({ file }) => this.ownerOf(file)),
      );
  }

  /**
   * Whether a file should hold events that no other is known to have.
   * @param name its path below the folder that was given
   */
  isMissingLog(file: string, name: string, content: EventlessContent): boolean {
    // Exported objects never change, so a later download has finished what this one began.
    const added = exportedObjectName.exec(file)?.[1] ?? '';
    if (this.files.has(file.slice(0, file.length - added.length))) return false;
    if (content === 'failure' && this.isAllOfHsm(file)) return true;
    const [hsm, pattern] = [this.ownerOf(file), patternOf(file)];
    const runs = this.runs.filter((run) => hsm === undefined || run.hsm === hsm);
    const isBare = isOfDownload(pattern) || /^hsm-#\.\w+$/.test(pattern);
    if (hsm !== undefined && isBare && runs.length === 0) return true;
    const isInSeries = this.series.has(pattern) || pattern === 'hsm-#.log';
    const isExpected =
      content === 'stand-in' ||
      // Editors and databases leave empty files that are named by just a number or a word.
      (content === 'failure' && isOfDownload(pattern) && !/^(?:#|[a-z]+)$/.test(pattern)) ||
      (isInSeries && (content !== 'known' || hsmOfFileName(file) !== undefined));
    if (!isExpected) return false;
    return ![this.daysIn(name), this.pauseAt(file)].some((one) => one && runsThrough(runs, one));
  }

  /** Whether a file is all that has arrived of an HSM. A downloader may call its temporary file anything. */
  private isAllOfHsm(file: string): boolean {
    const id = hsmInPath(file);
    if (id === undefined || this.hsms.has(id)) return false;
    if (exportedObjectName.test(file)) return true;
    // A word has no letters between digits, and a file such as `.gitkeep` is empty on purpose.
    const isHsm = isUsualHsmId(id) || /\d[a-z]+\d/.test(id);
    return isHsm && !this.idsInPaths.has(id) && !/^[._][a-z_]+$/i.test(basename(file));
  }

  /** The HSM that a file belongs to. The id of its folder counts only if events carry that id. */
  private ownerOf(file: string): string | undefined {
    const id = hsmInPath(file);
    return this.hsms.has(id) ? id : hsmOfFileName(file);
  }

  /** The days that a path names. A date without a year gets that of the last log. */
  private daysIn(name: string): InclusiveUsecsRange | undefined {
    const dates = name.matchAll(/(?<!\d)(?:(20\d\d)\D?|(?=\d\d-))(\d\d)\D?(\d\d)/g);
    const days = [...dates].flatMap(
      ([, year = this.lastYear, month, day]) => dayInName(`${year}-${month}-${day}`) ?? [],
    );
    return timesOf(days.map(({ from, at }) => ({ from, to: at })));
  }

  /** The time between the logs before and after a file in its series. Rotated logs count backwards. */
  private pauseAt(file: string): InclusiveUsecsRange | undefined {
    const own = this.series.get(patternOf(file))?.get(this.ownerOf(file)) ?? [];
    const at = partitionPoint(own.length, (n) => this.order.compare(own[n]?.file ?? '', file) < 0);
    const [one, other] = [own.slice(0, at), own.slice(at)].map(timesOf);
    if (one === undefined || other === undefined) return undefined;
    const [from, to] = [Math.min(one.to, other.to), Math.max(one.from, other.from)];
    return from <= to ? { from, to } : undefined;
  }
}

function timesOf(all: readonly InclusiveUsecsRange[]): InclusiveUsecsRange | undefined {
  if (all.length === 0) return undefined;
  return all.reduce((a, b) => ({ from: Math.min(a.from, b.from), to: Math.max(a.to, b.to) }));
}
