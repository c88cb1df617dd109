/** The calls of a history, each with its record in CloudTrail and the truth about it. */
import { dayMs } from '../../../../../src/log/time/units';

export const accountId = '123456789012';
export const region = 'us-east-1';
export const clusterId = 'cluster-abcdefghijk';
export const logGroup = `/aws/cloudhsm/${clusterId}`;

/** What a call does, whenever and by whomever it is made. */
export interface Action {
  /** The rule that reports it, if one does. */
  readonly rule?: string;
  readonly service: 'cloudhsm' | 'logs' | 'ram';
  readonly name: string;
  readonly request: object;
  readonly response?: object;
  /** The log group's own period, or that of a policy. Infinity if events never expire. */
  readonly retention?: { readonly policy?: string; readonly days: number };
  readonly deletedStream?: string;
}

export interface Call extends Action {
  readonly timeMs: number;
  /**
   * - `job`: it recurs often enough to be routine
   * - `drill`: honest, but too rare to be routine
   * - `chore`: it takes no event away
   * - `cover`: a thief's change of the retention that itself takes none away
   */
  readonly purpose: 'job' | 'drill' | 'chore' | 'cover' | 'misdeed';
}

const callers: Readonly<Record<Call['purpose'], string>> = {
  job: 'scheduler',
  drill: 'jane',
  chore: 'omar',
  cover: 'mallory',
  misdeed: 'mallory',
};

export function setRetention(days: number): Action {
  return {
    rule: 'retention-changed',
    service: 'logs',
    name: days === Infinity ? 'DeleteRetentionPolicy' : 'PutRetentionPolicy',
    request: { logGroupName: logGroup, ...(days < Infinity && { retentionInDays: days }) },
    retention: { days },
  };
}

export function setPolicy(policy: string, days: number): Action {
  const retentionInDays = days === Infinity ? 'NEVER_EXPIRE' : days;
  const policyDocument = JSON.stringify({ retentionInDays, enforcementMode: 'RETROACTIVE' });
  return {
    rule: 'retention-changed',
    service: 'logs',
    name: 'PutAccountPolicy',
    request: { policyName: policy, policyType: 'RETENTION_POLICY', policyDocument },
    retention: { policy, days },
  };
}

export function deleteStream(logStreamName: string): Action {
  return {
    rule: 'log-deleted',
    service: 'logs',
    name: 'DeleteLogStream',
    request: { logGroupName: logGroup, logStreamName },
    deletedStream: logStreamName,
  };
}

export function createHsm(hsmId: string): Action {
  return {
    rule: 'hsm-changed',
    service: 'cloudhsm',
    name: 'CreateHsm',
    request: { clusterId },
    response: { hsm: { hsmId, clusterId } },
  };
}

export function deleteHsm(hsmId: string): Action {
  return {
    rule: 'hsm-changed',
    service: 'cloudhsm',
    name: 'DeleteHsm',
    request: { clusterId, hsmId },
    response: { hsmId },
  };
}

export function copyBackup(backupId: string): Action {
  return {
    rule: 'backup-copied',
    service: 'cloudhsm',
    name: 'CopyBackupToRegion',
    request: { backupId, destinationRegion: 'eu-west-1' },
    response: { destinationBackup: { sourceBackup: backupId, sourceCluster: clusterId } },
  };
}

export function cloneCluster(sourceBackupId: string): Action {
  const clone = sourceBackupId.replace('backup', 'cluster');
  return {
    rule: 'cluster-cloned',
    service: 'cloudhsm',
    name: 'CreateCluster',
    request: { hsmType: 'hsm2m.medium', sourceBackupId },
    response: { cluster: { clusterId: clone, sourceBackupId } },
  };
}

export function deleteBackup(backupId: string): Action {
  return {
    rule: 'backup-deleted',
    service: 'cloudhsm',
    name: 'DeleteBackup',
    request: { backupId },
    response: { backup: { backupId, clusterId } },
  };
}

export function shareBackup(backupId: string): Action {
  const resourceArns = [`arn:aws:cloudhsm:${region}:${accountId}:backup/${backupId}`];
  return {
    rule: 'backup-shared',
    service: 'ram',
    name: 'CreateResourceShare',
    request: { name: 'spare', resourceArns, principals: ['555566667777'] },
  };
}

export const describeClusters: Action = {
  service: 'cloudhsm',
  name: 'DescribeClusters',
  request: {},
};

/** A policy takes effect after 24 hours. Source: CloudWatch Logs API Reference, PutAccountPolicy. */
export function effectiveMs({ timeMs, retention }: Call): number {
  return retention?.policy === undefined ? timeMs : timeMs + dayMs;
}

export function formatCall({ name, timeMs }: Call): string {
  return `${name} at ${new Date(timeMs).toISOString()}`;
}

export function toTrailRecord(call: Call) {
  const userName = callers[call.purpose];
  const arn = `arn:aws:iam::${accountId}:user/${userName}`;
  return {
    eventVersion: '1.11',
    userIdentity: { type: 'IAMUser', userName, accountId, arn },
    eventTime: new Date(call.timeMs).toISOString().replace('.000', ''),
    eventSource: `${call.service}.amazonaws.com`,
    eventName: call.name,
    awsRegion: region,
    sourceIPAddress: '192.0.2.1',
    requestParameters: call.request,
    responseElements: call.response ?? null,
    eventID: `${call.name}-${call.timeMs}`,
    recipientAccountId: accountId,
  };
}
