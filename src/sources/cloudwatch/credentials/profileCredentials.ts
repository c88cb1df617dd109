import { randomUUID } from 'node:crypto';
import { devNull } from 'node:os';
import * as sdk from '@aws-sdk/credential-providers';
import { externalDataInterceptor } from '@smithy/core/config';
import type { AwsCredentialIdentityProvider as Provider } from '@smithy/types';
import * as l10n from '@vscode/l10n';
import { hourSeconds } from '../../../log/time/units';
import type { AwsConnection } from '../../model/connection';
import { quietLogger as logger } from '../calls/quietLogger';
import {
  isLogsEndpoint,
  noEndpointVariants,
  resolveEndpoint,
  type SignInService,
} from '../calls/serviceConnection';
import { asksForSignIn } from '../errors/awsErrors';
import {
  type ProfileInUse,
  findProfileInUse,
  findRoleChain,
  type SignInMethod,
  signInOf,
  usesEnvironmentKeys,
} from './profiles';
import { configError } from './configFile';
import { type AwsConfiguration, type MergedProfile, readAwsConfiguration } from './configuration';
import { fromProcess, type ProcessInput } from './credentialProcess';
import { needsSignIn } from './environmentFallback';

/** The client settings with which to reach the sign-in services. */
export interface SignInTransport {
  readonly requestHandler: object;
  readonly useFipsEndpoint: boolean;
  readonly useDualstackEndpoint: boolean;
}

/** How a sign-in reaches the user. */
interface Interaction {
  readonly input: ProcessInput;
  readonly mfaCodeProvider: ((device: string) => Promise<string>) | undefined;
  readonly warn: (message: string) => void;
}

export const environmentKeys = sdk.fromEnv();

const noFiles = { filepath: devNull, configFilepath: devNull, logger };

/**
 * Gives the SDK's providers the settings that the AWS CLI would use. The SDK's own chain would go
 * on to the machine's role if a profile is missing or fails.
 * @throws HumanError if the profile is incomplete or ambiguous
 */
export async function createCredentialProvider(
  { name, region, profile }: AwsConnection,
  transport: SignInTransport,
  interaction: Interaction,
): Promise<Provider> {
  const { input, mfaCodeProvider, warn } = interaction;
  const files = await readAwsConfiguration();
  if (await usesEnvironmentKeys(profile)) {
    files.warnings.forEach(warn);
    return environmentKeys;
  }
  const inUse = await findProfileInUse(profile);
  const { roles, source } = resolveRoleChain(inUse, files, warn);

  const named = profile === undefined ? {} : { profile };
  const usesSts = roles.length > 0 || inUse.signIn === 'webIdentity';
  const { endpoint } = usesSts ? await resolveEndpoint({ name, region, ...named }, 'sts') : {};
  const clientConfig = {
    ...transport,
    region: roles[0]?.values.region ?? region,
    ...(endpoint && !isLogsEndpoint(endpoint) && { endpoint, ...noEndpointVariants }),
    ignoreConfiguredEndpointUrls: true,
  };
  const preferred = source && sourceCredentials(source, files, clientConfig, input);
  const first = preferred && withOwnCredentials(preferred, source, signInOf(source), interaction);
  const innermost = roles.at(-1);
  if (first === undefined && innermost !== undefined) {
    const sentence =
      'Profile "{0}" has no credentials with which to assume its role. Give it either a source_profile that has some, or a credential_source.';
    throw configError(innermost.location, l10n.t(sentence, innermost.name));
  }
  const provider = roles.reduceRight<Provider>(
    (masterCredentials, { values }) =>
      sdk.fromTemporaryCredentials({
        params: {
          RoleArn: values.role_arn,
          RoleSessionName: values.role_session_name ?? `aws-sdk-js-${Date.now()}`,
          ExternalId: values.external_id,
          SerialNumber: values.mfa_serial,
          DurationSeconds: Number(values.duration_seconds) || hourSeconds,
        },
        masterCredentials,
        clientConfig,
        logger,
        ...(mfaCodeProvider && { mfaCodeProvider }),
      }),
    first ?? sdk.fromNodeProviderChain({ ...named, ...noFiles, clientConfig }),
  );
  return roles[0] ? withOwnCredentials(provider, roles[0], 'role', interaction) : provider;
}

/** Warns of the mistakes that can be forgiven in a profile and its source profiles, and throws on the others. */
function resolveRoleChain(inUse: ProfileInUse, files: AwsConfiguration, warn: Interaction['warn']) {
  // The credentials without a header may be the ones that this profile lacks.
  if (inUse.found?.signIn === undefined && files.orphanFault) throw files.orphanFault;
  if (inUse.found === undefined && inUse.name !== 'default') {
    throw Object.assign(new Error('No such profile.'), { name: 'CredentialsProviderError' });
  }
  const { roles, source } = findRoleChain(inUse.name, files);
  const chain = source ? [...roles, source] : roles;
  for (const { fault } of chain) if (fault) throw fault;
  [...files.warnings, ...chain.flatMap(({ warnings }) => warnings)].forEach(warn);
  if (source?.values.role_arn && inUse.signIn === 'process') {
    const sentence =
      '{0}: Using the credential process of profile "{1}", because its role has no source with credentials. The process must assume the role itself.';
    warn(l10n.t(sentence, source.location, source.name));
  }
  return { roles, source };
}

/**
 * Falls back to the profile's own process or keys where the AWS CLI would stop. A helper such as
 * aws-vault keeps the sign-in to itself, and people paste keys from the access portal.
 */
