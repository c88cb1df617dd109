import assert from 'node:assert/strict';
import { atOnce } from '../../../../src/log/collections/slices';
import { indexClientLog } from '../../../../src/log/client/indexing/clientIndex';
import { ClientReader } from '../../../../src/log/client/indexing/clientReader';
import { decodeClientLine } from '../../../../src/log/client/lines/decodeClientLine';
import { explanationOf } from '../../../../src/log/client/lines/describeClientLine';
import { maskSecrets } from '../../../../src/log/text/secrets';
import { clientRecord } from '../../../fixtures/clientLines';
import { secret, typedPasswords } from '../../../fixtures/typedPasswords';

const wrappers: readonly ((line: string) => string)[] = [
  (line) => line,
  (line) => `${line}\r`,
  (message) => clientRecord({ message }),
  (log) => JSON.stringify({ log }),
  (line) => `2026-03-12T03:12:07.140123456Z stdout F ${line}`,
  (line) => `Mar 12 03:12:07 host bash[812]: ${line}`,
];

describe('a password or PIN', () => {
  for (const text of typedPasswords) {
    it(`is hidden in ${JSON.stringify(text.replace(secret, '…'))}`, () => {
      assert.doesNotMatch(maskSecrets(text), /Tr0ub/);
      assert.match(maskSecrets(text), /\*{4}/);
      const wrapped = wrappers.map((wrap) => text.split('\n').map(wrap).join('\n'));
      for (const whole of [...wrapped, JSON.stringify({ log: text })]) {
        const log = atOnce(indexClientLog(whole));
        const rows = Array.from(log.kinds, (_, row) => [log.line(row), log.text(row)]);
        assert.doesNotMatch(JSON.stringify([rows, log.samples, log.failures]), /Tr0ub/);
      }
    });
  }

  it('is hidden on the next line if that is in the next chunk and looks like many others', () => {
    const reader = new ClientReader('');
    const many = '12345678\n'.repeat(4000);
    reader.read(Buffer.from(`${many}login --password \\\n`));
    const piece = reader.read(Buffer.from(many));
    assert.deepEqual(
      [piece.text(0), piece.line(0).message, piece.text(1)],
      ['****', '****', '12345678'],
    );
    assert.notEqual(piece.pattern(1), undefined);
  });

  it('is hidden in quotes before an @ among many lines that need no decoding', () => {
    for (const line of [`{"target":"bob:a ${secret}@lib"}`, `to 'bob:a ${secret}@lib'`]) {
      const piece = new ClientReader('').read(Buffer.from(`${'started\n'.repeat(4000)}${line}\n`));
      assert.equal(piece.pattern(4000), undefined);
      assert.doesNotMatch(piece.text(4000), /Tr0ub/);
    }
  });

  it('is not assumed in the output after a prompt, or in the record after an option without its value', () => {
    for (const text of [
      'Enter password:\nConfirm password:\n{',
      'Enter password:\nError: login failed',
      `tool --password\n${clientRecord()}`,
      'secret:\n  name: hsm\n  key: user',
      'tool --verbose \\\n  file',
      'loginHSM CO admin -hpswd\nEnter password:',
      '- name: HSM_USER\n  value: bob',
    ])
      assert.equal(maskSecrets(text), text);
  });

  it('is hidden up to the end of its block, dump or quotes', () => {
    for (const [text, masked] of [
      ['- pin: |\n    a\n\n    b\n  user: bob', '- pin: |\n    ****\n\n    ****\n  user: bob'],
      [
        '[in] pNewPin[ulNewLen] [size : 0x6 (6)]\n    31323334 3536\nReturned:  0 CKR_OK',
        '[in] pNewPin[ulNewLen] [size : 0x6 (6)]\n    ****\nReturned:  0 CKR_OK',
      ],
      ['hsm:\n  pin: a\n    b\n  user: bob', 'hsm:\n  pin: ****\n    ****\n  user: bob'],
      ['Password: a\n  Login returned: 0xa3', 'Password: ****\n  Login returned: 0xa3'],
      ['password: a\n\tat App.main', 'password: ****\n\tat App.main'],
      ['user=bob password=a b host=hsm1', 'user=bob password=**** host=hsm1'],
      ['CLOUDHSM_PIN=bob:a cloudhsm-cli key list', 'CLOUDHSM_PIN=**** cloudhsm-cli key list'],
      ['-e "HSM_PIN=a b" -e "HSM_USER=bob"', '-e "HSM_PIN=**** -e "HSM_USER=bob"'],
    ] as const)
      assert.equal(maskSecrets(text), masked);
  });

  it('is masked without preventing a known message from being recognised', () => {
    const line = decodeClientLine('cannot load credentials: No credentials in the property bag');
    assert.equal(explanationOf(line)?.fact.name, 'No credentials in the property bag');
  });

  it('is hidden between colour codes, while other lines keep their colours', () => {
    const green = (word: string): string => `\u001b[32m${word}\u001b[0m`;
    assert.equal(maskSecrets(`HSM_PASSWORD${green('=')}${secret}`), 'HSM_PASSWORD=****');
    assert.equal(maskSecrets(`${green('loginHSM')} CO a ${secret}`), 'loginHSM CO a ****');
    assert.equal(maskSecrets(green('passed')), green('passed'));
  });

  it('is hidden up to the && that starts the next command in cmd.exe', () => {
    assert.equal(maskSecrets('set HSM_PIN=a b && java App'), 'set HSM_PIN=**** && java App');
  });

  it('is hidden in a named field of a Go struct, beside a PKCS #11 library', () => {
    const struct = (password: string): string =>
      `{Path:/opt/cloudhsm/lib/libcloudhsm_pkcs11.so Auth:bob:${password}}`;
    assert.equal(maskSecrets(struct('S3cretB')), struct('****'));
  });

  it('is hidden without the rest of a sentence that contains the word “set”', () => {
    assert.equal(
      maskSecrets('Failed to set user_pin=1234 for slot 1: CKR_PIN_INCORRECT'),
      'Failed to set user_pin=**** for slot 1: CKR_PIN_INCORRECT',
    );
  });

  it('is not assumed in a status word after “PIN:”, such as incorrect or locked', () => {
    for (const line of [
      'PIN: incorrect',
      'HSM login: PIN: locked, giving up',
      '{"msg":"wrong user or pin: invalid"}',
    ])
      assert.equal(maskSecrets(line), line);
  });

  it('is not assumed in a function name in an OpenSSL error, or in a URI without a PIN', () => {
    const uri = 'No key in hsm1 from org.openssl.engine:pkcs11:pkcs11:token=hsm1;object=a';
    const error = 'error:8207B0B3:PKCS#11 module:pkcs11_reload_key:Session handle invalid';
    for (const line of [uri, error]) assert.equal(maskSecrets(line), line);
    for (const line of [`${uri};pin-value=bob:Tulip9stone`, `${error} module:bob:Tulip9stone`])
      assert.doesNotMatch(maskSecrets(line), /Tulip/);
  });

  it('is hidden if it only begins like a status word, or follows another label', () => {
    for (const line of [
      ...['login with PIN: locked:Tulip9', 'login with PIN: locked9', 'PIN: locked out Tulip9'],
      ...['login with pin=locked', 'so-pin: locked', 'password: locked', 'with PIN: locked"9'],
    ])
      assert.doesNotMatch(maskSecrets(line), /locked|Tulip/, line);
  });

  it('is not assumed in ordinary lines that only resemble one with a secret', () => {
    for (const line of [
      'Command:  loginHSM -u CU -s bob -p ****',
      'aws-cloudhsm>loginHSM CO admin -hpswd',
      'loginHSM CO admin -hpswd -2fa /tmp/authdata',
      'Authorization failed for bob',
      'Enter password:',
      'docker run -p 8080:80 app',
      'mkdir -p /opt/cloudhsm/run',
      clientRecord({ module: 'cloudhsm_pkcs11::pin::C_SetPIN' }),
      'C_SetPIN: CKR_PIN_INVALID',
      'mapping 3 pins on the board',
      'Incorrect password for user bob',
      'Failed to set password for user bob',
      'setx /m n3fips_partition hsm1',
      'echo $env:HSM_PASSWORD | more',
      clientRecord(),
      'C_Login failed with error CKR_PIN_INCORRECT : 0x000000A0',
      'InvalidCredentialsException: refused',
      '\tat javax.crypto.spec.SecretKeySpec.<init>(SecretKeySpec.java:96)',
      'tests passed: 12, mapping: on',
      'pulled signer:1.2@sha256:0123abcd for bob@example.com',
      'set /p answer=Continue?',
      'Password changed',
      'Enter PIN for hsm1: the login failed',
      'echo done > status.txt',
      'hsm1 via cache.internal:6379/sessions and ip:10.20.30.40 (slots.go:1204)',
      'hsm1 with arn:aws:kms:eu-west-1:111122223333:key/a and https://example.com/keys',
      'libcloudhsm_pkcs11.so {Label:payments SlotID:2305843009213693953}',
      'owner:somebody has no library beside it',
      '8061C2:error:418000A0:PKCS#11 module:login:PIN incorrect:session.c:77:',
    ]) {
      assert.equal(maskSecrets(line), line);
    }
  });
});

