export interface ProfileForm {
  readonly with: string;
  /** `p` by default. */
  readonly profile?: string;
  readonly config?: string;
  readonly credentials?: string | Buffer;
  /** The access key that signs, or the error. STS and IAM Identity Center issue `ISSUED`. */
  readonly expected: string | RegExp;
  /** Its only warning. */
  readonly warning?: RegExp;
}

export const keys = (id: string): string =>
  `aws_access_key_id = ${id}\naws_secret_access_key = not-shown\n`;
export const role = 'role_arn = arn:aws:iam::111122223333:role/Auditor\n';
const [ownKeys, otherKeys] = [keys('OWN'), keys('OTHER')];
const account = 'sso_account_id = 111122223333\nsso_role_name = Reader\n';
export const sso = (name: string): string =>
  `[profile p]\nsso_session = ${name}\n${account}[sso-session '${name}']\nsso_start_url = http://127.0.0.1/start#/\nsso_region = eu-west-1\n`;
/** HELPER stands for a program that returns its arguments as the access key. */
const helper = (args: string): string => `[profile p]\ncredential_process = HELPER ${args}\n`;

export const awsCliForms: readonly ProfileForm[] = [
  {
    with: 'a comment on the next header',
    credentials: `[p]\n${ownKeys}[q]# test\n${otherKeys}`,
    expected: 'OWN',
  },
  {
    with: 'text after its header',
    credentials: `[q]\n${otherKeys}[p] (audit)\n${ownKeys}`,
    expected: 'OWN',
  },
  { with: 'names in upper case', credentials: `[p]\n${ownKeys.toUpperCase()}`, expected: 'OWN' },
  { with: 'colons', credentials: `[p]\n${ownKeys.replaceAll(' =', ':')}`, expected: 'OWN' },
  {
    with: 'CR as the line end',
    credentials: `[p]\r${ownKeys.replaceAll('\n', '\r')}`,
    expected: 'OWN',
  },
  {
    with: 'indented lines after an empty value',
    credentials: `[p]\n  output =\n${ownKeys.replace(/^/gm, '  ')}`,
    expected: 'OWN',
  },
  { with: 'nested settings', config: `[profile p]\ns3 =\n  ${role}${ownKeys}`, expected: 'OWN' },
  { with: 'inherited keys', credentials: `[p]\n[DEFAULT]\n${ownKeys}`, expected: 'OWN' },
  {
    with: 'a space in its name',
    profile: 'a b',
    credentials: `[a b]\n${ownKeys}`,
    expected: 'OWN',
  },
  {
    with: 'an apostrophe',
    profile: "Zoë's",
    config: `[profile 'Zoë'"'"'s']\n${ownKeys}`,
    expected: 'OWN',
  },
  {
    with: 'an escaped space',
    profile: 'a b',
    config: `[profile  a\\ b ]\n${ownKeys}`,
    expected: 'OWN',
  },
  {
    with: 'both spellings of default',
    profile: 'default',
    config: `[profile default]\n${otherKeys}[default]\n${ownKeys}`,
    expected: 'OWN',
  },
  {
    with: 'keys in both files',
    config: `[profile p]\n${otherKeys}`,
    credentials: `[p]\n${ownKeys}`,
    expected: 'OWN',
  },
  {
    with: 'a # in its source',
    credentials: `[p]\n${role}source_profile = a #2\n[a #2]\n${ownKeys}`,
    expected: 'ISSUED',
  },
  {
    with: 'itself as its source',
    credentials: `[p]\n${role}source_profile = p\n${ownKeys}`,
    expected: 'ISSUED',
  },
  {
    with: 'two roles',
    credentials: `[p]\n${role}source_profile = q\n[q]\n${role}source_profile = r\n[r]\n${ownKeys}`,
    expected: 'ISSUED',
  },
  {
    with: 'the environment as its source',
    config: `[profile p]\n${role}credential_source = Environment`,
    expected: 'ISSUED',
  },
  {
    with: 'the container as its source',
    config: `[profile p]\n${role}credential_source = EcsContainer`,
    expected: 'ISSUED',
  },
  {
    with: 'a web identity',
    config: `[profile p]\n${role}web_identity_token_file = TOKEN`,
    expected: 'ISSUED',
  },
  {
    with: 'only a region, in a container',
    config: '[profile p]\nregion = eu-west-1',
    expected: 'ISSUED',
  },
  { with: 'a quoted session that needs renewal', config: sso('Example Bank'), expected: 'ISSUED' },
  {
    with: 'a session and old keys',
    config: sso('corp'),
    credentials: `[p]\n${otherKeys}`,
    expected: 'ISSUED',
  },
  { with: 'a session and a process', config: helper('OTHER') + sso('both'), expected: 'ISSUED' },
  { with: 'a process and old keys', config: helper('OWN') + otherKeys, expected: 'OWN' },
  { with: 'a process on two lines', config: helper('OW\n  N'), expected: 'OWN' },
  { with: 'punctuation in its process', config: helper('O&W "N #;"'), expected: 'OWN' },
  { with: 'a $ and brackets in its process', config: helper('O$W(N)'), expected: 'OWN' },
  { with: 'escaped quotes in its process', config: helper('"O\\" ; WN\\""'), expected: 'OWN' },
  { with: 'a script in its process', config: helper('"\n  O = W\n  [ N ]"'), expected: 'OWN' },
  {
    with: 'a JSON value',
    config: `[profile p]\npolicy = {\n  "a": [\n  ["b"]\n  ]\n  }\n${ownKeys}`,
    expected: 'OWN',
  },
];

