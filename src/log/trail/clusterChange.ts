/**
 * The calls that change a cluster's HSMs or backups.
 * Source: the API models of AWS CloudHSM (2017-04-28) and AWS RAM (2018-01-04). Names and parameters
 * are documented. That CloudTrail records them unchanged is inferred: no real share has been seen.
 */
import { type JsonMembers, textsAt, valuesAt } from '../containers/json/parsedJson';
import { clusterCallNames } from '../reference/trailEvents';

export const shareEventSource = 'ram.amazonaws.com';
export const shareCallNames = ['CreateResourceShare', 'AssociateResourceShare'] as const;

/** What a call was about. A refused call may lack any of it. All text is untrusted. */
export interface ClusterChange {
  readonly name: (typeof clusterCallNames | typeof shareCallNames)[number];
  /** For `CreateCluster`, the new one. */
  readonly cluster: string | undefined;
  readonly hsm: string | undefined;
  readonly backups: readonly string[];
  /** The region of a copy, or the principals of a share. */
  readonly recipients: readonly string[];
  /** The ARN of a resource share. */
  readonly share: string | undefined;
  readonly retentionDays: number | undefined;
}

/** @returns undefined for a call with another name */
export function parseClusterChange(called: string, record: JsonMembers): ClusterChange | undefined {
  const name = [...clusterCallNames, ...shareCallNames].find((one) => one === called);
  if (name === undefined) return undefined;
  const asked = (...path: readonly string[]) => textsAt(record, 'requestParameters', ...path);
  const answered = (...path: readonly string[]) => textsAt(record, 'responseElements', ...path);
  if (name === 'ModifyBackupAttributes' && asked('neverExpires')[0] === 'true') return undefined;
  // A call that IAM denies may have no parameters, only the ARN in its message.
  const ids = (kind: string, ...texts: readonly (readonly string[])[]): readonly string[] => {
    const pattern = new RegExp(`(?:^|:cloudhsm:[\\w-]*:\\d*:${kind}/)(${kind}-[\\da-z]+)`, 'i');
    const given = texts.flat().length > 0 ? texts.flat() : textsAt(record, 'errorMessage');
    return given.flatMap((text) => pattern.exec(text)?.[1] ?? []);
  };
  const principals = valuesAt(record, 'requestParameters', 'policy', 'Statement')
    .filter((statement) => textsAt(statement, 'Effect')[0] !== 'Deny')
    .flatMap((one) => [...textsAt(one, 'Principal'), ...textsAt(one, 'Principal', 'AWS')]);
  const [days] = asked('backupRetentionPolicy', 'value');
  return {
    name,
    cluster: ids(
      'cluster',
      asked('clusterId'),
      answered('cluster', 'clusterId'),
      answered('hsm', 'clusterId'),
      answered('backup', 'sourceCluster'),
      answered('backup', 'clusterId'),
      answered('destinationBackup', 'sourceCluster'),
    )[0],
    hsm: ids('hsm', asked('hsmId'), answered('hsmId'), answered('hsm', 'hsmId'))[0],
    backups: ids(
      'backup',
      ...['backupId', 'sourceBackupId', 'resourceArn', 'resourceArns'].map((one) => asked(one)),
    ),
    recipients: [...asked('destinationRegion'), ...asked('principals'), ...principals],
    share: asked('resourceShareArn')[0] ?? answered('resourceShare', 'resourceShareArn')[0],
    retentionDays: /^\d{1,4}$/.test(days ?? '') ? Number(days) : undefined,
  };
}
