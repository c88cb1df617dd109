import * as l10n from '@vscode/l10n';
import { HumanError } from '../../sources/humanError';
import { type NamedLog, streamOfRow } from '../input/namedLog';
import { countEvidenceEvents, type EvidenceSource } from './manifest';

export interface SourceLocation extends Pick<EvidenceSource, 'address'> {
  /** What its copy is named after. */
  readonly baseName: string;
  /** Null for what is not stored on a disk. */
  readonly path: string | null;
}

type SourceOrigin = Pick<
  EvidenceSource,
  | 'stream'
  | 'logGroup'
  | 'arn'
  | 'whole'
  | 'complete'
  | 'excerpt'
  | 'range'
  | 'missing'
  | 'fromCache'
>;

/** A log's stored bytes and their origin. */
export interface RawSource extends SourceLocation, SourceOrigin {
  readonly bytes: Uint8Array;
}

/** Evidence is built in memory and compared with its log as a single string. */
const maxBytes = 500_000_000;

/**
 * @param sizes of the logs, in bytes
 * @throws HumanError if one is too large for evidence
 */
export function assertCopyable(sizes: readonly number[]): void {
  if (sizes.every((size) => size <= maxBytes)) return;
  throw new HumanError(
    l10n.t(
      'A log of more than 500 MB cannot be exported as evidence. Keep the file itself, with the report of cloudhsm-logs audit.',
    ),
  );
}

/** A cache has no one file to copy, so its events are written as JSON lines, which keep their streams. */
export function serialiseCache(cached: NamedLog): Omit<RawSource, keyof SourceLocation> {
  const lines = Array.from({ length: cached.log.length }, (_, row) => {
    const record = { logStreamName: streamOfRow(cached, row), message: cached.log.eventText(row) };
    return Buffer.from(`${JSON.stringify(record)}\n`);
  });
  const rows = lines.map((_, row) => ({ log: 0, row }));
  const { events, first, last } = countEvidenceEvents([cached], rows);
  const complete = cached.input?.unread.length === 0;
  return { bytes: Buffer.concat(lines), complete, fromCache: { events, first, last } };
}
