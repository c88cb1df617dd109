import assert from 'node:assert/strict';
import { generateKeyPairSync } from 'node:crypto';
import { indexClientLog } from '../../../../src/log/client/indexing/clientIndex';
import { decodeClientLines } from '../../../../src/log/client/lines/decodeClientLine';
import { atOnce } from '../../../../src/log/collections/slices';
import { maskRecord } from '../../../../src/log/containers/json/recordSecrets';
import { maskSecrets } from '../../../../src/log/text/secrets';

const token = 'Qm7xT2pLw9Rv4Kd8';
const key = '8f3a91c47be20d56a1f4c3927e6b05d8';
const jwtHeader = 'eyJhbGciOiJSUzI1NiJ9';
const jwt = `${jwtHeader}.eyJzdWIiOiJhbGljZSJ9.${token}`;

/** A text, in which `«…»` marks what is masked. */
const masked = [
  `X-Api-Key: «${token}»`,
  `API key: «${token}» was refused`,
  `VAULT_TOKEN=«hvs.${token}» ./sign`,
  `SLACK_TOKEN=«xoxb-${token}»`,
  `refresh_token=«hunter2»`,
  `token=«550e8400-e29b-41d4-a716-446655440000»`,
  `invalid token «eyJ${token}.${token}»`,
  `"GET /sign?access_token=«${token}»&key=7 HTTP/1.1"`,
  `{'access_token': «'${token}'», 'slot': 1}`,
  `{"token":«"${token}"»,"slot":1}`,
  `os.environ["API_KEY"] = «"${token}"»`,
  `<apiKey>«${token}»</apiKey>`,
  `signer --api-key «${token}»`,
  `{"name": "VAULT_TOKEN", "value": «"${token}"»}`,
  `Cookie: «theme=dark; lang=en; x=${token}»`,
  `Cookie: «prefs={"a":1}; x=${token}»`,
  `Cookie: «x="${token}"»`,
  `Set-Cookie: «a=1; Path=/; HttpOnly, x=${token}; Secure»`,
  `map[Cookie:«[a=1; x=${token}]» Host:[a]]`,
  `cookies=«{'theme': 'dark', 'x': '${token}'}»`,
  `{ 'set-cookie': «[ 'a=1', 'x=${token}' ]» }`,
  `cookies=«<RequestsCookieJar[<Cookie a=1 for a/>, <Cookie x=${token} for a/>]>»`,
  `CKA_VALUE_LEN=16 CKA_VALUE=«${key}»`,
  `CKA_VALUE = «0x${key}»`,
  `CKA_VALUE: «ab cd 91 c4 7b e2 0d 56»`,
  `CKA_VALUE=«[143, 58, 145, 196]»`,
  `CKA_VALUE: «<Buffer 8f 3a 91 c4>»`,
  String.raw`(CKA_VALUE, «b'\x8f:\x91\xc4'»)`,
  String.raw`CKA_VALUE=«bytearray(b'\x8f:\x91\xc4')»`,
  `CKA_PRIVATE_EXPONENT=«${key}»`,
  `CKA_VALUE: «(143, 58, 145, 196)»`,
  `CKA_VALUE: «5, 143, 58, 196»`,
  `CKA_VALUE (16 bytes): «${key}»`,
  `{type=CKA_VALUE, pValue=«${key}»`,
  `client_token=«hvs.${token}»`,
  `X-Auth-Token: «Bearer ${token}»`,
  `token: «Bearer ${token}»`,
  `apiKey: «P4${token}»`,
  `API_KEY_2=«${token}»`,
  `access token «'${token}'» has expired`,
  `the API key is «${token}»`,
  `cookieHeader=«a=1; x=${token}»`,
  `[(b'cookie', «b'x=${token}'»)]`,
  `Set-Cookie: «a=1; Expires=Wed, 21 Oct 2026 07:28:00 GMT; Path=/, x=${token}»`,
  `Cookie: «err=CKR_DEVICE_ERROR; x=${token}»`,
  `Cookie: «last=CKR_DEVICE_ERROR, x=${token}»`,
  `api_key: «P12345-${token}»`,
  `X-Api-Key: «-${token}»`,
  `api_key= «${token}»`,
  `verifying «${jwt}»`,
  `GET /cb?assertion=«${jwt}»&x=1`,
  `GET /cb?auth=Bearer%20«${jwt}»`,
  `x-amzn-oidc-data «${jwtHeader}==.eyJzdWIiOiJhIn0=.${token}==»`,
  `decrypting «${jwtHeader}..${token}.${token}.${token}»`,
  `sign failed for Bearer «hvs.${token}${token}»`,
  `GET /cb?auth=bearer%20«${key}»&x=1`,
  `Bearer «Qm7x+TpLw/RvKd+TpLwRvK==»`,
  `Bearer «Qm7xTpLwRv-KdTpLwRvKdT»`,
  `redis://:«${token}»@cache:6379/0`,
  `redis://:«143143»@[::1]`,
  `aesKey=«${key}»`,
  `AES_KEY = «0x${key}»`,
  `{"securityToken":"«${token}+/Ab3w==»","slot":1}`,
  `Config(clientToken: '«${key}${key}»')`,
  `signer --private-key «${key}»`,
  `<accessKey>«${token}-_${token}Ab3wAb3wA=»</accessKey>`,
  `GET /a?aesKey=«${token}%2BAb3wA%3D%3D»&x=1`,
  String.raw`{"aesKey":"«${token}Ab3wAw\u003d\u003d»"}`,
  ...['wrappingKey', 'DATA_KEY', 'master-key', 'encryptionKey', 'epub_data_key'].map(
    (name) => `${name}=«${key}»`,
  ),
  `{"Plaintext":"«${token}+/Ab3w==»","slot":1}`,
  `NEXT_PUBLIC_AES_KEY=«${key}»`,
  `Bearer «Jwt${token}${token}»`,
  'Bearer «JwtSuperSecretPassword»',
  'privateKey=«MC4CAQAwBQYDK2VwBCIEIB7-8Ebj5YFOmpVIMo2B6K5iCYO3p_fPIO287DS7HqAc»',
  // A key on P-256 has 138 bytes in PKCS #8, which need no padding.
  `privateKey=«${token.repeat(11)}Ab3wAb3w»`,
];

