import { writeFile } from 'node:fs/promises';
import { devNull, tmpdir } from 'node:os';
import * as path from 'node:path';
import * as sdk from '@aws-sdk/credential-providers';
import type { AwsCredentialIdentityProvider as Provider } from '@smithy/types';
import * as l10n from '@vscode/l10n';
import type { AwsConnection } from '../../connections/connection';
import { makeTemporaryFolder, type TemporaryPath } from '../../files/temporaryPath';
import { HumanError } from '../../humanError';
import { quietLogger as logger } from '../calls/quietLogger';
import { isLogsEndpoint, serviceConnection } from '../calls/serviceConnection';
import { profileInUse, roleChain, signInOf, usesEnvironmentKeys } from '../profiles';
import { mistakeAt } from './configFile';
import { type Configuration, type Profile, readConfiguration } from './configuration';
import { fromProcess, type ProcessInput } from './credentialProcess';

/** The client settings with which to reach the sign-in services. */
export interface Transport {
  readonly requestHandler: object;
  readonly useFipsEndpoint: boolean;
  readonly useDualstackEndpoint: boolean;
}

const noFiles = { filepath: devNull, configFilepath: devNull, logger };

/**
 * Gives the SDK's providers the settings that the AWS CLI would use. The SDK's own chain would go
 * on to the machine's role if a profile is missing or fails.
 * @throws HumanError if the profile is incomplete or ambiguous
 */
export async function profileCredentials(
  { name, region, profile }: AwsConnection,
  transport: Transport,
  input: ProcessInput = 'none',
  mfaCodeProvider?: (device: string) => Promise<string>,
): Promise<Provider> {
  if (await usesEnvironmentKeys(profile)) return sdk.fromEnv();
  const inUse = await profileInUse(profile);
  if (inUse.found === undefined && inUse.name !== 'default') {
    throw Object.assign(new Error('No such profile.'), { name: 'CredentialsProviderError' });
  }
  const files = await readConfiguration();
  const { roles, source } = roleChain(inUse.name, files);
  for (const one of [...roles, source]) if (one?.fault) throw one.fault;
  const named = profile === undefined ? {} : { profile };
  const usesSts = roles.length > 0 || inUse.signIn === 'webIdentity';
  const { endpoint } = usesSts ? await serviceConnection({ name, region, ...named }, 'sts') : {};
  const clientConfig = {
    ...transport,
    region: roles[0]?.values.region ?? region,
    ...(endpoint && !isLogsEndpoint(endpoint) && { endpoint }),
    ignoreConfiguredEndpointUrls: true,
  };
  const first = source && sourceCredentials(source, files, clientConfig, input);
  const innermost = roles.at(-1);
  if (first === undefined && innermost !== undefined) {
    const sentence =
      'Profile "{0}" has no credentials with which to assume its role. Give it either a source_profile that has some, or a credential_source.';
    throw mistakeAt(innermost.place, l10n.t(sentence, innermost.name));
  }
  return roles.reduceRight<Provider>(
    (masterCredentials, { values }) =>
      sdk.fromTemporaryCredentials({
        params: {
          RoleArn: values.role_arn,
          RoleSessionName: values.role_session_name ?? `aws-sdk-js-${Date.now()}`,
          ExternalId: values.external_id,
          SerialNumber: values.mfa_serial,
          DurationSeconds: Number(values.duration_seconds) || 3600,
        },
        masterCredentials,
        clientConfig,
        logger,
        ...(mfaCodeProvider && { mfaCodeProvider }),
      }),
    first ?? sdk.fromNodeProviderChain({ ...named, ...noFiles, clientConfig }),
  );
}