describe('text with several colons beside a PKCS #11 library', () => {
  const nextToLibrary = (text: string): string => `&{libcloudhsm_pkcs11.so hsm1 ${text} 0}`;

  it('is masked entirely if it looks like a PIN', () => {
    for (const password of ['Xk3:9fjq2', 'a:b:c:long', 'summer:Holidays', '2026:Winter!'])
      assert.equal(
        maskSecrets(nextToLibrary(`app_user:${password}`)),
        nextToLibrary('app_user:****'),
      );
  });

  it('is left unchanged if it is an ARN, a name, an address or a source position', () => {
    for (const text of [
      'arn:aws:cloudhsm:eu-west-1:111122223333:cluster/cluster-abcdefghij2',
      'arn:aws:kms:eu-west-1:111122223333:key/1234abcd-12ab-34cd-56ef-1234567890ab',
      'fd00:ec2:0:1:a:b:c:254',
      'signer.js:1204:117',
      'cloudhsm_pkcs11::session',
      'com.amazonaws:cloudhsm-jce:5.16.2',
      'routines:ENGINE_by_id:no such engine',
      'Started:2026-03-12T03:12:07Z',
    ])
      assert.equal(maskSecrets(nextToLibrary(text)), nextToLibrary(text));
  });
});

describe('text that looks like a URI or an error code', () => {
  it('is left unchanged if it is a function and a reason in an OpenSSL error, for any library', () => {
    for (const library of ['Vendor defined', 'pkcs11 engine', 'PKCS#11 module']) {
      const line = `00AB:error:80009005:${library}:pkcs11_reload_key:Session handle invalid:a.c:1: hsm1`;
      assert.equal(maskSecrets(line), line);
    }
  });

  it('is masked if it does contain a password', () => {
    for (const line of [
      'libcloudhsm_pkcs11.so engine:pkcs11:token=hsm1;object=web;app:Maple7Quartz',
      'libcloudhsm_pkcs11.so engine:pkcs11:token=hsm1%3Bpin-value%3Dapp%3AMaple7Quartz',
      '00AB:error:418000A0:PKCS#11 module:app:Maple7Quartz',
      '00AB:error:418000A0:PKCS#11 module:login:app:Maple7Quartz',
      'SEC_ERROR_BAD_PASSWORD: Maple7Quartz',
    ])
      assert.doesNotMatch(maskSecrets(line), /Maple7Quartz/);
  });
});
