export interface ProfileForm {
  readonly with: string;
  /** `p` by default. */
  readonly profile?: string;
  readonly config?: string;
  readonly credentials?: string | Buffer;
  /** The access key that signs, or the error. STS and IAM Identity Center issue `ISSUED`. */
  readonly gives: string | RegExp;
  /** Its only warning. */
  readonly warns?: RegExp;
}

export const keys = (id: string): string =>
  `aws_access_key_id = ${id}\naws_secret_access_key = not-shown\n`;
export const role = 'role_arn = arn:aws:iam::111122223333:role/Auditor\n';
const [own, other] = [keys('OWN'), keys('OTHER')];
const account = 'sso_account_id = 111122223333\nsso_role_name = Reader\n';
export const sso = (name: string): string =>
  `[profile p]\nsso_session = ${name}\n${account}[sso-session '${name}']\nsso_start_url = http://127.0.0.1/start#/\nsso_region = eu-west-1\n`;
/** HELPER stands for a program that returns its arguments as the access key. */
const helper = (words: string): string => `[profile p]\ncredential_process = HELPER ${words}\n`;

export const awsCliForms: readonly ProfileForm[] = [
  {
    with: 'a comment on the next header',
    credentials: `[p]\n${own}[q]# test\n${other}`,
    gives: 'OWN',
  },
  { with: 'text after its header', credentials: `[q]\n${other}[p] (audit)\n${own}`, gives: 'OWN' },
  { with: 'names in upper case', credentials: `[p]\n${own.toUpperCase()}`, gives: 'OWN' },
  { with: 'colons', credentials: `[p]\n${own.replaceAll(' =', ':')}`, gives: 'OWN' },
  { with: 'CR as the line end', credentials: `[p]\r${own.replaceAll('\n', '\r')}`, gives: 'OWN' },
  {
    with: 'indented lines after an empty value',
    credentials: `[p]\n  output =\n${own.replace(/^/gm, '  ')}`,
    gives: 'OWN',
  },
  { with: 'nested settings', config: `[profile p]\ns3 =\n  ${role}${own}`, gives: 'OWN' },
  { with: 'inherited keys', credentials: `[p]\n[DEFAULT]\n${own}`, gives: 'OWN' },
  { with: 'a space in its name', profile: 'a b', credentials: `[a b]\n${own}`, gives: 'OWN' },
  {
    with: 'an apostrophe',
    profile: "Zoë's",
    config: `[profile 'Zoë'"'"'s']\n${own}`,
    gives: 'OWN',
  },
  { with: 'an escaped space', profile: 'a b', config: `[profile  a\\ b ]\n${own}`, gives: 'OWN' },
  {
    with: 'both spellings of default',
    profile: 'default',
    config: `[profile default]\n${other}[default]\n${own}`,
    gives: 'OWN',
  },
  {
    with: 'keys in both files',
    config: `[profile p]\n${other}`,
    credentials: `[p]\n${own}`,
    gives: 'OWN',
  },
  {
    with: 'a # in its source',
    credentials: `[p]\n${role}source_profile = a #2\n[a #2]\n${own}`,
    gives: 'ISSUED',
  },
  {
    with: 'itself as its source',
    credentials: `[p]\n${role}source_profile = p\n${own}`,
    gives: 'ISSUED',
  },
  {
    with: 'two roles',
    credentials: `[p]\n${role}source_profile = q\n[q]\n${role}source_profile = r\n[r]\n${own}`,
    gives: 'ISSUED',
  },
  {
    with: 'the environment as its source',
    config: `[profile p]\n${role}credential_source = Environment`,
    gives: 'ISSUED',
  },
  {
    with: 'the container as its source',
    config: `[profile p]\n${role}credential_source = EcsContainer`,
    gives: 'ISSUED',
  },
  {
    with: 'a web identity',
    config: `[profile p]\n${role}web_identity_token_file = TOKEN`,
    gives: 'ISSUED',
  },
  {
    with: 'only a region, in a container',
    config: '[profile p]\nregion = eu-west-1',
    gives: 'ISSUED',
  },
  { with: 'a quoted session that needs renewal', config: sso('Example Bank'), gives: 'ISSUED' },
  {
    with: 'a session and old keys',
    config: sso('corp'),
    credentials: `[p]\n${other}`,
    gives: 'ISSUED',
  },
  { with: 'a session and a process', config: helper('OTHER') + sso('both'), gives: 'ISSUED' },
  { with: 'a process and old keys', config: helper('OWN') + other, gives: 'OWN' },
  { with: 'a process on two lines', config: helper('OW\n  N'), gives: 'OWN' },
  { with: 'punctuation in its process', config: helper('O&W "N #;"'), gives: 'OWN' },
  { with: 'a $ and brackets in its process', config: helper('O$W(N)'), gives: 'OWN' },
  { with: 'escaped quotes in its process', config: helper('"O\\" ; WN\\""'), gives: 'OWN' },
  { with: 'a script in its process', config: helper('"\n  O = W\n  [ N ]"'), gives: 'OWN' },
  {
    with: 'a JSON value',
    config: `[profile p]\npolicy = {\n  "a": [\n  ["b"]\n  ]\n  }\n${own}`,
    gives: 'OWN',
  },
];

