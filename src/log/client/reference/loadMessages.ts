import { inferred, reported, type ClientMessage } from './clientMessage';

const wrongFile =
  '(1) The path is wrong, this user may not read it, or the client SDK is not installed. (2) The file was built for another processor, which Linux may also report as “No such file”.';
const checkFile =
  'Run “ls -l” on the path: the PKCS #11 library is /opt/cloudhsm/lib/libcloudhsm_pkcs11.so. If the file is there, compare “file” on it with “uname -m”, and install the package for this processor.';

/** `the PKCS #11 module`, `/opt/lib/pkcs11.so` */
const loadedLibrary = String.raw`(?:(?:the|PKCS ?#?11|native|shared|HSM) )*(?:module|library|\S{1,256}\.(?:so|dll)\b)`;
const cannotLoad = `(?:unable to|failed to|cannot|could not|error) (?:load|open|add)(?:ing)? ${loadedLibrary}`;
const loaderCall = String.raw`\bdlopen|LoadLibrary`;
const runtimeError = String.raw`UnsatisfiedLinkError|DllNotFound|Error: Load \(`;
const failedLoad = new RegExp([cannotLoad, loaderCall, runtimeError].join('|'), 'i');

/** A library that did not load, and so wrote no log. */
export const loadMessages: readonly ClientMessage[] = [
  {
    name: 'Error relocating … symbol not found',
    also: ['Error loading shared library ld-linux', "version `GLIBC_…' not found"],
    isShared: true,
    meaning: 'The library was built for another C library than this system has.',
    usualCause: 'The system has musl, as Alpine does, or an older glibc than the package needs.',
    whatToDo: inferred(
      'Use a system that AWS supports, with the client SDK that was built for it.',
    ),
    evidence: 'loader',
    ...reported('GoogleCloudPlatform/kms-integrations#11'),
  },
  {
    name: 'Missing dependency of a library',
    also: ['cannot open shared object file'],
    // The loader names a dependency without its folder.
    only: /(?<![^\s:"'(])lib(?!\S*(?:hsm|cavium|kcs))[\w+.-]{1,64}\.so[.\d]{0,12}: cannot open/,
    tells: 'common',
    meaning: 'A dependency is missing: the file that the message names.',
    whatToDo: inferred(
      'List what is missing with ldd on the library that needs it, and install that. If this system has no such version, install the client SDK that was built for it.',
    ),
    evidence: 'loader',
    ...reported('OpenSC/libp11#76'),
  },
  {
    name: 'cannot open shared object file',
    also: [
      'Library … does not exist',
      '.so: No such file',
      'wrong ELF class',
      'invalid ELF header',
    ],
    tells: 'common',
    meaning: 'The library could not be loaded.',
    usualCause: wrongFile,
    whatToDo: checkFile,
    evidence: 'loader',
    ...reported('theparanoids/crypki#220'),
  },
  {
    name: 'PKCS #11 initialization error',
    also: ['is not a PKCS11 library'],
    words: failedLoad,
    meaning: 'The library did not load or did not start; the message does not say why.',
    usualCause: `${wrongFile} (3) A dependency is missing. (4) It loaded, but is not configured or reaches no HSM.`,
    whatToDo: `${checkFile} Then look for “not found” with ldd. Only if it loads does it write a log, in /opt/cloudhsm/run.`,
    evidence: 'symptom',
    ...reported('JackOfMostTrades/aws-kms-pkcs11#3'),
  },
  {
    name: 'NoClassDefFoundError',
    also: ['ClassNotFoundException'],
    tells: 'common',
    meaning: 'Java could not load the class that the message names.',
    whatToDo: inferred(
      'Put its JAR file on the class path, with all those in /opt/cloudhsm/java. If it is there, read the first exception of the process.',
    ),
    evidence: 'loader',
    ...reported('aws-samples/aws-cloudhsm-jce-examples#40'),
  },
];