/** A variable was not set, so the token is empty. */
const emptyTokens = ['signer --api-key=', 'signer --api-key', 'API_KEY=', 'COOKIE=', 'APIKey:'];
const laterSecrets = [
  `--password ${token}`,
  `-p ${token}`,
  `-storepass ${token}`,
  `-u app:${token}`,
  `--access-token ${token}`,
  `loginHSM CU app ${token}`,
  `PKCS11_PIN="a ${token}"`,
  `HSM_PASSWORD=a&${token}`,
  `Authorization: Bearer ${token}`,
];

const causes = [
  ...['pkcs11.exceptions.DeviceRemoved', 'pkcs11.exceptions.NoSuchKey: No key', 'DeviceRemoved()'],
  ...['err=CKR_ENCRYPTED_DATA_INVALID', 'err="CKR_DEVICE_ERROR"', 'rv=0x40; trying again'],
  ...['result=CKR_KEY_HANDLE_INVALID, slot=1', 'ENGINE_by_id("cloudhsm") failed'],
  '/opt/cloudhsm/lib64/libcloudhsm_pkcs11.so: cannot open shared object file',
  'libcrypto.so.1.1: cannot open shared object file',
  String.raw`C:\CloudHSM\cloudhsm_pkcs11.dll was not found`,
  '80DB8A5C7F000000:error:13000080:engine routines::failed loading private key',
  'Ed25519 key generation not available',
];

const causesAfterValues = [
  `apiKey=«${token}»,rv=CKR_DEVICE_ERROR`,
  `sign (apiKey=«${token}»): CKR_DEVICE_ERROR`,
  `apiKey: «${token}»: the HSM is not connected`,
  `apiKey=«${token}»:CKR_DEVICE_ERROR`,
  `"apiKey=«${token}» gave no answer"`,
  `{CKA_VALUE=«${key}»,CKA_VALUE_LEN=17}`,
  `Cookie: «a=1; x=${token}»; rv=CKR_TOKEN_NOT_PRESENT`,
  `cookie=«x=${token}»,CKR_TOKEN_NOT_PRESENT`,
  `Cookie: «csrf_secret=abc» Connection refused`,
  `{"cookie": «"x=${token}; csrf_secret=abc"»,"err":"CKR_DEVICE_ERROR"}`,
  `«${jwt}»: CKR_SIGNATURE_INVALID`,
  `«${jwt}».CKR_SIGNATURE_INVALID`,
  `aesKey=«${key}»:CKR_DEVICE_ERROR`,
  `Bearer «${key}»,rv=CKR_DEVICE_ERROR`,
  `Bearer "«${key}»"`,
  `aesKey="«${token}Ab3wAw==»"iv="x"`,
  `Bearer «${key}»/CKR_DEVICE_ERROR`,
  `Bearer «${key}»=CKR_DEVICE_ERROR`,
  `redis://:«${token}»@cache,err=CKR_DEVICE_ERROR,owner=ops@example.com`,
  // A password may begin like a cause.
  `bad password: «a.exceptions.b\\${token}»`,
  `Invalid PIN: «pkcs11.exceptions.Pin!${token}»`,
  `bad secret: «pkcs11.exceptions.PinLocked,${token}»`,
];

