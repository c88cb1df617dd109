import * as l10n from '@vscode/l10n';
import * as vscode from 'vscode';
import { getOrAdd } from '../../log/collections/maps';
import type { InclusiveUsecsRange } from '../../log/time/units';
import type { Clock } from '../../sources/clock';
import type { AuditLog } from '../../log/table/auditLog';
import { HumanError } from '../../sources/humanError';
import type { StoredSearch } from '../../sources/search/searchResultStore';
import { searchLogs } from '../../sources/search/logSearch';
import { incompleteSearchMessage } from '../../sources/search/searchMessages';
import { maxCharacters, type VirtualFile, type VirtualFileSource } from '../files/readonlyFiles';
import { LruCache } from '../platform/lruCache';
import { joinMessages } from '../../sources/model/storedEvents';
import type { FindSource } from '../streams/streamDocuments';
import {
  type SearchResultAddress,
  parseSearchUri,
  parseRangeUri,
} from '../addresses/legacyAddresses';
import { indexVerbatim } from '../../answers/input/verbatimLog';

/** The number of texts cached in memory. */
const maxCached = 32;

interface Excerpt extends VirtualFile {
  readonly missing?: string | undefined;
}

/** Restores the raw tabs of version 0.1.0: time ranges of files and search results. */
export class LegacyDocuments implements VirtualFileSource {
  private readonly excerpts = new LruCache<Promise<Excerpt>>(maxCached);

  /** @param readStored reads a stored result from disk */
  constructor(
    private readonly findSource: FindSource,
    private readonly readStored: (
      address: SearchResultAddress,
    ) => Promise<StoredSearch | undefined>,
    private readonly clock: Clock,
    private readonly logError: (error: unknown) => void,
  ) {}

  async read(uri: vscode.Uri): Promise<Excerpt | undefined> {
    const found = parseSearchUri(uri);
    if (found !== undefined) return this.readCached(uri.query, () => this.readSearchResult(found));
    const range = parseRangeUri(uri);
    if (range === undefined) return undefined;
    const { mtime, size } = await vscode.workspace.fs.stat(range.source);
    return this.readCached(`${uri.query} ${mtime} ${size}`, async () => {
      const log = await indexVerbatim(range.source.fsPath);
      return { text: extractRange(log, range.span), changedMs: mtime };
    });
  }

  private readCached(key: string, read: () => Promise<Excerpt>): Promise<Excerpt> {
    const excerpt = getOrAdd(this.excerpts, key, read);
    excerpt.catch(() => this.excerpts.delete(key)); // the caller sees the error
    return excerpt;
  }

  private async readSearchResult(address: SearchResultAddress): Promise<Excerpt> {
    const stored = await this.readStored(address).catch((error: unknown) => {
      this.logError(error);
      return undefined;
    });
    const { events, missing } = stored ?? (await this.search(address));
    return { text: joinMessages(events), changedMs: address.range.from, missing };
  }

  private async search({
    connection,
    logGroup,
    stream,
    query,
    range,
  }: SearchResultAddress): Promise<StoredSearch> {
    const result = await searchLogs(
      this.findSource(connection),
      { cluster: { logGroup, name: logGroup, arn: undefined }, streams: [stream], query, range },
      { clock: this.clock, random: Math.random, signal: new AbortController().signal },
    );
    if (result.failure !== undefined) throw result.failure;
    return { events: result.events, missing: incompleteSearchMessage(result) };
  }
}

/**
 * The events of a range in file order, including the text between consecutive ones. An event
 * without a time goes with the previous event.
 */
function extractRange({ table, content }: AuditLog, { from, to }: InclusiveUsecsRange): string {
  const texts: string[] = [];
  let size = 0;
  let first: number | undefined;
  for (let row = 0; row <= table.length; row++) {
    const time = table.timeUsecs(row);
    const isIn =
      row < table.length && (isNaN(time) ? first !== undefined : time >= from && time <= to);
    if (isIn) first ??= row;
    if (isIn || first === undefined) continue;
    size += table.end(row - 1) - table.start(first);
    if (size > maxCharacters) {
      throw new HumanError(
        l10n.t('The events in this range exceed 45 MB. Explore the file instead.'),
      );
    }
    texts.push(content.slice(table.start(first), table.end(row - 1)), '\n\n');
    first = undefined;
  }
  return texts.join('');
}
