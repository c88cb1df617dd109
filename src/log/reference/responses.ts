import type { Fact } from './fact';
import { createLookup, freezeRows } from './table';
import { userGuide, fromInterpretingPage } from './userGuide';

/** Where the response was seen: in an audit log, or only in the output of a client tool or library. */
export type SeenIn = 'audit log' | 'client';

/** A response of an HSM. `name` is its text as printed after `HSM Return:` or `HSM Error:`. */
export interface HsmResponse extends Fact {
  /** Decimal in audit logs, hexadecimal in client tools. Undefined if no source gives it. */
  readonly code?: bigint;
  /** Why it failed, in two to four words. Undefined for success. */
  readonly short?: string;
  /** Undefined for success. */
  readonly usualCause?: string;
  /** Undefined for success. */
  readonly whatToDo?: string;
  /** For a failed login that is no guess of a password: what the HSM objected to. */
  readonly login?: 'no such user' | 'already logged in';
  readonly seenIn: readonly SeenIn[];
}

const userCheck =
  'Check the name and the role that the client sends, then run “user list”: the user must exist with full “cluster-coverage”.';

export const existingUserAdvice =
  'Check with “user list” that every HSM has the user. Then choose another name, or keep the user and set a new password with “user change-password”.';

export const unknownResponseAdvice =
  'AWS does not publish this code. See what the client logged at that time, in /opt/cloudhsm/run, or ask AWS Support.';

export const wrongUserAdvice = {
  usualCause:
    'The command needs another user. Only admins manage users and only crypto users work with keys. Only its owner can delete, export, share or change a key, except that an admin marks it as trusted.',
  whatToDo:
    'Log in with the right role, which “user list” shows. For a key, log in as the owner that “key list --verbose” shows, but as an admin to set “trusted”.',
};

const fromClient = 'This code comes from the client, not from an HSM.';

const clientDocs = { source: 'aws-client-docs', confidence: 'documented' } as const;

const yoltScripts = {
  seenIn: ['client'],
  link: 'https://github.com/Yolt-group/aws-cloudhsm-scripts',
  source: 'public-code',
  confidence: 'observed',
} as const;

const alibabaGuide = {
  seenIn: ['client'],
  provenance: 'No report of these words from AWS CloudHSM was found.',
  source: 'alibaba-client',
  confidence: 'vendor',
} as const;

export const throttledResponse: HsmResponse = {
  name: 'This operation is already in progress',
  short: 'HSM too busy',
  code: 187n,
  meaning: 'The HSM was too busy to take the command.',
  usualCause: 'The load is higher than the cluster’s HSMs can serve.',
  whatToDo:
    'Retry with backoff, as recent SDKs do (on hsm2m.medium, fully from 5.16.2); if it persists, add HSMs.',
  seenIn: ['client'],
  link: userGuide('troubleshoot-hsm-throttling'),
  ...clientDocs,
};

