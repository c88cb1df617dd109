/** Tells by its name whether a file without events stands where a log should. */
import { basename } from 'node:path';
import { hsmIdIn } from '../../log/event/hsmId';
import { dayInName } from '../../log/listings/listing';
import { groupedBy } from '../../log/maps';
import { namesInPath } from '../../sources/files/pathNames';
import type { Content } from './inputErrors';
import { runsThrough, type Span, type Times } from './readSpans';

/** What differs between the names of a series: ids, numbers, months, weekdays and single letters. */
const ids = /(?<=hsm-|cluster-)[a-z\d]{11,20}|[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}/g;
const counters =
  /\d+[tz]?|(?<![a-z])(?:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec|[a-z]{3,6}day)(?:r?uary|ch|il|e|y|ust|t?ember|ober)?(?![a-z])/g;

/** The name without these. An unfinished download or a placeholder of iCloud has that of its file. */
function patternOf(file: string): string {
  const name = basename(file)
    .toLowerCase()
    .replace(/^\.(.*)\.icloud$/, '$1');
  const plain = name.replace(/(?:\.gz)?(?:\.part|\.crdownload)?$/, '');
  return plain
    .replace(ids, '#')
    .replace(counters, '#')
    .replace(/(?<![a-z])[a-z](?![a-z])/g, 'x')
    .replace(/#[#\W_]*#\)?/g, '#')
    .replace(/\.#$/, '');
}

/** The words of a download's name. An empty `audit-#.json` may be our own output in the making. */
const words =
  /cloudhsm|cloudwatch|hsm(?:audit)?|aws|cluster|audit(?=.*log)|logs?|events|export|insights|viewer|results?|day|page|part/g;

/** Whether a pattern has only such words and a log's ending, or is that of an HSM's log. A sidecar's says more. */
function isOfDownload(pattern: string): boolean {
  if (/^\.|err|^#\.txt|^(?:log|result)s?\./.test(pattern)) return false;
  const rest = pattern.replace(/\.(?:(?:nd)?jsonl?|txt|[ct]sv)$/, '').replace(words, '');
  return !/\p{L}/u.test(rest) || /hsm-#.*\.log$/.test(pattern);
}

/** The HSM that a file is named after. */
export function hsmOf(file: string): string | undefined {
  return hsmIdIn(namesInPath(file).stream ?? '');
}

interface ReadFile {
  readonly file: string;
  readonly spans: readonly Span[];
}

export class LogPlaces {
  private readonly series: ReadonlyMap<string, readonly ReadFile[]>;
  private readonly spans: readonly Span[];

  /** @param logs the audit logs that were read */
  constructor(logs: readonly ReadFile[]) {
    this.series = groupedBy(logs, ({ file }) => patternOf(file));
    this.spans = logs.flatMap(({ spans }) => spans);
  }

  /**
   * Whether a file should hold events that no other is known to have.
   * @param name its path below the folder that was given
   */
  lacks(file: string, name: string, content: Content): boolean {
    const [hsm, pattern] = [hsmOf(file), patternOf(file)];
    const spans = this.spans.filter((span) => hsm === undefined || span.hsm === hsm);
    const isBare = isOfDownload(pattern) || /^hsm-#\.\w+$/.test(pattern);
    if (hsm !== undefined && isBare && spans.length === 0) return true;
    const isInSeries = this.series.has(pattern) || pattern === 'hsm-#.log';
    const isInPlace =
      content === 'stand-in' ||
      (content === 'failure' && isOfDownload(pattern)) ||
      (isInSeries && (content !== 'known' || hsm !== undefined));
    if (!isInPlace) return false;
    return ![this.daysIn(name), this.pauseAt(file)].some((one) => one && runsThrough(spans, one));
  }

  /** A date without a year is taken to be in that of the last log. */
  private daysIn(name: string): Times | undefined {
    const usual = new Date((this.spans.at(-1)?.to ?? NaN) / 1000).getUTCFullYear();
    const dates = name.matchAll(/(?<!\d)(?:(20\d\d)\D?|(?=\d\d-))(\d\d)\D?(\d\d)/g);
    const days = [...dates].flatMap(
      ([, year = usual, month, day]) => dayInName(`${year}-${month}-${day}`) ?? [],
    );
    return timesOf(days.map(({ from, at }) => ({ from, to: at })));
  }

  /** The time between the logs before and after a file in its series. Rotated logs count backwards. */
  private pauseAt(file: string): Times | undefined {
    const { compare } = new Intl.Collator('en', { numeric: true });
    const series = this.series.get(patternOf(file)) ?? [];
    const own = series.filter((log) => hsmOf(log.file) === hsmOf(file));
    const [one, other] = [-1, 1].map((side) =>
      timesOf(own.flatMap((log) => (compare(log.file, file) * side > 0 ? log.spans : []))),
    );
    if (one === undefined || other === undefined) return undefined;
    const [from, to] = [Math.min(one.to, other.to), Math.max(one.from, other.from)];
    return from <= to ? { from, to } : undefined;
  }
}

function timesOf(all: readonly Times[]): Times | undefined {
  if (all.length === 0) return undefined;
  return all.reduce((a, b) => ({ from: Math.min(a.from, b.from), to: Math.max(a.to, b.to) }));
}
