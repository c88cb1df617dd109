import { documented, inferred, reported, type ClientMessage } from './clientMessage';

export const readOnlySession: ClientMessage = {
  name: 'ReadOnly cannot be created by Hsm1 provider',
  meaning: 'The PKCS #11 library does not open read-only sessions.',
  note: 'Client SDK 5.5.0 and later probably open them.',
  provenance: 'A public report says that 5.5.0 and later do.',
  usualCause: 'The application opens its session without CKF_RW_SESSION.',
  whatToDo: 'Open the session with CKF_RW_SESSION, or update the client SDK.',
  explains: 'call',
  ...documented('ki-pkcs11-sdk'),
};

export const sessionCallback: ClientMessage = {
  name: 'Notify callback function is not supported',
  meaning: 'The PKCS #11 library takes no callback when a session is opened.',
  usualCause:
    'The application, or a layer such as pkcs11-provider, passes a callback to C_OpenSession.',
  whatToDo:
    'Pass NULL for callbacks: pApplication and Notify. In pkcs11-provider, set the option no-session-callbacks.',
  explains: 'call',
  ...reported('openssl-projects/pkcs11-provider#342'),
};

export const weakHash: ClientMessage = {
  name: 'Digest security strength … is weaker than the key security strength',
  meaning: 'The client refuses an ECDSA signature whose hash is weaker than the key.',
  note: 'Applications see an invalid mechanism. TLS 1.0 and 1.1 fail too, because they sign with SHA-1.',
  usualCause:
    'On a cluster in FIPS mode, Client SDK 5.16 and later refuse ECDSA with a hash that is weaker than the key.',
  whatToDo:
    'Use a hash as strong as the key, such as SHA-256 for P-256 and SHA-384 for P-384. As a last resort, configure with --enable-ecdsa-with-weak-hash-function.',
  explains: 'call',
  ...documented('ki-all'),
};

export const gcmIv: ClientMessage = {
  name: 'Expect IV to be all 0',
  words:
    /^(?!.*(?:CBC|CTR|decrypt|unwrap)).*(?:\biv\b.{0,60}(?:\bzero|\ball 0)|gcm.{0,120}\biv\b|\biv\b.{0,120}gcm)/i,
  meaning: 'The client refused the IV that the application gave for AES-GCM.',
  usualCause: 'With AES-GCM, the application supplies an IV, although the HSM generates it.',
  whatToDo:
    'To encrypt or wrap with AES-GCM, pass 12 zero bytes as the IV (in JCE, no IV) and read it back afterwards.',
  explains: 'call',
  ...documented('pkcs11-mechanisms'),
};

/** Calls that a library or tool rejects. */
export const callMessages: readonly ClientMessage[] = [
  {
    name: 'warning: PKCS11 function C_GetAttributeValue…CKR_ATTRIBUTE_',
    tells: 'news',
    meaning:
      'This warning is harmless: pkcs11-tool asked for an attribute that CloudHSM does not give.',
    whatToDo: 'Ignore it. The tool prints it even when the command succeeds.',
    ...reported('mode51software/vaultplugin-hsmpki#25'),
  },
  readOnlySession,
  sessionCallback,
  weakHash,
  gcmIv,
  {
    name: 'Ed25519 key generation not available',
    isShared: true,
    meaning: 'The cluster does not generate Ed25519 keys.',
    usualCause: 'Ed25519 needs an hsm2m.medium cluster that is not in FIPS mode.',
    whatToDo: 'Use a curve such as P-256, or a cluster in non-FIPS mode.',
    explains: 'call',
    ...documented('cloudhsm_cli-key-attributes-table'),
  },
  {
    name: 'could not find PKCS#11 token',
    also: [
      'could not find token with label',
      'No slot with token named',
      'No matching initialized token was found',
    ],
    printedTwice: /No matching initialized/,
    meaning: 'No slot has a token with the label or serial number that the application looks for.',
    usualCause: 'The token is called hsm1 with Client SDK 5, and cavium with Client SDK 3.',
    whatToDo: inferred(
      'Configure that token label. If “pkcs11-tool --list-slots” shows no token, the library has not reached an HSM.',
    ),
    ...reported('eclipse-keypont/crypto11#18'),
  },
  {
    name: 'Error in deserialization of data: Invalid integer conversion',
    meaning: 'Client SDK 5.12.0 cannot read some attributes of keys on hsm2m.medium.',
    usualCause:
      'The cluster was migrated to hsm2m.medium, which Client SDK 5.12.0 does not fully support.',
    whatToDo: 'Update the client SDK.',
    ...documented('ki-hsm2-old-sdk'),
  },
  {
    name: 'Ephemeral key is not expected because we cannot build it',
    meaning: 'The filter key-reference cannot select a session key before Client SDK 5.18.0.',
    whatToDo: 'Filter by an attribute such as attr.label, or update to 5.18.0 or later.',
    ...documented('ki-cli-sdk'),
  },
  {
    name: 'libncurses.so.5: cannot open shared object file',
    evidence: 'loader',
    isShared: true,
    meaning: 'The tools of Client SDK 3 need version 5 of ncurses, which is not installed.',
    whatToDo: 'Install ncurses-compat-libs, or update the client to 1.1.2 or later.',
    ...documented('ki-al2'),
  },
];
