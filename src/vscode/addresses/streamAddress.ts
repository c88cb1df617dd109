import * as vscode from 'vscode';
import { unprintable } from '../../log/text/printable';
import { formatTimeForFileName } from '../../log/time/moments';
import { endOfTimeMs } from '../../sources/model/timeRange';
import type { MsRange } from '../../log/time/units';
import type { LogSource } from '../../sources/model/logSource';
import { findInPages } from '../../sources/model/listPage';
import { streamScheme } from './schemes';
import { logGroupNameOf } from '../../sources/model/arn';
import { clusterFromLogGroup } from '../../sources/model/logGroup';

const extension = '.hsmaudit';

/** Identifies the document of a fetched stream. */
export interface StreamAddress {
  /** The connection's name. */
  readonly connection: string;
  /** The log group's full name, or its ARN. */
  readonly logGroup: string;
  /** The CloudWatch stream name; any character but `:` and `*`. */
  readonly stream: string;
  /** If absent, the stream opens at its newest events. */
  readonly range?: MsRange;
}

/** Marks a log group name that has no leading slash. */
const noSlash = '~';
/** Replaces a space in a stream's name, because a plain space separates the name from the time range. */
const noBreakSpace = '\u00a0';

/** The path reads connection › log group › stream. Names are encoded, so even `a/b%2F` round-trips. */
export function streamUri({ connection, logGroup, stream, range }: StreamAddress): vscode.Uri {
  const named = logGroupNameOf(logGroup);
  const group = named.startsWith('/') ? named.slice(1) : `${noSlash}/${named}`;
  const name = encodeSegment(stream).replaceAll(' ', noBreakSpace);
  const folders = [connection, ...ownerSegments(logGroup), ...group.split('/')];
  const segments = [...folders.map(encodeSegment), name];
  return vscode.Uri.from({
    scheme: streamScheme,
    path: `/${segments.join('/')}${range === undefined ? '' : ` ${rangeName(range)}`}${extension}`,
    ...(range !== undefined && { query: `from=${range.from}&to=${range.to}` }),
  });
}

/** Path segments for an ARN's partition, region and account. VS Code shows them when two tabs have the same title. */
export function ownerSegments(logGroup: string): readonly string[] {
  const [, partition, , region = '', account] = logGroup.split(':');
  return account === undefined ? [] : [`@${partition}`, region, account];
}

/** Reverses `ownerSegments`. @returns the ARN up to the group's name, or '', and the other segments */
export function splitOwner(segments: readonly string[]): [arnStart: string, ...rest: string[]] {
  const [partition = '', region, account, ...rest] = segments;
  if (!partition.startsWith('@') || rest.length === 0) return ['', ...segments];
  return [`arn:${partition.slice(1)}:logs:${region}:${account}:log-group:`, ...rest];
}

/**
 * Formats a range for the tab, without repeating the day. It follows a space, which no encoded
 * stream name contains.
 */
function rangeName({ from, to }: MsRange): string {
  const first = from === 0 ? '' : formatTimeForFileName(from, 'minutes');
  const last = to === endOfTimeMs ? '' : formatTimeForFileName(to, 'minutes');
  const day = first.slice(0, first.indexOf(' ') + 1);
  return `${first}–${last.startsWith(day) ? last.slice(day.length) : last}`;
}

function parseRange(query: string): MsRange | undefined {
  const match = /^from=(\d{1,16})&to=(\d{1,16})$/.exec(query);
  return match === null ? undefined : { from: Number(match[1]), to: Number(match[2]) };
}

/** Parses a stream's URI; undefined for any other URI, including its folders. */
export function parseStreamUri(uri: vscode.Uri): StreamAddress | undefined {
  if (uri.scheme !== streamScheme || !uri.path.endsWith(extension)) return undefined;
  const range = parseRange(uri.query);
  const path = uri.path.slice(1, -extension.length);
  const space = path.indexOf(' ', path.lastIndexOf('/'));
  const segments = decodeSegments(
    (space < 0 ? path : path.slice(0, space)).replaceAll(noBreakSpace, ' '),
  );
  if (segments === undefined || segments.length < 3) return undefined;
  const [connection = '', ...inside] = segments;
  const [arnStart, ...rest] = splitOwner(inside);
  const stream = rest.pop() ?? '';
  const name = rest[0] === noSlash ? rest.slice(1).join('/') : `/${rest.join('/')}`;
  return { connection, logGroup: arnStart + name, stream, ...(range !== undefined && { range }) };
}

/** Tabs show the path, so letters, spaces and harmless signs stay as they are. */
export function encodeSegment(name: string): string {
  // A segment of only dots would be read as a relative path.
  if (/^\.+$/.test(name)) return name.replace(/\./g, '%2E');
  return name
    .replace(/[^\p{L}\p{M}\p{N} @+,=&#[\]]/gu, encodeURIComponent)
    .replace(unprintable, encodeURIComponent);
}

/** A document's key in stored state. A stream's names are fully percent-encoded in it. */
export function storageKeyOf(uri: vscode.Uri): string {
  if (parseStreamUri(uri) === undefined) return uri.toString();
  const space = uri.path.indexOf(' ', uri.path.lastIndexOf('/'));
  const end = space < 0 ? uri.path.length : space;
  return uri.with({ path: encodeFully(uri.path.slice(0, end)) + uri.path.slice(end) }).toString();
}

/** Encodes what `encodeSegment` leaves readable in a path. */
export function encodeFully(path: string): string {
  return path.replaceAll(noBreakSpace, ' ').replace(/[^%/]+/g, encodeURIComponent);
}

export function decodeSegments(path: string): string[] | undefined {
  try {
    return path.split('/').map(decodeURIComponent);
  } catch {
    return undefined; // malformed percent-encoding
  }
}

/**
 * Looks up a stream's ARN by paging through the listings.
 * @returns undefined for the sample or if listing fails, since the ARN is optional
 */
export async function findStreamArn(
  source: LogSource,
  { logGroup, stream }: StreamAddress,
  signal?: AbortSignal,
): Promise<string | undefined> {
  try {
    const listed = await findInPages(source.clusters(signal), (one) => one.logGroup === logGroup);
    const cluster = listed ?? clusterFromLogGroup(logGroup);
    return (await findInPages(source.streams(cluster, signal), ({ name }) => name === stream))?.arn;
  } catch (error) {
    if (signal?.aborted === true) throw error;
  }
  return undefined;
}
