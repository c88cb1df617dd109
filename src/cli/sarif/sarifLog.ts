import { createHash } from 'node:crypto';
import * as path from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Disk } from '../../answers/input/disk';
import { strayTextMessage, type FileResult } from '../../answers/input/fileTally';
import type { EventOrigin, EventSource } from '../../log/export/exportedEvent';
import { formatHex } from '../../log/text/exactNumber';
import { printable } from '../../log/text/printable';
import { withoutLinks } from '../../log/text/withoutLinks';
import { version } from '../version';
import { findEventRegions } from './eventRegions';

export const toolName = 'cloudhsm-logs';

export type SarifLevel = 'error' | 'warning' | 'note';

export interface SarifRule {
  readonly id: string;
  readonly title: string;
  readonly description: string;
  /** What to do about a result. */
  readonly help: string;
  readonly link: string | undefined;
  readonly level: SarifLevel;
  /** From 0.1 to 10. With it, code scanning ranks the rule's results as security alerts. */
  readonly securitySeverity?: string;
}

export interface SarifResult {
  /** The id of its rule. */
  readonly rule: string;
  readonly level: SarifLevel;
  readonly sentence: string;
  /** From `fingerprinter`. */
  readonly fingerprint: string;
  readonly origin: EventOrigin;
  readonly sequence: bigint | undefined;
  /** Other events that support the result. */
  readonly related: readonly EventOrigin[];
  readonly baselineState?: 'new' | 'updated' | 'unchanged' | undefined;
  readonly properties?: object;
}

/** A result as it stands in a file. */
export interface StoredSarifResult {
  readonly ruleId: string;
}

/** How an audit ends. */
export interface AuditOutcome {
  readonly exitCode: number;
  /** Set if the exit code is 2 only because of faults in the data. The results are then complete. */
  readonly onlyDataFaults?: true;
}

export interface SarifRun {
  readonly rules: readonly SarifRule[];
  readonly results: readonly SarifResult[];
  /** Results of an earlier run that still stand. */
  readonly kept?: readonly StoredSarifResult[];
  readonly files: readonly FileResult[];
  readonly outcome?: AuditOutcome;
  /** About the run as a whole. */
  readonly notices?: readonly { readonly level: SarifLevel; readonly text: string }[];
  readonly properties?: object;
}

/** Code scanning's limit on a rule's descriptions. */
const maxDescription = 1024;

/** Returns a function that hashes identities. It numbers equal ones, so keep their order stable. */
export function fingerprinter(): (identity: string) => string {
  const counts = new Map<string, number>();
  return (identity) => {
    const count = (counts.get(identity) ?? 0) + 1;
    counts.set(identity, count);
    return `${createHash('sha256').update(identity).digest('hex').slice(0, 16)}:${count}`;
  };
}

/**
 * Streams a SARIF 2.1.0 log, one result at a time, with all that GitHub requires:
 * https://docs.github.com/en/code-security/code-scanning/integrating-with-code-scanning/sarif-support-for-code-scanning
 */
