import * as l10n from '@vscode/l10n';

/** How to reach the log groups of one account and region. Contains no secrets. */
export interface AwsConnection {
  /** Unique. Shown in the sidebar and used in document URIs. */
  readonly name: string;
  readonly region: string;
  /** An AWS profile. Defaults to the SDK's credential chain. */
  readonly profile?: string;
  /** A custom endpoint: `http://127.0.0.1:4566`. */
  readonly endpoint?: string;
  /** Log groups with this prefix are clusters. Defaults to `/aws/cloudhsm/`. */
  readonly logGroupPrefix?: string;
  /** For a monitoring account: also list the log groups of linked accounts. */
  readonly linkedAccounts?: true;
  /** Built from command-line options, so errors name the options instead of the connection. */
  readonly byOptions?: true;
}

/** An endpoint set by the environment or the profile rather than the connection. */
export interface EndpointOverride {
  readonly url: string;
  /** The setting, for display: `AWS_ENDPOINT_URL`. */
  readonly setBy: string;
  /** The names of the services whose requests go there. */
  readonly services: readonly string[];
}

export const defaultLogGroupPrefix = '/aws/cloudhsm/';

/** The name of the bundled sample among the connections. */
export const sampleConnectionName = 'sample';

/** Not the product's version: cache folders are named by it, so another value would orphan them. */
const storageFormat = '0.1.0';

/**
 * Returns a connection's storage key. It omits the name, which may change, and survives updates.
 * Only the sample's key changes with the extension, as its events may.
 * @param connection undefined for the sample
 */
export function storageKey(
  connection: AwsConnection | undefined,
  extensionVersion: string,
): string {
  if (connection === undefined) return `${sampleConnectionName} ${extensionVersion}`;
  return JSON.stringify({ version: storageFormat, ...connection, name: undefined });
}

/**
 * The display name. A name like `prod@eu-west-1` follows a change of the region. The stored name must stay, because
 * favourites, tabs and links refer to it.
 */
export function connectionLabel({ name, profile, region }: AwsConnection): string {
  const start = regionalName(profile, '');
  const isProposed = name.startsWith(start) && regionName.test(name.slice(start.length));
  return isProposed ? regionalName(profile, region) : name;
}

/** The name for one of a profile's several connections: `prod@eu-west-1`. */
export function regionalName(profile: string | undefined, region: string): string {
  return `${profileAsName(profile)}@${region}`;
}

/** The form of the names that AWS gives its regions. */
export const regionName = /^[a-z]{2,5}(-[a-z]+)+-\d+$/;

/** Profile names may contain slashes; connection names may not. */
export function profileAsName(profile = 'default'): string {
  return profile.replace(/[\p{Cc}/\\]/gu, '-');
}

/** Names a setting for an error message: `the region of connection "prod"`, `--region`. */
export function formatSetting(
  connection: AwsConnection,
  setting: 'profile' | 'region' | 'endpoint',
): string {
  if (connection.byOptions === true) return `--${setting}`;
  const name = connectionLabel(connection);
  switch (setting) {
    case 'profile':
      return l10n.t('the profile of connection "{0}"', name);
    case 'region':
      return l10n.t('the region of connection "{0}"', name);
    case 'endpoint':
      return l10n.t('the endpoint of connection "{0}"', name);
  }
}