/** The AWS CLI refuses or misreads these, but what they mean is clear. */
export const forgivenForms: readonly ProfileForm[] = [
  {
    with: 'a session that only its process has signed in to',
    config: helper('OWN') + sso('vault'),
    expected: 'OWN',
    warning: /Using the credential process of profile "p"/,
  },
  {
    with: 'pasted keys and no sign-in',
    config: sso('out'),
    credentials: `[p]\n${ownKeys}`,
    expected: 'OWN',
    warning: /Using the access key of profile "p"/,
  },
  {
    with: 'a process and a login session that is signed out',
    config: `${helper('OWN')}login_session = out`,
    expected: 'OWN',
    warning: /Using the credential process/,
  },
  {
    with: 'a role that its process assumes',
    config: `${helper('OWN')}${role}source_profile = q\n[profile q]`,
    expected: 'OWN',
    warning: /line 1: .* must assume the role itself/,
  },
  {
    with: 'an unclosed header below it',
    credentials: `[p]\n${ownKeys}[q\n${otherKeys}`,
    expected: 'OWN',
    warning: /credentials, line 4: A header/,
  },
  {
    with: 'keys without a header above it',
    credentials: `#[q]\n${otherKeys}[p]\n${ownKeys}`,
    expected: 'OWN',
    warning: /credentials, line 2: A header/,
  },
  {
    with: 'a second definition',
    config: helper('OTHER') + helper('OWN'),
    expected: 'OWN',
    warning: /line 4: Using the later credential_process/,
  },
  {
    with: 'two secrets for one access key',
    credentials: `[p]\naws_secret_access_key = old\n${ownKeys}`,
    expected: 'OWN',
    warning: /line 4: Using the later aws_secret_access_key/,
  },
  {
    with: 'a second header that quotes its name',
    config: `[profile p]\n${ownKeys}[profile "p"]\noutput = json`,
    expected: 'OWN',
    warning: /line 4: .* defined twice/,
  },
  {
    with: 'its secret in the other file',
    config: '[profile p]\naws_secret_access_key = not-shown',
    credentials: '[p]\naws_access_key_id = OWN',
    expected: 'OWN',
    warning: /from the other file/,
  },
  {
    with: 'the name DEFAULT',
    profile: 'DEFAULT',
    credentials: `[DEFAULT]\n${ownKeys}`,
    expected: 'OWN',
    warning: /Rename it/,
  },
  { with: 'a BOM', credentials: `\ufeff[p]\n${ownKeys}`, expected: 'OWN' },
  { with: 'UTF-16', credentials: Buffer.from(`\ufeff[p]\n${ownKeys}`, 'utf16le'), expected: 'OWN' },
  {
    with: 'Windows-1252',
    profile: 'ü',
    credentials: Buffer.from(`[ü]\n${ownKeys}`, 'latin1'),
    expected: 'OWN',
  },
  { with: 'a comment after a value', credentials: `[p]\n${keys('OWN ; new')}`, expected: 'OWN' },
  {
    with: 'a stray line',
    credentials: `[p]\n// ask Ann [audit]\n${ownKeys}[p]\n${ownKeys}`,
    expected: 'OWN',
    warning: /line 2: This is not a setting/,
  },
  {
    with: 'another profile that has two sets of keys',
    credentials: `[p]\n${ownKeys}[q]\n${ownKeys}${otherKeys}`,
    expected: 'OWN',
  },
];

