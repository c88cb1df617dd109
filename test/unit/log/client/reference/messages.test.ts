import assert from 'node:assert/strict';
import { decodeClientLine } from '../../../../../src/log/client/lines/decodeClientLine';
import { describeClientLine } from '../../../../../src/log/client/lines/describeClientLine';
import { clientMessages } from '../../../../../src/log/client/reference/messages';
import { clientRecord, connectedLine } from '../../../../fixtures/clientLines';

const inRecord = (message: string, level: 'ERROR' | 'INFO' = 'ERROR') =>
  clientRecord({ message, level });
const failedCall = (call: string, code: string) =>
  inRecord(`${call} failed, returning 0x000000${code}`);

/** Client lines, each with a fragment of its expected explanation. */
const lines: Readonly<Record<string, readonly (readonly [line: string, words: RegExp])[]>> = {
  connections: [
    [
      'Cfm3Initialize() returned 0x40000040 : LIQUIDSECURITY: Daemon socket connection error',
      /no working client daemon/,
    ],
    ['LIQUIDSECURITY: Invalid Operation', /no working client daemon/],
    ['Cfm3Sign returned: 0x40000040', /no working client daemon/],
    ['Node id 0 and err state 0x30000085 : HSM CLUSTER ERROR: x', /could not reach an HSM/],
    ['CFM2Exception: failed, status: 0x30000088', /could not complete the command in the cluster/],
    ['Communication with the device was lost. Try again.', /lost its connection to the HSMs/],
    ['Error: Underlying connection to provider was lost', /lost its connection/],
    ['hostname has invalid value %%HSM_IP_ADDRESS%%', /never told the address of an HSM/],
    ['No credentials in the property bag', /found no AWS credentials/],
    [
      inRecord('HSM 10.0.9.9:2223 is connecting', 'INFO'),
      /tries to connect to this HSM.*probably retries/,
    ],
    [
      inRecord('UX000: Discarding HSM response because it does not match a pending request.'),
      /no request waits for any more.*perhaps something unexpected/,
    ],
    [
      'failed to create appender: Os { code: 13, kind: PermissionDenied }',
      /may not write its log file/,
    ],
    ['Error writing to log file. Falling back to standard error.', /goes on in the terminal/],
  ],
  'loading a provider or an engine': [
    ['NoSuchProviderException: no such provider: CloudHSM', /not registered/],
    ['keytool error: java.security.KeyStoreException: CLOUDHSM not found', /Security\.addProvider/],
    ['ClassNotFoundException: com.amazonaws.cloudhsm.jce.provider.CloudHsmProvider', /class path/],
    ["AH01888: Init: Failed to load Crypto Device API `cloudhsm'", /CLOUDHSM_PIN/],
    ['[emerg] 1#1: ENGINE_load_private_key() failed', /could not load the private key/],
    ['jarsigner: Certificate chain not found for: signer.', /-certchain/],
    ['Error information: "Error: SignerSign() failed." (-1/0x80090016)', /Windows error code/],
  ],
  'a library that does not load': [
    [
      'sc_dlopen failed: libssl.so.1.1: cannot open shared object file',
      /dependency is missing.*ldd/,
    ],
    [
      '/opt/libcloudhsm_pkcs11.so: cannot open shared object file',
      /another processor.*ls -l.*“file”/,
    ],
    ['/opt/libtypo.so: cannot open shared object file', /path is wrong/],
    ['Error relocating /opt/libcloudhsm_pkcs11.so: getcontext: symbol not found', /musl/],
    ['pkcs11_add_provider: PKCS #11 initialization error.', /path is wrong.*reaches no HSM/],
    ['java.lang.NoClassDefFoundError: org/apache/logging/log4j/Logger', /class path/],
  ],
  'tools that use PKCS #11': [
    ['No slot with token named "cavium" found', /hsm1/],
    ['No matching objects found', /Possible causes .*label.*not logged in.*token/],
    ['Cannot sign data: PKCS #11 error in key', /Possible causes .*CKA_SIGN/],
    ['*** Wrong PIN has been provided!', /user:password/],
    ['keytool error: java.io.IOException: load failed', /with -v/],
    ['C_SignInit failed: 104', /CKR_KEY_FUNCTION_NOT_PERMITTED/],
    ['C_GetTokenInfo for provider /a.so slot 0 failed: 48', /CKR_DEVICE_ERROR/],
    ['ERROR: rv=0x7: C_Login', /CKR_ARGUMENTS_BAD.*a colon/],
  ],
  'codes with several causes': [
    [failedCall('C_OpenSession', '03'), /Possible causes .*fixed slot ID.*32 bits/],
    [failedCall('C_GenerateKeyPair', 'd1'), /Possible causes .*does not support.*CKA_PRIVATE/],
    [failedCall('C_GenerateKeyPair', '13'), /type of key/],
    [failedCall('C_EncryptUpdate', '70'), /\(1\) AES-GCM.*\(2\) .*FIPS/],
  ],
  'connections that went stale': [
    [inRecord('Keep-alive failed for 10.0.9.9. Error: HSM is disconnected'), /^(?!.*mTLS).*Lambda/],
    [inRecord('Disconnected with server. Message: Tls disconnected.'), /harmless if the client/],
    ['The underlying Provider connection was lost', /idle Lambda/],
  ],
  'PKCS #11 calls': [
    ['Method C_Initialize returned CKR_GENERAL_ERROR', /port 2223.*SDK’s log/],
    ['PyKCS11.PyKCS11Error: CKR_GENERAL_ERROR (0x00000005)', /At startup/],
    [failedCall('C_Sign', '05'), /^(?!.*2223).*SDK’s log/],
    [failedCall('C_UnwrapKey', '70'), /CKM_CLOUDHSM_AES_KEY_WRAP_ZERO_PAD/],
    ['cannot wrap the key: pkcs11: 0x70: CKR_MECHANISM_INVALID', /CKM_CLOUDHSM_AES_KEY_WRAP/],
    ['pkcs11.wrapper.PKCS11Exception: CKR_MECHANISM_INVALID', /^(?!.*KEY_WRAP).*FIPS mode/],
    [failedCall('C_DeriveKey', '13'), /need not be unique.*CKA_PRIVATE.*CKA_SENSITIVE/],
    [failedCall('C_SignInit', '68'), /CKA_SIGN.*key set-attribute/],
    [inRecord('Ed25519 key generation not available'), /not in FIPS mode/],
    [
      'warning: PKCS11 function C_GetAttributeValue(VALUE) failed: rv = CKR_ATTRIBUTE_SENSITIVE (0x11)',
      /warning is harmless/,
    ],
  ],
  'refusals about users and keys': [
    ['createUser failed: HSM Error: This user is already created', /already exists/],
    ['shareKey failed: HSM Error: No user is logged in to do this operation', /needs a login/],
    ['"data": "A user with that name already exists"', /already has a user/],
    ['"data": "User bob doesn’t exist"', /no user with this name/],
    ['"data": "You must be logged in"', /CLOUDHSM_PIN/],
    ['"data": "The user is not authorised to share the key"', /Only its owner/],
    ['jce.jni.exception.KeyUsageException: An attempt has been made', /CKA_SIGN/],
  ],
  'missing algorithms': [
    [
      'NoSuchAlgorithmException: No such algorithm: ECDH for provider CloudHSM',
      /JCE provider has no/,
    ],
    ['java.security.NoSuchAlgorithmException: X Signature not available', /supported mechanisms/],
  ],
  'the CloudHSM API': [
    [
      "(CloudHsmInvalidRequestException): Cluster 'a' already contains an HSM but hasn't yet been fully activated",
      /cluster activate/,
    ],
    ['CloudHsmInvalidRequestException: Provided HsmType is not supported.', /hsm2m/],
    ['CloudHsmInvalidRequestException: something new', /rest of the message/],
    ['User: a is not authorized to perform: cloudhsm:CreateHsm', /IAM policies/],
    ['(CloudHsmInternalFailureException)', /Retry/],
    ['(CloudHsmResourceLimitExceededException)', /Service Quotas/],
    ['(CloudHsmResourceNotFoundException)', /region/],
    ['(CloudHsmServiceException)', /could not carry out/],
    ['(CloudHsmTagException)', /its tags/],
  ],
  'the cluster of a key store': [
    ['An error occurred (CloudHsmClusterInvalidConfigurationException)', /two Availability Zones/],
    ['An error occurred (CloudHsmClusterInUseException)', /already belongs to a key store/],
    ['An error occurred (CloudHsmClusterNotActiveException)', /activate the cluster/],
  ],
  certificates: [
    ["partition owner certificate doesn't exist", /customerCA\.crt is missing/],
    ['SSL error: Certificate signature failure', /Probably customerCA\.crt is that of another/],
    [
      '2020-01-02T03:04:05Z liquidSecurity INF: shutdown_ssl_socket: SSL_shutdown sent close_notify alert',
      /probably customerCA\.crt is that of another/,
    ],
  ],
  'busy HSMs': [
    [inRecord('It failed. Response Code: 187'), /too busy/],
    [inRecord('It failed. Internal error code: 0x000000BB'), /too busy/],
    ['CFM2Exception: it failed, status: 187', /too busy/],
    ['The HSM could not queue the request for processing.', /too busy/],
    ['HSM is already busy generating the keys(or random bytes) for another', /too busy/],
    [failedCall('C_Sign', '90'), /the HSM is busy/],
    [failedCall('C_Sign', '06'), /error before it/],
    [failedCall('C_GetAttributeValue', '30'), /more than ten certificates a second/],
    [failedCall('C_CreateObject', '06'), /60 certificates are stored already/],
    ['Reached max number of sessions in session pool: 1000', /no session left/],
    ['Cfm3OpenSession returned: 0x8c', /limit of sessions/],
    [failedCall('C_Initialize', '31'), /right after a start/],
  ],
  keys: [
    [inRecord('Key 7 does not meet the availability requirements - x'), /fewer than two HSMs/],
    [
      '2020-01-02T03:04:05Z liquidSecurity ERR: x: [y]Key: 7 failed to tombstone on node:1',
      /unwanted copy of a key/,
    ],
    ['Cfm3FindKey returned: 0xa8', /no key with this handle/],
    ['Cfm3DeleteKey returned: 0xc6', /does not own the key/],
    [failedCall('C_Sign', '82'), /handles are specific to a session/],
    ['Could not find the given key label', /was a session key/],
    ['KeyStore should return only one key but found 2', /Several keys have the label/],
    ['because the return value of "java.security.Key.getEncoded()" is null', /off by default/],
    [
      'java.lang.IllegalArgumentException: com.amazonaws.cloudhsm.jce.provider.CloudHsmRsaPrivateCrtKey does not support encoding',
      /Netty asked for the bytes/,
    ],
    ['Cfm3Verify returned: 0x1b', /does not match the data/],
  ],
  'logins and users': [
    ['Cfm3LoginHSM returned: 0x9d', /has no such user/],
    ['Cfm3LoginHSM returned: 0xa3', /password was wrong/],
    ['Cfm2LoginHSM returned 206', /no user of this name and type/],
    ['Cfm3LoginHSM returned: 0xdb', /crypto user/],
    ['exceptions.AccountLockedException: x', /user is locked/],
    ['exceptions.AccountAlreadyLoggedInException: x', /already logged in/],
    ['exceptions.AuthenticationException: x', /is not logged in/],
    ['error code UNAUTHENTICATED', /provider is not logged in/],
    ['Incorrect authentication credentials', /name or the password is wrong/],
    ['Failed to login to HSM 10.0.9.9: User is already logged in', /second time on the same slot/],
    [failedCall('C_Login', 'A0'), /a colon and the password/],
    ['      "role": "inconsistent",', /another role on some HSMs/],
    ['      "cluster-coverage": "inconsistent"', /user, key or trust anchor/],
    ['"username": "a", "mfa": [], "cluster-coverage": "inconsistent"', /do not have the user/],
    ['"locked": inconsistent,', /locked on some HSMs/],
    ['"locked": "true",', /too many wrong passwords/],
    ['"status": "inconsistent"', /MFA or quorum/],
    ['User type should be CO or CU', /attribute trusted/],
    ['"data": "Specified user does not exist"', /no user with this name and role/],
    ['      "locked": "inconsistent",', /locked on some HSMs/],
    ['"data": "Quorum approval is required for this operation"', /approval of several admins/],
    ['createUser failed: RET_MXN_AUTH_FAILED', /needs a quorum/],
  ],
  'calls that are refused': [
    [
      inRecord('IE000: It failed: ReadOnly cannot be created by Hsm1 provider'),
      /not open read-only sessions.*perhaps an internal error/,
    ],
    [
      inRecord('BP000: Notify callback function is not supported, please pass NULL'),
      /takes no callback.*perhaps a bad parameter/,
    ],
    [failedCall('C_SignFinal', '07'), /sign in one part/],
    ['Cfm3GenerateKeyPair returned: 0xb3', /policy of the HSM/],
    [failedCall('C_CreateObject', 'D1'), /does not support.*remove that attribute/],
    [failedCall('C_GetAttributeValue', '12'), /harmless/],
    ['it failed with CKR_ATTRIBUTE_INCOMPLETE', /CKR_TEMPLATE_INCOMPLETE/],
    [failedCall('C_CreateObject', 'D0'), /lacks an attribute/],
    [failedCall('C_CreateObject', '10'), /may not set this attribute/],
    [failedCall('C_GenerateKey', '13'), /CKA_PRIVATE is false/],
    [failedCall('C_EncryptUpdate', '70'), /more than 16 KB/],
    [failedCall('C_SignInit', '70'), /hash that is weaker/],
    [failedCall('C_VerifyInit', '02'), /secp256k1/],
    ['C_OpenSession failed with error CKR_CRYPTOKI_NOT_INITIALIZED : 0x190', /C_Initialize failed/],
    ['could not find token with label cavium', /called hsm1 with Client SDK 5/],
    ['WARNING: An illegal reflective access operation has occurred', /everything works/],
    ['Could not verify certificate public key against private key', /SignTool/],
    ['Container name inconsistent', /5\.16\.1/],
  ],
  'known issues': [
    [
      inRecord('Digest security strength (80) is weaker than the key security strength (128)'),
      /SHA-256/,
    ],
    ['error code 67 and depth 1: CA certificate key too weak', /5\.17\.2/],
    ['Failed to create cert/key from provided pfx file. Error: NotPkcs8', /openssl pkcs8/],
    [inRecord('Sequence number is outside of window'), /5\.17\.2/],
    ['Error in deserialization of data: Invalid integer conversion', /5\.12\.0/],
    ['UX000: Ephemeral key is not expected because we cannot build it without', /attr\.label/],
    [
      'key_mgmt_util: error while loading shared libraries: libncurses.so.5: cannot open shared object file',
      /ncurses-compat/,
    ],
    ['the key must be available on at least 2 HSMs', /fewer than two HSMs/],
    ['CFM2Exception with status of 0xBB (187)', /too busy/],
    ['The HSM could not queue the request for processing.', /hsm2m\.medium.*5\.16\.2/],
    ['pkcs11 sign: invalid mechanism', /hash that is weaker/],
    [inRecord('Expect IV to be all 0'), /12 zero bytes/],
    ['Enter PEM pass phrase:', /mTLS key is encrypted/],
    ['Error: "HSM is disconnected"', /enforces mTLS/],
    ['Could not read configuration-referenced file x', /cannot read a file.*remedy is inferred/],
    ['call iam:CreateServiceLinkedRole to create the CloudHSM Service Linked Role.', /IAM role/],
  ],
  'keys and trust anchors that differ': [
    ['{"certificate-reference":"0x01","cluster-coverage":"inconsistent"}', /mTLS trust anchor/],
    ['"key-reference": "0x1", "cluster-coverage": "inconsistent"', /key is not synchronised/],
    ['"key-coverage": "inconsistent"', /key share/],
    ['"sign": "inconsistent",', /key set-attribute/],
    ['Specified user is inconsistent across the cluster', /user cannot be replicated/],
    ['User replicate failed on 1 of 3 connections', /hsm2m\.medium to hsm1\.medium/],
    ['The selected key is not synchronized throughout the cluster', /key is not synchronised/],
    ['Key replicate failed on 1 of 3 connections', /same reference/],
    ['Trust anchor is already installed in Hsm.', /despite the error/],
    ['Invalid Certificate: Trust anchor already exists.', /had this mTLS trust anchor already/],
  ],
  Java: [
    [
      'UnsatisfiedLinkError: /tmp/a/libcloudhsm_jce.so: failed to map segment from shared object',
      /noexec/,
    ],
    ['Failed to load cloudhsm_jce native library. Error: x', /operating system and processor/],
    ['libcaviumjca.so: libcrypto.so.10: cannot open shared object file', /with ldd/],
    ['JCE cannot authenticate the provider CloudHSM', /signed JAR/],
    ['InvalidKeyException: Non CloudHsm key is not supported for this', /not in the HSM/],
    ['field java.security.KeyStore.keyStoreSpi accessible: module', /--add-opens/],
    ['java.security.KeyStoreException: CloudHSM not found', /not registered/],
    ['NoClassDefFoundError: Could not initialize class com.cavium.key.A', /first exception/],
  ],
  'OpenSSL and signing tools': [
    ['ENGINE_by_id("cloudhsm") failed (SSL: init failed)', /CLOUDHSM_PIN.*remedy is inferred/],
    ['/usr/lib/engines/cloudhsm.so: cannot open shared object file', /Install the OpenSSL/],
    [
      'Object manager operation failed: Object handle 12 not found',
      /forked worker.*Update to 5\.18\.1/,
    ],
    ['failed: WrongObjectType(12, "CloudHsmProviderContext", "x")', /forked worker/],
    ['tls1_set_server_sigalgs:no shared signature algorithms', /DEFAULT:PQ/],
    ['decode: unsupported algorithm', /OpenSSL 3\.5/],
    ['...........++++++', /in software/],
    ['Unable to enumerate private keys', /FORCE_LOGIN/],
    ['Found slot without user PIN', /Update libp11/],
    ['PKCS11_get_private_key returned NULL', /PKCS #11 URI/],
    ["Failed to set pkcs11 engine MODULE_PATH to '/a.so'", /engine pkcs11\.so/],
    ['X509_check_private_key:key values mismatch:x509_cmp.c:408:', /issued for this key/],
    ['jsign: No certificate found in the keystore SunPKCS11-hsm', /together with its certificate/],
    ['Failed to create a SunPKCS11 provider from the configuration', /name and library/],
    ['SignTool Error: No certificates were found that met all the given criteria.', /\/debug/],
    ['SignTool Error: No private key is available.', /repairstore/],
    ['crypto11: could not find PKCS#11 token', /hsm1.*cavium/],
  ],
  'the key store of KMS': [
    ['"ConnectionErrorCode": "CLUSTER_NOT_FOUND"', /no CloudHSM cluster/],
    ['"ConnectionErrorCode": "INSUFFICIENT_CLOUDHSM_HSMS"', /has no HSM/],
    ['"ConnectionErrorCode": "INSUFFICIENT_FREE_ADDRESSES_IN_SUBNET"', /free IP address/],
    ['"ConnectionErrorCode": "INTERNAL_ERROR"', /error of its own/],
    ['"ConnectionErrorCode": "INVALID_CREDENTIALS"', /wrong password for kmsuser/],
    ['"ConnectionErrorCode": "NETWORK_ERRORS"', /wait a few minutes/],
    ['"ConnectionErrorCode": "SUBNET_NOT_FOUND"', /subnet of the cluster was deleted/],
    ['"ConnectionErrorCode": "USER_LOCKED_OUT"', /locked kmsuser/],
    ['"ConnectionErrorCode": "USER_LOGGED_IN"', /Log kmsuser out/],
    ['cannot connect the custom key store. Error code: USER_NOT_FOUND', /Create kmsuser/],
    ['KMS cannot communicate with your CloudHSM cluster. This might', /network ACLs/],
    [
      'KMS cannot communicate with your AWS CloudHSM cluster because the kmsuser is locked out.',
      /locked kmsuser/,
    ],
    ['kmsuser: Incorrect authentication credentials', /KMS has changed the password/],
    ['KMSInvalidStateException: a CloudHSM cluster that does not contain any HSMs', /create-hsm/],
    ['"ConnectionState": "FAILED"', /ConnectionErrorCode says why/],
    ['KMSInternalException: no PKCS #11 sessions', /burst/],
    ['An error occurred (CustomKeyStoreInvalidStateException)', /Connect the key store/],
    ['An error occurred (KMSInvalidStateException)', /key material was deleted/],
    ['"backingKeysDeletionStatus": "[{deletionStatus: FAILURE}]"', /key delete/],
  ],
  'codes as applications print them': [
    ['sign: pkcs11: 0x68: CKR_KEY_FUNCTION_NOT_PERMITTED', /do not allow this use/],
    ['wrapper.PKCS11Exception: 0x00000042', /CKR_AEAD_DECRYPT_FAILED/],
    ['PyKCS11.PyKCS11Error: CKR_KEY_EXHAUSTED (0x00000203)', /0x203.*as often as/],
    ['pkcs11.exceptions.PinIncorrect', /CKR_PIN_INCORRECT.*a colon/],
    [
      'error:8207A0A0:PKCS#11 module:pkcs11_login:PIN incorrect:p11_slot.c:240:',
      /CKR_PIN_INCORRECT/,
    ],
    ['error:40800054:pkcs11:p11prov_SignInit:x', /CKR_FUNCTION_NOT_SUPPORTED/],
    ['error: PKCS11 function C_Login failed: rv = CKR_ARGUMENTS_BAD (0x7)', /a colon/],
    ['cannot log in: pkcs11: 0x7: CKR_ARGUMENTS_BAD', /a colon/],
  ],
  'codes that the call makes specific': [
    [failedCall('C_SetAttributeValue', '13'), /key set-attribute/],
    [failedCall('C_Sign', '21'), /Hash the message first/],
    [failedCall('C_Decrypt', '40'), /IV that the HSM returned/],
    ['C_UnwrapKey failed: rv = CKR_WRAPPED_KEY_INVALID (0x110)', /same padding/],
    [failedCall('C_Verify', 'c0'), /not in DER/],
    [failedCall('C_DestroyObject', '1b'), /CKA_DESTROYABLE/],
    [failedCall('C_Sign', '91'), /C_SignInit/],
    ['C_Sign failed: rv = CKR_BUFFER_TOO_SMALL (0x150)', /NULL buffer/],
    ['C_Login failed: rv = CKR_USER_TYPE_INVALID (0x103)', /CKU_USER/],
    [failedCall('C_Login', 'e0'), /SDK’s log/],
    [failedCall('C_GenerateKey', '31'), /HsmKeysTokenOccupied.*inferred/],
  ],
  'requests that are refused': [
    ['(CloudHsmInvalidRequestException) when calling the DeleteCluster operation', /delete-hsm/],
    ['CloudHSM V2: DeleteCluster, StatusCode: 400, CloudHsmInvalidRequestException', /delete-hsm/],
    ['"data": "Insufficient permissions"', /right role/],
  ],
  'what a client says while it works': [
    [connectedLine('10.0.9.9'), /is connected to this HSM/],
    [inRecord('Initializing new connection: x', 'INFO'), /begins to set up a connection/],
    [inRecord('Version handshake with server succeeded. x', 'INFO'), /the HSM has answered/i],
    [inRecord('Reporting sdk version Jce:5.1.0:x', 'INFO'), /which component and version/],
    [
      inRecord('Current cluster version is 0; incoming cluster version is 7', 'INFO'),
      /list of the/,
    ],
    [inRecord('HSMs to be added: {}', 'INFO'), /new in the list/],
    [inRecord('HSMs to be removed: {}', 'INFO'), /no longer in the list/],
    [
      inRecord('Key created on the HSM with handle: 7(0x00000007)', 'INFO'),
      /probably names it by the same handle/,
    ],
    [inRecord('C_OpenSession invoked', 'INFO'), /called this function/],
    [inRecord('Retrieved slot with id 7', 'INFO'), /found the slot/],
    [inRecord('Session creation option is ReadOnly', 'INFO'), /read-only session or one/],
    ['2020-01-02T03:04:05Z liquidSecurity INF: libevmulti_init: Ready !', /ready for applications/],
  ],
};

function explanationOf(line: string): string {
  const { title, sentences, facts } = describeClientLine(decodeClientLine(line)) ?? {};
  return [title, ...(sentences ?? []), ...(facts ?? []).flat()].join(' ');
}

describe('the explanation of a client log', () => {
  for (const [about, cases] of Object.entries(lines)) {
    it(`gives the meaning of each line about ${about}`, () => {
      for (const [line, expected] of cases) assert.match(explanationOf(line), expected, line);
    });
  }

  it('has a test case for every known message', () => {
    const titles = new Set(
      Object.values(lines)
        .flat()
        .map(([line]) => describeClientLine(decodeClientLine(line))?.title),
    );
    assert.deepEqual(
      clientMessages.map(({ name }) => name).filter((name) => !titles.has(name)),
      [],
    );
  });

  it('gives a code’s cause only for the calls to which that cause applies', () => {
    for (const line of [
      failedCall('C_Encrypt', '07'),
      failedCall('C_Sign', '02'),
      failedCall('C_FindObjectsInit', '13'),
      'it failed: pkcs11: 0x7: CKR_ARGUMENTS_BAD',
    ])
      assert.doesNotMatch(explanationOf(line), /Usual cause|Possible causes|What to do/, line);
    assert.doesNotMatch(explanationOf(failedCall('C_Login', '07')), /callback|one part/);
  });

  it('is the same with or without contractions and capitals', () => {
    for (const [one, ...others] of [
      ["HSM Error: This user doesn't exist", 'HSM Error: this user does not exist on server 0'],
      [
        'Specified user does not exist',
        "specified user doesn't exist",
        'Specified user doesn’t exist',
      ],
      ["partition owner certificate doesn't exist", 'Partition owner certificate does not exist'],
    ] as const) {
      assert.match(explanationOf(one), /What to do/);
      for (const other of others) assert.equal(explanationOf(other), explanationOf(one));
    }
  });

  it('says that an unknown error’s meaning is not known, and is empty for other lines', () => {
    assert.match(explanationOf(inRecord('Something new')), /meaning of this message is not known/);
    assert.equal(explanationOf(inRecord('Something new', 'INFO')), '');
    assert.equal(explanationOf('INFO the application has started'), '');
  });
});
