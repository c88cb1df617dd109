import * as vscode from 'vscode';
import { tabName, baseName } from './tabName';
import { formatTimeForFileName } from '../../log/time/moments';
import type { MsRange } from '../../log/time/units';
import { trailScheme } from './schemes';

const extension = '.hsmtrail';

/** The source of a CloudTrail document: a connection, one of its clusters, or a file. */
export type TrailAddress =
  | {
      readonly kind: 'connection';
      readonly connection: string;
      /** Undefined for all clusters. */
      readonly logGroup: string | undefined;
      /** Defaults to all of CloudTrail's history. */
      readonly range?: MsRange;
    }
  | { readonly kind: 'file'; readonly file: vscode.Uri };

/** The query holds the whole address, so the tab survives a reload. */
export function trailUri(address: TrailAddress): vscode.Uri {
  if (address.kind === 'file') {
    const path = address.file.path.replace(/\.(?:json|jsonl|ndjson|log|txt)?(?:\.gz)?$/i, '');
    return buildUri(path, { file: address.file.toString() });
  }
  const { connection, logGroup, range } = address;
  const name = logGroup === undefined ? 'CloudTrail' : `${baseName({ path: logGroup })} CloudTrail`;
  const part =
    range === undefined
      ? ''
      : ` (from ${formatTimeForFileName(range.from, 'minutes')} to ${formatTimeForFileName(range.to, 'minutes')})`;
  return buildUri(`/${tabName(connection)}/${tabName(name + part)}`, {
    connection,
    ...(logGroup !== undefined && { logGroup }),
    ...(range !== undefined && { from: String(range.from), to: String(range.to) }),
  });
}

/** Parses a CloudTrail document's URI; undefined for any other URI, including its folders. */
export function parseTrailUri({ scheme, path, query }: vscode.Uri): TrailAddress | undefined {
  if (scheme !== trailScheme || !path.endsWith(extension)) return undefined;
  const parts = new URLSearchParams(query);
  const file = parts.get('file');
  const connection = parts.get('connection');
  try {
    if (file !== null) return { kind: 'file', file: vscode.Uri.parse(file, true) };
  } catch {
    return undefined; // malformed URI
  }
  if (connection === null) return undefined;
  const range = parseRange(parts);
  return {
    kind: 'connection',
    connection,
    logGroup: parts.get('logGroup') ?? undefined,
    ...(range !== undefined && { range }),
  };
}

function parseRange(parts: URLSearchParams): MsRange | undefined {
  const [from, to] = ['from', 'to'].map((name) => parts.get(name) ?? '');
  if (!/^\d{1,15}$/.test(from ?? '') || !/^\d{1,15}$/.test(to ?? '')) return undefined;
  return { from: Number(from), to: Number(to) };
}

function buildUri(path: string, parts: Readonly<Record<string, string>>): vscode.Uri {
  return vscode.Uri.from({
    scheme: trailScheme,
    path: `${path.startsWith('/') ? '' : '/'}${path}${extension}`,
    query: new URLSearchParams(parts).toString(),
  });
}
