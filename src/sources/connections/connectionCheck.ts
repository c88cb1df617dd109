import * as l10n from '@vscode/l10n';
import { type AwsConnection, sampleConnectionName } from '../model/connection';

export interface CheckedConnections {
  readonly connections: readonly AwsConnection[];
  /** One message per invalid entry. */
  readonly problems: readonly string[];
}

/** Validates the connections setting. */
export function checkConnections(setting: unknown): CheckedConnections {
  if (setting === undefined || setting === null) return { connections: [], problems: [] };
  if (!Array.isArray(setting)) {
    return {
      connections: [],
      problems: [l10n.t('The connections setting is not a list. Make it a list.')],
    };
  }
  const connections: AwsConnection[] = [];
  const problems: string[] = [];
  const names = new Set([sampleConnectionName]);
  for (const [index, entry] of setting.entries()) {
    const checked = checkConnection(entry, index + 1, names);
    if (typeof checked === 'string') problems.push(checked);
    else {
      connections.push(checked);
      names.add(caseless(checked.name));
    }
  }
  return { connections, problems };
}

/** @param position 1-based, to identify an entry without a name */
function checkConnection(
  entry: unknown,
  position: number,
  names: ReadonlySet<string>,
): AwsConnection | string {
  if (typeof entry !== 'object' || entry === null || Array.isArray(entry)) {
    return l10n.t('Connection {0} is not an object. Give it a name and a region.', position);
  }
  const settings = entry as Readonly<Record<string, unknown>>;
  const { name } = settings;
  if (!isText(name)) return l10n.t('Connection {0} has no name. Give it one.', position);
  // The name is used in URIs.
  if (/[\p{Cc}/\\]/u.test(name)) {
    return l10n.t('The name of connection {0} must not contain a slash or a line break.', position);
  }
  if (caseless(name) === sampleConnectionName) {
    return l10n.t(
      'Connection {0} cannot be called "{1}": the bundled sample has that name. Give it another name.',
      position,
      name,
    );
  }
  if (names.has(caseless(name))) {
    return l10n.t('There is more than one connection "{0}". Give each its own name.', name);
  }
  return checkSettings(name, settings);
}

function checkSettings(
  name: string,
  { region, profile, endpoint, logGroupPrefix, linkedAccounts }: Readonly<Record<string, unknown>>,
): AwsConnection | string {
  if (!isText(region)) {
    return l10n.t('Connection "{0}" has no region. Give it one, such as eu-central-1.', name);
  }
  if (!isRegion(region)) {
    return l10n.t(
      'The region of connection "{0}" is not valid. Use a name such as eu-central-1.',
      name,
    );
  }
  if (profile !== undefined && !isText(profile)) {
    return l10n.t('The profile of connection "{0}" is not a name. Correct or remove it.', name);
  }
  if (endpoint !== undefined && !isEndpoint(endpoint)) {
    return l10n.t(
      'The endpoint of connection "{0}" must be an http:// or https:// URL without a user name. Correct or remove it.',
      name,
    );
  }
  if (logGroupPrefix !== undefined && !isLogGroupPrefix(logGroupPrefix)) {
    return l10n.t(
      'The log group prefix of connection "{0}" is not valid. Use a prefix such as /aws/cloudhsm/.',
      name,
    );
  }
  if (linkedAccounts !== undefined && typeof linkedAccounts !== 'boolean') {
    return l10n.t(
      'linkedAccounts of connection "{0}" is neither true nor false. Correct or remove it.',
      name,
    );
  }
  return {
    name,
    region,
    ...(profile !== undefined && { profile }),
    ...(endpoint !== undefined && { endpoint }),
    ...(logGroupPrefix !== undefined && { logGroupPrefix }),
    ...(linkedAccounts === true && { linkedAccounts }),
  };
}

function isText(value: unknown): value is string {
  return typeof value === 'string' && value.trim() !== '';
}

/** A region becomes part of a host name, so it must be a single DNS label. */
export function isRegion(name: string): boolean {
  return /^[a-z0-9](?:[a-z0-9-]{0,61}[a-z0-9])?$/.test(name);
}

export function isEndpoint(value: unknown): value is string {
  if (!isText(value) || !URL.canParse(value)) return false;
  const { protocol, username, password } = new URL(value);
  // A password in a setting would be a secret at rest.
  return /^https?:$/.test(protocol) && username === '' && password === '';
}

/** The characters and length that CloudWatch Logs allows. */
export function isLogGroupPrefix(value: unknown): value is string {
  return typeof value === 'string' && /^[\w./#-]{1,512}$/.test(value);
}

/** Names that differ only in case could map to the same URI. */
function caseless(name: string): string {
  return name.toLowerCase();
}
