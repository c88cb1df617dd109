/**
 * Compares key lists, user lists and CloudTrail with the log. Without them, their rules are not part of
 * the verdict.
 */
import type { RecordFacts } from '../../activity/recordFacts';
import { observedCalls } from '../calls/callFindings';
import type { Observed } from '../observations';
import { observedKeys } from './listedKeys';
import { observedUsers } from './listedUsers';
import { observedKeyStore } from './orphanedMaterial';

export function observedInListings(facts: RecordFacts): readonly Observed[] {
  const { listings, keyStore } = facts.record.names;
  const printed = listings.filter((one) => one !== keyStore?.listing);
  return [
    ...(printed.length === 0 ? [] : [observedKeys(facts, printed), observedUsers(facts, printed)]),
    ...observedCalls(facts),
    ...(keyStore === undefined ? [] : [observedKeyStore(facts, keyStore)]),
  ];
}
