import { groupBy } from '../../collections/maps';
import { freezeRows } from '../../reference/table';
import { gcmIv, readOnlySession, sessionCallback, weakHash } from './callMessages';
import { documented, inferred, reported, type ClientFact } from './clientMessage';
import { busyHsm, keyUsage, unavailableKey } from './keyMessages';
import { pkcs11ByName, type Pkcs11Code } from './pkcs11Codes';

/** What a PKCS #11 code means with CloudHSM, when certain calls return it. */
export interface Pkcs11Advice extends Pkcs11Code {
  /** Undefined if it holds for every call. */
  readonly calls: readonly string[] | undefined;
  /** These calls are where the code is usually seen, so it also holds for a line that names no call. */
  readonly isUsual?: true;
}

/** @param codes without `CKR_`, and calls without `C_`, separated by spaces; no calls for every call */
function advice(
  codes: string,
  calls: string,
  details: Partial<Omit<Pkcs11Advice, 'name' | 'meaning' | 'calls'>>,
): readonly Pkcs11Advice[] {
  const names = calls === '' ? undefined : calls.split(' ').map((call) => `C_${call}`);
  return codes.split(' ').map((code) => {
    const fact = pkcs11ByName(`CKR_${code}`);
    if (fact === undefined) throw new RangeError(`no PKCS #11 code ${code}`);
    return { ...fact, ...details, name: fact.name, meaning: fact.meaning, calls: names };
  });
}

type Cause = Pick<ClientFact, 'usualCause' | 'whatToDo'>;

/** Combines the entries of several possible causes into numbered advice. */
function candidates(check: string, ...causes: readonly Cause[]): Cause & { guessesAt: 'call' } {
  const numbered = (part: keyof Cause): string =>
    causes.map((cause, at) => `(${at + 1}) ${cause[part]}`).join(' ');
  const whatToDo = `${check} ${numbered('whatToDo')}`;
  return { usualCause: numbered('usualCause'), whatToDo, guessesAt: 'call' };
}

const attributeErrors = { ...documented('pkcs11-v3-attr-errors'), isUsual: true } as const;
const attributes = documented('pkcs11-attributes-interpreting');
const knownIssues = documented('ki-pkcs11-sdk');
const mechanisms = documented('pkcs11-mechanisms');
const migration = documented('pkcs11-migrate-to-sdk-5');
const throttling = documented('troubleshoot-hsm-throttling');
/** The standard's usage guide, on what a child process and a logout do to sessions. */
const usageGuide = {
  link: 'https://github.com/oasis-tcs/pkcs11/blob/HEAD/working/doc/ug/General_Overview.md',
};
const rulesOnly = 'AWS documents these rules, but not the code that breaking them returns.';
const creating = 'CreateObject GenerateKey GenerateKeyPair UnwrapKey DeriveKey';
const readLog =
  'The error before it in the SDK’s log gives the cause: read /opt/cloudhsm/run/cloudhsm-pkcs11.log, or the application’s output with Client SDK 3.';
const usedUpSessions = {
  usualCause: 'The application has reached the limit of 1,024 sessions.',
  whatToDo: 'Close each session after use, or keep a pool of them.',
};
const fullCertificateStorage = {
  usualCause: '60 certificates are stored already, or more than one was written in a second.',
  whatToDo: 'Delete unused certificates, or write them more slowly.',
};
const unsupportedAttribute = {
  usualCause:
    'The template has an attribute that CloudHSM does not support for this call and type of key.',
  whatToDo: 'Compare the template with AWS’s attribute tables, and remove that attribute.',
};
const longGcm = {
  usualCause: 'AES-GCM works neither in several parts nor on more than 16 KB.',
  whatToDo: 'Encrypt smaller pieces one by one, or use AES-CBC.',
};
const unsupportedMechanism = {
  usualCause:
    'CloudHSM does not support the mechanism for this call, or not in FIPS mode, which forbids Triple DES encryption and RSA encryption with PKCS #1 v1.5.',
  whatToDo: 'Choose a mechanism that AWS lists for the cluster’s mode.',
};
const pin = {
  usualCause:
    'The PIN is not a crypto user’s name, a colon and the password, or the name or the password is wrong.',
  whatToDo:
    'Pass the PIN as user:password. Check the name with “user list” before you retry, because more than five wrong passwords lock the user.',
};