const unchanged = [
  'sign cookie: cloudhsm_provider::hsm1 failed',
  ...['CKA_VALUE: rv=0x11', 'apiKey= rv=CKR_DEVICE_ERROR', 'id_token: err="the HSM is down"'],
  ...['apiKey= slot=1', 'apiKey="" slot=1', 'cookies=[] rv=[CKR_DEVICE_ERROR]'],
  ...['id_token: Pkcs11(TokenNotPresent, Sign)', 'id_token: [cloudhsm_provider::hsm1] no answer'],
  ...['token cluster-2ab3cd4ef5g not found', 'token /home/ec2-user/q1/admin2.token has expired'],
  ...['sign id_token: PyKCS11.PyKCS11Error: x', 'id_token: error:0A000126:SSL routines::eof'],
  ...['sign id_token: {"error_code":1,"data":"Key not found"}', 'apiKey: Schlüssel fehlt'],
  ...[
    'C_OpenSession: CKR_TOKEN_NOT_PRESENT',
    'CKR_TOKEN_NOT_PRESENT: slot 1',
    'token: not present',
  ],
  ...['CKA_VALUE_LEN=17 is invalid', 'CKA_TOKEN=true', 'apiKeyId=a1b2c3d4e5', 'maxTokens=4096'],
  ...['pkcs11:token=hsm1;object=a', 'token=production-cluster-01', 'token 0x00000000001c0a12'],
  ...[`nextToken=f/${key}`, `ClientToken: ${token}`],
  ...['CKA_VALUE: CKR_ATTRIBUTE_SENSITIVE', 'CKA_VALUE=NULL_PTR', 'CKA_VALUE: <sensitive>'],
  ...['CKA_VALUE: 32 bytes expected', 'read [CKA_VALUE, CKA_LABEL]', '("CKA_VALUE", "CKA_LABEL")'],
  ...['VAULT_TOKEN: Not set', 'apiKey=undefined', 'invalid access_token: 401 Unauthorized'],
  ...['sign id_token: pkcs11: 0x30: device error', 'sign id_token: RS256 is not supported'],
  ...['apiKey: com.amazonaws.cloudhsm.jce.AuthenticationException: x', 'apiKey: KEY_NOT_FOUND'],
  ...['apiKey: [Errno 2] No such file', 'apiKey: /etc/app/key: no such file'],
  ...['{"apiKey":"is required"}', '{"error":"no access_token","code":"E42"}'],
  ...['    id_token = session.sign(key, data)', 'cannot sign id_token:\nRET_MXN_AUTH_FAILED'],
  ...['at com.example.KeyJwtSignerFactory.create.run', 'jwt=expired'],
  ...causes.flatMap((one) => [`Error signing access token: ${one}`, `cannot read cookie: ${one}`]),
  ...['Invalid PIN: pkcs11.exceptions.PinLocked', 'PIN: pkcs11.exceptions.PinLocked'],
  '{"msg":"Failed to decrypt secret: pkcs11.exceptions.DeviceRemoved()","slot":1}',
  ...['Bearer token is missing', 'Bearer realm="signer"', 'Bearer OAuth2AuthenticationFilter'],
  ...[
    'aesKey: CKA_ALLOWED_MECHANISMS=[1]',
    'Bearer token-is-not-valid-any-more',
    'bearer payments-signing-key-2026-03-v2',
    'Bearer TOKEN_VALIDATION_HAS_FAILED',
  ],
  ...[
    'tcp://:2223,owner=ops@example.com',
    'tcp://:2223&user=ops@example.com',
    'http://:8080/users/ops@example.com',
  ],
  ...['privateKey=RootCaEcP384SigningKey2026', 'privateKey=/Users/jo/MyCa/RootCaKey/current'],
  ...['aesKey=0x0000000000280dc8', 'accessKey=AKIAIOSFODNN7EXAMPLE', `privateKeyId=${key}`],
  ...['clientToken=550e8400-e29b-41d4-a716-446655440000', 'aesKey: unwrap_template_label="x"'],
  ...['wrappingKey=OrdersAes256WrappingKeyV2', `masterKey=mrk-${key}`, `masterKeyId=${key}`],
  ...[`metadataKey=${key}`, `publicEncryptionKey=${key}`, `pub_wrapping_key=${key}`],
  ...[`plaintextSha256=${key}`, 'Bearer JwtAuthenticationProvider failed'],
  ...[`sha256OfPlaintext=${key}`, `encryptionKey=${key}.pem`, 'Bearer JwtAuthenticationFilter'],
];

