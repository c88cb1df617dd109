import { buffer } from 'node:stream/consumers';
import * as vscode from 'vscode';
import { createNodeDisk } from '../../../answers/input/disk';
import type { NamedLog } from '../../../answers/input/namedLog';
import { formatSearchQuery } from '../../../log/cloudwatchSearch/searchQuery';
import { isoMicroseconds } from '../../../log/time/moments';
import {
  parseSearchUri,
  parseRangeUri,
  type SearchResultAddress,
} from '../../addresses/legacyAddresses';
import type { SourceLog } from '../../decodedText/sourceLogs';
import {
  assertCopyable,
  type RawSource,
  serialiseCache,
  type SourceLocation,
} from '../../../answers/export/rawSource';
import type { SourceRange } from '../../../answers/export/manifest';
import { parseStreamUri, type StreamAddress } from '../../addresses/streamAddress';
import { findEnclosingArchive } from '../../../sources/files/archives/archives';
import { baseName } from '../../addresses/tabName';
import { isStoredFile } from '../../files/atomicFiles';
import { endOfTimeMs } from '../../../sources/model/timeRange';
import type { MsRange } from '../../../log/time/units';
import type { CommandContext } from '../context';
import { getOrAdd } from '../../../log/collections/maps';
import { logGroupNameOf } from '../../../sources/model/arn';

type Sources = Pick<CommandContext, 'arnOf'> & {
  readonly streams: Pick<CommandContext['streams'], 'open'>;
  readonly legacyDocuments: Pick<CommandContext['legacyDocuments'], 'read'>;
};

/** One source per log. Logs from the same file share an object. */
export async function readRawSources(
  context: Sources,
  logs: readonly SourceLog[],
  signal: AbortSignal,
): Promise<readonly RawSource[]> {
  assertCopyable(logs.map(({ log }) => log.content.length));
  const read = new Map<string, Promise<RawSource>>();
  const disk = createNodeDisk({ signal });
  return Promise.all(
    logs.map((log) =>
      getOrAdd(read, log.source.toString(), () =>
        readRawSource(context, log.source, signal, log.isExplored === true ? log : undefined, disk),
      ),
    ),
  ).finally(() => disk.close());
}

/** A log's bytes as stored or fetched, with their origin and how much of it they cover. */
export async function readRawSource(
  context: Sources,
  uri: vscode.Uri,
  signal: AbortSignal,
  explored?: NamedLog,
  disk = createNodeDisk({ signal }),
): Promise<RawSource> {
  const stream = parseStreamUri(uri);
  if (stream !== undefined) return readRawStream(context, uri, stream, signal, explored);
  if (explored?.input?.isFile === false) return { ...locate(uri), ...serialiseCache(explored) };
  const isMember = uri.scheme === 'file' && findEnclosingArchive(uri.fsPath) !== undefined;
  const bytes = await (isMember
    ? buffer(disk.read(uri.fsPath))
    : vscode.workspace.fs.readFile(uri));
  const found = parseSearchUri(uri);
  if (found !== undefined)
    return readRawSearchResult(context, uri, { address: found, bytes }, signal);
  const span = parseRangeUri(uri)?.span;
  if (span === undefined) return { ...locate(uri), bytes, complete: true };
  const [from, to] = [span.from, span.to].map((usecs) => isoMicroseconds(usecs));
  return {
    ...locate(uri),
    bytes,
    whole: false,
    complete: true,
    excerpt: 'time range',
    range: { ...(from && { from }), ...(to && { to }) },
  };
}

function locate(uri: vscode.Uri): SourceLocation {
  return {
    address: uri.toString(),
    baseName: baseName(uri),
    path: isStoredFile(uri) ? uri.fsPath : null,
  };
}

/** @param explored the stream as the explorer read it */
async function readRawStream(
  { streams, arnOf }: Sources,
  uri: vscode.Uri,
  address: StreamAddress,
  signal: AbortSignal,
  explored: NamedLog | undefined,
): Promise<RawSource> {
  const { logGroup, range, stream } = address;
  const { hasOlder, missing, text } =
    explored === undefined
      ? await streams.open(uri, signal)
      : { hasOlder: range?.from !== 0, missing: explored.missing, text: explored.log.text };
  const arn = await arnOf(address, signal);
  const isToItsEnd = (range?.to ?? endOfTimeMs) === endOfTimeMs;
  return {
    ...locate(uri),
    bytes: new TextEncoder().encode(text),
    stream,
    logGroup: logGroupNameOf(logGroup),
    whole: missing === undefined && !hasOlder && isToItsEnd,
    complete: missing === undefined && (range !== undefined || !hasOlder),
    ...(range && { range: sourceRange(range) }),
    ...(missing === undefined ? {} : { missing }),
    ...(arn === undefined ? {} : { arn }),
  };
}

async function readRawSearchResult(
  { arnOf, legacyDocuments }: Sources,
  uri: vscode.Uri,
  { address, bytes }: { readonly address: SearchResultAddress; readonly bytes: Uint8Array },
  signal: AbortSignal,
): Promise<RawSource> {
  const { connection, logGroup, query, range, stream } = address;
  const arn = await arnOf({ connection, logGroup, stream }, signal);
  const missing = (await legacyDocuments.read(uri))?.missing;
  return {
    ...locate(uri),
    bytes,
    stream,
    logGroup: logGroupNameOf(logGroup),
    whole: false,
    complete: missing === undefined,
    excerpt: `search: ${formatSearchQuery(query)}`,
    range: sourceRange(range),
    ...(missing === undefined ? {} : { missing }),
    ...(arn === undefined ? {} : { arn }),
  };
}

/** Omits open ends. */
function sourceRange({ from, to }: MsRange): SourceRange {
  return {
    ...(from > 0 && { from: new Date(from).toISOString() }),
    ...(to < endOfTimeMs && { to: new Date(to).toISOString() }),
  };
}
