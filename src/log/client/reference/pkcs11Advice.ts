import { table } from '../../reference/table';
import { documented, inferred, reported, type ClientFact } from './clientMessage';
import { pkcs11ByName, type Pkcs11Code } from './pkcs11Codes';

/** What a PKCS #11 code means with CloudHSM, when certain calls return it. */
export interface Pkcs11Advice extends Pkcs11Code {
  /** Undefined if it holds for every call. */
  readonly calls: readonly string[] | undefined;
  /** Other calls hardly return the code, so it also holds for a line that names no call. */
  readonly isUsual?: true;
}

/** @param calls without `C_`, separated by spaces; empty for every call */
function advice(
  code: string,
  calls: string,
  details: Omit<ClientFact, 'name' | 'meaning'> & Pick<Pkcs11Advice, 'isUsual'>,
): Pkcs11Advice {
  const fact = pkcs11ByName(`CKR_${code}`);
  if (fact === undefined) throw new RangeError(`no PKCS #11 code ${code}`);
  const names = calls === '' ? undefined : calls.split(' ').map((call) => `C_${call}`);
  return { ...fact, calls: names, ...details };
}

const attributeErrors = { ...documented('pkcs11-v3-attr-errors'), isUsual: true } as const;
const knownIssues = documented('ki-pkcs11-sdk');
const throttling = documented('troubleshoot-hsm-throttling');
const creating = 'CreateObject GenerateKey GenerateKeyPair UnwrapKey DeriveKey';
const withTemplate = `${creating} CopyObject SetAttributeValue`;
const pin = {
  usualCause: 'For CloudHSM a PIN is the name of a crypto user, a colon and the password.',
  whatToDo: 'Give the PIN in that form, and check name and password.',
};

