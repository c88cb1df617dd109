import { hsmIdIn } from '../../event/hsmId';
import { terminalCodes } from '../../text/printable';
import { isNullPlaceholder } from './nullPlaceholders';
import { clusterIn } from '../streamNames';
import type { RecordEntry } from './fieldNames';

/** Where a container says its events come from. */
export interface Origin {
  readonly stream?: string | undefined;
  readonly cluster?: string | undefined;
  /** Other sources named, such as a host or file. All lines of one event share them. */
  readonly places?: string | undefined;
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

/**
 * Names whose value may contain an HSM id: `source` (Splunk, `region:group:stream`), `_sourceName`
 * (Sumo Logic), `tag` (Fluent Bit), `ddtags` (Datadog), `labels` (Loki), `log.file.path`
 * (Filebeat), `$path` (Athena), an S3 key, an ARN.
 */
const placeName =
  /(?:stream|source(?:name|host|category)?|host(?:name)?|tags?|labels?|path|file(?:name)?|(?:pod|container)\.?(?:name|id)?|(?:s3|object).*key|^key|arn|ur[il]|resource(?:\.?(?:name|id))?)$/;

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

/**
 * Finds a record's stream and cluster. An explicit stream name wins over an id found in a path or
 * tag.
 */
export function originOf(values: Iterable<RecordEntry>): Origin {
  let stream: string | undefined;
  let group: string | undefined;
  let streamOfPlace: string | undefined;
  let groupOfPlace: string | undefined;
  const places: string[] = [];
  for (const [name, value] of values) {
    if (value === undefined || !mayNameOrigin(name)) continue;
    const text = value.trim();
    if (text === '') continue;
    const path = plainPath(name);
    if (streamName.test(path)) {
      stream ??= isCloudWatchName(name, text) ? text : streamOf(text);
      groupOfPlace ??= clusterIn(text);
    } else if (clusterName.test(path)) group ??= clusterIn(text);
    else if (placeName.test(path)) {
      streamOfPlace ??= hsmIdIn(text);
      groupOfPlace ??= clusterIn(text);
      places.push(text);
    }
  }
  stream ??= streamOfPlace;
  return {
    stream,
    cluster: group ?? clusterIn(stream) ?? groupOfPlace,
    places: places.join('\n'),
  };
}

/** The origin in a row of unnamed columns. Ids, timestamps and the log group are not streams. */
export function originAmong(words: readonly string[]): Origin {
  const stream = words.find((word) => !/^\d+$/.test(word) && !word.includes('/'));
  return { stream, cluster: clusterIn(words.join()) };
}

/** Fills in the stream and cluster where an origin has none. */
export function withDefault(origin: Origin, outer: Omit<Origin, 'places'> | undefined): Origin {
  const { stream = outer?.stream, cluster = outer?.cluster, places } = origin;
  return { stream, cluster, places };
}

/** In CloudWatch's own members, a name is meant as it stands, unless it is an ARN, JSON or markup. */
function isCloudWatchName(member: string, text: string): boolean {
  return (
    /^(?:logStreamName|@logStream)$/.test(member) &&
    !/[:*<"\p{Cc}]|^(?:\[\]|\{\})$/u.test(text) &&
    !isNullPlaceholder(text)
  );
}

/** Extracts the stream from a name, ARN or decorated id. Non-string JSON yields none. */
function streamOf(text: string): string | undefined {
  if (/^(?:[[{]|true$|false$|-?\d[-+.\deE]*$)/.test(text) || isNullPlaceholder(text))
    return undefined;
  return /[^\w.-]/.test(text) ? (hsmIdIn(text.replace(terminalCodes, ' ')) ?? text) : text;
}

/** Whether a value only repeats the origin. */
export function repeatsOrigin([name, text]: RecordEntry, { stream, cluster }: Origin): boolean {
  if (text === undefined) return true;
  const path = plainPath(name);
  if (streamName.test(path)) return text.trim() === stream;
  return clusterName.test(path) && cluster !== undefined && clusterIn(text) === cluster;
}