/** Of the rows for a code, the first that holds for the call applies. */
const rows = [
  advice('HOST_MEMORY', 'VerifyInit Verify', {
    usualCause:
      'On EL6, the key is on the curve secp256k1, which its OpenSSL does not know. Otherwise the host is out of memory.',
    whatToDo: 'For secp256k1, use a newer system or OpenSSL.',
    guessesAt: 'call',
    ...knownIssues,
  }),
  advice('SLOT_ID_INVALID', '', {
    usualCause:
      '(1) The application has a fixed slot ID, such as 0 or 1, or gives a slot’s position as its ID. (2) It cuts the ID to 32 bits: that of Client SDK 5, such as 0x2000000000000001, has 64.',
    whatToDo: inferred(
      'Look the ID up with “pkcs11-tool --list-slots”, or select the token named hsm1. If the application cuts the ID, update it.',
    ),
    ...reported('OpenSC/libp11#412'),
  }),
  advice('GENERAL_ERROR TOKEN_NOT_PRESENT', 'Initialize GetSlotList GetTokenInfo OpenSession', {
    usualCause:
      'At startup, the library has reached no HSM: it is not configured, port 2223 is blocked, or customerCA.crt is missing or wrong. With Client SDK 3, the daemon may be stopped. Later on, the code can have any cause.',
    whatToDo: inferred(
      'Read the SDK’s log (/opt/cloudhsm/run/cloudhsm-pkcs11.log) to tell which. Repeated “is connecting” points to the route or the security group. Otherwise run “configure-pkcs11 -a ADDRESS” and check /opt/cloudhsm/etc/customerCA.crt.',
    ),
    isUsual: true,
    guessesAt: 'connection',
    ...reported('https://github.com/virtru-corp/virtru-charts/blob/HEAD/cks/README.md'),
  }),
  advice('FUNCTION_FAILED', 'OpenSession', {
    ...candidates(readLog, readOnlySession, busyHsm),
    ...knownIssues,
  }),
  advice('FUNCTION_FAILED', 'CreateObject', {
    ...candidates(readLog, fullCertificateStorage, busyHsm),
    ...documented('pkcs11-certificate-storage-limits'),
  }),
  advice('FUNCTION_FAILED', '', {
    note: 'Client SDK 5 returns it for many reasons.',
    ...candidates(readLog, unavailableKey, busyHsm),
    ...throttling,
  }),
  advice('ARGUMENTS_BAD', 'Login', {
    ...pin,
    ...reported(
      'https://community.letsencrypt.org/t/how-to-connect-to-aws-cloudhsm-successfully-failing-at-login-step/80069',
    ),
  }),
  advice('ARGUMENTS_BAD', 'OpenSession', {
    ...candidates(readLog, sessionCallback, usedUpSessions),
    ...reported('openssl-projects/pkcs11-provider#342'),
  }),
  advice('ARGUMENTS_BAD', 'SignFinal', {
    usualCause: 'Early clients cannot sign in several parts. Otherwise an argument is wrong.',
    whatToDo: 'Update to Client SDK 5, or sign in one part. With SDK 5, check the arguments.',
    guessesAt: 'call',
    ...knownIssues,
  }),
  advice('ATTRIBUTE_READ_ONLY', creating, {
    usualCause: 'The template sets a read-only attribute, such as CKA_LOCAL or CKA_CHECK_VALUE.',
    whatToDo: 'Remove that attribute from the template.',
    ...attributeErrors,
  }),
  advice('ATTRIBUTE_SENSITIVE', '', {
    usualCause:
      'The application reads the value of a private or secret key, which stays in the HSM.',
    whatToDo:
      'This is harmless in a tool that lists keys. Otherwise use the key by its handle, or export it with C_WrapKey.',
    ...attributes,
  }),
  advice('ATTRIBUTE_TYPE_INVALID', 'GetAttributeValue', {
    usualCause:
      'The application uses an attribute that CloudHSM does not support, such as CKA_ALWAYS_AUTHENTICATE.',
    whatToDo:
      'This is harmless if it only reads the attribute and carries on. If it stops, change it to treat the attribute as missing, and to leave it out of templates.',
    ...attributeErrors,
  }),
  advice('ATTRIBUTE_VALUE_INVALID', creating, {
    note: 'A repeated label is not the cause: labels need not be unique.',
    provenance:
      'The attribute tables allow only the default for these attributes, and the key attribute reference allows repeated labels. A repeated ID is from a public report.',
    usualCause:
      'The template has a value that CloudHSM refuses. Most often CKA_PRIVATE is false, even if only for the public key. Next, CKA_SENSITIVE is false, another key has the same CKA_ID, or the cluster does not allow the type of key (such as DSA), the curve or the size.',
    whatToDo: `${readLog} Without that log, check that AWS lists the key type, then leave these attributes out of the template one at a time.`,
    isUsual: true,
    guessesAt: 'call',
    ...attributes,
  }),
  advice('ATTRIBUTE_VALUE_INVALID ATTRIBUTE_READ_ONLY ACTION_PROHIBITED', 'SetAttributeValue', {
    whatToDo:
      'Client SDK 5 changes no key with this call. Use “key set-attribute” in the CloudHSM CLI.',
    ...documented('pkcs11-apis'),
  }),
  advice('DATA_LEN_RANGE ENCRYPTED_DATA_LEN_RANGE', 'Encrypt Decrypt EncryptFinal DecryptFinal', {
    usualCause:
      'The data is not a multiple of the block size for a mechanism without padding, or it is too long for RSA. AES-GCM takes at most 16 KB.',
    whatToDo: 'Use a mechanism with padding, such as CKM_AES_CBC_PAD, or encrypt smaller pieces.',
    ...knownIssues,
  }),
  advice('DATA_LEN_RANGE DATA_INVALID', 'Sign Verify', {
    usualCause:
      'A mechanism that does not hash, such as CKM_RSA_PKCS or CKM_RSA_PKCS_PSS, was given the message instead of its hash, or a hash of another length than its parameters say.',
    whatToDo: 'Hash the message first, or use a mechanism that does, such as CKM_SHA256_RSA_PKCS.',
    guessesAt: 'call',
  }),
  advice('ENCRYPTED_DATA_INVALID AEAD_DECRYPT_FAILED', '', {
    usualCause:
      'The key, the padding, the IV or the additional data differs from that of the encryption. With AES-GCM, the HSM generates the IV.',
    whatToDo: 'Decrypt with the same key and parameters, and with the IV that the HSM returned.',
    provenance: rulesOnly,
    guessesAt: 'call',
    ...mechanisms,
  }),
  advice('WRAPPED_KEY_INVALID WRAPPED_KEY_LEN_RANGE', '', {
    usualCause:
      'The key was wrapped with another padding, wrapping key or IV. CloudHSM has three paddings for AES key wrap: none (RFC 3394), zero (RFC 5649) and PKCS #5.',
    whatToDo:
      'Unwrap with the same padding, key and IV. CKM_AES_KEY_WRAP of Client SDK 3 is CKM_CLOUDHSM_AES_KEY_WRAP_PKCS5_PAD.',
    provenance: rulesOnly,
    guessesAt: 'call',
    ...documented('manage-aes-key-wrapping'),
  }),
  advice('SIGNATURE_INVALID SIGNATURE_LEN_RANGE', '', {
    whatToDo:
      'Verify with the data, key and mechanism that made the signature. Pass an ECDSA signature as r and s joined, not in DER.',
  }),
  advice('ACTION_PROHIBITED', 'DestroyObject', {
    usualCause: 'The key has CKA_DESTROYABLE set to false.',
    whatToDo: 'Check “destroyable” in “key list --verbose”.',
  }),
  advice('BUFFER_TOO_SMALL', '', {
    whatToDo:
      'Call the function with a NULL buffer to get the length, then with a buffer of that length.',
  }),
  advice('OPERATION_NOT_INITIALIZED', '', {
    usualCause:
      'The call that starts the operation, such as C_SignInit, failed or is missing. Otherwise another thread uses the same session.',
    whatToDo: 'Check the result of that call, and give each thread its own session.',
    guessesAt: 'call',
  }),
  advice('USER_TYPE_INVALID', '', {
    whatToDo: 'Log in as CKU_USER, with the PIN user:password of a crypto user.',
    provenance: rulesOnly,
    ...documented('pkcs11-pin'),
  }),
  advice('DEVICE_ERROR', 'GetAttributeValue', {
    note: 'Client SDK 5.18.0 and later return CKR_FUNCTION_FAILED instead.',
    usualCause:
      'The HSM throttled the call, for example after more than ten certificates a second were read. Otherwise the connection to it was lost.',
    whatToDo: 'Retry with exponential backoff; if it persists, add HSMs.',
    guessesAt: 'connection',
    ...knownIssues,
  }),
  advice('GENERAL_ERROR TOKEN_NOT_PRESENT DEVICE_ERROR DEVICE_REMOVED', '', { whatToDo: readLog }),
  advice('DEVICE_MEMORY', '', {
    note: 'It can occur intermittently, right after a start.',
    whatToDo: inferred(
      'If it persists, compare the metrics HsmKeysTokenOccupied and HsmKeysSessionOccupied with the HSM’s limit, and delete unused keys.',
    ),
    provenance:
      'One public report saw it intermittently, right after a start, without a known remedy.',
    ...reported('miekg/pkcs11#112'),
  }),
  advice('FUNCTION_NOT_SUPPORTED', '', {
    usualCause:
      'The library has only some PKCS #11 functions. It cannot initialise a token, set a PIN, copy an object or change a key’s attributes.',
    whatToDo:
      'Turn off the application’s feature that makes this call. Manage users and passwords with the CloudHSM CLI, and attributes with its “key set-attribute”.',
    ...documented('pkcs11-apis'),
  }),
  advice('KEY_SIZE_RANGE CURVE_NOT_SUPPORTED DOMAIN_PARAMS_INVALID', '', {
    whatToDo:
      'Use RSA with 2048 to 4096 bits in steps of 256, AES with 128, 192 or 256 bits, or the curve P-224, P-256, P-384, P-521 or secp256k1. On hsm2m.medium there is also ML-DSA and, outside FIPS mode, Ed25519.',
    ...documented('pkcs11-key-types'),
  }),
  advice('KEY_TYPE_INCONSISTENT', '', {
    whatToDo:
      'Compare the key’s type and class in “key list --verbose” with the mechanism. Labels need not be unique, so a search may have found another key.',
  }),
  advice('KEY_FUNCTION_NOT_PERMITTED', '', {
    ...keyUsage,
    ...attributes,
    note: 'A search by label may also have found another key, such as the public one.',
  }),
  advice('KEY_NOT_WRAPPABLE KEY_UNEXTRACTABLE', '', {
    usualCause:
      'The key is not extractable, or it has CKA_WRAP_WITH_TRUSTED and the wrapping key is not trusted.',
    whatToDo:
      'Check both keys with “key list --verbose”. An admin can mark a wrapping key as trusted, but a key can never be made extractable.',
    ...documented('cloudhsm_cli-key-attributes-table'),
  }),
  advice('MECHANISM_INVALID', 'WrapKey UnwrapKey', {
    usualCause:
      'Client SDK 5 does not wrap with CKM_AES_KEY_WRAP, CKM_AES_KEY_WRAP_PAD or AES-CBC. A cluster in FIPS mode also refuses CKM_RSA_PKCS.',
    whatToDo:
      'Replace CKM_AES_KEY_WRAP of Client SDK 3 with CKM_CLOUDHSM_AES_KEY_WRAP_PKCS5_PAD, and CKM_AES_KEY_WRAP_PAD with CKM_CLOUDHSM_AES_KEY_WRAP_ZERO_PAD. With RSA, use CKM_RSA_PKCS_OAEP or CKM_RSA_AES_KEY_WRAP.',
    ...migration,
  }),
  advice('MECHANISM_INVALID', 'EncryptUpdate DecryptUpdate', {
    ...candidates('The mechanism of the call tells which.', longGcm, unsupportedMechanism),
    ...knownIssues,
  }),
  advice('MECHANISM_INVALID MECHANISM_PARAM_INVALID', 'DeriveKey', {
    usualCause:
      'Client SDK 5 derives keys only with the SP 800-108 counter KDF, or with ECDH and an X9.63 KDF. Early versions have no ECDH.',
    whatToDo:
      'Update the client SDK and use one of these. ECDH without a KDF needs “configure-pkcs11 --enable-ecdh-without-kdf”.',
    ...mechanisms,
  }),
  advice('MECHANISM_INVALID', 'SignInit Sign SignFinal', {
    ...candidates(
      'See whether “pkcs11-tool --list-mechanisms” has the mechanism.',
      unsupportedMechanism,
      weakHash,
    ),
    isUsual: true,
    ...mechanisms,
  }),
  advice('MECHANISM_INVALID', '', { ...unsupportedMechanism, ...mechanisms }),
  advice('MECHANISM_PARAM_INVALID', '', {
    ...candidates('The mechanism of the call tells which.', gcmIv, {
      usualCause: 'With RSA-OAEP or RSA-PSS, the hash and that of MGF1 differ.',
      whatToDo: 'Use the same hash for both.',
    }),
    provenance: rulesOnly,
    ...mechanisms,
  }),
  advice(
    'OBJECT_HANDLE_INVALID KEY_HANDLE_INVALID WRAPPING_KEY_HANDLE_INVALID UNWRAPPING_KEY_HANDLE_INVALID',
    '',
    {
      usualCause:
        'The handle comes from another session or an earlier run: with Client SDK 5, handles are specific to a session. Otherwise the key was deleted.',
      whatToDo:
        'Search for the key with C_FindObjects in the session that uses it, and never store a handle. If that finds nothing, look for the key with “key list”.',
      ...migration,
    },
  ),
  advice('OPERATION_ACTIVE', '', {
    usualCause:
      'An earlier operation of the session has not ended, as when threads share one. With Client SDK 3, it can also mean that the HSM is busy.',
    whatToDo:
      'Give each thread its own session, and finish each operation. If it happens only under load, retry with exponential backoff.',
    ...throttling,
  }),
  advice('PIN_INCORRECT', 'Login', {
    ...pin,
    isUsual: true,
    ...reported('mtrojnar/osslsigncode#431'),
  }),
  advice('PIN_INVALID PIN_LEN_RANGE', 'Login', { ...pin, ...documented('pkcs11-pin') }),
  advice('PIN_LOCKED', '', {
    whatToDo:
      'Correct the password in every client, then ask an admin to unlock the user with “user change-password”.',
    ...documented('key_mgmt_util-loginHSM'),
  }),
  advice('SESSION_CLOSED SESSION_HANDLE_INVALID', '', {
    usualCause:
      'The application closed the session or inherited it through a fork, or the connection to the HSMs was lost.',
    whatToDo:
      'Open a new session, log in and find the keys again. After a fork, call C_Initialize in the child first.',
    provenance:
      'The standard requires C_Initialize and a login in a child process, but leaves open which code it gets without them. A lost connection as the cause is inferred.',
    guessesAt: 'connection',
    ...usageGuide,
  }),
  advice('SESSION_COUNT', '', {
    ...usedUpSessions,
    ...documented('limits'),
  }),
  advice('SESSION_READ_ONLY', '', { whatToDo: 'Open the session with CKF_RW_SESSION.' }),
  advice('TEMPLATE_INCOMPLETE', creating, {
    note: 'The AWS documentation calls it CKR_ATTRIBUTE_INCOMPLETE.',
    words:
      /template.{0,60}(?:incomplete|not complete|missing)|incomplete.{0,30}template|missing.{0,24}attribute|attribute.{0,60}\b(?:missing|required|mandatory)/i,
    whatToDo:
      'Add the mandatory attributes: CKA_VALUE_LEN for a new AES key, CKA_MODULUS_BITS and CKA_PUBLIC_EXPONENT for RSA, CKA_EC_PARAMS for EC. An import needs CKA_CLASS and CKA_KEY_TYPE.',
    ...attributeErrors,
  }),
  advice('ATTRIBUTE_TYPE_INVALID', creating, { ...unsupportedAttribute, ...attributeErrors }),
  advice('TEMPLATE_INCONSISTENT', creating, {
    ...candidates(readLog, unsupportedAttribute, {
      usualCause:
        'A value is not allowed, such as CKA_PRIVATE false for the public key, or contradicts the mechanism.',
      whatToDo: 'Set CKA_PRIVATE to true for both keys, and check CKA_CLASS and CKA_KEY_TYPE.',
    }),
    ...attributeErrors,
  }),
  advice('USER_ALREADY_LOGGED_IN CRYPTOKI_ALREADY_INITIALIZED', '', {
    whatToDo: 'This is harmless: the first call still holds. Treat the code as success.',
  }),
  advice('USER_NOT_LOGGED_IN', '', {
    usualCause:
      'The process has not logged in; a child process does not inherit a login. Or its login ended: with C_Logout in any session, or when the last session closed.',
    whatToDo:
      'Log in as a crypto user (C_Login with the PIN user:password), and keep a session open.',
    guessesAt: 'connection',
    ...usageGuide,
  }),
  advice('CRYPTOKI_NOT_INITIALIZED', '', {
    usualCause:
      'C_Initialize failed before, for example as no HSM was active when the SDK was configured. Otherwise the process has forked, or has called C_Finalize.',
    whatToDo:
      'Read the first error of the process, and configure the SDK again. If there is none, call C_Initialize again.',
    provenance: 'That a child process needs its own C_Initialize is from the PKCS #11 standard.',
    guessesAt: 'connection',
    ...reported('bentonstark/py-hsm#13'),
  }),
];

export const pkcs11Advice: readonly Pkcs11Advice[] = freezeRows(rows.flat());

const byName = groupBy(pkcs11Advice, ({ name }) => name);
const advisedCalls = new Set(pkcs11Advice.flatMap(({ calls = [] }) => calls));

/** The PKCS #11 function behind a method of Go or Python, such as `login`, if there is advice for it. */
export function callOfMethod(method: string | undefined): string | undefined {
  const call = method && `C_${method.charAt(0).toUpperCase()}${method.slice(1)}`;
  return call !== undefined && advisedCalls.has(call) ? call : undefined;
}

/** A code with the advice for a call, or else with its general meaning alone. */
export function withCallAdvice(code: Pkcs11Code, call: string | undefined): Pkcs11Code {
  const holds = ({ calls, isUsual }: Pkcs11Advice): boolean =>
    calls === undefined || (call === undefined ? isUsual === true : calls.includes(call));
  return byName.get(code.name)?.find(holds) ?? code;
}

/** The advice on a code that holds only if the line names one of certain calls. */
export function adviceByCall({ name }: Pkcs11Code): readonly Pkcs11Advice[] {
  return (byName.get(name) ?? []).filter(({ calls, isUsual }) => calls !== undefined && !isUsual);
}
