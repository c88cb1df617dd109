/**
 * The CloudTrail events of KMS keys whose material is in a CloudHSM cluster.
 * Source: AWS KMS Developer Guide, ct-createkey, ct-delete-key and fix-keystore.
 */
import { type JsonMembers, textsAt } from '../containers/json/parsedJson';
import { kmsKeyId } from '../event/keyLabel';
import { type ExactNumber, parseKeyHandle } from '../text/exactNumber';
import { msToUsecs } from '../time/units';

export const kmsEventSource = 'kms.amazonaws.com';
export const keyStoreCallNames = ['CreateKey', 'DeleteKey'] as const;

export interface KeyStoreCall {
  readonly name: (typeof keyStoreCallNames)[number];
  /** Unix µs, in whole seconds. */
  readonly timeUsecs: number;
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
export function parseKeyStoreCall(
  called: string,
  record: JsonMembers,
  ms: number,
): KeyStoreCall | undefined {
  const name = keyStoreCallNames.find((one) => one === called);
  if (name === undefined) return undefined;
  const answered = (...path: readonly string[]) => textsAt(record, 'responseElements', ...path);
  const details = (...path: readonly string[]) => textsAt(record, 'additionalEventData', ...path);
  const [cluster] = [...answered('keyMetadata', 'cloudHsmClusterId'), ...details('clusterId')];
  const named = [...answered('keyMetadata', 'arn'), ...answered('keyId')];
  const arn = [...named, ...textsAt(record, 'resources', 'ARN')].find(kmsKeyId);
  if (cluster === undefined || arn === undefined || Number.isNaN(ms)) return undefined;
  const results = 'backingKeysDeletionStatus';
  const [handle = ''] = [...details(results, 'keyHandle'), ...details('backingKey', 'keyHandle')];
  const isMaterialLeft = details(results, 'deletionStatus').includes('FAILURE');
  const timeUsecs = msToUsecs(ms);
  return { name, timeUsecs, arn, cluster, handle: parseKeyHandle(handle), isMaterialLeft };
}