export async function* renderSarif(
  { rules, results, kept = [], files, outcome, notices = [], properties }: SarifRun,
  disk: Pick<Disk, 'read' | 'identify'>,
): AsyncIterable<string> {
  const indexes = new Map(rules.map(({ id }, index) => [id, index]));
  const log = {
    $schema: 'https://json.schemastore.org/sarif-2.1.0.json',
    version: '2.1.0',
    runs: [
      {
        tool: { driver: { name: toolName, version, rules: rules.map(descriptor) } },
        columnKind: 'utf16CodeUnits',
        invocations: [
          {
            executionSuccessful: files.every(({ unread }) => unread.length === 0),
            exitCode: outcome?.exitCode,
            properties: outcome?.onlyDataFaults && { onlyDataFaults: true },
            toolExecutionNotifications: [
              ...files.flatMap(notifications),
              ...notices.map(({ level, text }) => ({ level, message: message(text) })),
            ],
          },
        ],
        properties,
        results: [],
      },
    ],
  };
  const origins = results.flatMap(({ origin, related }) => [origin, ...related]);
  const regionOf = await findEventRegions(
    origins.flatMap(({ source }) => source ?? []),
    disk,
  );
  const located = (origin: EventOrigin): object => location(origin, regionOf(origin.source));
  const frame = JSON.stringify(log, undefined, 2);
  const inList = frame.lastIndexOf('[]') + 1;
  yield frame.slice(0, inList);
  let separator = '\n';
  const printed = (result: object): string => {
    const text = separator + JSON.stringify(result, undefined, 2);
    separator = ',\n';
    return text.replaceAll('\n', '\n        ');
  };
  for (const { rule, level, sentence, origin, sequence, related, ...rest } of results) {
    const result = {
      ruleId: rule,
      ruleIndex: indexes.get(rule) ?? -1,
      level,
      message: message(sentence),
      locations: [located(origin)],
      partialFingerprints: { primaryLocationLineHash: rest.fingerprint },
      baselineState: rest.baselineState,
      properties: { sequence: formatHex(sequence), ...rest.properties },
      relatedLocations:
        related.length === 0 ? undefined : related.map((one, id) => ({ id, ...located(one) })),
    };
    yield printed(result);
  }
  for (const one of kept)
    yield printed({ ...one, ruleIndex: indexes.get(one.ruleId) ?? -1, baselineState: 'unchanged' });
  yield `${results.length + kept.length === 0 ? '' : '\n      '}${frame.slice(inList)}\n`;
}

/** SARIF 2.1.0, 3.11.5: `{0}` is a placeholder, so a literal brace is doubled. */
function message(text: string): { readonly text: string } {
  return { text: withoutLinks(text).replace(/[{}]/g, '$&$&') };
}

/** A team's rule may lack a text, and code scanning accepts no empty one. */
function descriptor(rule: SarifRule): object {
  const { id, title, description, help, link, level, securitySeverity } = rule;
  const short = (text: string): object => ({ text: message(text).text.slice(0, maxDescription) });
  return {
    id,
    shortDescription: short(title || id),
    fullDescription: short(description || title || id),
    help: message(help || description || title || id),
    helpUri: link,
    defaultConfiguration: { level },
    properties: securitySeverity && { tags: ['security'], 'security-severity': securitySeverity },
  };
}

/** Lists a file's read problems, so that the report does not appear complete when it is not. */
function notifications(account: FileResult): readonly object[] {
  const { file, places, firstLine, unread } = account;
  const about = (level: string, text: string, startLine?: number): object => ({
    level,
    message: message(text),
    locations: [
      location({ source: { file } }, startLine === undefined ? undefined : { startLine }),
    ],
  });
  return [
    ...unread.map((reason) => about('error', printable(reason, 2048))),
    ...(places > 0 ? [about('warning', strayTextMessage(account), firstLine)] : []),
  ];
}

function location({ source, cluster, stream }: EventOrigin, region: object | undefined): object {
  const name = stream === undefined ? undefined : printable(stream);
  // In a compressed file only the record number locates the event.
  const record = source?.record;
  const names = [name, record === undefined ? undefined : `record ${record}`].filter(
    (one) => one !== undefined,
  );
  // Code scanning shows no result without a path, and rejects any URI scheme but `file:`.
  const uri =
    source === undefined
      ? relativeUri(['cloudwatch', ...(cluster?.split('/') ?? []), name ?? ''].filter(Boolean))
      : fileUri(source);
  return {
    physicalLocation: { artifactLocation: { uri }, region },
    logicalLocations:
      names.length === 0
        ? undefined
        : [{ name: names.at(-1), fullyQualifiedName: names.join('/') }],
    properties: record === undefined ? undefined : { record },
  };
}

/** Relative paths stay relative. */
function fileUri({ file }: EventSource): string {
  if (file === '-') return 'stdin';
  if (path.isAbsolute(file)) return pathToFileURL(file).href;
  // Windows accepts both separators.
  return relativeUri(file.replaceAll(path.sep, '/').split('/'));
}

function relativeUri(segments: readonly string[]): string {
  return segments.map(encodeURIComponent).join('/');
}
