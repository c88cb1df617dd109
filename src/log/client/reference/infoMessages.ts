import { reported, type ClientMessage } from './clientMessage';

const keyGeneration = reported('aws-samples/aws-cloudhsm-pkcs11-examples#68');
const session = reported('OpenSC/libp11#412');

/** Informational messages. */
export const infoMessages: readonly ClientMessage[] = [
  {
    name: 'Adding HSM connection to connection pool',
    tells: 'connected',
    meaning: 'The client is connected to this HSM and will use it.',
    ...reported('hyperledger/fabric-ca#259'),
  },
  {
    name: 'Initializing new connection',
    tells: 'news',
    meaning: 'The client begins to set up a connection to this HSM.',
    ...keyGeneration,
  },
  {
    name: 'Version handshake with server succeeded',
    tells: 'connected',
    meaning: 'The HSM has answered and speaks a version of the protocol that the client knows.',
    ...keyGeneration,
  },
  {
    name: 'Reporting sdk version',
    tells: 'news',
    meaning: 'The client tells the HSM which component and version of the SDK it is.',
    ...keyGeneration,
  },
  {
    name: 'Current cluster version is …; incoming cluster version is',
    tells: 'news',
    meaning: 'An HSM has sent a list of the HSMs in the cluster; a new version means a new list.',
    ...keyGeneration,
  },
  {
    name: 'HSMs to be added',
    tells: 'news',
    meaning: 'These HSMs are new in the list of the cluster: the client will connect to them.',
    ...keyGeneration,
  },
  {
    name: 'HSMs to be removed',
    tells: 'news',
    meaning: 'These HSMs are no longer in the list of the cluster; {} means none.',
    ...keyGeneration,
  },
  {
    name: 'Key created on the HSM with handle',
    tells: 'news',
    meaning: 'A key was created.',
    note: 'The audit log probably names it by the same handle.',
    provenance: 'This is inferred from the form of the numbers.',
    ...reported('aws-samples/aws-cloudhsm-jce-examples#75'),
  },
  {
    name: 'C_… invoked',
    tells: 'news',
    meaning: 'The application called this function of the PKCS #11 library.',
    ...session,
  },
  {
    name: 'Retrieved slot with id',
    tells: 'news',
    meaning: 'The PKCS #11 library found the slot that the application asked for.',
    ...session,
  },
  {
    name: 'Session creation option is',
    tells: 'news',
    meaning: 'It says whether the application asks for a read-only session or one that may write.',
    ...session,
  },
  {
    name: 'libevmulti_init: Ready !',
    tells: 'news',
    meaning: 'The client daemon has started and is ready for applications.',
    link: 'https://github.com/aws-samples/aws-cloudhsm-on-aws-lambda-sample',
    source: 'aws-client-sample',
    confidence: 'documented',
  },
];
