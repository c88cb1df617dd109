/** A small file beside a cached stream that says whose it is, and what expired before it was read. */
import { randomUUID } from 'node:crypto';
import { mkdir, readFile, rename, writeFile } from 'node:fs/promises';
import * as path from 'node:path';
import type { TimeRange } from '../timeRange';

const fileName = 'stream.json';

export interface StreamLabel {
  /** Identifies the service and the log group. */
  readonly group: string;
  readonly name: string;
  readonly arn: string;
  /** From a cached event that had expired to the next event that could still be read. Unix ms. */
  readonly lapses: readonly TimeRange[];
}

/** Undefined if it is damaged or missing, as in a cache of version 0.1.0. It is then written anew. */
export async function readLabel(folder: string): Promise<StreamLabel | undefined> {
  try {
    const { group, name, arn, lapses } = JSON.parse(
      await readFile(path.join(folder, fileName), 'utf8'),
    ) as StreamLabel;
    const isValid =
      [group, name, arn].every((text) => typeof text === 'string') &&
      lapses.every(({ from, to }) => Number.isFinite(from) && Number.isFinite(to));
    return isValid ? { group, name, arn, lapses } : undefined;
  } catch {
    return undefined;
  }
}

export async function writeLabel(folder: string, label: StreamLabel): Promise<void> {
  const beside = path.join(folder, `${randomUUID()}.part`);
  await mkdir(folder, { recursive: true });
  await writeFile(beside, JSON.stringify(label));
  await rename(beside, path.join(folder, fileName));
}