/** Of the rows for a code, the first that holds for the call applies. */
export const pkcs11Advice: readonly Pkcs11Advice[] = table([
  advice('HOST_MEMORY', 'VerifyInit Verify', {
    usualCause: 'On EL6, the key is on the curve secp256k1, which its OpenSSL does not know.',
    whatToDo: 'For secp256k1, use a newer system or OpenSSL.',
    ...knownIssues,
  }),
  advice('FUNCTION_FAILED', 'OpenSession', {
    usualCause: 'The session is read-only, which early versions of Client SDK 5 refuse.',
    whatToDo:
      'Read the error line above it in the SDK’s log, and open the session with CKF_RW_SESSION.',
    ...knownIssues,
  }),
  advice('FUNCTION_FAILED', 'CreateObject', {
    usualCause:
      'For a certificate: 60 certificates are stored already, or more than one was written in a second.',
    whatToDo: 'Read the error line above it in the SDK’s log: it says the cause.',
    ...documented('pkcs11-certificate-storage-limits'),
  }),
  advice('FUNCTION_FAILED', '', {
    note: 'Client SDK 5 returns it for many reasons, one of which is a busy HSM.',
    whatToDo:
      'Read the error line above it in the SDK’s log, of the same process and thread: it says the cause.',
    ...throttling,
  }),
  advice('ARGUMENTS_BAD', 'Login', {
    ...pin,
    ...reported(
      'https://community.letsencrypt.org/t/how-to-connect-to-aws-cloudhsm-successfully-failing-at-login-step/80069',
    ),
  }),
  advice('ARGUMENTS_BAD', 'OpenSession', {
    usualCause: 'The application gives a callback, which the library does not support.',
    whatToDo: 'Pass NULL for callbacks.',
    ...reported('openssl-projects/pkcs11-provider#342'),
  }),
  advice('ARGUMENTS_BAD', 'SignFinal', {
    usualCause: 'Early clients cannot sign in several parts; Client SDK 5 can.',
    whatToDo: 'Update to Client SDK 5, or hash the data yourself and sign in one part.',
    ...knownIssues,
  }),
  advice('ATTRIBUTE_READ_ONLY', withTemplate, {
    usualCause: 'The template sets an attribute that is read-only.',
    whatToDo: 'Remove it from the template.',
    ...attributeErrors,
  }),
  advice('ATTRIBUTE_TYPE_INVALID', 'GetAttributeValue', {
    usualCause: 'The application reads an attribute that CloudHSM does not support.',
    whatToDo: 'Do not read it.',
    ...documented('pkcs11-v3-attr-errors'),
  }),
  advice('ATTRIBUTE_VALUE_INVALID', creating, {
    usualCause: 'When a key is created: CKA_PRIVATE is false, or another key has the same label.',
    whatToDo: 'Set CKA_PRIVATE to true, and choose another label.',
    isUsual: true,
    ...reported('pyauth/python-pkcs11#14'),
  }),
  advice('DEVICE_ERROR', 'GetAttributeValue', {
    note: 'Client SDK 5.18.0 and later return CKR_FUNCTION_FAILED instead.',
    usualCause:
      'The HSM throttled the call, for example after more than ten certificates a second were read.',
    whatToDo: 'Retry with exponential backoff; if it persists, add HSMs.',
    ...knownIssues,
  }),
  advice('DEVICE_MEMORY', '', {
    note: 'It can occur intermittently, right after a start.',
    provenance:
      'One public report saw it intermittently, right after a start, without a known remedy.',
    ...reported('miekg/pkcs11#112'),
  }),
  advice('MECHANISM_INVALID', 'EncryptUpdate DecryptUpdate', {
    usualCause: 'AES-GCM works neither in several parts nor on more than 16 KB.',
    whatToDo: 'Encrypt smaller pieces one by one, or use AES-CBC.',
    ...knownIssues,
  }),
  advice('MECHANISM_INVALID', 'SignInit Sign SignFinal', {
    usualCause:
      'With ECDSA and Client SDK 5.16 or later: the hash is weaker than the key, which FIPS mode forbids.',
    whatToDo: 'Choose a supported mechanism; for ECDSA, a hash at least as strong as the key.',
    ...documented('ki-all'),
  }),
  advice('OBJECT_HANDLE_INVALID', '', {
    note: 'A handle may be valid only in the session that found it.',
    provenance: 'A public report suggests that handles belong to a session.',
    usualCause: 'Perhaps the handle was found in another PKCS #11 session.',
    whatToDo: inferred('Search for the key in the session that uses it.'),
    ...reported('miekg/pkcs11#112'),
  }),
  advice('OPERATION_ACTIVE', '', {
    usualCause: 'With Client SDK 3 it also says that the HSM is busy.',
    whatToDo: 'End the operation before the next one; retry with exponential backoff.',
    ...throttling,
  }),
  advice('PIN_INCORRECT', 'Login', {
    ...pin,
    isUsual: true,
    ...reported('mtrojnar/osslsigncode#431'),
  }),
  advice('TEMPLATE_INCOMPLETE', creating, {
    note: 'The AWS documentation calls it CKR_ATTRIBUTE_INCOMPLETE.',
    whatToDo: 'Add the attribute.',
    ...attributeErrors,
  }),
  advice('TEMPLATE_INCONSISTENT', withTemplate, {
    usualCause: 'The template has an attribute that CloudHSM does not support.',
    whatToDo: 'Remove it from the template.',
    ...attributeErrors,
  }),
  advice('CRYPTOKI_NOT_INITIALIZED', '', {
    usualCause:
      'C_Initialize failed before, for example as no HSM was active when the SDK was configured.',
    whatToDo: 'Read the first error of the process, and configure the SDK again.',
    ...reported('bentonstark/py-hsm#13'),
  }),
]);

const advisedCalls = new Set(pkcs11Advice.flatMap(({ calls = [] }) => calls));

/** The PKCS #11 function behind a method of Go or Python, such as `login`, if there is advice for it. */
export function callOfMethod(method: string | undefined): string | undefined {
  const call = method && `C_${method.charAt(0).toUpperCase()}${method.slice(1)}`;
  return call !== undefined && advisedCalls.has(call) ? call : undefined;
}

/** A code with the advice for a call, or else with its general meaning alone. */
export function adviceFor(code: Pkcs11Code, call: string | undefined): Pkcs11Code {
  const holds = ({ calls, isUsual }: Pkcs11Advice): boolean =>
    calls === undefined || (call === undefined ? isUsual === true : calls.includes(call));
  return pkcs11Advice.find((one) => one.name === code.name && holds(one)) ?? code;
}

/** The advice on a code that holds only if the line names one of certain calls. */
export function adviceByCall({ name }: Pkcs11Code): readonly Pkcs11Advice[] {
  return pkcs11Advice.filter(
    (one) => one.name === name && one.calls !== undefined && one.isUsual !== true,
  );
}
