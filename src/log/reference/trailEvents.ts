import type { Fact } from './fact';
import { createLookup, freezeRows } from './table';
import { apiPage, userGuide } from './userGuide';

export const trailEventSource = 'cloudhsm.amazonaws.com';

/** The source of what is said about CloudTrail's events in general. */
export const trailSource = {
  link: userGuide('get-api-logs-using-cloudtrail'),
  source: 'aws-cloudtrail',
  confidence: 'documented',
} as const;

/** A CloudTrail event type: an API call, or an action by the service itself. */
export interface TrailEventFact extends Fact {
  readonly kind: 'call' | 'service';
  /** In a few words: `Add an HSM`. */
  readonly short: string;
  readonly readOnly: boolean;
}

function call(name: string, short: string, meaning: string, note?: string): TrailEventFact {
  return {
    name,
    kind: 'call',
    short,
    meaning,
    ...(note !== undefined && { note }),
    readOnly: /^(Describe|List|Get)/.test(name),
    link: apiPage(name),
    source: 'aws-api-reference',
    confidence: 'documented',
  };
}

function service(name: string, short: string, meaning: string, note?: string): TrailEventFact {
  return {
    name,
    kind: 'service',
    short,
    meaning,
    ...(note !== undefined && { note }),
    readOnly: false,
    ...trailSource,
  };
}

/** CloudHSM API calls. CloudTrail also records rejected ones. */
export const trailCalls: readonly TrailEventFact[] = freezeRows([
  call(
    'CopyBackupToRegion',
    'Copy a backup to a region',
    'A backup was copied to another region.',
    'A copy in a region that nobody uses can be a theft of keys; whoever restores it still needs a login.',
  ),
  call('CreateCluster', 'Create a cluster', 'A cluster was created, empty or from a backup.'),
  call(
    'CreateHsm',
    'Add an HSM',
    'An HSM was added to a cluster; its log stream begins soon after.',
  ),
  call(
    'DeleteBackup',
    'Delete a backup',
    'A backup was marked as deleted; it can be restored for seven days.',
  ),
  call('DeleteCluster', 'Delete a cluster', 'A cluster without HSMs was deleted.'),
  call(
    'DeleteHsm',
    'Remove an HSM',
    'An HSM was removed from a cluster; its log stream ends, and its events stay.',
  ),
  call(
    'DeleteResourcePolicy',
    'Delete a resource policy',
    'The policy that shares a backup was deleted.',
  ),
  call('DescribeBackups', 'List backups', 'Somebody looked at the backups.'),
  call('DescribeClusters', 'List clusters', 'Somebody looked at the clusters and their HSMs.'),
  call(
    'GetResourcePolicy',
    'Read a resource policy',
    'Somebody read the policy that shares a backup.',
  ),
  call(
    'InitializeCluster',
    'Initialise a cluster',
    "A cluster was claimed: its owner's certificate was stored on the first HSM.",
    'The initialisation events of the first HSM follow it in the audit log.',
  ),
  call('ListTags', 'List tags', 'Somebody read the tags of a cluster or a backup.'),
  call(
    'ModifyBackupAttributes',
    "Change a backup's attributes",
    'A backup was kept from expiring, or let expire again.',
  ),
  call(
    'ModifyCluster',
    'Change a cluster',
    'The type of the HSMs or how long backups are kept was changed.',
    'A shorter retention period means backups are lost sooner.',
  ),
  call(
    'PutResourcePolicy',
    'Set a resource policy',
    'A policy was set that shares a backup with other accounts.',
  ),
  call(
    'RestoreBackup',
    'Restore a deleted backup',
    'A backup that was marked as deleted was restored.',
  ),
  call('TagResource', 'Add tags', 'Tags were added to a cluster or a backup.'),
  call('UntagResource', 'Remove tags', 'Tags were removed from a cluster or a backup.'),
]);

/** Actions that CloudHSM takes without an API call. */
export const trailServiceEvents: readonly TrailEventFact[] = freezeRows([
  service(
    'DeleteBackup',
    'Backup expired',
    'CloudHSM marked a backup as deleted because it is older than the cluster keeps backups.',
    'An API call has the same name; the event type tells them apart.',
  ),
  service(
    'BackupDeletedPermanently',
    'Backup gone for good',
    'A backup that was marked as deleted is gone and cannot be restored any more.',
  ),
  service(
    'MigrationStart',
    'Migration begins',
    'The move of a cluster to another type of HSM has begun.',
  ),
  service(
    'MigrationEnd',
    'Migration ends',
    'The move of a cluster to another type of HSM has ended.',
  ),
  service(
    'RollbackStart',
    'Rollback begins',
    'The rollback of a migration to another HSM type has begun.',
  ),
  service(
    'RollbackEnd',
    'Rollback ends',
    'The rollback of a migration to another HSM type has ended.',
  ),
]);

/** Other services use these names so often that a page of results would have no CloudHSM event. */
const sharedNames = new Set(['TagResource', 'UntagResource']);

/** The events that change a cluster or backup and can be looked up by name. */
export const changeNames: readonly string[] = [
  ...new Set(
    [...trailCalls, ...trailServiceEvents].flatMap(({ name, readOnly }) =>
      readOnly || sharedNames.has(name) ? [] : [name],
    ),
  ),
];

const callsByName = createLookup(trailCalls, ({ name }) => name);
const serviceEventsByName = createLookup(trailServiceEvents, ({ name }) => name);

/** @param isServiceEvent the same name can be a call and a service event */
export function trailEventByName(
  name: string,
  isServiceEvent: boolean,
): TrailEventFact | undefined {
  return isServiceEvent ? serviceEventsByName(name) : callsByName(name);
}

/** The calls that change a cluster's HSMs or backups. Source: the API model of AWS CloudHSM (2017-04-28). */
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

/** A call of CloudHSM in a cell: all that a query may leave of CloudTrail's records. */
export const callCell = new RegExp(`[\\t",|] *(?:${clusterCallNames.join('|')}) *[\\t",|\\r\\n]`);
