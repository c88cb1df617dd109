/** For each detector, thresholds of other rules that it could use by mistake. */
import { returningAccounts } from '../../../../../src/cluster/findings/detect/departures/returningAccounts';
import { failingCommands } from '../../../../../src/cluster/findings/detect/departures/failingCommands';
import {
  laterOccasions,
  newCommands,
} from '../../../../../src/cluster/findings/detect/departures/newActs';
import { unusualHours } from '../../../../../src/cluster/findings/detect/departures/offHours';
import { outOfPattern } from '../../../../../src/cluster/findings/detect/departures/outOfPattern';
import { stoppedWork } from '../../../../../src/cluster/findings/detect/departures/stoppedWork';
import type { Detector } from '../../../../../src/cluster/findings/detect/detector';
import { fewHsms } from '../../../../../src/cluster/findings/detect/events/hsmChanges';
import { silentHsms } from '../../../../../src/cluster/findings/detect/events/silentHsms';
import { insertedKeys } from '../../../../../src/cluster/findings/detect/events/strangeCommands';
import { bundledThresholds, type Thresholds } from '../../../../../src/cluster/findings/rules/rule';

const unrelated = new Map<Detector, readonly (keyof Thresholds)[]>([
  [unusualHours, ['routineDays', 'alikeFactor', 'graceTime']],
  [returningAccounts, ['routineSpan', 'graceTime']],
  [failingCommands, ['burstFactor']],
  [laterOccasions, ['burstKeys']],
  [newCommands, ['burstKeys', 'spreeWindow']],
  [outOfPattern, ['burstKeys']],
  [stoppedWork, ['unusualHours', 'longLoginFactor', 'graceTime']],
  [silentHsms, ['graceTime']],
  [fewHsms, ['occasionPause', 'routineSpan']],
  [insertedKeys, ['silenceLength']],
]);

/** Those thresholds as a rules file writes them: all very low, and all very high. */
export function unrelatedTunings(detector: Detector): readonly object[] {
  const names = unrelated.get(detector);
  if (names === undefined) return [];
  const thresholdsWith = (count: number, length: string): object =>
    Object.fromEntries(
      names.map((name) => [
        name,
        typeof bundledThresholds[name].default === 'number' ? count : length,
      ]),
    );
  return [thresholdsWith(1, '1s'), thresholdsWith(1000, '1000d')];
}
