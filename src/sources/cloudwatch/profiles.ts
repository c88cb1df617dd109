/** Where the SDK gets credentials. Determines the advice when they are missing. */
export type SignIn =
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
  readonly signIn: SignIn | undefined;
  /** The source profile that holds the credentials, if different. */
  readonly signInProfile?: string;
  /** Whether this profile or one of its source profiles assumes a role with MFA. */
  readonly asksForMfa?: true;
}

/** Environment variables or profile settings. */
export type Environment = Readonly<Record<string, string | undefined>>;

/**
 * Lists the profiles, sorted by name. Rereads the files each time, as users edit them while the
 * editor runs. This also refreshes the SDK's cache.
 */
export async function profiles(): Promise<readonly AwsProfile[]> {
  const { configFile, credentialsFile, settingsOf } = await configurationFiles();
  // The loader also returns other sections, with their prefix (`sso-session.x`, `services.x`).
  const inConfig = Object.keys(configFile).filter(
    (name) => !/^(sso-session|services)\./.test(name),
  );
  const names = new Set([...inConfig, ...Object.keys(credentialsFile)]);
  return [...names].sort().map((name) => {
    const chain = sourceProfiles(name, settingsOf);
    const asksForMfa = chain.some((one) => {
      const { role_arn, mfa_serial } = settingsOf(one);
      return Boolean(role_arn && mfa_serial);
    });
    const last = chain.at(-1) ?? name;
    return {
      name,
      region: settingsOf(name).region,
      signIn: signInOf(settingsOf(last)),
      ...(last !== name && { signInProfile: last }),
      ...(asksForMfa && { asksForMfa }),
    };
  });
}

/** Returns the environment's region, else the profile's. An explicit profile takes precedence. */
export async function defaultRegion(
  profileName?: string,
  environment: Environment = process.env,
): Promise<string | undefined> {
  const fromEnvironment = environmentRegion(environment);
  if (profileName === undefined && fromEnvironment !== undefined) return fromEnvironment;
  return (await profileInUse(profileName, environment)).found?.region ?? fromEnvironment;
}

export function environmentRegion(environment: Environment = process.env): string | undefined {
  return nonEmpty(environment.AWS_REGION) ?? nonEmpty(environment.AWS_DEFAULT_REGION);
}

export function hasKeys(environment: Environment = process.env): boolean {
  return Boolean(environment.AWS_ACCESS_KEY_ID && environment.AWS_SECRET_ACCESS_KEY);
}

/** The profile that the SDK uses for a connection. */
export interface ProfileInUse {
  readonly name: string;
  /** False for the implicit `default`, which need not exist. */
  readonly named: boolean;
  /** Undefined when no configuration file has it. */
  readonly found: AwsProfile | undefined;
  /** From the profile or the environment. */
  readonly signIn: SignIn | undefined;
}

/** @param profileName defaults to `AWS_PROFILE`, then `default` */
export async function profileInUse(
  profileName?: string,
  environment: Environment = process.env,
): Promise<ProfileInUse> {
  const given = profileName ?? nonEmpty(environment.AWS_PROFILE);
  const name = given ?? 'default';
  const found = (await profiles()).find((profile) => profile.name === name);
  const named = given !== undefined;
  const signIn =
    !named && hasKeys(environment)
      ? 'environment'
      : (found?.signIn ?? environmentSignIn(environment));
  return { name, named, found, signIn };
}

/** The SDK's fallbacks after profiles. */
function environmentSignIn(environment: Environment): SignIn | undefined {
  if (nonEmpty(environment.AWS_WEB_IDENTITY_TOKEN_FILE)) return 'webIdentity';
  const container =
    nonEmpty(environment.AWS_CONTAINER_CREDENTIALS_RELATIVE_URI) ??
    nonEmpty(environment.AWS_CONTAINER_CREDENTIALS_FULL_URI);
  return container === undefined ? undefined : 'container';
}

/** A profile's raw settings. May contain secrets: never store or display them. */
export interface ProfileSettings {
  readonly name: string;
  readonly own: Environment;
  /** Returns another section of the configuration file, such as `services.local`. */
  section(name: string): Environment | undefined;
}

/** @param profileName defaults to `AWS_PROFILE`, then `default` */
export async function profileSettings(
  profileName?: string,
  environment: Environment = process.env,
): Promise<ProfileSettings> {
  const { configFile, settingsOf } = await configurationFiles();
  const name = profileName ?? nonEmpty(environment.AWS_PROFILE) ?? 'default';
  return { name, own: settingsOf(name), section: (one) => configFile[one] };
}

/** Changes whenever a profile or one of its source profiles does. Contains secrets. */
export async function profileKey(name: string): Promise<string> {
  const { settingsOf } = await configurationFiles();
  return JSON.stringify([name, ...sourceProfiles(name, settingsOf).map(settingsOf)]);
}

async function configurationFiles() {
  const { loadSharedConfigFiles } = await import(
    /* webpackChunkName: "aws-logs" */ '@smithy/core/config'
  );
  const { configFile, credentialsFile } = await loadSharedConfigFiles({ ignoreCache: true });
  const settingsOf = (one: string): Environment => ({
    ...configFile[one],
    ...credentialsFile[one],
  });
  return { configFile, credentialsFile, settingsOf };
}

/** Treats an empty variable as unset, as the SDK does. */
export function nonEmpty(variable: string | undefined): string | undefined {
  return variable === '' ? undefined : variable;
}

/** Follows `source_profile` to the profile that has credentials. Stops at a cycle. */
function sourceProfiles(
  name: string,
  settingsOf: (profile: string) => Environment,
): readonly string[] {
  const chain = new Set<string>();
  let next: string | undefined = name;
  while (next !== undefined && !chain.has(next)) {
    chain.add(next);
    const { role_arn, source_profile }: Environment = settingsOf(next);
    next = role_arn === undefined ? undefined : source_profile;
  }
  return [...chain];
}

/** Values of `credential_source`. */
const credentialSources: Readonly<Record<string, SignIn>> = {
  Environment: 'environment',
  EcsContainer: 'container',
  Ec2InstanceMetadata: 'instance',
};

/** Follows the SDK's precedence: keys in a profile win over its SSO session. */
function signInOf(settings: Environment): SignIn | undefined {
  const { role_arn, credential_source } = settings;
  if (role_arn && credential_source) return credentialSources[credential_source];
  if (settings.aws_access_key_id && settings.aws_secret_access_key) return 'keys';
  if (role_arn && settings.web_identity_token_file) return 'webIdentity';
  if (settings.credential_process) return 'process';
  if (settings.sso_session ?? settings.sso_start_url) return 'sso';
  return settings.login_session ? 'login' : undefined;
}
