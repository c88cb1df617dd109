import { type AwsConfiguration, type MergedProfile, readAwsConfiguration } from './configuration';

/** Where credentials come from. Determines the advice when they are missing. */
export type SignInMethod =
  | 'keys'
  | 'webIdentity'
  | 'process'
  | 'sso'
  | 'login'
  | 'environment'
  | 'container'
  | 'instance';

/** A profile from the AWS configuration files. Contains no secrets. */
export interface AwsProfile {
  readonly name: string;
  readonly region: string | undefined;
  /** For a role, refers to the source credentials. */
  readonly signIn: SignInMethod | undefined;
  /** The source profile that holds the credentials, if different. */
  readonly signInProfile?: string;
  /** Whether this profile or one of its source profiles assumes a role with MFA. */
  readonly asksForMfa?: true;
}

/** Environment variables or profile settings. */
export type Environment = Readonly<Record<string, string | undefined>>;

/** Lists the profiles, sorted by name. */
export async function listProfiles(): Promise<readonly AwsProfile[]> {
  const files = await readAwsConfiguration();
  return [...files.profiles.keys()].sort().map((name) => {
    const { roles, source } = findRoleChain(name, files);
    const asksForMfa = roles.some(({ values }) => values.mfa_serial);
    const last = source?.name ?? name;
    return {
      name,
      region: files.profiles.get(name)?.values.region,
      signIn: source && signInOf(source),
      ...(last !== name && { signInProfile: last }),
      ...(asksForMfa && { asksForMfa }),
    };
  });
}

/** Returns the environment's region, else the profile's. An explicit profile takes precedence. */
export async function findDefaultRegion(
  profileName?: string,
  environment: Environment = process.env,
): Promise<string | undefined> {
  const fromEnvironment = environmentRegion(environment);
  if (profileName === undefined && fromEnvironment !== undefined) return fromEnvironment;
  return (await findProfileInUse(profileName, environment)).found?.region ?? fromEnvironment;
}

export function environmentRegion(environment: Environment = process.env): string | undefined {
  return nonEmpty(environment.AWS_REGION) ?? nonEmpty(environment.AWS_DEFAULT_REGION);
}

export function hasKeys(environment: Environment = process.env): boolean {
  return Boolean(environment.AWS_ACCESS_KEY_ID && environment.AWS_SECRET_ACCESS_KEY);
}

/** The profile that a connection uses. */
export interface ProfileInUse {
  readonly name: string;
  /** False for the implicit `default`, which need not exist. */
  readonly named: boolean;
  /** Undefined when no configuration file has it. */
  readonly found: AwsProfile | undefined;
  /** From the profile or the environment. */
  readonly signIn: SignInMethod | undefined;
}

/** @param profileName defaults to `AWS_PROFILE`, then `default` */
export async function findProfileInUse(
  profileName?: string,
  environment: Environment = process.env,
): Promise<ProfileInUse> {
  const given = profileName ?? nonEmpty(environment.AWS_PROFILE);
  const name = given ?? 'default';
  const found = (await listProfiles()).find((profile) => profile.name === name);
  const named = given !== undefined;
  const signIn = (await usesEnvironmentKeys(profileName, environment))
    ? 'environment'
    : (found?.signIn ?? environmentSignIn(environment));
  return { name, named, found, signIn };
}

/** Keys in the environment give way to `AWS_PROFILE`, unless that has only settings, such as a region. */
export async function usesEnvironmentKeys(
  profileName: string | undefined,
  environment: Environment = process.env,
): Promise<boolean> {
  if (profileName !== undefined || !hasKeys(environment)) return false;
  if (!environment.AWS_PROFILE) return true;
  const profile = (await readAwsConfiguration()).profiles.get(environment.AWS_PROFILE);
  return profile !== undefined && !profile.values.role_arn && signInOf(profile) === undefined;
}

/** The SDK's fallbacks after profiles. */
function environmentSignIn(environment: Environment): SignInMethod | undefined {
  if (nonEmpty(environment.AWS_WEB_IDENTITY_TOKEN_FILE)) return 'webIdentity';
  const container =
    nonEmpty(environment.AWS_CONTAINER_CREDENTIALS_RELATIVE_URI) ??
    nonEmpty(environment.AWS_CONTAINER_CREDENTIALS_FULL_URI);
  return container === undefined ? undefined : 'container';
}

/**
 * A profile's raw settings. May contain secrets: never store or display them.
 * @param profileName defaults to `AWS_PROFILE`, then `default`
 */
export async function readProfileSettings(
  profileName?: string,
  environment: Environment = process.env,
) {
  const files = await readAwsConfiguration();
  const name = profileName ?? nonEmpty(environment.AWS_PROFILE) ?? 'default';
  return { name, own: files.profiles.get(name)?.values ?? {}, services: files.services };
}

/** Changes whenever a profile or one of its source profiles does. Contains secrets. */
export async function profileKey(name: string): Promise<string> {
  const { roles, source } = findRoleChain(name, await readAwsConfiguration());
  return JSON.stringify([name, ...[...roles, source].map((one) => one?.values)]);
}

/** Treats an empty variable as unset, as the SDK does. */
export function nonEmpty(variable: string | undefined): string | undefined {
  return variable === '' ? undefined : variable;
}

/**
 * Returns the roles to assume and the profile that has credentials. If there is none, a role's own
 * credential process stands in: helpers such as aws-vault assume the role themselves.
 */
export function findRoleChain(name: string, files: AwsConfiguration) {
  const { roles, source } = followSourceProfiles(name, files);
  const helper = roles.find(
    (role) => signInOf(role) === 'process' && role.values.source_profile !== role.name,
  );
  if (helper === undefined || (source && (source.fault ?? signInOf(source))))
    return { roles, source };
  return { roles: roles.slice(0, roles.indexOf(helper)), source: helper };
}

/** There is no source if the chain is broken, ambiguous or circular. */
function followSourceProfiles(name: string, files: AwsConfiguration) {
  const roles: MergedProfile[] = [];
  let source = files.profiles.get(name);
  while (source?.values.role_arn && !source.values.web_identity_token_file) {
    const { aws_access_key_id, credential_source, source_profile = '' } = source.values;
    if (roles.length > 0 && aws_access_key_id) break;
    if (roles.includes(source)) return { roles };
    roles.push(source);
    if (credential_source) return source_profile ? { roles } : { roles, source };
    source = files.profiles.get(source_profile);
  }
  return { roles, source };
}

/** Values of `credential_source`. */
const credentialSources: Readonly<Record<string, SignInMethod>> = {
  Environment: 'environment',
  EcsContainer: 'container',
  Ec2InstanceMetadata: 'instance',
};

/** Follows the AWS CLI's precedence. Source: botocore, `ProfileProviderBuilder`. */
export function signInOf({
  values,
  hasKeysInCredentials,
}: MergedProfile): SignInMethod | undefined {
  const { role_arn, credential_source = '' } = values;
  if (role_arn && values.web_identity_token_file) return 'webIdentity';
  if (role_arn && credential_source) return credentialSources[credential_source];
  if (values.sso_account_id && values.sso_role_name) return 'sso';
  if (hasKeysInCredentials) return 'keys';
  if (values.login_session) return 'login';
  if (values.credential_process) return 'process';
  if (values.aws_access_key_id ?? values.aws_secret_access_key) return 'keys';
  const isPartOfSso = Object.keys(values).some((name) => name.startsWith('sso_'));
  return isPartOfSso ? 'sso' : credentialSources[credential_source];
}
