import assert from 'node:assert/strict';
import { secretPatterns, maskSecrets } from '../../../../src/log/text/secrets';

type PatternName = keyof typeof secretPatterns;

const examples: Record<PatternName, string> = {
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
  quotedBeforeAtSign: '"bob:hunter22 hunter22@library"',
  escapedSpaces: 'HSM_PASSWORD=****\\ hunter22',
  restOfCmdSet: 'set HSM_PASSWORD=**** hunter22',
};

/** For the patterns that depend on the rest of the line, or on the line above. */
const examplesInContext = {
  'a PIN beside a PKCS #11 library': 'libcloudhsm_pkcs11.so bob:hunter22',
  'an option of loginHSM without a space': 'loginHSM -u CU -s bob -phunter22',
  'a continued command': 'tool --password \\\n  hunter22',
  'an argument on the next line': '- --password\n- hunter22',
  'the value of an entry': '- name: HSM_PASSWORD\n  type: text\n  value: hunter22',
  'a YAML block': 'password: |\n  hunter22\n  hunter22',
  'a YAML block in an entry': '- name: HSM_PASSWORD\n  value: |\n    hunter22',
  'a folded YAML value': 'password: first\n  hunter22',
  'the arguments of an open call': 'login(\n  "hunter22")',
  'a hex dump': 'pPin[ulPinLen] 00007f / 8\n    00000000  68 75 6E 74 65 72 32 32  hunter22',
  'a value below its label': 'Password:\nhunter22',
};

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
