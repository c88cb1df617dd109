/** A small file beside a cached stream that says whose it is, and what expired before it was read. */
import * as path from 'node:path';
import type { TimeRange } from '../timeRange';
import type { SpoolFiles } from './spoolFiles';

const fileName = 'stream.json';

export interface StreamLabel {
  /** A JSON array of the region, the endpoint and the log group. Up to 0.4.0 it had every service's endpoint. */
  readonly group: string;
  readonly name: string;
  readonly arn: string;
  /** Unix ms. Up to 0.4.0, only the hash in the folder's name had it. */
  readonly creationTime?: number | undefined;
  /** Hashes of the settings that have led to this stream, to find it when it cannot be listed. */
  readonly aliases: readonly string[];
  /** From a cached event that had expired to the next event that could still be read. Unix ms. */
  readonly lapses: readonly TimeRange[];
}

/** Undefined if it is damaged or missing, as in older caches. It is then written anew. */
export async function readLabel(
  files: SpoolFiles,
  folder: string,
): Promise<StreamLabel | undefined> {
  const file = path.join(folder, fileName);
  try {
    const text = String(await files.read(file, 0, await files.size(file)));
    const label = { aliases: [], ...JSON.parse(text) } as StreamLabel;
    const { name, arn, aliases, lapses } = label;
    const isValid =
      [...groupKey(label), name, arn, ...aliases].every((part) => typeof part === 'string') &&
      lapses.every(({ from, to }) => Number.isFinite(from) && Number.isFinite(to));
    return isValid ? label : undefined;
  } catch {
    return undefined;
  }
}

export async function writeLabel(
  files: SpoolFiles,
  folder: string,
  label: StreamLabel,
): Promise<void> {
  await files.makeFolder(folder);
  await files.write(path.join(folder, fileName), Buffer.from(JSON.stringify(label)));
}

export function groupKey({ group }: Pick<StreamLabel, 'group'>): readonly string[] {
  return JSON.parse(group) as readonly string[];
}
