import { returningAccounts } from './departures/back';
import { differing } from './departures/differing';
import { failing } from './departures/failing';
import { longLogins } from './departures/longer';
import { bursts, floods, sprees } from './departures/more';
import { firstOccasions, laterOccasions, newCommands, sessionKeys } from './departures/newActs';
import { oddCommands, oddKeyWork, oddLogins } from './departures/offHours';
import { outOfPattern } from './departures/outOfPattern';
import { stopped } from './departures/stopped';
import type { Detector } from './detector';
import { borrowedAccounts, deletedUserLogins, shortLivedUsers } from './events/accounts';
import { changesOfControl } from './events/changesOfControl';
import { exportsAfterRefusals } from './events/exportsAfterRefusals';
import { fewHsms, hsmTurns } from './events/hsmChanges';
import { jumpingClocks } from './events/jumpingClocks';
import { gapsInLogs } from './events/missing';
import { refusedLogins, slowRefusals } from './events/refusedLogins';
import { silentHsms, stillSilentHsms } from './events/silentHsms';
import { insertedKeys, unknownCommands } from './events/strangeCommands';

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
