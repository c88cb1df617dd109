import type { ClientMessage, FactSource } from './clientMessage';

const keyStorePage: FactSource = {
  link: 'https://docs.aws.amazon.com/kms/latest/developerguide/fix-keystore.html',
  source: 'aws-client-docs',
  confidence: 'documented',
};

const reconnect = 'Then disconnect the key store and connect it again.';
const newCluster =
  'Disconnect the key store, give it the ID of a cluster restored from the latest backup, and connect it again.';
const resetPassword =
  'Disconnect the key store, set a new password for kmsuser with “user change-password”, enter it in the key store’s settings, and connect again.';

/** A `ConnectionErrorCode`, as `describe-custom-key-stores`, the console and templates print it. */
function connectionError(code: string, meaning: string, whatToDo: string): ClientMessage {
  return {
    name: `ConnectionErrorCode…${code}`,
    also: ['key store', 'Key Store', 'KeyStore…cks-', 'CloudHSM', 'onnection error code'].map(
      (words) => `${words}…${code}`,
    ),
    words: new RegExp(String.raw`FAILED\W+(?:\w+=)?${code}|${code}\W+FAILED`),
    meaning,
    whatToDo,
    ...keyStorePage,
  };
}

/** An exception of the KMS API about the cluster that a key store is given. */
function clusterError(name: string, meaning: string, whatToDo: string): ClientMessage {
  const link = 'https://docs.aws.amazon.com/kms/latest/APIReference/API_CreateCustomKeyStore.html';
  return { name, meaning, whatToDo, ...keyStorePage, link };
}

/** A refused login of this user. `ContextTracker` supplies the name from the command above. */
export const kmsUser: ClientMessage = {
  name: 'Refused login of kmsuser',
  also: [
    'kmsuser…Incorrect authentication credentials',
    'kmsuser…CKR_PIN_INCORRECT',
    'kmsuser…RET_USER_LOGIN_FAILURE',
  ],
  meaning: 'The login of kmsuser was refused.',
  usualCause:
    '(1) The key store is connected, so KMS has changed the password to one that only it knows. (2) The password is wrong.',
  whatToDo:
    'Do not retry: five wrong passwords lock KMS out too. Check “aws kms describe-custom-key-stores”. To log in, disconnect the key store first, which makes its keys unusable until you connect it again.',
  ...keyStorePage,
};

