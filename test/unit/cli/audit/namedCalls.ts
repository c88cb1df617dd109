/** Calls in March 2026 by each kind of caller that needs more than its user name. */
import { cluster, logGroup } from '../../../fixtures/containers/storedEvents';

const account = '111122223333';
export const signOnRole = 'AWSReservedSSO_AWSAdministratorAccess_0123456789abcdef';
export const userId = '11111111-2222-3333-4444-555555555555';

export function roleSession(role: string, session: string, sourceIdentity?: string): object {
  return {
    type: 'AssumedRole',
    arn: `arn:aws:sts::${account}:assumed-role/${role}/${session}`,
    sessionContext: { sessionIssuer: { userName: role }, sourceIdentity },
  };
}

export const provider = '444455556666';

/** @param userName of the issuer; for root, the account's alias */
export function federatedUser(name: string, type: 'IAMUser' | 'Root', userName?: string): object {
  return {
    type: 'FederatedUser',
    arn: `arn:aws:sts::${account}:federated-user/${name}`,
    sessionContext: { sessionIssuer: { type, userName } },
  };
}

export function delegated(userIdentity: object): object {
  return { ...userIdentity, invokedByDelegate: { accountId: provider } };
}

/** @param day 0 is the start of 1 March */
export function backupDeletion(day: number, userIdentity: object) {
  const timeMs = Date.UTC(2026, 2, 1) + Math.round(day * 86_400) * 1000;
  return {
    eventVersion: '1.11',
    eventID: `call-${day}`,
    eventTime: new Date(timeMs).toISOString(),
    eventSource: 'cloudhsm.amazonaws.com',
    eventName: 'DeleteBackup',
    sourceIPAddress: '192.0.2.1',
    userIdentity,
    requestParameters: { backupId: `backup-${Math.round(day * 1000)}` },
    responseElements: { backup: { clusterId: cluster } },
  };
}

function protectionRemoval(day: number, userIdentity: object) {
  return {
    ...backupDeletion(day, userIdentity),
    eventSource: 'logs.amazonaws.com',
    eventName: 'PutLogGroupDeletionProtection',
    requestParameters: { logGroupIdentifier: logGroup, deletionProtectionEnabled: false },
    responseElements: null,
  };
}

export const namedCalls = [
  backupDeletion(1, roleSession(signOnRole, 'accounting.one@example.org')),
  backupDeletion(2, { type: 'Root', userName: 'payments-prod' }),
  backupDeletion(3, roleSession('HsmAdmin', 'session-1', 'on-call@example.org')),
  backupDeletion(4, {
    type: 'IdentityCenterUser',
    onBehalfOf: { userId, identityStoreArn: `arn:aws:identitystore::${account}:identitystore/d-1` },
  }),
  protectionRemoval(5, roleSession('LogAdmin', 'session-2', 'costs@example.org')),
];

export const federatedAndDelegatedCalls = [
  backupDeletion(1, federatedUser('Bobbie', 'IAMUser', 'broker')),
  backupDeletion(2, federatedUser('Evelyn', 'Root', 'payments-prod')),
  backupDeletion(3, federatedUser('Trudy', 'Root')),
  backupDeletion(4, delegated(roleSession('HsmAdmin', 'session-1', 'on-call'))),
  protectionRemoval(5, delegated(roleSession('LogAdmin', 'session-2', 'costs'))),
];
