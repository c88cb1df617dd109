/** A cluster that is kept without HSMs logs nothing, so in time its log group is empty. So is one that is cut off. */
import * as l10n from '@vscode/l10n';
import type { Checkpoint } from '../../cluster/checkpoints/checkpoint';
import { hasExpiredAsRecorded } from '../../cluster/checkpoints/retention';
import { findClusterId } from '../../log/syntax/streamNames';
import { HumanError } from '../../sources/humanError';
import type { ExpiringLog } from '../input/groupLog';
import { assertOneCluster } from './groupedLogs';

export interface EmptyGroup {
  /** Whether CloudHSM lists the cluster, and no HSM in it. */
  readonly isExpected: boolean;
  readonly sentence: string;
}

/**
 * Asks CloudHSM whether a log group without events should have some.
 * @returns undefined unless it is a log group, and the checkpoint expects none of its own events to be left
 * @throws HumanError if the checkpoint is of another cluster
 */
export async function explainEmptyGroup(
  group: ExpiringLog,
  checkpoint: Checkpoint,
): Promise<EmptyGroup | undefined> {
  if (group.hsms === undefined || !hasExpiredAsRecorded(checkpoint, group.readAtMs ?? Date.now()))
    return undefined;
  assertOneCluster(checkpoint.cluster, findClusterId(group.name));
  let reason: string;
  try {
    const hsms = await group.hsms();
    if (hsms?.length === 0) {
      const sentence = l10n.t(
        'Nothing was compared: all events of the checkpoint have expired, and the cluster has no HSM.',
      );
      return { isExpected: true, sentence };
    }
    reason =
      hsms === undefined
        ? l10n.t('CloudHSM does not list the cluster in this account and region.')
        : l10n.t('The cluster has an HSM, which should log at least its daily backup.');
  } catch (error) {
    if (!(error instanceof HumanError)) throw error;
    reason = l10n.t('It is not known whether the cluster has an HSM. {0}', error.message);
  }
  const sentence = l10n.t(
    'Not verified: the log group is empty, so the delivery of events may be cut off. {0}',
    reason,
  );
  return { isExpected: false, sentence };
}
