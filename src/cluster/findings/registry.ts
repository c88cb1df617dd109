import type { Detector } from './detector';
import { borrowedAccounts, deletedUserLogins, shortLivedUsers } from './detectors/accounts';
import { changesOfControl } from './detectors/changesOfControl';
import { exportsAfterRefusals } from './detectors/exportsAfterRefusals';
import { fewHsms, hsmTurns } from './detectors/hsmChanges';
import { jumpingClocks } from './detectors/jumpingClocks';
import { gapsInLogs } from './detectors/missing';
import { refusedLogins, slowRefusals } from './detectors/refusedLogins';
import { silentHsms, stillSilentHsms } from './detectors/silentHsms';
import { insertedKeys, unknownCommands } from './detectors/strangeCommands';
import { returningAccounts } from './questions/back';
import { differing } from './questions/differing';
import { failing } from './questions/failing';
import { longLogins } from './questions/longer';
import { bursts, floods, sprees } from './questions/more';
import { firstOccasions, laterOccasions, newCommands, sessionKeys } from './questions/newActs';
import { oddCommands, oddKeyWork, oddLogins } from './questions/offHours';
import { outOfPattern } from './questions/outOfPattern';
import { stopped } from './questions/stopped';

/**
 * Every detector. They are independent: where several find the same act, the highest level tells
 * it, and among equals the one that stands first here, because it says the most.
 */
export const detectors: readonly Detector[] = [
  bursts,
  exportsAfterRefusals,
  outOfPattern,
  oddKeyWork,
  changesOfControl,
  firstOccasions,
  sprees,
  laterOccasions,
  returningAccounts,
  oddLogins,
  longLogins,
  failing,
  floods,
  unknownCommands,
  insertedKeys,
  newCommands,
  oddCommands,
  sessionKeys,
  stopped,
  differing,
  refusedLogins,
  slowRefusals,
  shortLivedUsers,
  deletedUserLogins,
  borrowedAccounts,
  gapsInLogs,
  silentHsms,
  stillSilentHsms,
  hsmTurns,
  jumpingClocks,
  fewHsms,
];
