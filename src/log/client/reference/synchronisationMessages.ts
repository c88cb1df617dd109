import { documented, type ClientMessage, type FactSource } from './clientMessage';

const inconsistent = documented('troubleshoot-sdk5-inconsistent-value');
const userReplication = documented('troubleshoot-sdk5-user-replicate-failures');
const keyReplication = documented('troubleshoot-sdk5-key-replicate-failures');
const assessment: FactSource = {
  link: 'https://github.com/RadiumGu/pix-proxy-samples/blob/HEAD/CLOUDHSM_ADD_HSM_FAQ.md',
  source: 'third-party-assessment',
  confidence: 'observed',
};

/**
 * Users, keys and trust anchors that differ between HSMs or clusters. A name that begins with a
 * member such as `"mfa"` matches below that member too, which tells what is being listed.
 */
export const synchronisationMessages: readonly ClientMessage[] = [
  {
    name: '"role": "inconsistent"',
    meaning: 'The user has another role on some HSMs of the cluster.',
    usualCause: 'Two clients created the same user at the same time, with different roles.',
    whatToDo: 'Delete the user in both roles, then create it again.',
    ...inconsistent,
  },
  {
    name: '"locked": "inconsistent"',
    also: ['"locked": inconsistent'],
    meaning: 'The user is locked on some HSMs of the cluster only.',
    usualCause: 'Each HSM counts wrong passwords for itself, so only some have locked the user.',
    whatToDo:
      'Ask an admin to set a new password with “user change-password”, after turning off the user’s MFA if it is on.',
    ...inconsistent,
  },
  {
    name: '"status": "inconsistent"',
    isShared: true,
    meaning: 'The user’s MFA or quorum setting differs between the HSMs of the cluster.',
    usualCause: 'A change to the user’s MFA or quorum setting reached only some of the HSMs.',
    whatToDo:
      'For MFA, ask an admin to turn it off with “user change-mfa token-sign --disable” and set a new password. The user can then turn it on again.',
    ...inconsistent,
  },
  {
    name: '"certificate-reference"…"cluster-coverage": "inconsistent"',
    meaning: 'Some HSMs of the cluster do not have this mTLS trust anchor.',
    usualCause: 'The trust anchor was registered or deregistered on only some of the HSMs.',
    whatToDo:
      'Repeat “cluster mtls register-trust-anchor”, or “cluster mtls deregister-trust-anchor” if it should be gone.',
    ...inconsistent,
  },
  {
    name: '"key-coverage": "inconsistent"',
    meaning: 'This user owns or shares the key on only some HSMs of the cluster.',
    whatToDo: 'Repeat “key share” or “key unshare” for this user.',
    ...keyReplication,
  },
  {
    name: '"key-reference"…"cluster-coverage": "inconsistent"',
    also: ['The selected key is not synchronized throughout the cluster'],
    meaning: 'The key is not synchronised across the HSMs of the cluster.',
    note: 'CloudHSM copies keys between the HSMs of a cluster at intervals.',
    whatToDo:
      'List the key again later, and find any inconsistent value with “key list --verbose”. Set an attribute again with “key set-attribute”, and a share with “key share” or “key unshare”.',
    ...keyReplication,
  },
  {
    name: '"mfa"…"cluster-coverage": "inconsistent"',
    also: ['"username"…"cluster-coverage": "inconsistent"'],
    meaning: 'Some HSMs of the cluster do not have the user.',
    usualCause: 'The user was created or deleted on only some of the HSMs.',
    whatToDo: 'Repeat the command that created or deleted the user.',
    ...inconsistent,
  },
  {
    name: '"cluster-coverage": "inconsistent"',
    meaning: 'Some HSMs of the cluster lack the listed user, key or trust anchor.',
    usualCause: 'A user, key or trust anchor was created or removed on only some of the HSMs.',
    whatToDo: 'Repeat the command that created or removed it.',
    ...inconsistent,
  },
  {
    name: '"key-reference"…": "inconsistent"',
    also: 'sign verify encrypt decrypt wrap unwrap derive label id extractable modifiable destroyable trusted wrap-with-trusted'
      .split(' ')
      .map((attribute) => `"${attribute}": "inconsistent"`),
    isShared: true,
    meaning: 'This attribute of the key differs between the HSMs of the cluster.',
    usualCause:
      'A change to an attribute of the key reached only some of the HSMs, as can happen during a backup.',
    whatToDo: 'Set the attribute again with “key set-attribute”.',
    ...keyReplication,
  },
  {
    name: 'Specified user is inconsistent across the cluster',
    meaning: 'The user cannot be replicated, because it differs between the source cluster’s HSMs.',
    whatToDo:
      'Find the inconsistent value with “user list” and repair it in the source cluster. Then replicate the user again.',
    ...userReplication,
  },
  {
    name: 'User replicate failed on … connections',
    meaning: 'Some HSMs of the destination cluster did not accept the user.',
    usualCause:
      'The destination cluster has the user with other attributes, or the copy goes from hsm2m.medium to hsm1.medium, which is not supported.',
    whatToDo:
      'Delete the unwanted version with “user delete” and replicate again. On hsm1.medium, create the user instead.',
    ...userReplication,
  },
  {
    name: 'Key replicate failed on … connections',
    meaning: 'Some HSMs of the destination cluster did not accept the key.',
    usualCause:
      'The destination cluster has a key with the same reference, but other attributes or users.',
    whatToDo:
      'Delete the unwanted version with “key delete”, then replicate from the cluster that has the right one.',
    ...keyReplication,
  },
  {
    name: 'Trust anchor is already installed in Hsm',
    also: ['Trust anchor already exists'],
    meaning: 'At least one HSM had this mTLS trust anchor already.',
    note: 'The HSMs that lacked it may have received it despite the error.',
    provenance: 'In a public test, the HSMs that lacked it received it despite the error.',
    whatToDo: 'Check with “cluster mtls list-trust-anchors” that its coverage is full.',
    ...assessment,
  },
];