export const responses: readonly HsmResponse[] = freezeRows<HsmResponse>([
  {
    name: 'SUCCESS',
    code: 0n,
    meaning: 'The command succeeded.',
    seenIn: ['audit log', 'client'],
    ...fromInterpretingPage,
  },
  {
    name: 'ERR_BAD_PKCS_DATA',
    short: 'wrong signature',
    code: 0x1bn,
    meaning: 'The signature does not match the data and the key.',
    usualCause: 'The signature was made with other data, another key or another mechanism.',
    whatToDo:
      'If the signature should be valid, verify it with the data, key and mechanism that made it.',
    seenIn: ['client'],
    link: userGuide('key_mgmt_util-verify'),
    ...clientDocs,
  },
  {
    name: 'Already maximum number of sessions are issued',
    short: 'no session left',
    code: 140n,
    meaning: 'The HSM has reached its limit of sessions.',
    usualCause: 'Clients hold too many sessions open.',
    whatToDo:
      'Find the clients with the most connections, and make them close or reuse their sessions.',
    seenIn: ['client'],
    link: 'https://github.com/ThalesGroup/crypto11',
    source: 'public-code',
    confidence: 'observed',
  },
  {
    name: "user isn't initialized or user with this name doesn't exist",
    short: 'no such user',
    code: 157n,
    login: 'no such user',
    meaning: 'The login failed because the HSM has no such user.',
    provenance: 'AWS documents 157 for an unknown user name; captured logs show 206.',
    usualCause: 'The user name is wrong, or the user does not exist on this HSM.',
    whatToDo: userCheck,
    seenIn: ['audit log'],
    ...fromInterpretingPage,
  },
  {
    name: 'RET_USER_LOGIN_FAILURE',
    short: 'wrong password',
    code: 163n,
    meaning: 'The login failed because the password was wrong.',
    provenance:
      'Azure gives a second cause for the same firmware family: a user who is missing on one of the HSMs.',
    usualCause: 'A mistyped password, or an application that still has an old one.',
    whatToDo:
      'Correct the password at the client. More than five wrong passwords lock the user until an admin runs “user change-password”.',
    note: 'Clusters created before February 2018 allow 20 attempts. If only one HSM refuses the password, the user may be missing there.',
    seenIn: ['audit log'],
    ...fromInterpretingPage,
    link: userGuide('key_mgmt_util-loginHSM'),
  },
  {
    name: 'Invalid object handle is passed to this operation',
    short: 'no such key',
    code: 168n,
    meaning: 'The HSM has no key with this handle.',
    usualCause:
      'The key was deleted, its session has ended, it is not on this HSM, or the handle is wrong.',
    whatToDo: 'Look the key up with “key list” and compare its handle or key reference.',
    seenIn: ['client'],
    link: userGuide('key_mgmt_util-deleteKey'),
    ...clientDocs,
  },
  {
    name: 'This operation violates the current configured/FIPS policies',
    short: 'against the policy',
    code: 179n,
    meaning: 'The policy of the HSM, such as its FIPS mode, forbids the command.',
    usualCause:
      'The algorithm, the key size or an attribute is not allowed in the cluster’s mode, such as FIPS.',
    whatToDo: 'Use an algorithm and a key size that the mode of the cluster allows.',
    seenIn: ['client'],
    link: userGuide('key_mgmt_util-genECCKeyPair'),
    ...clientDocs,
  },
  throttledResponse,
  {
    name: 'Key Access is denied',
    short: 'no right to the key',
    code: 198n,
    meaning: 'The user may not do this with the key.',
    usualCause:
      'The user does not own the key. Users with whom it is shared can use it, but not delete, export, share or change it.',
    whatToDo:
      'Run the command as the key’s owner, whom “key list --verbose” or getKeyInfo shows. Only an admin can set “trusted”.',
    seenIn: ['client'],
    link: userGuide('key_mgmt_util-Error2String'),
    ...clientDocs,
  },
  {
    name: "This user doesn't exist",
    short: 'no such user',
    code: 206n,
    login: 'no such user',
    meaning: 'The HSM has no user of this name and type.',
    provenance: 'Captured logs show it where AWS documents 157.',
    usualCause:
      'The user name is wrong, the user has another role, or the user does not exist on this HSM.',
    whatToDo: userCheck,
    seenIn: ['audit log', 'client'],
    source: 'third-party-capture',
    confidence: 'observed',
  },
  {
    name: 'Invalid User Type',
    short: 'wrong type of user',
    code: 219n,
    meaning: 'This type of user cannot run the command.',
    usualCause: 'Someone other than a crypto user tried to log in to key_mgmt_util.',
    whatToDo:
      'Log in as a crypto user (CU) to work with keys, and as an admin (CO) to manage users.',
    seenIn: ['client'],
    link: userGuide('key_mgmt_util-Error2String'),
    ...clientDocs,
  },
  {
    name: 'Server in cluster is unavailable',
    short: 'HSM not reached',
    code: 0x30000085n,
    meaning: 'The client could not reach an HSM of the cluster.',
    note: fromClient,
    usualCause: 'An HSM is down or being replaced, or the network path to it is closed.',
    whatToDo:
      'Check the state of the HSMs and the network path to them. Then check whether the command reached every HSM.',
    seenIn: ['client'],
    link: userGuide('key_mgmt_util-genECCKeyPair'),
    ...clientDocs,
  },
  {
    name: 'Cluster error',
    short: 'cluster error',
    code: 0x30000088n,
    meaning: 'The client could not complete the command in the cluster.',
    note: fromClient,
    usualCause: 'The fault is probably temporary.',
    provenance: 'No source names a cause; the AWS sample treats it as transient.',
    whatToDo: 'Wait a little, then repeat the command.',
    seenIn: ['client'],
    link: 'https://github.com/aws-samples/aws-cloudhsm-jce-examples',
    source: 'aws-client-sample',
    confidence: 'documented',
  },
  {
    name: 'Daemon socket connection error',
    short: 'no client daemon',
    code: 0x40000040n,
    meaning: 'The tool or library found no working client daemon.',
    note: fromClient,
    usualCause: 'The client daemon is not running.',
    whatToDo: 'Start the client daemon (cloudhsm-client), then repeat the command.',
    seenIn: ['client'],
    link: userGuide('troubleshooting-lost-connection'),
    source: 'client-log-reports',
    confidence: 'observed',
  },
  {
    name: 'RET_MXN_AUTH_FAILED',
    short: 'quorum not reached',
    meaning: 'The command needs a quorum, and the quorum was not reached.',
    usualCause: 'The user has no approved token for the command, or has used it already.',
    whatToDo: 'Request a token, have it signed by enough approvers, then repeat the command.',
    seenIn: ['client'],
    link: userGuide('quorum-authentication-crypto-officers'),
    ...clientDocs,
  },
  {
    name: 'This user is already created',
    short: 'user exists',
    meaning: 'A user with this name already exists.',
    usualCause: 'The user was created before, perhaps by an earlier run of the same script.',
    whatToDo: existingUserAdvice,
    ...yoltScripts,
  },
  {
    name: 'Invalid input data/params',
    short: 'invalid argument',
    meaning: 'The HSM refused an argument of the command.',
    usualCause:
      'An argument is invalid. For a user, it may be the name or the length of the password.',
    whatToDo:
      'Compare the arguments with the command’s help. A user name has at most 31 letters, digits and underscores, and a password at most 32 characters.',
    ...yoltScripts,
  },
  {
    name: 'No user is logged in to do this operation',
    short: 'not logged in',
    meaning: 'The command needs a login.',
    usualCause: 'Nobody has logged in yet, or the login failed.',
    whatToDo: 'Log in with loginHSM, then repeat the command.',
    ...alibabaGuide,
  },
  {
    name: 'The current logged in user is not authorized to do this operation',
    short: 'not allowed for this user',
    meaning: 'The user who is logged in may not run the command.',
    ...wrongUserAdvice,
    ...alibabaGuide,
  },
  {
    name: 'This type of user has already logged in',
    short: 'already logged in',
    login: 'already logged in',
    meaning: 'The login failed, probably as a user of this type is already logged in.',
    provenance: "AWS's SIEM sample filters it out as noise.",
    usualCause: 'A client logged in again without logging out.',
    whatToDo: 'This is harmless as long as the client works.',
    seenIn: ['audit log'],
    source: 'aws-siem-sample',
    confidence: 'inferred',
  },
  {
    name: 'Other type of user has already logged in',
    short: 'another user logged in',
    login: 'already logged in',
    meaning: 'The login failed, probably as another type of user is already logged in.',
    provenance: "AWS's SIEM sample shows this text, but not its code.",
    usualCause: 'A client switched users without logging out.',
    whatToDo: 'If the client fails, make it log out before it logs in as another user.',
    seenIn: ['audit log'],
    source: 'aws-siem-sample',
    confidence: 'inferred',
  },
  {
    name: 'Key not found or Invalid key handle is passed to this operation',
    short: 'no such key',
    meaning: 'The HSM probably has no key with this handle.',
    provenance: "AWS's SIEM sample shows it for CN_TOMBSTONE_OBJECT.",
    usualCause: 'The key was already deleted, or the handle is wrong.',
    whatToDo: 'Search the cluster’s logs for an earlier deletion of this handle.',
    seenIn: ['audit log'],
    source: 'aws-siem-sample',
    confidence: 'inferred',
  },
]);

export const responseByCode = createLookup(responses, ({ code }) => code);

/**
 * Exact match, for responses whose number is not public. Never use the text to decide whether a
 * command failed.
 */
export const responseByText = createLookup(responses, ({ name }) => name);
