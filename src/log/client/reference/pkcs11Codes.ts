import { indexBy, table } from '../../reference/table';
import { documented, type ClientFact } from './clientMessage';

/** A return value of PKCS #11, by its name in the standard. */
export interface Pkcs11Code extends ClientFact {
  /** Undefined for a name that the standard does not have. */
  readonly code?: bigint;
}

function row(code: bigint, name: string, meaning: string): Pkcs11Code {
  const evidence =
    /^(?:GENERAL_ERROR|FUNCTION_FAILED|DEVICE_ERROR)$/.test(name) &&
    ({ evidence: 'symptom' } as const);
  return {
    name: `CKR_${name}`,
    code,
    meaning,
    source: 'pkcs11-standard',
    confidence: 'standard',
    ...evidence,
  };
}

/** All return values of PKCS #11 3.2. HSM response codes reuse these numbers with other meanings. */
export const pkcs11Codes: readonly Pkcs11Code[] = table<Pkcs11Code>([
  row(0x0n, 'OK', 'The call succeeded.'),
  row(0x1n, 'CANCEL', 'A callback of the application asked to cancel the call.'),
  row(0x2n, 'HOST_MEMORY', 'The client machine has too little memory for the call.'),
  row(0x3n, 'SLOT_ID_INVALID', 'There is no slot with this ID.'),
  row(0x5n, 'GENERAL_ERROR', 'Something failed that the library cannot recover from.'),
  row(0x6n, 'FUNCTION_FAILED', 'The call failed; the code does not say why.'),
  row(0x7n, 'ARGUMENTS_BAD', 'An argument of the call is invalid.'),
  row(0x8n, 'NO_EVENT', 'No slot has changed.'),
  row(0x9n, 'NEED_TO_CREATE_THREADS', 'The library needs threads, which the application forbids.'),
  row(0xan, 'CANT_LOCK', 'The library cannot lock in the way that the application asks for.'),
  row(0x10n, 'ATTRIBUTE_READ_ONLY', 'The application may not set this attribute.'),
  row(0x11n, 'ATTRIBUTE_SENSITIVE', 'The attribute is secret and cannot be read.'),
  row(
    0x12n,
    'ATTRIBUTE_TYPE_INVALID',
    'The attribute is not known or does not belong to the object.',
  ),
  row(0x13n, 'ATTRIBUTE_VALUE_INVALID', 'An attribute in the template has an invalid value.'),
  row(0x1bn, 'ACTION_PROHIBITED', 'The object does not allow the action.'),
  row(0x20n, 'DATA_INVALID', 'The data is invalid for this operation.'),
  row(
    0x21n,
    'DATA_LEN_RANGE',
    'The data is too long, too short or not a multiple of the block size.',
  ),
  row(0x30n, 'DEVICE_ERROR', 'The token (the cluster) reported an error.'),
  row(0x31n, 'DEVICE_MEMORY', 'The token has too little memory for the call.'),
  row(0x32n, 'DEVICE_REMOVED', 'The token was removed while the call ran.'),
  row(0x40n, 'ENCRYPTED_DATA_INVALID', 'The encrypted data cannot be decrypted.'),
  row(0x41n, 'ENCRYPTED_DATA_LEN_RANGE', 'The encrypted data has an invalid length.'),
  row(0x42n, 'AEAD_DECRYPT_FAILED', 'The encrypted data does not match its authentication tag.'),
  row(0x50n, 'FUNCTION_CANCELED', 'The call was cancelled while it ran.'),
  row(
    0x51n,
    'FUNCTION_NOT_PARALLEL',
    'No function is running in parallel; only legacy calls return this code.',
  ),
  row(0x54n, 'FUNCTION_NOT_SUPPORTED', 'The library does not support this call.'),
  row(0x60n, 'KEY_HANDLE_INVALID', 'There is no key with this object handle.'),
  row(0x62n, 'KEY_SIZE_RANGE', 'The key has a size that is not supported here.'),
  row(0x63n, 'KEY_TYPE_INCONSISTENT', 'The key type does not match the mechanism.'),
  row(0x64n, 'KEY_NOT_NEEDED', 'A key was given to restore a state that needs none.'),
  row(0x65n, 'KEY_CHANGED', 'The key is not the one with which the state was saved.'),
  row(0x66n, 'KEY_NEEDED', 'The state can be restored only with the key that it was saved with.'),
  row(0x67n, 'KEY_INDIGESTIBLE', 'The value of this key cannot be hashed.'),
  row(0x68n, 'KEY_FUNCTION_NOT_PERMITTED', 'The attributes of the key do not allow this use.'),
  row(0x69n, 'KEY_NOT_WRAPPABLE', 'The key cannot be wrapped with this wrapping key.'),
  row(0x6an, 'KEY_UNEXTRACTABLE', 'The key may not leave the HSM.'),
  row(0x70n, 'MECHANISM_INVALID', 'The mechanism is unknown or cannot be used with this call.'),
  row(0x71n, 'MECHANISM_PARAM_INVALID', 'The parameters are invalid for this mechanism.'),
  row(0x82n, 'OBJECT_HANDLE_INVALID', 'There is no object with this handle.'),
  row(0x90n, 'OPERATION_ACTIVE', 'Another operation of the session has not ended.'),
  row(0x91n, 'OPERATION_NOT_INITIALIZED', 'The operation was not started, or has already ended.'),
  row(0xa0n, 'PIN_INCORRECT', 'The login failed because the PIN is wrong.'),
  row(0xa1n, 'PIN_INVALID', 'The new PIN contains invalid characters.'),
  row(0xa2n, 'PIN_LEN_RANGE', 'The new PIN is too long or too short.'),
  row(0xa3n, 'PIN_EXPIRED', 'The PIN has expired and must be changed.'),
  row(0xa4n, 'PIN_LOCKED', 'The PIN is locked after too many failed attempts.'),
  row(0xb0n, 'SESSION_CLOSED', 'The session was closed while the call ran.'),
  row(0xb1n, 'SESSION_COUNT', 'No further session can be opened.'),
  row(0xb3n, 'SESSION_HANDLE_INVALID', 'There is no open session with this handle.'),
  row(
    0xb4n,
    'SESSION_PARALLEL_NOT_SUPPORTED',
    'The session was opened without CKF_SERIAL_SESSION.',
  ),
  row(0xb5n, 'SESSION_READ_ONLY', 'A read-only session cannot do this.'),
  row(0xb6n, 'SESSION_EXISTS', 'The token cannot be initialised while a session is open.'),
  row(
    0xb7n,
    'SESSION_READ_ONLY_EXISTS',
    'The security officer cannot log in while a read-only session is open.',
  ),
  row(
    0xb8n,
    'SESSION_READ_WRITE_SO_EXISTS',
    'No read-only session opens while the security officer is logged in.',
  ),
  row(0xc0n, 'SIGNATURE_INVALID', 'The signature does not match the data and the key.'),
  row(0xc1n, 'SIGNATURE_LEN_RANGE', 'The signature has an invalid length.'),
  row(0xd0n, 'TEMPLATE_INCOMPLETE', 'The template lacks an attribute that is required.'),
  row(0xd1n, 'TEMPLATE_INCONSISTENT', 'Attributes in the template conflict with each other.'),
  row(0xe0n, 'TOKEN_NOT_PRESENT', 'There is no token in the slot.'),
  row(0xe1n, 'TOKEN_NOT_RECOGNIZED', 'The library does not know the token in the slot.'),
  row(0xe2n, 'TOKEN_WRITE_PROTECTED', 'The token cannot be written to.'),
  row(0xf0n, 'UNWRAPPING_KEY_HANDLE_INVALID', 'There is no unwrapping key with this handle.'),
  row(0xf1n, 'UNWRAPPING_KEY_SIZE_RANGE', 'The unwrapping key has a size that is not supported.'),
  row(
    0xf2n,
    'UNWRAPPING_KEY_TYPE_INCONSISTENT',
    'The unwrapping key’s type does not match the mechanism.',
  ),
  row(
    0x100n,
    'USER_ALREADY_LOGGED_IN',
    'The user is already logged in: one login applies to the whole slot.',
  ),
  row(0x101n, 'USER_NOT_LOGGED_IN', 'The call needs a login first.'),
  row(0x102n, 'USER_PIN_NOT_INITIALIZED', 'The user has no PIN yet.'),
  row(0x103n, 'USER_TYPE_INVALID', 'The user type is invalid.'),
  row(0x104n, 'USER_ANOTHER_ALREADY_LOGGED_IN', 'Another user is logged in.'),
  row(0x105n, 'USER_TOO_MANY_TYPES', 'Users of too many types are logged in.'),
  row(0x110n, 'WRAPPED_KEY_INVALID', 'The wrapped key cannot be unwrapped.'),
  row(0x112n, 'WRAPPED_KEY_LEN_RANGE', 'The wrapped key has an invalid length.'),
  row(0x113n, 'WRAPPING_KEY_HANDLE_INVALID', 'There is no wrapping key with this handle.'),
  row(0x114n, 'WRAPPING_KEY_SIZE_RANGE', 'The wrapping key has a size that is not supported.'),
  row(
    0x115n,
    'WRAPPING_KEY_TYPE_INCONSISTENT',
    'The wrapping key’s type does not match the mechanism.',
  ),
  row(0x120n, 'RANDOM_SEED_NOT_SUPPORTED', 'The random generator takes no seed.'),
  row(0x121n, 'RANDOM_NO_RNG', 'The token has no random generator.'),
  row(0x130n, 'DOMAIN_PARAMS_INVALID', 'The domain parameters are wrong or not supported.'),
  row(0x140n, 'CURVE_NOT_SUPPORTED', 'The elliptic curve is not supported.'),
  row(0x150n, 'BUFFER_TOO_SMALL', 'The result does not fit into the buffer of the application.'),
  row(0x160n, 'SAVED_STATE_INVALID', 'The saved state of an operation is damaged.'),
  row(0x170n, 'INFORMATION_SENSITIVE', 'The information is sensitive and cannot be read.'),
  row(0x180n, 'STATE_UNSAVEABLE', 'The state of the operation cannot be saved.'),
  row(0x190n, 'CRYPTOKI_NOT_INITIALIZED', 'The library is not initialised.'),
  row(0x191n, 'CRYPTOKI_ALREADY_INITIALIZED', 'The library is already initialised.'),
  row(0x1a0n, 'MUTEX_BAD', 'A mutex of the application is invalid.'),
  row(0x1a1n, 'MUTEX_NOT_LOCKED', 'A mutex of the application was not locked.'),
  row(0x1b0n, 'NEW_PIN_MODE', 'The login requires a new PIN.'),
  row(0x1b1n, 'NEXT_OTP', 'The login requires the next one-time password.'),
  row(
    0x1b5n,
    'EXCEEDED_MAX_ITERATIONS',
    'No parameters were found within the allowed number of attempts.',
  ),
  row(0x1b6n, 'FIPS_SELF_TEST_FAILED', 'The self-test of the library or the token failed.'),
  row(0x1b7n, 'LIBRARY_LOAD_FAILED', 'A library that this one needs could not be loaded.'),
  row(0x1b8n, 'PIN_TOO_WEAK', 'The new PIN is too easy to guess.'),
  row(0x1b9n, 'PUBLIC_KEY_INVALID', 'The public key is invalid.'),
  row(0x200n, 'FUNCTION_REJECTED', 'The request to sign was rejected.'),
  row(0x201n, 'TOKEN_RESOURCE_EXCEEDED', 'The operation needs more resources than the token has.'),
  row(0x202n, 'OPERATION_CANCEL_FAILED', 'An operation of the session could not be cancelled.'),
  row(0x203n, 'KEY_EXHAUSTED', 'The key has been used as often as its algorithm allows.'),
  row(0x204n, 'PENDING', 'The operation runs asynchronously and has not ended yet.'),
  row(0x205n, 'SESSION_ASYNC_NOT_SUPPORTED', 'The token supports no asynchronous sessions.'),
  row(0x206n, 'SEED_RANDOM_REQUIRED', 'The random generator needs a seed first.'),
  row(0x207n, 'OPERATION_NOT_VALIDATED', 'The operation is outside the validation of the token.'),
  row(0x208n, 'TOKEN_NOT_INITIALIZED', 'The token has not been initialised.'),
  row(0x209n, 'PARAMETER_SET_NOT_SUPPORTED', 'The parameter set is not supported.'),
  row(0x80000000n, 'VENDOR_DEFINED', 'Codes from this value up are defined by the vendor.'),
  {
    name: 'CKR_ATTRIBUTE_INCOMPLETE',
    meaning: 'The template lacks an attribute that is required.',
    note: 'The standard calls it CKR_TEMPLATE_INCOMPLETE.',
    whatToDo: 'Add the attributes that AWS’s attribute tables mark as mandatory.',
    ...documented('pkcs11-v3-attr-errors'),
  },
]);

const byCode = indexBy(pkcs11Codes, ({ code }) => code);
const byName = indexBy(pkcs11Codes, ({ name }) => name);

export function pkcs11ByCode(code: bigint): Pkcs11Code | undefined {
  return byCode.get(code);
}

/** @param name including the `CKR_` prefix */
export function pkcs11ByName(name: string): Pkcs11Code | undefined {
  return byName.get(name);
}
