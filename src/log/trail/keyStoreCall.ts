/**
 * The CloudTrail events of KMS keys whose material is in a CloudHSM cluster.
 * Source: AWS KMS Developer Guide, ct-createkey, ct-delete-key and fix-keystore.
 */
import { kmsKeyId } from '../listings/keyLabel';
import { handleIn, type Members, membersOf } from '../listings/listedMembers';
import type { ExactNumber } from '../text/exactNumber';

export const kmsEventSource = 'kms.amazonaws.com';
export const keyStoreCallNames = ['CreateKey', 'DeleteKey'] as const;

export interface KeyStoreCall {
  readonly name: (typeof keyStoreCallNames)[number];
  /** Unix µs, in whole seconds. */
  readonly time: number;
  /** Of the KMS key. */
  readonly arn: string;
  /** Untrusted. */
  readonly cluster: string;
  /** Only older events have it. */
  readonly handle: ExactNumber | undefined;
  /** Whether the KMS key was deleted, but not its material. */
  readonly isMaterialLeft: boolean;
}

/** @returns undefined for any other record */
export function keyStoreCall(record: Members): KeyStoreCall | undefined {
  const name = keyStoreCallNames.find((one) => one === record.eventName);
  if (name === undefined || record.eventSource !== kmsEventSource) return undefined;
  const response = membersOf(record.responseElements);
  const key = membersOf(response?.keyMetadata);
  const details = membersOf(record.additionalEventData);
  const cluster = key?.cloudHsmClusterId ?? details?.clusterId;
  const arn = [key?.arn, response?.keyId, ...itemsOf(record.resources).map(({ ARN }) => ARN)]
    .filter((one) => typeof one === 'string')
    .find((one) => kmsKeyId(one) !== undefined);
  const time = typeof record.eventTime === 'string' ? Date.parse(record.eventTime) * 1000 : NaN;
  if (typeof cluster !== 'string' || arn === undefined || Number.isNaN(time)) return undefined;
  const results = itemsOf(details?.backingKeysDeletionStatus);
  const { keyHandle } = results[0] ?? itemsOf(details?.backingKey)[0] ?? {};
  return {
    name,
    time,
    arn,
    cluster,
    handle: typeof keyHandle === 'string' ? handleIn(keyHandle) : undefined,
    isMaterialLeft: results.some(({ deletionStatus }) => deletionStatus === 'FAILURE'),
  };
}

/** The objects in a value, which may be a string of JSON. */
function itemsOf(value: unknown): readonly Members[] {
  try {
    const items: unknown = typeof value === 'string' ? JSON.parse(value) : value;
    return [items]
      .flat()
      .map(membersOf)
      .filter((item) => item !== undefined);
  } catch {
    return [];
  }
}
