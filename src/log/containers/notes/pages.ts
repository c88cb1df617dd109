import type { PageClaims } from '../../table/logPart';
import type { LogText } from '../../text/logText';
import type { JsonValue } from '../json/jsonValue';

/** A token that promises another page. Those of `get-log-events` do not: it always has both. */
const token = /"next_?token"\s*:\s*"[^"]/i;
const streamTokens = /"next_?(?:forward|backward)_?token"\s*:\s*"([^"]*)/gi;
/** Logs Insights: `"status": "Running"`, and in PowerShell `"Status": { "Value": "Running"`. */
const queryStatus = String.raw`"[sS]tatus"\s*:\s*(?:\{\s*"Value"\s*:\s*)?"(?:Scheduled|Running|Failed|Cancelled|Timeout|Unknown)"`;
const stoppedSearch = String.raw`"(?:timed_out|terminated_early)"\s*:\s*true`;
const failedShards = String.raw`"_shards"[^}]{0,200}"failed"\s*:\s*[1-9]`;
const unfinished = new RegExp([queryStatus, stoppedSearch, failedShards].join('|'));
const matches =
  /"(?:recordsMatched|numFound|total_results|hits\.total)"\s*:\s*(?:\{[^}]{0,99}"value"\s*:\s*)?"?([\d.e+]+)/i;

/**
 * Sources: CloudWatch Logs API reference, GetQueryResults; Elasticsearch reference, "Search".
 * @param envelope the JSON members of a response, other than its rows
 */
export function parsePageClaims(envelope: string, rows: number): PageClaims {
  const counted = Number(matches.exec(envelope)?.[1] ?? 0);
  // Elasticsearch stops counting at 10,000.
  const total = /"relation"\s*:\s*"gte"/.test(envelope) ? counted + 1 : counted;
  if (unfinished.test(envelope)) return { stop: 'query', rows, total };
  const tokens = Array.from(envelope.matchAll(streamTokens), ([, value = '']) => value);
  const stop = token.test(envelope) ? 'token' : undefined;
  const hasOnlyEvents = /^\{\s*(?:"events":""\})?$/i.test(envelope);
  return { stop, rows, total, ...((tokens.length > 0 || hasOnlyEvents) && { tokens }) };
}

/** The claims of a response of Elasticsearch, OpenSearch, Solr, Graylog or Athena; undefined for other JSON. */
export function parseSearchClaims({ members }: JsonValue): PageClaims | undefined {
  const holder = members.get('hits') ?? members.get('response') ?? members.get('ResultSet');
  if (holder === undefined && !members.has('total_results')) return undefined;
  const all = new Map([...members, ...(holder?.members ?? [])]);
  const rows = all.get('docs') ?? all.get('Rows') ?? all.get('messages') ?? all.get('hits');
  if (rows?.type !== 'array') return holder && parseSearchClaims(holder);
  if (all.has('aggregations') && rows.elements.length === 0) return undefined;
  const envelope = [...all]
    .filter(([, value]) => value !== rows && value !== holder)
    .map(([name, { sourceText }]) => `"${name === 'total' ? 'hits.total' : name}":${sourceText}`);
  return parsePageClaims(envelope.join(), rows.elements.length);
}

/** How the AWS CLI's messages begin. Source: botocore, exceptions.py. */
const errorStart = [
  String.raw`An error occurred (?:\(|while reading)`,
  'An HTTP Client ',
  '(?:Read|Connect) timeout on endpoint',
  'Could not connect to the endpoint',
  'Connection was closed before',
  'Failed to connect to proxy',
  'SSL validation failed',
  'Unable to locate credentials',
  'Error when retrieving (?:token|credentials)',
  'Error loading SSO Token',
  'The SSO session associated',
  'Your session has expired',
  'Credentials were refreshed, but',
  String.raw`\(?['"]Connection (?:broken|aborted)`,
].join('|');
/** What PowerShell or Python puts before such a message: `aws.exe : `, `botocore.exceptions.ClientError: `. */
const errorPrefix = String.raw`aws(?:\.exe)? : |botocore\.[\w.]+: `;
/** A line with which the AWS CLI gives up. */
const errorLine = new RegExp(
  String.raw`^(?:aws: \[ERROR\]: |(?:${errorPrefix})?(?:${errorStart}))`,
  'm',
);

const serviceCode = String.raw`[A-Z]\w*(?:Exception|Error|Failure|Unavailable|Denied|Expired|Exceeded|DoesNotMatch|Timeout|Token(?:Id)?)|Throttling`;
const httpStatus = String.raw`[45]\d\d`;
const cliCode = 'No(?:Credentials|Region)|Configuration|ParamValidation';
const errorCode = new RegExp([serviceCode, httpStatus, cliCode].join('|'));

/** Also in the `--cli-error-format` json, yaml, text or table. Source: aws-cli, awscli/errorhandler.py. */
export const awsCliError = new RegExp(
  [
    errorLine,
    // The start of a stray text may end within a long message.
    /^\{\s*(?:"Message": "(?:.*",\s*"Code": "|.{150,}(?![^]))|"Code": "\w+",\s*"Message": )/,
    /^Code: '?\w+'?\r?\nMessage: /,
    new RegExp(String.raw`^(?:${errorCode.source})\t(?:\d+ )?[A-Za-z][^\t\n]*$`),
    /^(?:-+\r?\n)?\| +error +\|\r?$/,
  ]
    .map(({ source }) => source)
    .join('|'),
  'm',
);

/** Whether a text has an error of the AWS CLI after its last event. */
export function endsInError(text: LogText): boolean {
  return awsCliError.test(tailOf(text));
}

function tailOf(text: LogText): string {
  const end = text.slice(Math.max(0, text.length - 8192), text.length);
  return end.slice(end.lastIndexOf('usecs:') + 1);
}

/** `get-query-results --output text` begins with the status, and ends with the matched and scanned rows. */
const statusRow = /^(?:\w+\t)?(?:Running|Failed|Cancelled|Timeout)\r?\nRESULTS\t/;
export const statisticsRow = /^STATISTICS.*\t(\d+)(?:\.0)?\t\d+(?:\.0)?\s*$/m;

/** Reads a query's status before the first event of a plain text, and its total or an error after the last. */
export function parseTextClaims(text: LogText): PageClaims | undefined {
  if (statusRow.test(text.slice(0, Math.min(text.length, 64)))) return { stop: 'query' };
  if (endsInError(text)) return { stop: 'error' };
  const [, total] = statisticsRow.exec(tailOf(text)) ?? [];
  return total === undefined ? undefined : { total: Number(total) };
}
