import assert from 'node:assert/strict';
import { indexClientLog } from '../../../../src/log/client/indexing/clientIndex';
import { atOnce } from '../../../../src/log/collections/slices';
import { secretPatterns } from '../../../../src/log/text/secretPatterns';
import { maskSecrets } from '../../../../src/log/text/secrets';

type PatternName = keyof typeof secretPatterns;

const examples: Record<PatternName, string> = {
  token: 'Cookie: theme=dark; sid=hunter22',
  quotedAssignment: 'run "HSM_PASSWORD=hunter22 hunter22"',
  authorizationHeader: 'Authorization: Basic hunter22',
  tracedPinValue: 'pPin = (10) "hunter22"',
  tracedLogin: 'C_Login(0x1, CKU_USER, bob:hunter22, 10)',
  typedDeclaration: 'const password: string = "hunter22"',
  toolOption: 'openssl enc -k hunter22',
  quotedCmdSet: 'set "HSM_PASSWORD=hunter22 hunter22"',
  configurationLine: 'password: hunter22 hunter22',
  propertiesLine: 'password=hunter22 hunter22',
  connectionString: 'Uid=bob;Pwd=hunter22 hunter22;',
  xmlElement: '<password>hunter22</password>',
  xmlCdata: '<password><![CDATA[hunter22]]></password>',
  xmlEntry: '<entry key="password">hunter22</entry>',
  valueAfterName: '"name": "HSM_PASSWORD", "value": "hunter22"',
  valueBeforeName: '{"value": "hunter22", "name": "HSM_PASSWORD"}',
  valueOnOwnLine: '- value: hunter22',
  assignment: 'env HSM_PASSWORD=hunter22',
  dockerEnv: 'ENV HSMPASSWORD hunter22',
  shellSet: 'setx /m n3fips_password hunter22',
  powerShellEnv: 'Set-Item Env:HSM_PASSWORD hunter22',
  valueOption: 'reg add /v HSM_PASSWORD /d hunter22',
  argumentAfterName: 'setProperty("HSM_PASSWORD", "hunter22")',
  setterArgument: 'setPassword("hunter22")',
  charArray: '"hunter22".toCharArray()',
  secureString: 'ConvertTo-SecureString hunter22',
  loginArguments: 'login("PARTITION_1", "bob", "hunter22")',
  namedOption: 'keytool -storepass hunter22',
  hpswdOption: 'loginHSM CO admin -hpswd hunter22',
  pinInProse: 'using PIN bob:hunter22',
  quotedInProse: 'with password "hunter22"',
  statedInProse: 'the password is hunter22',
  settingWithoutEquals: 'password hunter22',
  promptAnswer: 'Enter PIN for slot 1: hunter22',
  echoed: 'echo hunter22 | cloudhsm-cli login',
  oracleClause: 'IDENTIFIED BY "bob:hunter22"',
  userCommandArgument: 'loginHSM CO admin hunter22',
  userCommandInList: '["loginHSM", "CO", "admin", "hunter22"]',
  shortOption: 'tool -p hunter22',
  attachedShortOption: 'tool -pbob:hunter22',
  shortOptionInList: '["-p", "hunter22"]',
  slashOption: 'signtool sign /p hunter22',
  userOption: 'curl -u bob:hunter22',
  beforeAtSign: 'https://bob:hunter22@example.com',
  urlWithoutUser: 'redis://:hunter22@example.com',
  quotedBeforeAtSign: '"bob:hunter22 hunter22@library"',
  escapedSpaces: 'HSM_PASSWORD=****\\ hunter22',
  restOfCmdSet: 'set HSM_PASSWORD=**** hunter22',
  unquotedList: '[jarsigner, -storepass, hunter22 hunter22, app.jar]',
  shortOptionInUnquotedList: '[sqlcmd, -P, hunter22, -Q]',
  afterWithPassword: 'Login failed with password hunter22',
  sessionToken: 'AWS_SESSION_TOKEN=hunter22/hunter22==',
  bareSessionToken: '"Token": "IQoJb3JpZ2luhunter22"',
  privateKey: '-----BEGIN PRIVATE KEY----- MIIEhunter22hunter22 hunter22 -----END PRIVATE KEY-----',
  bearerToken: 'refused Bearer 7hunter22hunter22hunter22',
  keyBytes: 'aesKey=hunter22hunter22hunter==',
  keyMaterial: 'dataKey=hunter22hunter22hunter==',
  afterTab: 'password=****\thunter22',
};

