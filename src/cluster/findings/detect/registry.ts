import { returningAccounts } from './departures/returningAccounts';
import { differingHsms } from './departures/differingHsms';
import { failingCommands } from './departures/failingCommands';
import { longLogins } from './departures/longLogins';
import { bursts, floods, sprees } from './departures/highVolume';
import {
  firstOccasions,
  laterOccasions,
  newCommands,
  firstSessionKeys,
} from './departures/newActs';
import { unusualHours } from './departures/offHours';
import { outOfPattern } from './departures/outOfPattern';
import { stoppedWork } from './departures/stoppedWork';
import type { Detector } from './detector';
import { deletedUserLogins, shortLivedUsers } from './events/accounts';
import { changesOfControl } from './events/changesOfControl';
import { fewHsms, hsmTransitions } from './events/hsmChanges';
import { jumpingClocks } from './events/jumpingClocks';
import { gapsInLogs } from './events/missingEvents';
import { refusedLogins } from './events/refusedLogins';
import { silentHsms, stillSilentHsms } from './events/silentHsms';
import { slowRefusals } from './events/slowRefusals';
import { insertedKeys, unknownCommands } from './events/strangeCommands';

/**
 * Every detector. None sees the findings of another. If several find the same act, the finding with
 * the highest level is kept. Among equals, the first in this list is kept, so the more specific
 * detectors come first.
 */
export const detectors: readonly Detector[] = [
  bursts,
  outOfPattern,
  changesOfControl,
  firstOccasions,
  sprees,
  laterOccasions,
  returningAccounts,
  unusualHours,
  longLogins,
  failingCommands,
  floods,
  unknownCommands,
  insertedKeys,
  newCommands,
  firstSessionKeys,
  stoppedWork,
  differingHsms,
  refusedLogins,
  slowRefusals,
  shortLivedUsers,
  deletedUserLogins,
  gapsInLogs,
  silentHsms,
  stillSilentHsms,
  hsmTransitions,
  jumpingClocks,
  fewHsms,
];