function assertMasks(marked: string): void {
  assert.equal(maskSecrets(marked.replace(/[«»]/g, '')), marked.replace(/«.*?»/g, '****'));
}

describe('a token, an API key, a cookie or the value of a key', () => {
  for (const text of masked)
    it(`is masked in ${text}, also inside a JSON string`, () => {
      assertMasks(text);
      assertMasks(`${text} gave CKR_DEVICE_ERROR`);
      const quoted = JSON.stringify({ log: `${text.replace(/[«»]/g, '')} gave CKR_DEVICE_ERROR` });
      assert.doesNotMatch(maskSecrets(quoted), /Qm7x|8f3a|c4|143|hunter|550e/);
      assert.match(maskSecrets(quoted), /gave CKR_DEVICE_ERROR/);
    });

  for (const text of causesAfterValues) it(`leaves the cause in ${text}`, () => assertMasks(text));

  for (const text of unchanged)
    it(`is not seen in ${JSON.stringify(text)}`, () => assert.equal(maskSecrets(text), text));

  it('is no public key after wrappingKey, but any key after privateKey', () => {
    const pairs = [
      generateKeyPairSync('rsa', { modulusLength: 2048 }),
      generateKeyPairSync('x25519'),
      generateKeyPairSync('ed25519'),
      ...['P-256', 'P-384', 'P-521', 'secp256k1'].map((namedCurve) =>
        generateKeyPairSync('ec', { namedCurve }),
      ),
    ];
    for (const { publicKey, privateKey } of pairs)
      for (const encoding of ['base64', 'hex'] as const) {
        const shown = publicKey.export({ type: 'spki', format: 'der' }).toString(encoding);
        const secret = privateKey.export({ type: 'pkcs8', format: 'der' }).toString(encoding);
        assertMasks(`wrappingKey=${shown} dataKey=«${key}»`);
        assertMasks(`wrappingKey=«${secret}»`);
        assertMasks(`privateKey=«${shown}»`);
      }
  });

  it('is only the private key of a pair in PKCS #1', () => {
    const { publicKey, privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 });
    const form = { type: 'pkcs1', format: 'der' } as const;
    for (const encoding of ['base64', 'hex'] as const) {
      assertMasks(`wrappingKey=${publicKey.export(form).toString(encoding)} dataKey=«${key}»`);
      assertMasks(`wrappingKey=«${privateKey.export(form).toString(encoding)}»`);
    }
  });

  for (const empty of emptyTokens)
    it(`does not uncover the secret after an empty ${empty}`, () => {
      for (const later of laterSecrets) {
        const text = `${empty} ${later} gave CKR_DEVICE_ERROR`;
        for (const shown of [text, JSON.stringify({ log: text })].map((one) => maskSecrets(one))) {
          assert.doesNotMatch(shown, /Qm7x/);
          assert.match(shown, /gave CKR_DEVICE_ERROR/);
        }
      }
    });

  it('does not uncover the password after it in a list', () => {
    const words = ['signer', '--api-key=', '--password', token, 'sign'];
    for (const list of [
      `[${words.join(', ')}]`,
      JSON.stringify(words),
      `['${words.join("', '")}']`,
    ])
      assert.doesNotMatch(maskSecrets(list), /Qm7x/);
    assert.doesNotMatch(maskRecord(JSON.stringify({ args: words }), []), /Qm7x/);
  });

  it('is masked in the dump of a PKCS #11 trace', () => {
    assertMasks(
      '    CKA_VALUE    00007ffd5b0e3a10 / 4\n    «00000000  8F 3A 91 C4  .:..»\n    CKA_TOKEN    True',
    );
  });

  it('is masked in the members of a record, at any depth', () => {
    for (const members of [
      { apiKey: token },
      { token },
      { tokenValue: token },
      { assertion: jwt },
      { auth: { client_token: token } },
      { req: { headers: { cookie: `theme=dark; x=${token}` }, cookies: { x: token } } },
      { res: { headers: { 'set-cookie': ['a=1', `x=${token}; Path=/`] } } },
      { headers: [['X-Api-Key', token]] },
      { env: [{ value: token, name: 'SLACK_TOKEN' }] },
      { template: { CKA_VALUE: { type: 'Buffer', data: [token] } } },
    ]) {
      const shown = maskRecord(JSON.stringify({ ...members, rv: 'CKR_DEVICE_ERROR' }), []);
      assert.doesNotMatch(shown, /Qm7x/);
      assert.match(shown, /CKR_DEVICE_ERROR/);
    }
  });

  it('is not seen in members that hold a label or a cause', () => {
    const template = { CKA_TOKEN: true, CKA_VALUE_LEN: 32, CKA_VALUE: 'CKR_ATTRIBUTE_SENSITIVE' };
    const json = JSON.stringify({ token: 'hsm1', nextToken: token, apiKey: null, template });
    assert.equal(maskRecord(json, []), json);
  });

  it('does not keep the code or the error of a record out of its row', () => {
    const rows = (msg: string, more: object) =>
      decodeClientLines(JSON.stringify({ level: 'error', msg, ...more })).map((one) => one.message);
    for (const more of [{ rv: 'CKR_DEVICE_ERROR' }, { error: 'the HSM did not answer' }])
      assert.deepEqual(
        rows(`No signature for apiKey=${token}`, more),
        rows('No signature for apiKey=****', more),
      );
  });

  it('does not hide the error that is reported within its member', () => {
    const apiKey = { value: token, error: 'the HSM did not answer' };
    const [row] = decodeClientLines(JSON.stringify({ level: 'error', msg: 'cannot sign', apiKey }));
    assert.equal(row?.message, 'cannot sign - error: the HSM did not answer');
    assert.doesNotMatch(maskRecord(JSON.stringify({ apiKey }), []), /Qm7x/);
  });

  it('is not found by a search, which finds the members beside it', () => {
    const isFound = (members: object, word: string): boolean => {
      const record = JSON.stringify({ level: 30, method: 'POST', msg: 'done', ...members });
      const log = atOnce(indexClientLog(`${record}\n`));
      return log.searchedText(0, true, (text) => !text.includes(word)).includes(word);
    };
    for (const members of [
      { cookie: `x=${token}` },
      { 'set-cookie': ['a=[1]', `x=${token}`] },
      { cookie: `a="1"; x=${token}` },
      { cookies: { x: token } },
      { assertion: jwt },
      { cookie: 'a=1', password: token },
      { cookie: 'a=1', copy: token, msg: `apiKey: ${token}` },
    ])
      assert.deepEqual([isFound(members, 'POST'), isFound(members, token)], [true, false]);
  });

  it('is masked among many lines that need no decoding @slow', () => {
    const texts = [
      `X-Api-Key: ${token}`,
      `Cookie: x=${token}`,
      `CKA_VALUE=${token}`,
      `verifying ${jwt}`,
      `- --api-key\n- ${token}`,
    ];
    const lines = texts.flatMap((text) => `${'is up\n'.repeat(20)}${text}`.split('\n'));
    for (const wrap of [(line: string) => line, (log: string) => JSON.stringify({ log })]) {
      const log = atOnce(indexClientLog(`${lines.map(wrap).join('\n')}\n`.repeat(60)));
      for (const row of log.kinds.keys())
        assert.doesNotMatch(log.text(row) + log.line(row).message, /Qm7x/);
    }
  });

  it('is masked in the headers of requests, which are still indexed without decoding @slow', () => {
    const lines = Array.from({ length: 200 }, (_, at) => {
      const headers = { cookie: `csrftoken=${'z'.repeat(at)}; x=${token}` };
      const req = { url: `/a?api_key=${token}`, headers };
      return `${JSON.stringify({ level: 30, req, msg: 'request completed' })}\n`;
    });
    const log = atOnce(indexClientLog(lines.join('')));
    const row = log.kinds.length - 1;
    assert.equal(log.pattern(row)?.bytes.length, 0);
    assert.match(log.searchedText(row), /"cookie":\W*\*{4}/);
    assert.doesNotMatch(log.searchedText(row), /Qm7x/);
  });
});
