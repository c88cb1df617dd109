/** Finds the time in the header of a line, in the forms that loggers and runtimes print. */
import { findMatchEnd, matchAt } from '../../text/matchAt';
import { zoneHours } from '../../time/ambiguousTimes';

const clock = String.raw`(?<hour>\d\d?):(?<minute>\d\d):(?<second>\d\d)(?:[.,](?<fraction>\d{1,9}))?`;
/** `+0200`, PostgreSQL's `+02`, and `GMT+2`. */
const offsets = String.raw`[+-]\d\d:?\d\d|[+-](?:0\d|1[0-4])(?![^\s\]])|(?<=UTC|GMT)[+-]\d\d?(?::\d\d)?\b`;
const zoneName = ['UTC', 'GMT', ...Object.keys(zoneHours)].join('|');
/** A name may be in brackets of its own. */
const zone = String.raw`(?: ?(?:(?:UTC|GMT)(?=[+-])|[[(](?=(?:${zoneName})[\])]))?(?<zone>(?<! )Z|Z\b|${offsets}|(?:${zoneName})\b)(?:(?<=[[(]\w{3,4})[\])])?)?`;
const iso = String.raw`(?<year>\d{4})[-/](?<month>\d\d)[-/](?<day>\d\d)[T ]${clock}${zone}`;
const monthName = String.raw`(?<month>\p{L}{3,5})\.?`;

/** A word that may precede the time. */
const leadingWord = [
  // Anything in brackets but a time: `[main]`
  String.raw`\[[^\]:]{1,120}\]`,
  // A level: `level=info`, `ERROR:`, Ruby's `E,`
  String.raw`(?:level=\w+|TRACE|DEBUG|INFO|WARN(?:ING)?|ERROR|FATAL|SEVERE|[DIWEF],):?`,
  // A table's border, or a container's name in Docker Compose: `signer-1 |`
  String.raw`(?:[\w.-]{1,64} +)?\|`,
  // A weekday before a date: `Mon 2026-`
  String.raw`[A-Z][a-z]{2}(?= \d{4}-)`,
  // A log group and its stream, or Lambda's stream: `/ecs/app web/1 2026`, `2026/03/02/[$LATEST]0a 2026`
  String.raw`(?:\/\S{1,256} |\d{4}\/\d\d\/\d\d\/)\S{1,256}(?= \d)`,
].join('|');
const timeOpening = String.raw`\[|"|(?:time|ts|timestamp)="?`;
const prefix = new RegExp(String.raw`(?:(?:${leadingWord})\s+){0,3}(?:${timeOpening})?`, 'y');

const forms = [
  // Docker, Kubernetes, `aws logs tail`, Spring, logback, Python, Go, nginx
  iso,
  // Apache, and the default of `date`
  String.raw`\p{L}{3} ${monthName} +(?<day>\d\d?) ${clock}${zone} (?<year>\d{4})`,
  // java.util.logging
  String.raw`${monthName} (?<day>\d\d?), (?<year>\d{4}) ${clock}(?: (?<half>[AP])M)?${zone}`,
  // The journal and syslog
  String.raw`${monthName} +(?<day>\d\d?) ${clock}`,
  // Tomcat, HAProxy
  String.raw`(?<day>\d\d)[-/ ]${monthName}[-/ ](?<year>\d{4})[ :]${clock}${zone}`,
  // klog and glog
  String.raw`[IWEF](?<month>\d\d)(?<day>\d\d) ${clock}`,
  // The default of logback and Log4j
  String.raw`${clock}${zone}(?=[\]\s])`,
].map((form) => new RegExp(form, 'uy'));
export const isoForm = new RegExp(`^${iso}$`);

export function matchHeaderTime(text: string): RegExpExecArray | undefined {
  const start = findMatchEnd(prefix, text, 0);
  for (const form of forms) {
    const found = matchAt(form, text, start);
    if (found !== undefined) return found;
  }
  return undefined;
}

/** What a header has after its time: a bracket, a runtime's stream, Ruby's process, or klog's thread and position. */
const headerRest = /^["\]]?\s*(?:std\w{3} [FP] |(?:#\d+|\d+ \S{1,128}:\d+)\] )?/;

/** Removes a line's header up to and including its time. */
export function stripHeaderTime(text: string): string {
  const header = matchHeaderTime(text);
  if (header === undefined) return text;
  return text.slice(header.index + header[0].length).replace(headerRest, '');
}

/** Whether a line begins with the application's own time. Runtimes and build servers print 7 or more decimals. */
export function hasOwnTime(text: string): boolean {
  const header = matchHeaderTime(text);
  return header !== undefined && (header.groups?.fraction?.length ?? 0) < 7;
}