/** The AWS CLI refuses or misreads these, but what they mean is clear. */
export const forgivenForms: readonly ProfileForm[] = [
  {
    with: 'a session that only its process has signed in to',
    config: helper('OWN') + sso('vault'),
    gives: 'OWN',
    warns: /Using the credential process of profile "p"/,
  },
  {
    with: 'pasted keys and no sign-in',
    config: sso('out'),
    credentials: `[p]\n${own}`,
    gives: 'OWN',
    warns: /Using the access key of profile "p"/,
  },
  {
    with: 'a process and a login session that is signed out',
    config: `${helper('OWN')}login_session = out`,
    gives: 'OWN',
    warns: /Using the credential process/,
  },
  {
    with: 'a role that its process assumes',
    config: `${helper('OWN')}${role}source_profile = q\n[profile q]`,
    gives: 'OWN',
    warns: /line 1: .* must assume the role itself/,
  },
  { with: 'an operator in its process', config: helper('OWN && exit'), gives: 'OWN' },
  {
    with: 'an unclosed header below it',
    credentials: `[p]\n${own}[q\n${other}`,
    gives: 'OWN',
    warns: /credentials, line 4: A header/,
  },
  {
    with: 'keys without a header above it',
    credentials: `#[q]\n${other}[p]\n${own}`,
    gives: 'OWN',
    warns: /credentials, line 2: A header/,
  },
  {
    with: 'a second definition',
    config: helper('OTHER') + helper('OWN'),
    gives: 'OWN',
    warns: /line 4: Using the later credential_process/,
  },
  {
    with: 'two secrets for one access key',
    credentials: `[p]\naws_secret_access_key = old\n${own}`,
    gives: 'OWN',
    warns: /line 4: Using the later aws_secret_access_key/,
  },
  {
    with: 'a second header that quotes its name',
    config: `[profile p]\n${own}[profile "p"]\noutput = json`,
    gives: 'OWN',
    warns: /line 4: .* defined twice/,
  },
  {
    with: 'its secret in the other file',
    config: '[profile p]\naws_secret_access_key = not-shown',
    credentials: '[p]\naws_access_key_id = OWN',
    gives: 'OWN',
    warns: /from the other file/,
  },
  {
    with: 'the name DEFAULT',
    profile: 'DEFAULT',
    credentials: `[DEFAULT]\n${own}`,
    gives: 'OWN',
    warns: /Rename it/,
  },
  { with: 'a BOM', credentials: `\ufeff[p]\n${own}`, gives: 'OWN' },
  { with: 'UTF-16', credentials: Buffer.from(`\ufeff[p]\n${own}`, 'utf16le'), gives: 'OWN' },
  {
    with: 'Windows-1252',
    profile: 'ü',
    credentials: Buffer.from(`[ü]\n${own}`, 'latin1'),
    gives: 'OWN',
  },
  { with: 'a comment after a value', credentials: `[p]\n${keys('OWN ; new')}`, gives: 'OWN' },
  {
    with: 'a stray line',
    credentials: `[p]\n// ask Ann [audit]\n${own}[p]\n${own}`,
    gives: 'OWN',
    warns: /line 2: This is not a setting/,
  },
  {
    with: 'another profile that has two sets of keys',
    credentials: `[p]\n${own}[q]\n${own}${other}`,
    gives: 'OWN',
  },
];

export const refusedForms: readonly ProfileForm[] = [
  { with: 'no section', gives: /have no profile "p"/ },
  {
    with: 'an unclosed header',
    config: `[profile p\n${role}`,
    credentials: `[p]\n${own}`,
    gives: /config, line 1: A header/,
  },
  {
    with: 'a role after a line that may be a header',
    config: `[profile p]\nsee [wiki]\n${role}`,
    credentials: `[p]\n${own}`,
    gives: /config, line 2: A header/,
  },
  {
    with: 'keys that have no header',
    config: '[profile p]',
    credentials: own,
    gives: /credentials, line 1: A header/,
  },
  {
    with: 'other keys in a second definition',
    credentials: `[p]\n${own}[p]\n${other}`,
    gives: /line 5: aws_access_key_id is set twice/,
  },
  {
    with: 'a process as the source of its own role',
    config: `${helper('OTHER')}${role}source_profile = p`,
    gives: /line 1: .*source_profile/,
  },
  {
    with: 'a process that is not installed',
    config: '[profile p]\ncredential_process = no-such-helper',
    gives: /credential process of profile "p"/,
  },
  {
    with: 'a commented-out header below it',
    credentials: `[p]\n${own}#[q]\n${other}`,
    gives: /credentials, line 5: aws_access_key_id is set twice/,
  },
  {
    with: 'an access key without its secret',
    config: `[profile p]\n${other}`,
    credentials: '[p]\naws_access_key_id = OWN',
    gives: /credentials, line 1: .* incomplete/,
  },
  { with: 'an empty key', credentials: `[p]\n${keys('')}`, gives: /line 1: .* incomplete/ },
  { with: 'a quoted key', credentials: `[p]\n${keys('“A”')}`, gives: /line 1: .* without quotes/ },
  {
    with: 'a role without a source',
    config: `\n[profile p]\n${role}${own}`,
    gives: /config, line 2: .*source_profile/,
  },
  {
    with: 'a missing source',
    config: `[profile p]\n${role}source_profile = q`,
    gives: /config, line 1: .*source_profile/,
  },
  {
    with: 'a cycle of source profiles',
    config: `[profile p]\n${role}source_profile = p`,
    gives: /config, line 1: .*source_profile/,
  },
  {
    with: 'a missing session',
    config: `[profile p]\nsso_session = x\n${account}`,
    gives: /config, line 1: There is no sso-session "x"/,
  },
  { with: 'a # in its session', config: sso('Bank #2'), gives: /config, line 5: .*Rename/ },
  {
    with: 'a process that gets no code',
    config: helper('ask'),
    gives: /profile "p" returned no credentials.*config, line 1\. The process said: Code:$/,
  },
  {
    with: 'a source profile whose process fails',
    profile: 'q',
    config: `${helper('ask')}[profile q]\n${role}source_profile = p`,
    gives: /process of profile "p" returned no credentials/,
  },
];