/** For the patterns that depend on the rest of the line, or on the line above. */
const examplesInContext = {
  'a PIN beside a PKCS #11 library': 'libcloudhsm_pkcs11.so bob:hunter22',
  'an option of loginHSM without a space': 'loginHSM -u CU -s bob -phunter22',
  'a passphrase that is stated with a colon': 'the passphrase is: hunter22',
  'a stated password whose digits follow a hyphen': 'login failed, password is: hunter-2027',
  'a stated password with its user': 'login failed, password is: app:hunter22',
  'a stated password in quotes': 'login failed, password is: "hunter two"',
  'a stated password without a space': 'login failed, password is:hunter-2027',
  'the stated value of a variable': 'login failed, HSM_PIN is: hunter-2027',
  'the stated value of a variable in quotes': 'login failed, HSM_PIN is: "hunter two"',
  'a PIN after "credentials"': 'Unable to log in with credentials app_cu:hunter22',
  'a variable after "credentials"': 'bad credentials in env:HSM_PASSWORD hunter22',
  'a setting after an address': 'bad credentials user:bob@example.com;password = hunter22',
  'a PIN after a masked "credentials"': 'get --secret-id hsm/credentials gave app:hunter22',
  'a PIN with an at sign and a clue': 'libcloudhsm_pkcs11.so refused app:Qx7@hunter22&Pass1',
  'a PIN beside a masked URL': 'pkcs11.so refused app:Qx7@hunter22 db=postgres://app:****@db/x',
  'a PIN with an at sign': 'bad credentials app_cu:Qx7@hunter22',
  'a PIN with a slash after its at sign': 'pkcs11.so refused app:Qx7@/hunter22',
  'a PIN with a colon after its at sign': 'pkcs11.so refused app:Qx7@hunter:22x',
  'a PIN with an at sign before a reason': 'pkcs11.so refused app:Qx7@hunter22: bad',
  'a PIN before its cause': 'pkcs11.so refused app:hunter22:CKR_PIN_INCORRECT',
  'a PIN some words after "credential"': 'The Credential that was refused is (app_cu:hunter22)',
  'a continued command': 'tool --password \\\n  hunter22',
  'an argument on the next line': '- --password\n- hunter22',
  'the value of an entry': '- name: HSM_PASSWORD\n  type: text\n  value: hunter22',
  'a YAML block': 'password: |\n  hunter22\n  hunter22',
  'a YAML block in an entry': '- name: HSM_PASSWORD\n  value: |\n    hunter22',
  'a YAML block whose name is masked': 'with password a1,pin: |\n  two words hunter22',
  'a folded YAML value': 'password: first\n  hunter22',
  'the arguments of an open call': 'login(\n  "hunter22")',
  'a hex dump': 'pPin[ulPinLen] 00007f / 8\n    00000000  68 75 6E 74 65 72 32 32  hunter22',
  'a value below its label': 'Password:\nhunter22',
};

const keyLine = 'MIIEowIBAAKCAQEAhunter227VJTUt9Us8cKjMzEfYyjiWA4R4/M2bS1+B4t7Nxx';
const pem = (...lines: string[]): string[] => [
  '-----BEGIN RSA PRIVATE KEY-----',
  ...lines,
  '-----END RSA PRIVATE KEY-----',
];
const keys = [
  pem(keyLine, keyLine, 'hunter22'),
  pem(keyLine, 'hunter==').toReversed(),
  pem('Proc-Type: 4,ENCRYPTED', 'DEK-Info: AES-128-CBC,0123456789ABCDEF', '', keyLine),
  pem(keyLine, 'another thread is done', keyLine),
  [pem(keyLine, keyLine).join('&#10;')],
  [pem(keyLine, keyLine).join('<br>')],
  ['secret: -----BEGIN PRIVATE KEY-----', keyLine],
].map((lines) => lines.join('\n'));

const unicode = (letter: string): string =>
  `\\u${letter.charCodeAt(0).toString(16).padStart(4, '0')}`;
