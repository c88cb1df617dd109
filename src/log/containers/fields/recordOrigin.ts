import { hasHsmId, hsmIdIn, isUsualHsmId } from '../../syntax/hsmId';
import type { FormerReading } from '../../table/formerReading';
import { terminalCodes } from '../../text/printable';
import { isNullPlaceholder } from './nullPlaceholders';
import { findClusterId } from '../../syntax/streamNames';
import { fieldForName, type RecordEntry } from './fieldNames';

/** Where a container says its events come from. */
export interface RecordOrigin {
  readonly stream?: string | undefined;
  /** Whether the stream is only known by the form of an HSM id, or as a word in a prefix. See `HsmGuesses`. */
  readonly isGuess?: true | undefined;
  readonly cluster?: string | undefined;
  /** Other sources named, such as a host or file. All lines of one event share them. */
  readonly places?: string | undefined;
  readonly former?: FormerReading | undefined;
}

/**
 * Names for a log stream: `logStreamName`, `Log Stream`, `aws.cloudwatch.log_stream`,
 * `__aws_log_stream`, `cloudwatch.log.stream`, `aws.log.stream.names`, `hsm.id`.
 * Sources: the references of CloudWatch Logs, Athena's CloudWatch connector, Datadog's and Sumo
 * Logic's forwarders, Filebeat's aws-cloudwatch input, Logstash's cloudwatch_logs plugin,
 * OpenTelemetry's semantic conventions for AWS logs, Promtail's Lambda function.
 */
const streamName = /(?:logs?\.?streams?(?:\.?(?:names?|arns?))?|(?:^|\.)hsm(?:\.?(?:id|name))?)$/;
const clusterName =
  /(?:logs?\.?groups?(?:\.?(?:names?|arns?|identifier))?|cluster(?:\.?id)?|^log)$/;

/** The ends of names whose value tells sources apart, in `plainPath` form. */
const sourceNameEnd = [
  'stream',
  // Splunk's source is region:group:stream, and Sumo Logic has _sourceName.
  'source(?:name|host|category)?',
  'host(?:name)?',
  // Fluent Bit, Datadog and Loki: `tag`, `ddtags`, `labels`
  'tags?|labels?',
  // Filebeat and Athena: `log.file.path`, `$path`
  'path|file(?:name)?',
  String.raw`(?:pod|container)\.?(?:name|id)?`,
  '(?:s3|object).*key|^key',
  'arn|ur[il]',
  String.raw`resource(?:\.?(?:name|id))?`,
].join('|');
const sourceName = new RegExp(`(?:${sourceNameEnd})$`);

/** Users choose parts of an event, and these members hold them. */
const eventPartName = /user|(?:^|\.)(?:message|by)$/;

/** The collector's own machine. It counts only under one of the names of a source. */
const hostName = /host|computer|^(?:agent|beat)\.name/;

/** Forwarders join a log group and its stream: `region:group:stream`. */
const groupAndStream = /\/aws\/cloudhsm\/cluster-\w+[:/](?:log-stream:)?hsm-\w+$/;

const inAnyName =
  /stream|group|hsm|cluster|source|host|tag|label|path|file|pod|container|log|key|arn|ur[il]/i;

/** A cheap filter that rules out most names. */
export function mayNameOrigin(name: string): boolean {
  return inAnyName.test(name);
}

/** Drops case, all punctuation except dots, and the suffix of Grafana's own columns. */
function plainPath(name: string): string {
  return name.toLowerCase().replace(/grafana.?internal|[^a-z0-9.]/g, '');
}

/** Whether an id in a value may be that of the HSM. A copy of the message has an event's fields. */
function mayNameHsm(name: string, text: string): boolean {
  const field = fieldForName(name)?.label.id;
  // S3 and Kafka have keys too, and a key handle is a number.
  const isField = field !== undefined && field !== 'key';
  return !isField && !eventPartName.test(plainPath(name)) && !/usecs:|User Name/.test(text);
}

/** The origin in a text that has exactly one HSM id. */
export function guessOrigin(text: string): RecordOrigin {
  const stream = hsmIdIn(text);
  return stream === undefined ? {} : { stream, isGuess: true };
}

/** The time and the host in a syslog header, which a program's tag follows; or the same in RFC 5424. */
const syslogHost = /\d\d:\d\d:\d\d\S{0,16} +\S+(?= +\S+:(?: |$))|^<\d+>1 \S+ \S+|host\w*=\S+/g;

/** The origin in the text that a tool put before a line. */
export function findOriginInPrefix(prefix: string): RecordOrigin {
  const tag = prefix.replace(syslogHost, '');
  return { ...guessOrigin(hasHsmId(tag) ? tag : prefix), cluster: findClusterId(prefix) };
}