/** Errors of AWS KMS about a key store in CloudHSM. */
export const keyStoreMessages: readonly ClientMessage[] = [
  connectionError(
    'CLUSTER_NOT_FOUND',
    'KMS finds no CloudHSM cluster with the ID that the key store has.',
    `Check the ID, and whether the cluster was deleted. ${newCluster}`,
  ),
  connectionError(
    'INSUFFICIENT_CLOUDHSM_HSMS',
    'KMS cannot connect the key store, because the cluster has no HSM.',
    `Add an HSM to the cluster. ${reconnect}`,
  ),
  connectionError(
    'INSUFFICIENT_FREE_ADDRESSES_IN_SUBNET',
    'KMS needs a free IP address in each private subnet of the cluster, and one has none.',
    `Free addresses in the subnet, or restore the cluster into larger subnets. ${reconnect}`,
  ),
  connectionError(
    'INTERNAL_ERROR',
    'KMS could not connect the key store because of an error of its own.',
    'Disconnect the key store and connect it again.',
  ),
  connectionError(
    'INVALID_CREDENTIALS',
    'KMS cannot log in to the cluster, because it has the wrong password for kmsuser.',
    'Disconnect the key store, enter the current password of kmsuser in its settings, and connect again. Five wrong attempts lock kmsuser.',
  ),
  connectionError(
    'NETWORK_ERRORS',
    'KMS could not reach the cluster, which is usually temporary.',
    'Disconnect the key store, wait a few minutes, and connect it again.',
  ),
  connectionError(
    'SUBNET_NOT_FOUND',
    'KMS cannot connect the key store, because a subnet of the cluster was deleted.',
    newCluster,
  ),
  connectionError(
    'USER_LOCKED_OUT',
    'KMS cannot log in to the cluster, because too many wrong passwords have locked kmsuser.',
    resetPassword,
  ),
  connectionError(
    'USER_LOGGED_IN',
    'KMS cannot take over kmsuser while someone is logged in to the cluster as that user.',
    `Log kmsuser out. If its password was changed, enter the new one in the key store’s settings. ${reconnect}`,
  ),
  connectionError(
    'USER_NOT_FOUND',
    'KMS finds no crypto user named kmsuser in the cluster.',
    `Create kmsuser, check with “user list” that every HSM has it, and enter its password in the key store’s settings. ${reconnect}`,
  ),
  clusterError(
    'CloudHsmClusterInvalidConfigurationException',
    'The cluster does not meet the requirements of a KMS key store.',
    'Check that it has private subnets and active HSMs in two Availability Zones, and that its security group allows ports 2223 to 2225 within the group.',
  ),
  clusterError(
    'CloudHsmClusterInUseException',
    'This cluster, or one that shares its backups, already belongs to a key store.',
    'Use an unrelated cluster, or the existing key store.',
  ),
  clusterError(
    'CloudHsmClusterNotActiveException',
    'KMS cannot use the cluster, because it is not active.',
    'Initialize and activate the cluster, then try again.',
  ),
  clusterError(
    'CloudHSM cluster that does not contain any HSMs',
    'KMS cannot use its keys, because the cluster has no HSM.',
    'Add an HSM with “aws cloudhsmv2 create-hsm”, and try again.',
  ),
  {
    name: 'because the kmsuser is locked out',
    meaning: 'KMS cannot use its keys, because too many wrong passwords have locked kmsuser.',
    whatToDo: resetPassword,
    ...keyStorePage,
  },
  {
    name: 'KMS cannot communicate with your…CloudHSM cluster',
    meaning: 'A request with a KMS key failed, because KMS did not reach the cluster.',
    usualCause: 'A brief network problem, or a rule that blocks the traffic.',
    whatToDo:
      'Retry. If it persists, check the security groups and network ACLs of the cluster’s VPC. KMS does not connect over IPv6.',
    ...keyStorePage,
  },
  {
    name: 'KMSInternalException…PKCS',
    meaning: 'The cluster had no free PKCS #11 session for KMS.',
    usualCause: 'A burst of requests used up the sessions that KMS has with the cluster.',
    whatToDo: 'Retry with exponential backoff.',
    ...keyStorePage,
  },
  {
    name: 'CustomKeyStoreInvalidStateException',
    meaning: 'The connection state of the key store does not allow the request.',
    usualCause: 'The key store is disconnected, so KMS cannot create keys in it.',
    whatToDo: 'Connect the key store. If its state is FAILED, disconnect it first.',
    ...keyStorePage,
  },
  {
    name: '"ConnectionState": "FAILED"',
    tells: 'common',
    meaning: 'KMS could not connect the key store; its ConnectionErrorCode says why.',
    whatToDo: `Remove that cause. ${reconnect}`,
    ...keyStorePage,
  },
  {
    name: 'KMSInvalidStateException',
    tells: 'common',
    meaning: 'The state of the KMS key or of its key store does not allow the request.',
    usualCause:
      'For a key in CloudHSM: the key store is disconnected, the cluster has no HSM, or the key material was deleted.',
    whatToDo:
      'If the message names the cause, follow it. Otherwise check the key store with “aws kms describe-custom-key-stores”. Deleted key material can be recovered only from a backup of the cluster.',
    ...keyStorePage,
  },
  {
    name: 'backingKeysDeletionStatus…FAILURE',
    tells: 'common',
    meaning: 'KMS deleted its key, but could not delete the key material in the cluster.',
    usualCause: 'The key store was disconnected, or the password of kmsuser had changed.',
    whatToDo:
      'Disconnect the key store, log in as kmsuser, and run “key delete --filter attr.id=0x…” with the backing key ID. Then log out and connect again.',
    ...keyStorePage,
  },
];
