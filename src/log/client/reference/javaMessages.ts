import { documented, inferred, reported, type ClientMessage } from './clientMessage';

const example = (issue: number) => reported(`aws-samples/aws-cloudhsm-jce-examples#${issue}`);

const missingAlgorithm = {
  usualCause:
    'The CloudHSM provider does not support the algorithm, knows it by another name, or has it only in a later version.',
  whatToDo:
    'Take the name from AWS’s list of supported mechanisms, and update the client SDK. For work that needs no key in the HSM, such as reading a certificate, use another provider.',
  ...documented('java-lib-supported_5'),
};

/** Loading and using the JCE provider. */
export const javaMessages: readonly ClientMessage[] = [
  {
    name: 'libcloudhsm_jce.so: failed to map segment from shared object',
    evidence: 'loader',
    meaning: 'The JCE provider unpacked its native library, but may not run it from that folder.',
    usualCause: 'The temporary folder is mounted with noexec.',
    whatToDo: inferred('Start Java with -Djava.io.tmpdir set to a folder that allows execution.'),
    ...example(63),
  },
  {
    name: 'Failed to load cloudhsm_jce native library',
    also: ['no caviumjca in java.library.path', 'libcaviumjca.so: cannot open shared object file'],
    evidence: 'symptom',
    meaning: 'A library of the client SDK, or one that it needs, could not be loaded.',
    whatToDo: inferred(
      'Install the client SDK that was built for this operating system and processor, and check its library with ldd. For JCE, java.io.tmpdir must be writable and not noexec; with Client SDK 3, start Java with -Djava.library.path=/opt/cloudhsm/lib.',
    ),
    ...reported('corda/cenm-deployment#35'),
  },
  {
    name: 'JCE cannot authenticate the provider CloudHSM',
    also: ['JCE cannot authenticate the provider Cavium', 'has unsigned entries - com/amazonaws/'],
    meaning: 'Oracle’s JDK accepts a JCE provider only from a signed JAR file.',
    usualCause: 'The build repacked the provider into the unsigned JAR file of the application.',
    whatToDo: 'Put the provider’s own JAR file on the class path (-cp), or use OpenJDK.',
    ...reported('https://github.com/aws-samples/aws-cloudhsm-jce-examples/pull/112'),
  },
  {
    name: 'Non CloudHsm key is not supported',
    meaning: 'The JCE provider was given a key that is not in the HSM.',
    usualCause: 'The key is not in the HSM: it comes from a file or from another provider.',
    whatToDo: inferred(
      'Generate the key with the CloudHSM provider or import it first, or use another provider for this key.',
    ),
    ...example(82),
  },
  {
    name: 'java.security.KeyStore.keyStoreSpi accessible',
    isShared: true,
    meaning: 'The JDK forbids the reflection that the provider’s key store uses.',
    usualCause: 'A client SDK before 5.8 runs on Java 16 or later.',
    whatToDo: inferred(
      'Update the client SDK, or start Java with --add-opens java.base/java.security=ALL-UNNAMED.',
    ),
    ...example(56),
  },
  {
    name: 'KeyStoreException: CloudHSM not found',
    also: [
      'KeyStoreException: CLOUDHSM not found',
      'KeyStoreException: Cavium not found',
      'Error constructing implementation (algorithm: CloudHSM',
      'no such provider: CloudHSM',
      'no such provider: Cavium',
    ],
    meaning: 'Java did not find the CloudHSM provider, or could not create its key store.',
    usualCause:
      'The CloudHSM provider is not registered, or it failed as the last “Caused by” line says.',
    whatToDo: inferred(
      'Call Security.addProvider with a CloudHsmProvider before its first use. On Java 16 or later, update the client SDK if it is older than 5.9.',
    ),
    ...example(56),
  },
  {
    name: 'no such algorithm: … for provider CloudHSM',
    also: [
      'no such algorithm: … for provider Cavium',
      'Provider CloudHSM does not provide',
      'Provider Cavium does not provide',
    ],
    meaning: 'The JCE provider has no algorithm of this name.',
    ...missingAlgorithm,
  },
  {
    name: 'NoSuchAlgorithmException',
    also: ['NoSuchPaddingException'],
    tells: 'common',
    meaning: 'Java found no such algorithm in the providers that it asked.',
    ...missingAlgorithm,
  },
  {
    name: 'Failure of keytool or jarsigner',
    also: [
      'keytool error: java.io.IOException: load failed',
      'keystore load: load failed',
      'unable to sign jar: java.security.ProviderException',
    ],
    evidence: 'symptom',
    meaning: 'A call of PKCS #11 failed, and Java’s tool hides its code.',
    usualCause:
      '(1) If the load failed: the PIN is wrong or is not user:password, or the keys could not be listed. (2) If signing failed: the key has CKA_SIGN set to false, or the cluster does not allow the algorithm.',
    whatToDo:
      'Repeat the command once, keytool with -v or jarsigner with -debug: the last “Caused by” line has the code. More than five wrong passwords lock the user.',
    ...reported('https://github.com/openjdk/jdk'),
  },
  {
    name: 'An illegal reflective access operation has occurred',
    also: [
      'Illegal reflective access by com.amazonaws.cloudhsm',
      'reporting this to the maintainers of com.amazonaws.cloudhsm',
    ],
    tells: 'news',
    meaning: 'This warning of Java 11 about the JCE provider is harmless; everything works.',
    note: 'Later versions do not cause it. Client SDK 5.17.1 is the last for OpenJDK 11.',
    ...documented('ki-jce-sdk'),
  },
];
