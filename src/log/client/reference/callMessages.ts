import { documented, inferred, reported, type ClientMessage } from './clientMessage';

/** Calls that a library or tool rejects. */
export const callMessages: readonly ClientMessage[] = [
  {
    name: 'warning: PKCS11 function C_GetAttributeValue…CKR_ATTRIBUTE_TYPE_INVALID',
    also: ['warning: PKCS11 function C_GetAttributeValue…CKR_ATTRIBUTE_SENSITIVE'],
    tells: 'failure',
    meaning:
      'This warning is harmless: pkcs11-tool asked for an attribute that CloudHSM does not give.',
    whatToDo: 'Ignore it. The tool prints it even when the command succeeds.',
    ...reported('mode51software/vaultplugin-hsmpki#25'),
  },
  {
    name: 'Ed25519 key generation not available',
    tells: 'failure',
    isShared: true,
    meaning: 'The cluster does not generate Ed25519 keys.',
    usualCause: 'Ed25519 needs an hsm2m.medium cluster that is not in FIPS mode.',
    whatToDo: 'Use a curve such as P-256, or a cluster in non-FIPS mode.',
    explains: 'call',
    ...documented('cloudhsm_cli-key-attributes-table'),
  },
  {
    name: 'ReadOnly cannot be created by Hsm1 provider',
    tells: 'failure',
    meaning: 'The PKCS #11 library does not open read-only sessions.',
    note: 'Client SDK 5.5.0 and later probably open them.',
    provenance: 'A public report says that 5.5.0 and later do.',
    usualCause: 'The application opens its session without CKF_RW_SESSION.',
    whatToDo: 'Open the session with CKF_RW_SESSION, or update the client SDK.',
    explains: 'call',
    ...documented('ki-pkcs11-sdk'),
  },
  {
    name: 'Notify callback function is not supported',
    tells: 'failure',
    meaning: 'The PKCS #11 library takes no callback when a session is opened.',
    usualCause:
      'The application, or a layer such as pkcs11-provider, passes a callback to C_OpenSession.',
    whatToDo:
      'Pass NULL for pApplication and Notify. In pkcs11-provider, set the option no-session-callbacks.',
    explains: 'call',
    ...reported('openssl-projects/pkcs11-provider#342'),
  },
  {
    name: 'could not find token with label cavium',
    tells: 'failure',
    meaning: 'The application probably looks for the token by its Client SDK 3 label.',
    usualCause: 'Client SDK 5 calls its token hsm1.',
    whatToDo: 'Change the label in the configuration of the application to hsm1.',
    link: 'https://github.com/hyperledger/fabric/issues/2972',
    source: 'client-log-reports',
    confidence: 'inferred',
  },
  {
    name: 'could not find PKCS#11 token',
    also: ['could not find token with label'],
    tells: 'failure',
    meaning: 'No slot has a token with the label or serial number that the application looks for.',
    usualCause: 'The token is called hsm1 with Client SDK 5, and cavium with Client SDK 3.',
    whatToDo: inferred(
      'Configure that token label. If “pkcs11-tool --list-slots” shows no token, the library has not reached an HSM.',
    ),
    ...reported('eclipse-keypont/crypto11#18'),
  },
  {
    name: 'Digest security strength … is weaker than the key security strength',
    tells: 'failure',
    meaning: 'The client refuses an ECDSA signature whose hash is weaker than the key.',
    note: 'Applications see an invalid mechanism. TLS 1.0 and 1.1 fail too, because they sign with SHA-1.',
    usualCause:
      'On a cluster in FIPS mode, Client SDK 5.16 and later refuse ECDSA with a hash that is weaker than the key.',
    whatToDo:
      'Use a hash as strong as the key, such as SHA-256 for P-256 and SHA-384 for P-384. As a last resort, configure with --enable-ecdsa-with-weak-hash-function.',
    explains: 'call',
    ...documented('ki-all'),
  },
  {
    name: 'invalid mechanism',
    tells: 'common',
    meaning: 'The mechanism is unknown or cannot be used with this key.',
    usualCause:
      'CloudHSM does not support the mechanism. Or, for ECDSA with Client SDK 5.16 or later, the hash is weaker than the key.',
    whatToDo: 'Choose a supported mechanism; for ECDSA, a hash at least as strong as the key.',
    ...documented('ki-all'),
  },
  {
    name: 'Error in deserialization of data: Invalid integer conversion',
    tells: 'failure',
    meaning: 'Client SDK 5.12.0 cannot read some attributes of keys on hsm2m.medium.',
    usualCause:
      'The cluster was migrated to hsm2m.medium, which Client SDK 5.12.0 does not fully support.',
    whatToDo: 'Update the client SDK.',
    ...documented('ki-hsm2-old-sdk'),
  },
  {
    name: 'Ephemeral key is not expected because we cannot build it',
    tells: 'failure',
    meaning: 'The filter key-reference cannot select a session key before Client SDK 5.18.0.',
    whatToDo: 'Filter by an attribute such as attr.label, or update to 5.18.0 or later.',
    ...documented('ki-cli-sdk'),
  },
  {
    name: 'libncurses.so.5: cannot open shared object file',
    tells: 'failure',
    isShared: true,
    meaning: 'The tools of Client SDK 3 need version 5 of ncurses, which is not installed.',
    whatToDo: 'Install ncurses-compat-libs, or update the client to 1.1.2 or later.',
    ...documented('ki-al2'),
  },
];