function sourceCredentials(
  profile: Profile,
  { sessions }: Configuration,
  clientConfig: Transport,
  input: ProcessInput,
): Provider | undefined {
  const { name, values, keys } = profile;
  switch (signInOf(profile)) {
    case 'keys': {
      const { aws_access_key_id: accessKeyId, aws_secret_access_key: secretAccessKey } =
        keys.values;
      if (!accessKeyId || !secretAccessKey || /["']|[^ -~]/.test(accessKeyId)) {
        const sentence =
          'Profile "{0}" has an incomplete or damaged key. Set aws_access_key_id and aws_secret_access_key, without quotes.';
        throw mistakeAt(keys.place, l10n.t(sentence, name));
      }
      const sessionToken = keys.values.aws_session_token ?? keys.values.aws_security_token ?? '';
      return () => Promise.resolve({ accessKeyId, secretAccessKey, sessionToken });
    }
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
    case 'sso': {
      const sso = fromSso(profile, sessions, clientConfig);
      if (!values.credential_process) return sso;
      // A helper such as aws-vault reads these settings too, and keeps the sign-in to itself.
      const helper = fromProcess(profile, input);
      return (caller) => sso(caller).catch(helper);
    }
    case 'login':
      return fromSettings(
        sdk.fromLoginCredentials,
        linesOf(values, /^(login_session|region)$/),
        clientConfig,
      );
    case 'environment':
      return sdk.fromEnv();
    case 'container':
      return sdk.createCredentialChain(sdk.fromHttp({ logger }), sdk.fromContainerMetadata());
    case 'instance':
      return sdk.fromInstanceMetadata({ logger });
    case undefined:
      return undefined;
  }
}

function fromSso(
  { name, place, values }: Profile,
  sessions: Configuration['sessions'],
  transport: Transport,
): Provider {
  const lines = [...linesOf(values, /^sso_/)];
  const { sso_session: title = '' } = values;
  const session = sessions.get(title);
  if (title !== '') {
    if (session === undefined || /\s[#;]/.test(title)) {
      const sentence = session
        ? 'The AWS SDK cannot read the name "{0}". Rename the session without # or ; and sign in again.'
        : 'There is no sso-session "{0}". Correct the name, or add it with: aws configure sso-session';
      throw mistakeAt(session?.place ?? place, l10n.t(sentence, title));
    }
    // After a dot, the SDK takes a name with spaces too.
    lines.push(`[sso-session.${title}]`, ...linesOf(session.values, /^sso_/));
  }
  const all = { ...values, ...session?.values };
  return fromSettings(sdk.fromSSO, lines, transport, {
    profile: name,
    ssoSession: title,
    ssoStartUrl: all.sso_start_url,
    ssoRegion: all.sso_region,
    ssoAccountId: values.sso_account_id,
    ssoRoleName: values.sso_role_name,
  });
}

function linesOf(values: Profile['values'], names: RegExp): readonly string[] {
  return Object.keys(values).flatMap((name) => (names.test(name) ? `${name}=${values[name]}` : []));
}

/**
 * The SDK renews a sign-in only from a file, so it gets one that it can read, without secrets.
 * @param direct options with which it tries the user's own file, if none can be written
 */
function fromSettings(
  from: (options: object) => Provider,
  lines: readonly string[],
  { requestHandler }: Transport,
  direct?: object,
): Provider {
  const options = { logger, clientConfig: { requestHandler } };
  return async (caller) => {
    let folder: TemporaryPath;
    try {
      folder = makeTemporaryFolder();
    } catch {
      const signIn = direct && from({ ...options, ...direct, ignoreCache: true });
      const credentials = await signIn?.(caller).catch(() => undefined);
      if (credentials) return credentials;
      const sentence = 'Signing in needs a temporary folder. Make {0} writable, or set TMPDIR.';
      throw new HumanError(l10n.t(sentence, tmpdir()), 'retry');
    }
    try {
      const configFilepath = path.join(folder.path, 'config');
      await writeFile(configFilepath, ['[default]', ...lines].join('\n'));
      return await from({ ...options, ...noFiles, profile: 'default', configFilepath })(caller);
    } finally {
      folder.remove();
    }
  };
}