/** Finds a record's stream and cluster. An explicit stream name wins over an id in any other value. */
export function findRecordOrigin(values: Iterable<RecordEntry>): RecordOrigin {
  let stream: string | undefined;
  let group: string | undefined;
  const sources: string[] = [];
  const others: string[] = [];
  let groupOfPlace: string | undefined;
  const places: string[] = [];
  for (const [name, value] of values) {
    if (value === undefined) continue;
    if (hasHsmId(value) && mayNameHsm(name, value)) {
      if (sourceName.test(plainPath(name))) sources.push(value);
      else if (!hostName.test(plainPath(name))) others.push(value);
    }
    if (!mayNameOrigin(name)) continue;
    const text = value.trim();
    if (text === '') continue;
    const path = plainPath(name);
    if (streamName.test(path)) {
      stream ??= isCloudWatchName(name, text) ? text : extractStream(text);
      groupOfPlace ??= findClusterId(text);
    } else if (clusterName.test(path)) group ??= findClusterId(text);
    else if (sourceName.test(path)) {
      groupOfPlace ??= findClusterId(text);
      places.push(text);
    }
  }
  stream ??= hsmIdIn([...sources, ...others].filter((text) => groupAndStream.test(text)).join());
  // The first source decides between two ids, unless it has a word such as `hsm-investigation`.
  const ids = [...sources, others.join()].flatMap((text) => hsmIdIn(text) ?? []);
  return {
    stream,
    ...(stream === undefined && guessOrigin(ids.find(isUsualHsmId) ?? ids[0] ?? '')),
    cluster: group ?? findClusterId(stream) ?? groupOfPlace,
    places: places.join('\n'),
  };
}

/** `@timestamp` as Logs Insights prints it, in UTC. */
export const insightsTime = String.raw`\d{4}-\d\d-\d\d \d\d:\d\d:\d\d\.\d{3}`;

/** `@ptr`, which Logs Insights adds to every row. */
export const insightsPointer = '[A-Z][A-Za-z\\d+/]{31,}={0,2}';

/** A number, a date, a pointer, or a time or log group: a stream's name has no colon. */
const noStream = new RegExp(`^(?:[\\d.-]+|${insightsPointer})$|[/:]`);

/** The origin in a row of unnamed columns. */
export function findOriginInCells(words: readonly string[]): RecordOrigin {
  const names = words.filter((word) => !noStream.test(word));
  const row = words.join();
  const cluster = findClusterId(row);
  const isStream = !hasHsmId(row) || (names.length === 1 && names[0]?.startsWith('hsm-'));
  return isStream ? { stream: names[0], cluster } : { ...guessOrigin(row), cluster };
}

/** Fills in the stream and cluster where an origin has none. A known stream replaces a guess. */
export function mergeOrigins(
  origin: RecordOrigin,
  outer: Omit<RecordOrigin, 'places'> = {},
): RecordOrigin {
  const isOuterKnown = outer.stream !== undefined && !outer.isGuess;
  const { stream, isGuess } =
    origin.stream === undefined || (origin.isGuess && isOuterKnown) ? outer : origin;
  const { cluster = outer.cluster, places, former = outer.former } = origin;
  return former
    ? { stream, isGuess, cluster, places, former }
    : { stream, isGuess, cluster, places };
}

/** Whether to use a stream name verbatim: it is in CloudWatch's own member, and is no ARN, JSON or markup. */
function isCloudWatchName(member: string, text: string): boolean {
  return (
    /^(?:logStreamName|@logStream)$/.test(member) &&
    !/[:*<"\p{Cc}]|^(?:\[\]|\{\})$/u.test(text) &&
    !isNullPlaceholder(text)
  );
}

/** Extracts the stream from a name, ARN or decorated id. Non-string JSON yields none. */
function extractStream(text: string): string | undefined {
  if (/^(?:[[{]|true$|false$|-?\d[-+.\deE]*$)/.test(text) || isNullPlaceholder(text))
    return undefined;
  return /[^\w.-]/.test(text) ? (hsmIdIn(text.replace(terminalCodes, ' ')) ?? text) : text;
}

/** Whether a value only repeats the origin. */
export function repeatsOrigin(
  [name, text]: RecordEntry,
  { stream, cluster }: RecordOrigin,
): boolean {
  if (text === undefined) return true;
  const path = plainPath(name);
  if (streamName.test(path)) return text.trim() === stream;
  return clusterName.test(path) && cluster !== undefined && findClusterId(text) === cluster;
}