export const refusedForms: readonly ProfileForm[] = [
  {
    with: 'UTF-16 without a byte order mark',
    credentials: Buffer.from(`[p]\n${ownKeys}`, 'utf16le'),
    expected: /credentials: it is written in UTF-16 without a byte order mark/,
  },
  { with: 'no section', expected: /have no profile "p"/ },
  {
    with: 'an unclosed header',
    config: `[profile p\n${role}`,
    credentials: `[p]\n${ownKeys}`,
    expected: /config, line 1: A header/,
  },
  {
    with: 'a role after a line that may be a header',
    config: `[profile p]\nsee [wiki]\n${role}`,
    credentials: `[p]\n${ownKeys}`,
    expected: /config, line 2: A header/,
  },
  {
    with: 'keys that have no header',
    config: '[profile p]',
    credentials: ownKeys,
    expected: /credentials, line 1: A header/,
  },
  {
    with: 'other keys in a second definition',
    credentials: `[p]\n${ownKeys}[p]\n${otherKeys}`,
    expected: /line 5: aws_access_key_id is set twice/,
  },
  {
    with: 'a process as the source of its own role',
    config: `${helper('OTHER')}${role}source_profile = p`,
    expected: /line 1: .*source_profile/,
  },
  {
    with: 'a process that is not installed',
    config: '[profile p]\ncredential_process = no-such-helper',
    expected: /credential process of profile "p"/,
  },
  {
    with: 'a commented-out header below it',
    credentials: `[p]\n${ownKeys}#[q]\n${otherKeys}`,
    expected: /credentials, line 5: aws_access_key_id is set twice/,
  },
  {
    with: 'an access key without its secret',
    config: `[profile p]\n${otherKeys}`,
    credentials: '[p]\naws_access_key_id = OWN',
    expected: /credentials, line 1: .* incomplete/,
  },
  { with: 'an empty key', credentials: `[p]\n${keys('')}`, expected: /line 1: .* incomplete/ },
  {
    with: 'a quoted key',
    credentials: `[p]\n${keys('“A”')}`,
    expected: /line 1: .* without quotes/,
  },
  {
    with: 'a role without a source',
    config: `\n[profile p]\n${role}${ownKeys}`,
    expected: /config, line 2: .*source_profile/,
  },
  {
    with: 'a missing source',
    config: `[profile p]\n${role}source_profile = q`,
    expected: /config, line 1: .*source_profile/,
  },
  {
    with: 'a cycle of source profiles',
    config: `[profile p]\n${role}source_profile = p`,
    expected: /config, line 1: .*source_profile/,
  },
  {
    with: 'a missing session',
    config: `[profile p]\nsso_session = x\n${account}`,
    expected: /config, line 1: There is no sso-session "x"/,
  },
  { with: 'a # in its session', config: sso('Bank #2'), expected: /config, line 5: .*Rename/ },
  {
    with: 'a process that gets no code',
    config: helper('ask'),
    expected: /profile "p" returned no credentials.*config, line 1\..* The process said: Code:$/,
  },
  {
    with: 'a source profile whose process fails',
    profile: 'q',
    config: `${helper('ask')}[profile q]\n${role}source_profile = p`,
    expected: /process of profile "p" returned no credentials/,
  },
];
