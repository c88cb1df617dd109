/** Finds the keys of `kmsuser` that calls of AWS KMS are about. A wrong name is worse than none. */
import { userKey } from '../../log/event/who';
import { groupedBy } from '../../log/maps';
import { partitionPoint } from '../../log/ordering/binarySearch';
import type { KeyStoreCall } from '../../log/trail/keyStoreCall';
import type { LoggedCluster } from './loggedCluster';
import type { KeyLife } from '../record/tables/keys';
import type { Change } from '../record/tables/presence';
import { creatorOf, firstSeen } from './listedLives';

/** How far an event may be from the second of its call, in µs. AWS does not document the delay. */
const maxDelay = 5_000_000;
const second = 1_000_000;

export interface KeyStorePair {
  readonly call: KeyStoreCall;
  readonly life: KeyLife;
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
export function keyStorePairs(
  record: LoggedCluster,
  calls: readonly KeyStoreCall[],
): readonly KeyStorePair[] {
  const direct = calls.flatMap((call) => byHandle(record, call) ?? []);
  const known = new Set(direct.map(({ call }) => call));
  const creations = calls.filter(({ name }) => name === 'CreateKey');
  const deletions = calls.filter((call) => call.name === 'DeleteKey' && !call.isMaterialLeft);
  const pairs = [
    ...direct,
    ...[
      ...byTime(record, creations, (life) => (life.origin === 'generated' ? life.made : undefined)),
      ...byTime(record, deletions, (life) => (life.wentUnseen ? undefined : life.ended)),
    ].filter(({ call }) => !known.has(call)),
  ];
  // A key's creation and deletion must agree.
  const idOf = ({ life }: KeyStorePair): string => `${life.handle} ${firstSeen(life)}`;
  const byKey = groupedBy(pairs, idOf);
  return [...groupedBy(pairs, ({ call }) => call.arn)].flatMap(([arn, [first, ...others]]) => {
    if (others.some((one) => idOf(one) !== idOf(first))) return [];
    return byKey.get(idOf(first))?.every(({ call }) => call.arn === arn) === true ? first : [];
  });
}

function byHandle(record: LoggedCluster, call: KeyStoreCall): KeyStorePair | undefined {
  if (call.handle === undefined) return undefined;
  const latest = call.time + second + maxDelay;
  const life = record.keys.withHandleAt(call.handle, latest);
  if (life === undefined || (life.made?.time ?? -Infinity) > latest) return undefined;
  const isOver = (life.ended?.time ?? Infinity) < call.time - maxDelay && !life.wentUnseen;
  const creator = creatorOf(record, life);
  return isOver || (creator !== undefined && !isKmsUser(creator)) ? undefined : { call, life };
}

/** Pairs a call with an event of `kmsuser` if each is the other's only candidate, counting unknown senders' too. */
function byTime(
  record: LoggedCluster,
  calls: readonly KeyStoreCall[],
  changeOf: (life: KeyLife) => Change | undefined,
): readonly KeyStorePair[] {
  const candidates = new Map<KeyStoreCall, KeyLife | undefined>();
  const callsBefore = (time: number): number =>
    partitionPoint(calls.length, (at) => (calls[at]?.time ?? 0) < time);
  for (let at = 0; calls.length > 0 && at < record.keys.length; at++) {
    const life = record.keys.at(at);
    const change = changeOf(life);
    if (change === undefined) continue;
    const from = callsBefore(change.time - second - maxDelay);
    const near = calls.slice(from, callsBefore(change.time + maxDelay + 1));
    if (near.length === 0) continue;
    const { name } = record.actor(change.event);
    if (name !== undefined && !isKmsUser(name)) continue;
    const isSure = name !== undefined && near.length === 1;
    for (const call of near)
      candidates.set(call, isSure && !candidates.has(call) ? life : undefined);
  }
  return [...candidates].flatMap(([call, life]) => (life === undefined ? [] : { call, life }));
}
