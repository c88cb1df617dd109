import { documented, inferred, reported, type ClientMessage } from './clientMessage';

const provider = documented('ki-openssl-provider-sdk');
const keyStorage = documented('ki-ksp-sdk');

/** OpenSSL, the web servers that use it, and tools that sign code. */
export const signingMessages: readonly ClientMessage[] = [
  {
    name: 'cloudhsm.so: cannot open shared object file',
    evidence: 'loader',
    meaning: 'OpenSSL did not find the CloudHSM engine or provider.',
    whatToDo: inferred(
      'Install the OpenSSL Provider if the message names the folder ossl-modules, and else the OpenSSL Dynamic Engine. Link its library into that folder as cloudhsm.so.',
    ),
    ...reported('awsdocs/aws-cloudhsm-user-guide#8'),
  },
  {
    name: 'ENGINE_by_id("cloudhsm") failed',
    evidence: 'symptom',
    also: [
      'no such engine…id=cloudhsm',
      'invalid engine "cloudhsm"',
      'Failed to load Crypto Device API `cloudhsm',
      'ENGINE_by_id(\\"cloudhsm\\")',
    ],
    meaning: 'OpenSSL could not load or start the CloudHSM engine.',
    usualCause:
      'The engine is not installed, or the service has no credentials in its environment, which differs from that of your shell.',
    whatToDo: inferred(
      'Try “openssl engine -t cloudhsm”. Give the service CLOUDHSM_PIN (Client SDK 3: n3fips_password), with a crypto user’s name, a colon and the password.',
    ),
    ...reported('awsdocs/aws-cloudhsm-user-guide#17'),
  },
  {
    name: 'Object manager operation failed: Object handle … not found',
    also: ['WrongObjectType(…CloudHsmProviderContext', 'Object handle not found'],
    meaning: 'A forked worker lost its objects in the OpenSSL provider, and fails every handshake.',
    usualCause:
      'A known issue of the OpenSSL provider 5.17.0 to 5.18.0, most often after the connection to an HSM was restored.',
    whatToDo:
      'Update to 5.18.1 or later. Until then, reload NGINX or HAProxy to replace the worker; the error can return.',
    ...provider,
  },
  {
    name: 'no shared signature algorithms',
    isShared: true,
    meaning: 'The two sides of a TLS handshake have no signature algorithm in common.',
    usualCause:
      'With an ML-DSA certificate: the crypto policy of Amazon Linux 2023 or RHEL does not allow it.',
    whatToDo:
      'For ML-DSA, update the system and run “update-crypto-policies --set DEFAULT:PQ”. On RHEL 10, the update is enough.',
    ...provider,
  },
  {
    name: 'unsupported algorithm',
    tells: 'common',
    meaning: 'OpenSSL does not know the algorithm.',
    usualCause: 'With an ML-DSA key: OpenSSL is older than 3.5.',
    whatToDo: 'For ML-DSA, use OpenSSL 3.5 or later.',
    ...provider,
  },
  {
    name: '...++++++',
    tells: 'common',
    meaning: 'OpenSSL generated this key in software, so it is not in the HSM.',
    usualCause: 'The CloudHSM engine generates only RSA and EC keys, and leaves others to OpenSSL.',
    whatToDo: 'Generate other types of key with PKCS #11, JCE or the CloudHSM CLI.',
    ...documented('ki-openssl-sdk'),
  },
  {
    name: 'Unable to enumerate private keys',
    evidence: 'attempt',
    meaning: 'The PKCS #11 engine of OpenSSL (libp11) could not list the private keys.',
    usualCause:
      'The engine searched before it logged in, and CloudHSM shows no keys without a login.',
    whatToDo: inferred(
      'Force the login: FORCE_LOGIN in the engine’s configuration, or -login for osslsigncode. The PIN is a crypto user’s name, a colon and the password.',
    ),
    ...reported('mtrojnar/osslsigncode#421'),
  },
  {
    name: 'Found slot without user PIN',
    meaning: 'The PKCS #11 engine of OpenSSL (libp11) refused a token that reports no user PIN.',
    usualCause: 'An old libp11 expects a flag that the library of Client SDK 3 does not set.',
    whatToDo: inferred('Update libp11 and the client SDK.'),
    ...reported('OpenSC/libp11#242'),
  },
  {
    name: 'PKCS11_get_private_key returned NULL',
    also: ['ENGINE_load_private_key…failed'],
    evidence: 'vague',
    meaning: 'An OpenSSL engine could not load the private key; the errors before it say why.',
    whatToDo: inferred(
      'Check the key’s file, or its label and the token’s (hsm1 with Client SDK 5) in the PKCS #11 URI. Check that the PIN is a crypto user’s name, a colon and the password.',
    ),
    ...reported('OpenSC/libp11#242'),
  },
  {
    name: 'Failed to set pkcs11 engine MODULE_PATH',
    meaning: 'The tool osslsigncode gave a PKCS #11 library to an engine that takes none.',
    usualCause: 'The option -pkcs11engine names cloudhsm.so.',
    whatToDo: 'Use the engine pkcs11.so with -pkcs11module.',
    ...reported('mtrojnar/osslsigncode#421'),
  },
  {
    name: 'key values mismatch',
    also: ['Failed to checking the consistency of a private key'],
    evidence: 'symptom',
    isShared: true,
    meaning: 'The public key in the certificate does not match the private key that was loaded.',
    whatToDo: inferred(
      'Check that the certificate was issued for this key, and that no error above kept the key from loading.',
    ),
    ...reported('mtrojnar/osslsigncode#421'),
  },
  {
    name: 'No certificate found in the keystore SunPKCS11',
    meaning: 'Java’s PKCS #11 key store lists a private key only together with its certificate.',
    whatToDo: inferred(
      'Store the certificate in the HSM with the ID of its key, or sign through the JCE provider.',
    ),
    ...reported('ebourg/jsign#179'),
  },
  {
    name: 'jarsigner: Certificate chain not found for',
    also: ['Alias <…> does not exist'],
    evidence: 'verdict',
    isShared: true,
    meaning: 'The key store has no private key with a certificate under this alias.',
    whatToDo: inferred(
      'Check the alias with “keytool -list”, and import the certificate under it or pass it with -certchain.',
    ),
    ...reported('ebourg/jsign#222'),
  },
  {
    name: 'Failed to create a SunPKCS11 provider',
    evidence: 'vague',
    meaning: 'Java could not start its PKCS #11 provider; the last “Caused by” line says why.',
    whatToDo: inferred(
      'Reduce the provider’s configuration to name and library, and check that the PKCS #11 library is configured.',
    ),
    ...reported('ebourg/jsign#179'),
  },
  {
    name: 'SignTool Error: No certificates were found',
    isShared: true,
    meaning:
      'SignTool found no certificate that is valid for signing and has a usable private key.',
    whatToDo: inferred(
      'Add /debug to see which filter drops it, and /sm if it is in the machine’s store. Link it to its key with “certutil -repairstore”.',
    ),
    ...reported('electron/windows-sign#73'),
  },
  {
    name: 'SignTool Error: No private key is available',
    also: ['Could not associate private key with certificate'],
    isShared: true,
    meaning: 'SignTool found the certificate, but could not open its private key.',
    whatToDo: inferred(
      'Check the credentials of the key storage provider, and that this crypto user may use the key. Link the certificate with “certutil -repairstore”.',
    ),
    ...reported('GoogleCloudPlatform/kms-integrations#17'),
  },
  {
    name: 'SignerSign() failed',
    evidence: 'vague',
    isShared: true,
    meaning: 'SignTool chose a certificate but could not sign; the Windows error code says why.',
    whatToDo: inferred(
      'Look the code up with “certutil -error”, and read the log of the key storage provider at that time.',
    ),
    ...reported('electron-userland/electron-builder#6698'),
  },
  {
    name: 'Could not verify certificate public key against private key',
    isShared: true,
    meaning: 'The tool certutil cannot test a key of the key storage provider 5.14 or 5.15.',
    usualCause: 'A known fault of the key storage provider 5.14 and 5.15: the key may be good.',
    whatToDo: 'Check the key by signing something with SignTool.',
    ...keyStorage,
  },
  {
    name: 'Container name inconsistent',
    meaning: 'The key storage provider 5.16.0 reports a wrong name for the container of a key.',
    usualCause: 'A harmless fault of the key storage provider 5.16.0: the key still works.',
    whatToDo: 'Update to 5.16.1 or later.',
    ...keyStorage,
  },
];
