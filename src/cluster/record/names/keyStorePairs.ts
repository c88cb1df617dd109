/** Finds the keys of `kmsuser` that calls of AWS KMS are about. A wrong name is worse than none. */
import { userKey } from '../../../log/table/sender';
import { groupBy } from '../../../log/collections/maps';
import { partitionPoint } from '../../../log/collections/binarySearch';
import { secondUsecs } from '../../../log/time/units';
import type { KeyStoreCall } from '../../../log/trail/keyStoreCall';
import type { LoggedCluster } from './loggedCluster';
import { logOf, rowOf } from '../recordLog';
import type { KeyEntry } from '../tables/keys';
import type { Change } from '../tables/presence';
import { creatorOf, firstSeenUsecs } from './listedKeys';

/** How far an event may be from the second of its call, in µs. AWS does not document the delay. */
const maxDelayUsecs = 5_000_000;

export interface KeyStorePair {
  readonly call: KeyStoreCall;
  readonly entry: KeyEntry;
}

/** Source: AWS KMS Developer Guide, keystore-cloudhsm. */
export function isKmsUser(name: string | undefined): boolean {
  return name !== undefined && userKey(name) === 'kmsuser';
}

export function hasKmsUser({ users }: LoggedCluster): boolean {
  return users.some(({ name }) => isKmsUser(name));
}

/**
 * One pair for each key that is named beyond doubt.
 * @param calls of one cluster, in time order, each once
 */
export function pairCallsWithKeys(
  record: LoggedCluster,
  calls: readonly KeyStoreCall[],
): readonly KeyStorePair[] {
  const direct = calls.flatMap((call) => pairByHandle(record, call) ?? []);
  const known = new Set(direct.map(({ call }) => call));
  const creations = calls.filter(({ name }) => name === 'CreateKey');
  const deletions = calls.filter((call) => call.name === 'DeleteKey' && !call.isMaterialLeft);
  const pairs = [
    ...direct,
    ...[
      ...pairByTime(record, creations, (entry) =>
        entry.origin === 'generated' ? entry.created : undefined,
      ),
      ...pairByTime(record, deletions, (entry) => (entry.endedUnlogged ? undefined : entry.ended)),
    ].filter(({ call }) => !known.has(call)),
  ];
  // A key's creation and deletion must agree.
  const idOf = ({ entry }: KeyStorePair): string => `${entry.handle} ${firstSeenUsecs(entry)}`;
  const byKey = groupBy(pairs, idOf);
  return [...groupBy(pairs, ({ call }) => call.arn)].flatMap(([arn, [first, ...others]]) => {
    if (others.some((one) => idOf(one) !== idOf(first))) return [];
    return byKey.get(idOf(first))?.every(({ call }) => call.arn === arn) === true ? first : [];
  });
}

function pairByHandle(record: LoggedCluster, call: KeyStoreCall): KeyStorePair | undefined {
  if (call.handle === undefined) return undefined;
  const latest = call.timeUsecs + secondUsecs + maxDelayUsecs;
  const entry = record.keys.withHandleAt(call.handle, latest);
  if (entry === undefined || (entry.created?.timeUsecs ?? -Infinity) > latest) return undefined;
  const isOver =
    (entry.ended?.timeUsecs ?? Infinity) < call.timeUsecs - maxDelayUsecs && !entry.endedUnlogged;
  const creator = creatorOf(record, entry);
  return isOver || (creator !== undefined && !isKmsUser(creator)) ? undefined : { call, entry };
}

/** Pairs a call with an event of `kmsuser` if each is the other's only candidate, counting unknown senders' too. */
function pairByTime(
  record: LoggedCluster,
  calls: readonly KeyStoreCall[],
  changeOf: (entry: KeyEntry) => Change | undefined,
): readonly KeyStorePair[] {
  const candidates = new Map<KeyStoreCall, KeyEntry | undefined>();
  const callsBefore = (time: number): number =>
    partitionPoint(calls.length, (at) => (calls[at]?.timeUsecs ?? 0) < time);
  for (let at = 0; calls.length > 0 && at < record.keys.length; at++) {
    const entry = record.keys.at(at);
    const change = changeOf(entry);
    if (change === undefined) continue;
    const from = callsBefore(change.timeUsecs - secondUsecs - maxDelayUsecs);
    const near = calls.slice(from, callsBefore(change.timeUsecs + maxDelayUsecs + 1));
    if (near.length === 0) continue;
    const { name } = record.senderAt(logOf(change.event), rowOf(change.event), false);
    if (name !== undefined && !isKmsUser(name)) continue;
    const isSure = name !== undefined && near.length === 1;
    for (const call of near)
      candidates.set(call, isSure && !candidates.has(call) ? entry : undefined);
  }
  return [...candidates].flatMap(([call, entry]) => (entry === undefined ? [] : { call, entry }));
}
