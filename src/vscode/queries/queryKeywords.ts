import * as l10n from '@vscode/l10n';
import { auditParseCommands } from '../../log/cloudwatchSearch/auditParse';

/** A command, function or field of the query language. */
export interface QueryKeyword {
  readonly name: string;
  readonly meaning: string;
}

function toKeywords(meanings: Readonly<Record<string, string>>): readonly QueryKeyword[] {
  return Object.entries(meanings).map(([name, meaning]) => ({ name, meaning: l10n.t(meaning) }));
}

/** The commands of the language. Source: CloudWatch Logs User Guide, query syntax. */
export function queryCommandKeywords(): readonly QueryKeyword[] {
  return toKeywords({
    fields: 'Selects or computes columns: fields @timestamp, a + b as c',
    filter: 'Keeps the events that match a condition: filter opcode = "CN_LOGIN"',
    parse: 'Extracts fields from text: parse @message /Opcode\\s*:\\s*(?<opcode>\\S+)/',
    stats: 'Aggregates by group: stats count(*) by userName',
    sort: 'Orders the rows: sort @timestamp desc',
    limit: 'Limits the number of rows: limit 20',
    display: 'Shows only these columns in the result: display opcode, userName',
    dedup: 'Keeps one row per value of a field: dedup userName',
    pattern: 'Groups texts by what they have in common: pattern @message',
    diff: 'Compares with the previous period of the same length.',
    unmask: 'Shows what a data protection policy masks, if you have permission.',
  });
}

/** The functions that queries over audit logs are likely to need. Source: as above. */
export function queryFunctionKeywords(): readonly QueryKeyword[] {
  return toKeywords({
    count: 'The number of events, or of events with the field: count(failure)',
    count_distinct: 'The approximate number of distinct values: count_distinct(userName)',
    sum: 'The sum of a field.',
    avg: 'The mean of a field.',
    min: 'The smallest value of a field.',
    max: 'The largest value of a field.',
    earliest: 'The value of a field in the oldest event.',
    latest: 'The value of a field in the newest event.',
    bin: 'The time, rounded down: by bin(1h)',
    ispresent: 'Whether an event has the field: ispresent(failure)',
    coalesce: 'The first field that has a value.',
    strcontains: 'Whether one string contains another: 1 or 0.',
    tolower: 'Converts a string to lowercase.',
    fromMillis: 'A number of milliseconds as a time.',
    toMillis: 'A time as a number of milliseconds.',
  });
}

/** The fields that every event has. Source: CloudWatch Logs User Guide, supported logs and fields. */
export function builtInFields(): readonly QueryKeyword[] {
  return toKeywords({
    '@timestamp': 'When the event happened.',
    '@message': 'The event as it is stored.',
    '@logStream': 'The log stream, which has the name of the HSM.',
    '@log': 'The account and the log group.',
    '@ingestionTime': 'When CloudWatch Logs received the event.',
    '@ptr': 'A pointer to the full event.',
  });
}

/** The fields that the library's `parse` extracts from an audit event. */
export const auditFields: readonly string[] = findDefinedFields(auditParseCommands);

/** The fields that a query defines with `parse` or `as`. */
export function findDefinedFields(query: string): readonly string[] {
  const names = [...query.matchAll(/\(\?<(\w{1,80})>|\bas\s+(\w{1,80})/g)].map(
    ([, parsed, named]) => parsed ?? named ?? '',
  );
  return [...new Set(names)];
}
