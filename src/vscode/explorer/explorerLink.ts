import * as l10n from '@vscode/l10n';
import { unprintable } from '../../log/text/printable';
import {
  type AwsConnection,
  defaultLogGroupPrefix,
  sampleConnectionName,
} from '../../sources/model/connection';
import { HumanError } from '../../sources/humanError';

interface LinkTarget {
  readonly search: string;
  /** The id of the event to select; may be empty. */
  readonly event: string;
}

export interface ClusterLink extends LinkTarget {
  readonly connection: string;
  /** Empty for the sample. */
  readonly region: string;
  readonly logGroup: string;
}

interface FilesLink extends LinkTarget {
  /** The title of the sender's tab. It is never used as a path. */
  readonly files: string;
}

/**
 * The content of a link to an event. Anybody can write a link, so it has no endpoint, profile, path or action: it
 * can only select a cluster that the recipient already has access to, or files that they have opened.
 */
export type ExplorerLink = ClusterLink | FilesLink;

type Member = keyof ClusterLink | keyof FilesLink;

const linkPath = '/explore';

/** Every member of a link, with the form that it must have. */
const patterns: Readonly<Record<Member, RegExp>> = {
  connection: /^.{1,256}$/,
  region: /^[a-z0-9-]{0,64}$/,
  // A log group of a linked account is named by its ARN.
  logGroup: /^(?:arn:[a-z-]{3,20}:logs:[a-z0-9-]{1,64}:\d{12}:log-group:)?[\w./#-]{1,512}$/,
  files: /^.{1,512}$/,
  search: /^.{0,4000}$/,
  event: /^[\w .+-]{0,128}$/,
};

/**
 * @param base the editor's scheme and the extension's id: `vscode://publisher.name`
 * @throws HumanError if `readLink` would refuse it
 */
export function writeLink(base: string, link: ExplorerLink): string {
  if (!isValid(link))
    throw new HumanError(
      l10n.t('This search cannot be put in a link. Shorten it, and remove invisible characters.'),
    );
  const query = membersOf(link).flatMap(([name, value]) =>
    value === '' ? [] : `${name}=${encodeValue(value)}`,
  );
  return `${base}${linkPath}?${query.join('&')}`;
}

/**
 * Reads a link, which anybody may have written. Members that it does not know are ignored.
 * @throws HumanError if it is malformed
 */
export function readLink({
  path,
  query,
}: {
  readonly path: string;
  readonly query: string;
}): ExplorerLink {
  const given = new URLSearchParams(query);
  const value = (name: Member): string => decodeValue(given.get(name) ?? '');
  const logs = given.has('files')
    ? { files: value('files') }
    : { connection: value('connection'), region: value('region'), logGroup: value('logGroup') };
  const link = { ...logs, search: value('search'), event: value('event') };
  if (path !== linkPath || !isValid(link)) throw damagedLinkError();
  return link;
}

/**
 * The names of the connections that can open a link: the one that it names, or else all in its region,
 * because colleagues name theirs differently. Each must list the log group as a cluster.
 */
export function connectionsFor(
  link: ClusterLink,
  all: readonly AwsConnection[],
): readonly string[] {
  if (link.connection === sampleConnectionName) return [sampleConnectionName];
  const name = link.logGroup.replace(/^arn:.*:/, '');
  const fitting = all
    .filter(
      ({ region, logGroupPrefix = defaultLogGroupPrefix }) =>
        region === link.region && name.startsWith(logGroupPrefix),
    )
    .filter(({ linkedAccounts }) => name === link.logGroup || linkedAccounts === true)
    .map((connection) => connection.name);
  return fitting.includes(link.connection) ? [link.connection] : fitting;
}

function membersOf(link: ExplorerLink): readonly (readonly [Member, string])[] {
  return Object.entries(link) as [Member, string][];
}

function isValid(link: ExplorerLink): boolean {
  return membersOf(link).every(
    ([name, value]) => patterns[name].test(value) && value.search(unprintable) < 0,
  );
}

/** Percent-encodes with `~`. VS Code decodes a query before it hands it over, so `%26` would split a value. */
function encodeValue(value: string): string {
  return encodeURIComponent(value)
    .replace(/[~!'()*]/g, (sign) => `%${sign.charCodeAt(0).toString(16).toUpperCase()}`)
    .replace(/%(?:3A|2F)/g, decodeURIComponent)
    .replaceAll('%20', '+')
    .replaceAll('%', '~');
}

function decodeValue(value: string): string {
  try {
    return decodeURIComponent(value.replaceAll('~', '%'));
  } catch {
    throw damagedLinkError();
  }
}

function damagedLinkError(): HumanError {
  return new HumanError(
    l10n.t('This CloudHSM link is incomplete or damaged. Ask its sender to copy it again.'),
  );
}