function withOwnCredentials(
  preferred: Provider,
  profile: MergedProfile,
  tried: SignInMethod | 'role' | undefined,
  { input, warn }: Interaction,
): Provider {
  const { name, values } = profile;
  const hasProcess = values.credential_process !== undefined && tried !== 'process';
  // Keys beside a role are those of the user who assumes it.
  const hasKeys = values.aws_access_key_id !== undefined && tried !== 'keys' && !values.role_arn;
  if (!hasProcess && !hasKeys) return preferred;
  const fallback = hasProcess ? fromProcess(profile, input) : fromKeys(profile);
  const sentence = hasProcess
    ? 'Using the credential process of profile "{0}", because its other sign-in method failed. Sign in again, or remove the settings that you no longer use.'
    : 'Using the access key of profile "{0}", because its other sign-in method failed. Sign in again, or remove the settings that you no longer use.';
  return (caller) =>
    preferred(caller).catch(async (error: unknown) => {
      // An outage or a refused role is no reason to use old keys.
      const isUnusable = needsSignIn(error) || asksForSignIn(error);
      if (!isUnusable && !(hasProcess && tried === 'sso')) throw error;
      const credentials = await fallback();
      warn(l10n.t(sentence, name));
      return credentials;
    });
}

function fromKeys({ name, keys }: MergedProfile): Provider {
  const { aws_access_key_id: accessKeyId, aws_secret_access_key: secretAccessKey } = keys.values;
  if (!accessKeyId || !secretAccessKey || /["']|[^ -~]/.test(accessKeyId)) {
    const sentence =
      'Profile "{0}" has an incomplete or damaged key. Set aws_access_key_id and aws_secret_access_key, without quotes.';
    return () => Promise.reject(configError(keys.location, l10n.t(sentence, name)));
  }
  const sessionToken = keys.values.aws_session_token ?? keys.values.aws_security_token ?? '';
  return () => Promise.resolve({ accessKeyId, secretAccessKey, sessionToken });
}

function sourceCredentials(
  profile: MergedProfile,
  { sessions }: AwsConfiguration,
  clientConfig: SignInTransport,
  input: ProcessInput,
): Provider | undefined {
  const { values } = profile;
  switch (signInOf(profile)) {
    case 'keys':
      return fromKeys(profile);
    case 'process':
      return fromProcess(profile, input);
    case 'webIdentity':
      return sdk.fromTokenFile({
        webIdentityTokenFile: values.web_identity_token_file ?? '',
        roleArn: values.role_arn ?? '',
        ...(values.role_session_name && { roleSessionName: values.role_session_name }),
        clientConfig,
        logger,
      });
    case 'sso':
      return fromSso(profile, sessions, clientConfig);
    case 'login':
      return fromSettings(
        sdk.fromLoginCredentials,
        ['signin'],
        linesOf(values, /^(login_session|region)$/),
        clientConfig,
      );
    case 'environment':
      return environmentKeys;
    case 'container':
      return sdk.createCredentialChain(sdk.fromHttp({ logger }), sdk.fromContainerMetadata());
    case 'instance':
      return sdk.fromInstanceMetadata({ logger });
    case undefined:
      return undefined;
  }
}

function fromSso(
  { location, values }: MergedProfile,
  sessions: AwsConfiguration['sessions'],
  transport: SignInTransport,
): Provider {
  const lines = [...linesOf(values, /^sso_/)];
  const { sso_session: title = '' } = values;
  const session = sessions.get(title);
  if (title !== '') {
    if (session === undefined || /\s[#;]/.test(title)) {
      const sentence = session
        ? 'The AWS SDK cannot read the name "{0}". Rename the session without # or ; and sign in again.'
        : 'There is no sso-session "{0}". Correct the name, or add it with: aws configure sso-session';
      return () =>
        Promise.reject(configError(session?.location ?? location, l10n.t(sentence, title)));
    }
    // After a dot, the SDK takes a name with spaces too.
    lines.push(`[sso-session.${title}]`, ...linesOf(session.values, /^sso_/));
  }
  return fromSettings(sdk.fromSSO, ['sso', 'sso_oidc'], lines, transport);
}

function linesOf(values: MergedProfile['values'], names: RegExp): readonly string[] {
  return Object.keys(values).flatMap((name) => (names.test(name) ? `${name}=${values[name]}` : []));
}

/**
 * Passes settings to an SDK provider that reads them only from a file. The file is in memory, because a container may
 * have no writable folder. `externalDataInterceptor` is internal to the SDK: the tests of SSO profiles fail if an
 * update removes it.
 */
function fromSettings(
  from: (options: object) => Provider,
  services: readonly SignInService[],
  lines: readonly string[],
  { requestHandler }: SignInTransport,
): Provider {
  return async (caller) => {
    const isCustom = (await Promise.all(services.map(hasCustomEndpoint))).includes(true);
    const clientConfig = { requestHandler, ...(isCustom && noEndpointVariants) };
    const configFilepath = randomUUID();
    externalDataInterceptor.interceptFile(configFilepath, ['[default]', ...lines].join('\n'));
    try {
      return await from({ ...noFiles, clientConfig, profile: 'default', configFilepath })(caller);
    } finally {
      Reflect.deleteProperty(externalDataInterceptor.getFileRecord(), configFilepath);
    }
  };
}

/** The SDK finds these endpoints itself, in the environment and in the environment's profile. */
function hasCustomEndpoint(service: SignInService): Promise<boolean> {
  return resolveEndpoint({ name: '', region: '' }, service).then(
    ({ endpoint }) => endpoint !== undefined,
    () => false,
  );
}
