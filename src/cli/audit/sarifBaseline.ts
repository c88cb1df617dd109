/** Reads the SARIF of an earlier audit. */
import * as l10n from '@vscode/l10n';
import { readWhole } from '../../answers/input/wholeFile';
import { noteText } from '../../answers/input/note';
import type { BaselineEntry } from '../../cluster/findings/incidents/baselineEntries';
import { reviewCountNames, levels, type ReviewCounts } from '../../cluster/findings/rules/rule';
import { distinct } from '../../cluster/series';
import { readErrorMessage } from '../../sources/files/readErrors';
import { decodeFileText } from '../../sources/files/textEncoding';
import { type Io, printNote } from '../io';
import { toolName, type StoredSarifResult } from '../sarif/sarifLog';
import type { JudgedEvents } from './judgedEvents';

/** Which logs an audit read. It is stored in the properties of a SARIF run. */
export interface AuditScope {
  readonly clusters: readonly string[];
  readonly hsms: readonly string[];
  /** The end of its period, Unix µs, inclusive. */
  readonly endUsecs: number;
  /** Undefined up to version 0.2.0, and if `--where` left out findings. */
  readonly judged?: JudgedEvents | undefined;
}

/** What an earlier audit reported. */
export interface EarlierAudit extends AuditScope {
  /** By fingerprint. */
  readonly results: ReadonlyMap<string, BaselineEntry>;
  /** The results as they stand in its file. */
  readonly written?: readonly WrittenResult[];
}

/** A baseline as its file has it. `upgradeBaseline` prepares it for a comparison. */
export interface StoredBaseline extends EarlierAudit {
  /** The first format stored no `AuditScope`, so that is inferred from its results. */
  readonly isScopeInferred: boolean;
}

interface WrittenLocation {
  readonly physicalLocation?: { readonly artifactLocation?: { readonly uri?: unknown } };
  readonly logicalLocations?: readonly { readonly fullyQualifiedName?: unknown }[];
}

export interface WrittenResult extends StoredSarifResult {
  readonly partialFingerprints?: { readonly primaryLocationLineHash: string };
  readonly properties: Readonly<Record<string, unknown>>;
  readonly locations?: readonly WrittenLocation[];
}

interface WrittenRun {
  readonly tool: { readonly driver: { readonly name: unknown } };
  readonly properties?: Partial<Record<keyof AuditScope, unknown>>;
  readonly results: readonly WrittenResult[];
}

class NoFingerprints extends Error {}

/**
 * Reads the output of `audit --format sarif`.
 * @returns null after printing an error
 */
export async function readBaseline(file: string, io: Io): Promise<StoredBaseline | null> {
  let text: string | undefined;
  try {
    text = decodeFileText(await readWhole(file, io));
    return parseBaseline(text);
  } catch (error) {
    const sentence =
      text === undefined
        ? readErrorMessage(error, file)
        : error instanceof NoFingerprints
          ? l10n.t(
              'it is from an older version, which wrote no fingerprints. Write a new baseline with “audit --format sarif”.',
            )
          : l10n.t(
              'it is not a baseline. Use the output of an earlier “audit --format sarif”. If the nightly job’s findings.sarif is damaged, delete it: the next run reports all open incidents again.',
            );
    printNote(io, noteText({ file, sentence }));
    return null;
  }
}

/** @throws Error if the text is not the SARIF of an audit */
export function parseBaseline(text: string): StoredBaseline {
  const [{ tool, results, properties }] = (JSON.parse(text) as { runs: [WrittenRun] }).runs;
  if (tool.driver.name !== toolName) throw new TypeError('Another tool');
  const reported = new Map(results.map(parseResult));
  const isScopeInferred = typeof properties?.endUsecs !== 'number';
  const audited = isScopeInferred
    ? inferScope(results, reported)
    : {
        clusters: stringsIn(properties.clusters),
        hsms: stringsIn(properties.hsms),
        endUsecs: Number(properties.endUsecs),
        judged: properties.judged as JudgedEvents | undefined,
      };
  return { ...audited, isScopeInferred, results: reported, written: results };
}

function parseResult({
  ruleId,
  partialFingerprints,
  properties,
}: WrittenResult): [string, BaselineEntry] {
  if (partialFingerprints === undefined) throw new NoFingerprints();
  const { lastUsecs, throughUsecs, ongoing } = properties;
  const level = levels.find((one) => one === properties.level);
  if (level === undefined) throw new TypeError('No level');
  return [
    partialFingerprints.primaryLocationLineHash,
    {
      rule: ruleId,
      level,
      lastUsecs: Number(lastUsecs),
      throughUsecs: typeof throughUsecs === 'number' ? throughUsecs : undefined,
      incident: typeof properties.incident === 'string' ? properties.incident : undefined,
      covers: coversIn(properties.covers),
      isOfFirstVersion: ongoing === undefined,
    },
  ];
}

function coversIn(value: unknown): ReviewCounts | undefined {
  if (typeof value !== 'object' || value === null) return undefined;
  const counts = reviewCountNames.map((name) => [name, (value as ReviewCounts)[name]] as const);
  return Object.fromEntries(counts.filter(([, count]) => typeof count === 'number'));
}

function stringsIn(value: unknown): readonly string[] {
  return Array.isArray(value) ? value.filter((one) => typeof one === 'string') : [];
}

/** Infers from a baseline's results which logs it covered. */
function inferScope(
  results: readonly WrittenResult[],
  reported: EarlierAudit['results'],
): AuditScope {
  const locations = results.flatMap((result) => result.locations ?? []);
  const uris = stringsIn(locations.map((one) => one.physicalLocation?.artifactLocation?.uri));
  const streams = stringsIn(
    locations.flatMap((one) => one.logicalLocations ?? []).map((one) => one.fullyQualifiedName),
  );
  return {
    clusters: distinct(uris.map((uri) => /\bcluster-[a-z0-9]{11,16}\b/.exec(uri)?.[0])),
    hsms: distinct(streams.map((name) => name.replace(/\/record \d+$/, ''))),
    endUsecs: [...reported.values()].reduce(
      (most, { lastUsecs }) => Math.max(most, lastUsecs),
      -Infinity,
    ),
  };
}
