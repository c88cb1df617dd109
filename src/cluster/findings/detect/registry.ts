import { returningAccounts } from './departures/back';
import { differing } from './departures/differing';
import { failing } from './departures/failing';
import { longLogins } from './departures/longer';
import { bursts, floods, sprees } from './departures/more';
import { firstOccasions, laterOccasions, newCommands, sessionKeys } from './departures/newActs';
import { unusualHours } from './departures/offHours';
import { outOfPattern } from './departures/outOfPattern';
import { stopped } from './departures/stopped';
import type { Detector } from './detector';
import { deletedUserLogins, shortLivedUsers } from './events/accounts';
import { changesOfControl } from './events/changesOfControl';
import { fewHsms, hsmTurns } from './events/hsmChanges';
import { jumpingClocks } from './events/jumpingClocks';
import { gapsInLogs } from './events/missing';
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
  failing,
  floods,
  unknownCommands,
  insertedKeys,
  newCommands,
  sessionKeys,
  stopped,
  differing,
  refusedLogins,
  slowRefusals,
  shortLivedUsers,
  deletedUserLogins,
  gapsInLogs,
  silentHsms,
  stillSilentHsms,
  hsmTurns,
  jumpingClocks,
  fewHsms,
];
