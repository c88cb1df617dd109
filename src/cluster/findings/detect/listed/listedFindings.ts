/**
 * Compares key lists, user lists and CloudTrail with the log. Without them, their rules are not part of
 * the verdict.
 */
import type { RecordFacts } from '../../activity/recordFacts';
import { observeCalls } from '../calls/callFindings';
import type { SourceCheck } from '../observations';
import { observeKeys } from './listedKeys';
import { observeUsers } from './listedUsers';
import { observeKeyStore } from './orphanedMaterial';

export function observeListings(facts: RecordFacts): readonly SourceCheck[] {
  const { listings, keyStore } = facts.record.names;
  const printed = listings.filter((one) => one !== keyStore?.listing);
  return [
    ...(printed.length === 0 ? [] : [observeKeys(facts, printed), observeUsers(facts, printed)]),
    ...observeCalls(facts),
    ...(keyStore === undefined ? [] : [observeKeyStore(facts, keyStore)]),
  ];
}
