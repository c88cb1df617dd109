import * as l10n from '@vscode/l10n';
import type { Checkpoint } from '../../cluster/checkpoints/checkpoint';
import { record, type Recorded } from '../../cluster/checkpoints/comparison';
import { atOnce, type Run } from '../../log/slices';
import { TextSpill } from '../../sources/files/textSpill';
import { HumanError } from '../../sources/humanError';
import type { Batch } from '../input/eventBatch';
import type { InputNotes } from '../input/inputNotes';
import { assertOneCluster, type ExpiringLog, filedLogs, newHash, retentionOf } from './filedLogs';
import type { SavedCheckpoint } from './references';
import { startOfDay } from './verify';

export interface CheckpointRequest {
  /** Unix ms. */
  readonly now: number;
  readonly previous?: SavedCheckpoint | undefined;
  /** Days before the UTC day of this time are carried forward without a look at them. Unix ms. */
  readonly since?: number | undefined;
  readonly onBatch?: (batch: Batch) => void;
  readonly run?: Run;
}

export interface NewCheckpoint extends Pick<Recorded, 'ranges' | 'conflicts'> {
  readonly checkpoint: Checkpoint;
  /** The number of events that it does not cover, because they have no time. */
  readonly untimed: number;
}

/**
 * Hashes logs by HSM, boot and day.
 * @throws HumanError if they cannot all be read, have no events, or are not of one cluster
 */
export async function checkpointOf(
  files: readonly ExpiringLog[],
  notes: InputNotes,
  { now, previous, since, onBatch, run = atOnce }: CheckpointRequest,
): Promise<NewCheckpoint> {
  const spill = new TextSpill();
  try {
    const logs = await filedLogs(files, notes, spill, onBatch);
    const before = previous?.checkpoint;
    if (logs.hasUnread) {
      throw new HumanError(
        l10n.t('No checkpoint was written, because the logs could not be read completely.'),
      );
    }
    if (logs.boots.length === 0 && before === undefined)
      throw new HumanError(l10n.t('No checkpoint was written, because there are no events.'));
    assertOneCluster(before?.cluster, logs.cluster);
    const retention = before && (await retentionOf(files));
    const { boots, ...recorded } = await run(
      record(before?.boots ?? [], logs.boots, {
        newHash,
        since: since === undefined ? undefined : startOfDay(since) * 1000,
        expiry: retention && retention.before * 1000,
      }),
      l10n.t('Hashing the events'),
    );
    const cluster = logs.cluster ?? before?.cluster;
    return {
      checkpoint: { cluster, made: now, previous: previous?.sha256, boots },
      untimed: logs.untimed,
      ...recorded,
    };
  } finally {
    spill.close();
  }
}