const json = (detail: string): string => JSON.stringify({ detail });
const gson = (text: string): string => json(text).replaceAll(/[<>&=']/g, unicode);
const dotnet = (text: string): string =>
  json(text)
    .replaceAll(/\\./g, (pair) => (pair === '\\"' ? unicode('"') : pair))
    .replaceAll(/[<>&+']/g, unicode);
const quotings: Record<string, (text: string) => string> = {
  JSON: json,
  Gson: gson,
  '.NET': dotnet,
  'three loggers in turn': (text) => json(dotnet(gson(text))),
  'a record that is cut off': (text) => `${dotnet(text).slice(0, -2)}\\u00`,
  'a record after a stray quote': (text) => `5" disk: ${gson(text)}`,
};

const harmless = [
  'The result for the password is: CKR_PIN_INCORRECT',
  'the HSM password is: incorrect',
  'the HSM password is: expired.',
  'The result for the PIN is: failed(0x000000a0)',
  'HSM: The specified PIN is locked:session.c:674:',
  'failed to retrieve credentials from vault.example.com:8200 or 10.0.1.10:2223',
  'no credentials in arn:aws:iam::111122223333:role/signer or https://example.com/role',
  'libcloudhsm_pkcs11.so refused app:****@host',
  'HSM credentials rejected, cause:RET_USER_LOGIN_FAILURE',
  '    at loadCredentials (node:internal/process)',
  'worker:signing-7 has no credentials',
  'Login with password failed.',
  'Login with password authentication: CKR_PIN_INCORRECT',
  'Login with password (attempt 2)',
  'Login with password failed!',
  'Login with password failed:CKR_PIN_INCORRECT',
  'Login failed with password (CKR_PIN_INCORRECT)',
  'Login with password failed\nline2',
  'Give --user, --password, or a file',
  '[docker, run, -p, 8080:80, --password-stdin, --rm]',
  '[mvn, -P, prod]',
  '[./mvnw, clean, install, -DskipTests, -P, prod,fips]',
  '[/bin/cp, -p, /opt/cloudhsm/etc/a.cfg, /tmp]',
  '[docker, run, -p, 127.0.0.1:2223:2223/tcp, app]',
  '[app, --password-file, /run/hsm]',
  '[--pin, CKR_PIN_INCORRECT]',
  'Login with pin C_Login',
  'Login with pin C_Login() failed',
  'Login with pin C_Login\nline2',
  'Login with pin C_Login=CKR_PIN_INCORRECT',
  'Login with pin pkcs11: 0xA0: CKR_PIN_INCORRECT',
  'Login with pin Cfm3LoginHSM returned 0xa3',
  'Login with password failed(0x000000a0)',
  'Login with password RET_USER_LOGIN_FAILURE',
  'Login with password javax.security.auth.login.FailedLoginException: no user',
  'Login with password & token',
  'Login with password -> failed',
  'GetSessionToken: SignatureDoesNotMatch',
  'sessionToken 0x00000000001c0a12 is closed',
  'at getSessionToken (/app/node_modules/sts/index.js:12:3)',
  'expected -----BEGIN PRIVATE KEY----- PKCS8EncodedKeySpec',
  'expected -----BEGIN PRIVATE KEY-----\nCaused by: PKCS11RuntimeException',
  'AWS_SESSION_TOKEN is not set, sessionToken: undefined',
  'expected -----BEGIN PRIVATE KEY----- but got CKR_DATA_INVALID\nInvalidKeySpecException',
  `-----BEGIN CERTIFICATE-----\n${keyLine}\n-----END CERTIFICATE-----`,
  `key id ${keyLine}`,
  'no -----BEGIN PRIVATE KEY----- InvalidKeySpecException',
  'expected -----BEGIN PRIVATE KEY-----\nkey 0x00000000001C0A12\nlabel "paymentSigningKey2026"\nfailed: UserLoginFailure',
  'at sts.getSessionToken(AWSSecurityTokenServiceClient.java:1)',
  'GetSessionToken: InvalidClientTokenId',
  'sessionToken: ExpiredTokenException',
  String.raw`secrets\test1 is not in C:\new\users`,
];

describe('a quoted string', () => {
  for (const [name, quote] of Object.entries(quotings)) {
    it(`has its secrets masked in ${name}`, () => {
      for (const text of [...Object.values({ ...examples, ...examplesInContext }), ...keys])
        assert.doesNotMatch(maskSecrets(quote(`failed\n${text}`)), /hunter/);
    });

    it(`is unchanged without a secret in ${name}`, () => {
      for (const text of [...harmless, ...harmless.map(quote)])
        assert.equal(maskSecrets(text), text);
    });
  }

  it('keeps its escapes around a mask', () => {
    assert.equal(maskSecrets(gson('<a> PIN=hunter22 -v <b>')), gson('<a> PIN=**** -v <b>'));
  });

  it('is masked like a line of its own if it has no escapes', () => {
    assert.equal(maskSecrets(json('password hunter22')), json('password ****'));
  });

  it('keeps an error that begins like a setting, but not the words of a password', () => {
    for (const [text, expected = text] of [
      ['pin: hunter22 gave CKR_PIN_INCORRECT', 'pin: **** gave CKR_PIN_INCORRECT'],
      ['credentials: hunter22 is incorrect', 'credentials: **** is incorrect'],
      ['SecretKey 0x00000000001c0a12 not found'],
      ['SecretKey 262151 not found'],
      ['PIN C_Login failed'],
      ['pass 2 complete'],
      ['pin: hunter22 gave UserLoginFailure', 'pin: **** gave UserLoginFailure'],
      ['secrets: hunter22 was denied', 'secrets: **** was denied'],
      ['password: this is not hunter22', 'password: ****'],
      ['passwd: my hunter22 is not it', 'passwd: ****'],
      ['with password cku_hunter22', 'with password ****'],
    ])
      assert.equal(maskSecrets(`level=error err="${text}"`), `level=error err="${expected}"`);
  });

  it('is masked whole if it is nested too deeply to read', () => {
    assert.equal(maskSecrets(`"PIN\\${'u005c'.repeat(20)}u003dhunter22"`), '"****"');
  });
});

describe('a private key or another secret without the name of a password', () => {
  it('is masked up to a return code', () => {
    assert.equal(
      maskSecrets('with password\thunter22(CKR_PIN_INCORRECT)'),
      'with password\t****(CKR_PIN_INCORRECT)',
    );
  });

  it('is masked if it only resembles a function, a code or an error', () => {
    for (const word of ['C_Hunter', 'c_login', 'C_Login22', '0xdeadbeef', 'Hunter2Error', 'error!'])
      for (const text of ['with pin %', '[keytool, -storepass, %]', '[sqlcmd, -P, %]'])
        assert.equal(maskSecrets(text.replace('%', word)), text.replace('%', '****'));
  });

  it('is masked in a list with the arguments of loginHSM', () => {
    const command = '[key_mgmt_util, singlecmd, loginHSM, -u, CU, -s, app, -p';
    assert.equal(maskSecrets(`${command}, hunter22, listUsers]`), `${command}, ****, listUsers]`);
  });

  it('is masked in a list whose first program passes it on to another', () => {
    for (const start of ['mvn, exec:java, -p', 'docker, run, db, -P', 'pkpspeed, -s, java, -p'])
      assert.equal(maskSecrets(`[${start}, hunter22]`), `[${start}, ****]`);
  });

  it('is masked up to the end of the key', () => {
    assert.equal(
      maskSecrets([...pem(keyLine), keyLine].join('\n')),
      [...pem('****'), keyLine].join('\n'),
    );
  });

  it('is masked among many lines that need no decoding @slow', () => {
    const { unquotedList, afterWithPassword, sessionToken, bareSessionToken, privateKey } =
      examples;
    const texts = [
      ...keys,
      'refused, password is: hunter-2027',
      'refused credentials app_cu:hunter22',
      unquotedList,
      afterWithPassword,
      sessionToken,
      bareSessionToken,
      privateKey,
      examples.urlWithoutUser,
      examples.bearerToken,
      examples.keyBytes,
      examples.keyMaterial,
    ];
    const lines = texts.flatMap((text) => `${'is up\n'.repeat(20)}${text}`.split('\n'));
    for (const wrap of [
      (line: string) => line,
      (line: string) => `Mar 12 03:12:07 host app[812]: ${line}`,
      (log: string) => JSON.stringify({ log }),
    ]) {
      const log = atOnce(indexClientLog(`${lines.map(wrap).join('\n')}\n`.repeat(40)));
      for (const row of log.kinds.keys()) assert.doesNotMatch(log.text(row), /hunter/);
    }
  });
});

describe('the patterns for secrets', () => {
  for (const [name, example] of Object.entries(examples)) {
    it(`mask ${example} with ${name}, both alone and with all other patterns`, () => {
      assert.doesNotMatch(example.replace(secretPatterns[name as PatternName], '$1'), /hunter/);
      assert.doesNotMatch(maskSecrets(example), /hunter/);
    });
  }

  for (const [title, example] of Object.entries(examplesInContext))
    it(`mask ${title}`, () => assert.doesNotMatch(maskSecrets(example), /hunter/));
});

describe('the text after a masked password', () => {
  it('stays readable if it is a host with its port, a cause or another column', () => {
    for (const rest of ['@hsm.example.com:2223', ':CKR_PIN_INCORRECT', '\tC_Login', '\tslot1=up']) {
      assert.equal(
        maskSecrets(`bad credentials app:hunter22${rest}`),
        `bad credentials app:****${rest}`,
      );
    }
  });
});
