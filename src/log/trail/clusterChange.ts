/**
 * The calls that change a cluster's HSMs or backups.
 * Source: the API models of AWS CloudHSM (2017-04-28) and AWS RAM (2018-01-04). Names and parameters
 * are documented. That CloudTrail records them unchanged is inferred: no real share has been seen.
 */
import { type Members, membersOf } from '../listings/listedMembers';
import { trailEventSource } from '../reference/trailEvents';
import { parsed } from './jsonObjects';

export const shareEventSource = 'ram.amazonaws.com';
export const shareCallNames = ['CreateResourceShare', 'AssociateResourceShare'] as const;
export const clusterCallNames = [
  'CopyBackupToRegion',
  'PutResourcePolicy',
  'DeleteBackup',
  'ModifyBackupAttributes',
  'CreateCluster',
  'ModifyCluster',
  'DeleteCluster',
  'CreateHsm',
  'DeleteHsm',
] as const;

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

/** @returns undefined for any other record, such as the expiry of a backup */
export function clusterChange(record: Members): ClusterChange | undefined {
  const { eventSource, eventName, eventType, errorMessage } = record;
  const names = eventSource === shareEventSource ? shareCallNames : clusterCallNames;
  const name = names.find((one) => one === eventName);
  const isOwn = eventSource === shareEventSource || eventSource === trailEventSource;
  if (name === undefined || !isOwn || eventType === 'AwsServiceEvent') return undefined;
  const [request, response] = [record.requestParameters, record.responseElements];
  const asked = (...path: readonly string[]): readonly string[] => textsAt(request, path);
  const answered = (...path: readonly string[]): readonly string[] => textsAt(response, path);
  if (name === 'ModifyBackupAttributes' && asked('neverExpires')[0] === 'true') return undefined;
  // A call that IAM denies may have no parameters, only the ARN in its message.
  const denied = typeof errorMessage === 'string' && membersOf(request) === undefined;
  const ids = (kind: string, ...texts: readonly (readonly string[])[]): readonly string[] => {
    const pattern = new RegExp(`(?:^|:cloudhsm:[\\w-]*:\\d*:${kind}/)(${kind}-[\\da-z]+)`, 'i');
    return [...texts.flat(), denied ? errorMessage : ''].flatMap(
      (text) => pattern.exec(text)?.[1] ?? [],
    );
  };
  const [days] = asked('backupRetentionPolicy', 'value');
  return {
    name,
    cluster: ids(
      'cluster',
      asked('clusterId'),
      answered('cluster', 'clusterId'),
      answered('backup', 'sourceCluster'),
      answered('backup', 'clusterId'),
      answered('destinationBackup', 'sourceCluster'),
    )[0],
    hsm: ids('hsm', asked('hsmId'), answered('hsmId'), answered('hsm', 'hsmId'))[0],
    backups: ids(
      'backup',
      ...['backupId', 'sourceBackupId', 'resourceArn', 'resourceArns'].map((one) => asked(one)),
    ),
    recipients: [...asked('destinationRegion'), ...asked('principals'), ...principalsOf(request)],
    share: asked('resourceShareArn')[0] ?? answered('resourceShare', 'resourceShareArn')[0],
    retentionDays: /^\d{1,4}$/.test(days ?? '') ? Number(days) : undefined,
  };
}

/** CloudTrail may have a policy as text or as an object. */
function principalsOf(request: unknown): readonly string[] {
  const [policy] = valuesAt(request, ['policy']);
  return valuesAt(typeof policy === 'string' ? parsed(policy) : policy, ['Statement'])
    .filter((statement) => textsAt(statement, ['Effect'])[0] !== 'Deny')
    .flatMap((one) => [...textsAt(one, ['Principal']), ...textsAt(one, ['Principal', 'AWS'])]);
}

function textsAt(value: unknown, path: readonly string[]): readonly string[] {
  return valuesAt(value, path)
    .filter((one) => ['string', 'number', 'boolean'].includes(typeof one))
    .map(String);
}

/** Ignores case, because the API's `BackupId` is CloudTrail's `backupId`. A list gives its items. */
function valuesAt(value: unknown, path: readonly string[]): readonly unknown[] {
  const member = (outer: unknown, name: string): unknown =>
    Object.entries(membersOf(outer) ?? {}).find(
      ([own]) => own.toLowerCase() === name.toLowerCase(),
    )?.[1];
  return [path.reduce(member, value)].flat();
}
