import * as l10n from '@vscode/l10n';
import type { RecordLog } from '../../cluster/record/recordLog';
import { logIdentityOf } from '../../log/ordering/distinctEvents';
import { streamsOf } from '../../log/table/pieceTally';

/** Bounds the replay, which compares each user and key with each HSM. It is far above `maxHsmsPerCluster`, since HSMs are replaced. */
export const maxNamedHsms = 10_000;
/** So many logs that name no HSM are more likely the parts of a few. */
const maxGuessedHsms = 1000;

export interface HsmCounts {
  /** Those that are known by their id, or were fetched as a log stream. */
  readonly named: number;
  readonly guessed: number;
}

/** Counts the HSMs, except those guessed from partitions, of which there are at most 255. */
export function countHsms(logs: readonly RecordLog[]): HsmCounts {
  const named = new Set<string>();
  const guessed = new Set<string>();
  for (const { table, name, streamOf, isFetched } of logs) {
    if (streamOf !== undefined) continue;
    for (const stream of streamsOf(table)) {
      const hsm = stream ?? name;
      (logIdentityOf(hsm, isFetched).isStream ? named : guessed).add(hsm);
    }
  }
  return { named: named.size, guessed: guessed.size };
}

/** Why so many HSMs are not replayed; undefined if they are. */
export function explainHsmLimit({ named, guessed }: HsmCounts): string | undefined {
  if (guessed > maxGuessedHsms) {
    return l10n.t(
      'These logs come from more than {0} HSMs, too many for one cluster. A file that names no HSM counts as one: name it after its HSM.',
      maxGuessedHsms,
    );
  }
  if (named <= maxNamedHsms) return undefined;
  return l10n.t(
    'These logs come from more than {0} HSMs, too many to replay together. Save the events of a shorter period to a file, and use that instead.',
    maxNamedHsms,
  );
}
