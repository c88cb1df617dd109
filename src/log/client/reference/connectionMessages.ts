import { userGuide } from '../../reference/userGuide';
import {
  documented,
  inferred,
  reported,
  updateTo5172,
  type ClientMessage,
  type FactSource,
} from './clientMessage';

const idleLambda = reported('aws-samples/aws-cloudhsm-jce-examples#70');

const assessment: FactSource = {
  link: 'https://github.com/RadiumGu/pix-proxy-samples/blob/HEAD/README-CloudHSM.zh-CN.md',
  source: 'third-party-assessment',
  confidence: 'observed',
};

/** Connectivity: daemon, network, certificates, configuration. */
export const connectionMessages: readonly ClientMessage[] = [
  {
    name: 'LIQUIDSECURITY: Daemon socket connection error',
    also: ['LIQUIDSECURITY: Invalid Operation'],
    meaning: 'The tool has no working client daemon, or the daemon has no HSM.',
    note: 'After all HSMs of a cluster were replaced, the daemon looks for them at their old addresses.',
    usualCause: 'The daemon is stopped, or its configuration names an HSM that is gone.',
    whatToDo:
      'Run “configure -a” with the address of an active HSM, then restart the client daemon. If all HSMs were replaced, delete /opt/cloudhsm/daemon/1/cluster.info first.',
    explains: 'connection',
    ...documented('troubleshooting-lost-connection'),
  },
  {
    name: 'Keep-alive failed for',
    also: ['Maximum keep-alive attempts have been reached'],
    meaning: 'A connection to an HSM that had worked has gone stale.',
    usualCause:
      'The connection went stale in a paused process, such as an idle Lambda function. If the process was running, the network dropped the connection or the HSM was replaced.',
    whatToDo: inferred(
      'If it happens after pauses, update the client SDK, and let the application log in again and retry. Otherwise check the HSM with “aws cloudhsmv2 describe-clusters”.',
    ),
    explains: 'connection',
    ...idleLambda,
  },
  {
    name: 'Disconnected with server',
    also: ['Connection retry attempts on HSM failed'],
    meaning: 'The connection to an HSM has ended.',
    usualCause:
      'The connection went stale in a paused process, such as an idle Lambda function. Otherwise the network dropped it, or the HSM was replaced.',
    whatToDo: inferred(
      'This is harmless if the client connects again. If not, check the HSM with “aws cloudhsmv2 describe-clusters”, and the route to it.',
    ),
    guessesAt: 'connection',
    ...idleLambda,
  },
  {
    name: 'Communication with the device was lost',
    also: ['Underlying connection to provider was lost', 'underlying Provider connection was lost'],
    meaning: 'The JCE provider has lost its connection to the HSMs.',
    usualCause:
      'If it fails every time, the provider probably has no credentials. If it fails now and then, the connection broke, as it does in an idle Lambda function.',
    whatToDo:
      'Set HSM_USER and HSM_PASSWORD, so that the provider can log in by itself. For occasional failures, update the client SDK, log in again and retry, and check the network to the HSMs.',
    guessesAt: 'connection',
    ...reported('aws-samples/aws-cloudhsm-jce-examples#62'),
  },
  {
    name: 'hostname has invalid value %%HSM_IP_ADDRESS%%',
    meaning: 'The client SDK was never told the address of an HSM.',
    usualCause: 'The SDK was installed and not configured, for example in a new container image.',
    whatToDo: 'Run the configure tool of the SDK, such as “configure-jce -a ADDRESS”.',
    explains: 'connection',
    ...reported('aws-samples/aws-cloudhsm-jce-examples#97'),
  },
  {
    name: 'No credentials in the property bag',
    isShared: true,
    meaning: 'The configure tool found no AWS credentials with which to look the cluster up.',
    usualCause:
      'The configure tool was run with --cluster-id in a container, which the instance metadata service does not answer.',
    whatToDo:
      'Set the hop limit of the instance metadata service to 2, or configure by address (-a).',
    ...documented('ki-all'),
  },
  {
    name: 'HSM … is connecting',
    tells: 'connecting',
    meaning: 'The client SDK tries to connect to this HSM.',
    note: 'One attempt is normal at startup. Without an answer, the client probably retries forever.',
    provenance: 'That it retries forever is inferred from a public report.',
    usualCause:
      'Attempts repeat if there is no route to the HSM, a port is closed, or the HSM no longer exists.',
    whatToDo:
      'Check the route and the security group (ports 2223 to 2225), and remove the addresses of deleted HSMs from the configuration.',
    ...reported('aws-samples/aws-cloudhsm-jce-examples#99'),
  },
  {
    name: 'Discarding HSM response because it does not match a pending request',
    meaning: 'An HSM sent an answer that no request waits for any more.',
    provenance: 'No public source gives a cause or a remedy.',
    ...reported('hyperledger/fabric-ca#259'),
  },
  {
    name: 'failed to create appender: … PermissionDenied',
    also: ['Error writing to log file. Falling back to standard error.'],
    isShared: true,
    meaning:
      'The client SDK may not write its log file: it stops, or the log goes on in the terminal.',
    usualCause: 'The application runs as a user who may not write into the folder of the log.',
    whatToDo:
      'Let that user write the file, or log to the terminal: configure with --log-type term.',
    ...reported('aws-samples/aws-cloudhsm-cloudformation-template#16'),
  },
  {
    name: "partition owner certificate doesn't exist",
    meaning: 'The client has no certificate by which to know the HSMs of its cluster.',
    usualCause: 'The file customerCA.crt is missing.',
    whatToDo:
      'Copy the certificate that initialised the cluster to /opt/cloudhsm/etc/customerCA.crt.',
    explains: 'connection',
    link: userGuide('cluster-connect'),
    source: 'client-log-reports',
    confidence: 'observed',
  },
  {
    name: 'Certificate signature failure',
    isShared: true,
    meaning: 'The HSM’s certificate appears not to be signed by the CA that the client trusts.',
    usualCause: 'Probably customerCA.crt is that of another cluster.',
    whatToDo: 'Copy the certificate of this cluster to /opt/cloudhsm/etc/customerCA.crt.',
    explains: 'connection',
    source: 'azure-client',
    confidence: 'vendor',
  },
  {
    name: 'SSL_shutdown sent close_notify alert',
    tells: 'news',
    meaning: 'The client appears to have closed its encrypted connection to an HSM.',
    usualCause:
      'Where no connection lasts, probably customerCA.crt is that of another cluster. At shutdown it is normal.',
    whatToDo: 'If no connection lasts, copy the certificate of this cluster to /opt/cloudhsm/etc.',
    source: 'azure-client',
    confidence: 'vendor',
  },
  {
    name: 'HSM is disconnected',
    meaning: 'The client has no connection to an HSM.',
    usualCause:
      'If this client has never connected, the network blocks it, or the cluster enforces mTLS and the client has no certificate. If it worked before, the connection broke, as it does in an idle Lambda function.',
    whatToDo:
      'If it worked before, log in again and retry. If not, check the HSM’s address and the security group (ports 2223 to 2225). For mTLS, configure --client-cert-hsm-tls-file and --client-key-hsm-tls-file.',
    guessesAt: 'connection',
    ...assessment,
  },
  {
    name: 'Could not read configuration-referenced file',
    meaning: 'The client cannot read a file that its configuration names.',
    usualCause: 'A path in the client’s configuration is wrong, or was emptied instead of removed.',
    whatToDo: inferred('Correct the path and its permissions, or remove the setting.'),
    explains: 'connection',
    ...assessment,
  },
  {
    name: 'CA certificate key too weak',
    also: ['Certificate verification error with error code 67'],
    meaning:
      'Client SDK 5.17.0 and 5.17.1 refuse a cluster whose CA has an RSA key below 2048 bits.',
    whatToDo: updateTo5172,
    explains: 'connection',
    ...documented('ki-all'),
  },
  {
    name: 'Failed to create cert/key from provided pfx file',
    also: ['Error: NotPkcs8'],
    meaning: 'The client cannot read its TLS private key, which is not in the format PKCS #8.',
    whatToDo: 'Convert the key with “openssl pkcs8 -topk8”, or update to 5.12.0 or later.',
    explains: 'connection',
    ...documented('ki-all'),
  },
  {
    name: 'Enter PEM pass phrase',
    tells: 'common',
    meaning: 'OpenSSL asks for the passphrase of a private key.',
    provenance: 'AWS describes the prompt, but not its words.',
    usualCause:
      'If an application stops at this prompt, its mTLS key is encrypted, which CloudHSM does not support.',
    whatToDo: 'Remove the passphrase from the client’s mTLS key.',
    ...documented('ki-hsm2m-medium'),
  },
];
