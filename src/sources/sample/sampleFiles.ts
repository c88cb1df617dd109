import { fail } from 'node:assert';
import { readdirSync, readFileSync } from 'node:fs';
import * as path from 'node:path';
import { gunzipSync } from 'node:zlib';
import * as l10n from '@vscode/l10n';
import { dayInName, type NamedListing } from '../../log/listings/listing';
import type { HsmMetricName } from '../../log/reference/metrics';
import { AuditLog } from '../../log/table/auditLog';
import { usecsToMs } from '../../log/time/units';
import { parseListingBytes } from '../files/listingFile';
import { HumanError } from '../humanError';
import type { StoredEvent } from '../model/logGroup';

export const sampleClusterName = 'cluster-sampledemo2';
export const sampleAccount = '123456789012';

/** `sample/` at the root of the package. The build sets the path relative to `dist/`; the default suits `out/`. */
export const sampleFolder = path.join(
  __dirname,
  process.env.CLOUDHSM_SAMPLE_FOLDER ?? '../../../../sample',
);

/** Holds one file for each log stream, and the listings. */
export const sampleLogFolder = path.join(sampleFolder, sampleClusterName);
export const logExtension = '.log.gz';
export const keyListFile = path.join(sampleLogFolder, 'key-list-2026-04-17.json.gz');
export const userListFile = path.join(sampleLogFolder, 'user-list-2026-04-17.json.gz');
export const metricsFile = path.join(sampleFolder, 'metrics.json.gz');
export const trailFile = path.join(sampleFolder, 'cloudtrail.json.gz');

/** A stream of the sample, its events oldest first. */
export interface SampleStream {
  readonly name: string;
  readonly kind: 'hsm' | 'certificates';
  readonly events: readonly StoredEvent[];
}

/** One metric of one HSM, with a point for every minute. */
export interface StoredSeries {
  readonly metric: HsmMetricName;
  readonly hsm: string;
  /** The first minute, in ISO 8601. */
  readonly from: string;
  /** Each value minus the previous one, to a tenth; null for a missing point. Plain values take 15 times the space. */
  readonly changes: readonly (number | null)[];
}

type TrailRecord = Readonly<Record<string, unknown>>;

export function readSampleStreams(): readonly SampleStream[] {
  return read(sampleLogFolder, () => readdirSync(sampleLogFolder))
    .filter((file) => file.endsWith(logExtension))
    .map((file) => {
      const name = path.basename(file, logExtension);
      const log = AuditLog.of(readGzipped(path.join(sampleLogFolder, file)));
      const events = Array.from({ length: log.length }, (_, row) => ({
        timestamp: Math.floor(usecsToMs(log.table.timeUsecs(row))),
        message: log.eventText(row).trimEnd(),
      }));
      return { name, kind: name === sampleClusterName ? 'certificates' : 'hsm', events };
    });
}

export function readSampleListings(): readonly NamedListing[] {
  return [keyListFile, userListFile, trailFile].map((file) => ({
    ...read(file, () => parseListingBytes(readFileSync(file)) ?? fail()),
    file: path.basename(file),
    time: dayInName(file),
  }));
}

export function readSampleSeries(): readonly StoredSeries[] {
  return JSON.parse(readGzipped(metricsFile)) as StoredSeries[];
}

/** The CloudTrail records, oldest first. */
export function readSampleTrail(): readonly TrailRecord[] {
  return (JSON.parse(readGzipped(trailFile)) as { Records: TrailRecord[] }).Records;
}

export function notInSample(name: string): HumanError {
  return new HumanError(l10n.t('The sample has no log "{0}". Refresh the list.', name), 'retry');
}

function readGzipped(file: string): string {
  return read(file, () => gunzipSync(readFileSync(file)).toString());
}

/** @throws HumanError if the file is missing or damaged */
function read<Content>(file: string, content: () => Content): Content {
  try {
    return content();
  } catch (cause) {
    const message = l10n.t('The sample is missing or damaged: {0}. Reinstall the extension.', file);
    throw new HumanError(message, undefined, { cause });
  }
}
