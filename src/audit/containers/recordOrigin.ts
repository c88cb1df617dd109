import { hsmIdIn } from '../event/hsmId';
import { terminalCodes } from '../text/printable';
import { mayBeEmpty } from './emptyWords';
import type { Origin } from './json/jsonForm';
import { clusterIn } from './streamNames';

/**
 * What a record says under a name, that of a member or of a column. Members inside of others have the names of those
 * before their own, with dots. Undefined for `null`.
 */
export type Said = readonly [name: string, text: string | undefined];

/**
 * Names that say a log stream: `logStreamName`, `Log Stream`, `aws.cloudwatch.log_stream`, `__aws_log_stream`,
 * `cloudwatch.log.stream`, `aws.log.stream.names`, `hsm.id`.
 *
 * Sources: the references of CloudWatch Logs, Athena's CloudWatch connector, Datadog's and Sumo Logic's forwarders,
 * Filebeat's aws-cloudwatch input, Logstash's cloudwatch_logs plugin, OpenTelemetry's semantic conventions for AWS logs,
 * Promtail's Lambda function.
 */
const streamName = /(?:logs?\.?streams?(?:\.?(?:names?|arns?))?|(?:^|\.)hsm(?:\.?(?:id|name))?)$/;
const clusterName =
  /(?:logs?\.?groups?(?:\.?(?:names?|arns?|identifier))?|cluster(?:\.?id)?|^log)$/;

/**
 * Names that say a place, which may hold the id of an HSM: `source` of Splunk (`region:group:stream`), `_sourceName` of
 * Sumo Logic, `tag` of Fluent Bit, `ddtags` of Datadog, `labels` of Loki, `log.file.path` of Filebeat, `$path` of Athena,
 * the key of an object in S3, an ARN.
 */
const placeName =
  /(?:stream|source(?:name|host|category)?|host(?:name)?|tags?|labels?|path|file(?:name)?|(?:pod|container)\.?(?:name|id)?|(?:s3|object).*key|^key|arn|ur[il]|resource(?:\.?(?:name|id))?)$/;

const inAnyName =
  /stream|group|hsm|cluster|source|host|tag|label|path|file|pod|container|log|key|arn|ur[il]/i;

/** Whether a name may be one of these: most are not. */
export function maySayOrigin(name: string): boolean {
  return inAnyName.test(name);
}

/** A name without case and punctuation, which every tool chooses as it likes. */
function plainPath(name: string): string {
  return name.toLowerCase().replace(/[^a-z0-9.]/g, '');
}

/** Where an event is from by what its record says: a stream's own name counts before any place. */
export function originOf(said: Iterable<Said>): Origin {
  let stream: string | undefined;
  let group: string | undefined;
  let streamOfPlace: string | undefined;
  let groupOfPlace: string | undefined;
  const places: string[] = [];
  for (const [name, value] of said) {
    if (value === undefined || !maySayOrigin(name)) continue;
    const text = value.trim();
    if (text === '') continue;
    const path = plainPath(name);
    if (streamName.test(path)) {
      stream ??= streamOf(text);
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

/** A stream by its name, or by the id in an ARN or in what a tool has put around it; JSON that is no string names none. */
function streamOf(text: string): string | undefined {
  if (/^(?:[[{]|true$|false$|-?\d[-+.\deE]*$)/.test(text) || mayBeEmpty(text)) return undefined;
  return /[^\w.-]/.test(text) ? (hsmIdIn(text.replace(terminalCodes, ' ')) ?? text) : text;
}

/** Whether something said is nothing but the origin. */
export function saysOrigin([name, text]: Said, { stream, cluster }: Origin): boolean {
  if (text === undefined) return true;
  const path = plainPath(name);
  if (streamName.test(path)) return text.trim() === stream;
  return clusterName.test(path) && cluster !== undefined && clusterIn(text) === cluster;
}
