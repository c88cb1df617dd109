import * as l10n from '@vscode/l10n';
import * as vscode from 'vscode';
import { formatTimeForFileName } from '../../log/time/moments';
import type { VirtualFile, VirtualFileSource } from '../files/readonlyFiles';
import { tabName } from '../addresses/tabName';
import { LruCache } from '../platform/lruCache';
import { resultScheme } from '../addresses/schemes';
import { HumanError } from '../../sources/humanError';
import type { QueryResultStore, QueryResult } from '../../sources/insights/queryResultStore';
import { renderQueryResult, type ResultText } from '../../sources/insights/resultText';

/** Older results are read from disk. */
const maxInMemory = 6;

interface RenderedResult {
  readonly result: QueryResult;
  readonly rendered: ResultText;
}

export interface ResultRow {
  readonly result: QueryResult;
  /** Zero-based. */
  readonly index: number;
}

/** Serves query results as `cloudhsm-result` files. Never reruns a query, which would cost money. */
export class ResultDocuments implements VirtualFileSource {
  /** By id. */
  private readonly inMemory = new LruCache<RenderedResult>(maxInMemory);

  /**
   * @param openStore opens the storage that outlives the window
   * @param newId returns a unique id
   */
  constructor(
    private readonly openStore: () => Promise<Pick<QueryResultStore, 'keep' | 'result'>>,
    private readonly locale: string,
    private readonly newId: () => string,
    private readonly logError: (error: unknown) => void,
  ) {}

  /** Adds a result and returns its document's URI. */
  async add(result: QueryResult): Promise<vscode.Uri> {
    const id = this.newId();
    this.inMemory.set(id, { result, rendered: renderQueryResult(result, this.locale) });
    try {
      await (await this.openStore()).keep(id, result);
    } catch (error) {
      // The result stays usable in this window.
      this.logError(error);
    }
    return resultUri(id, result);
  }

  /** Undefined if the URI is not a result, or the result was evicted. */
  async result(uri: vscode.Uri): Promise<QueryResult | undefined> {
    return (await this.find(uri))?.result;
  }

  /** The row that a line shows; undefined for the header and notes. */
  async rowAt(uri: vscode.Uri, line: number): Promise<ResultRow | undefined> {
    const found = await this.find(uri);
    if (found === undefined) return undefined;
    const index = line - found.rendered.firstRow;
    return index >= 0 && index < found.rendered.rows ? { result: found.result, index } : undefined;
  }

  async read(uri: vscode.Uri): Promise<VirtualFile | undefined> {
    if (resultId(uri) === undefined) return undefined;
    const found = await this.find(uri);
    if (found !== undefined) return { text: found.rendered.text, changedMs: found.result.asked };
    throw new HumanError(
      l10n.t('This result is no longer kept. Run its query again. AWS charges for each run.'),
    );
  }

  private async find(uri: vscode.Uri): Promise<RenderedResult | undefined> {
    const id = resultId(uri);
    if (id === undefined) return undefined;
    const known = this.inMemory.get(id);
    if (known !== undefined) return known;
    const result = await (await this.openStore()).result(id);
    if (result === undefined) return undefined;
    const found = { result, rendered: renderQueryResult(result, this.locale) };
    this.inMemory.set(id, found);
    return found;
  }
}

const extension = '.hsmresult';
/** A longer title makes the tab wider than the window. */
const maxTitleLength = 60;

/**
 * `cloudhsm-result:/prod/Key exports 2026-11-24 13.05.07.hsmresult?ID`. The path is for display;
 * only the id identifies the result.
 */
export function resultUri(id: string, { title, query, asked }: QueryResult): vscode.Uri {
  const name = `${tabName(title, maxTitleLength)} ${formatTimeForFileName(asked, 'seconds')}`;
  return vscode.Uri.from({
    scheme: resultScheme,
    path: `/${tabName(query.connection)}/${name}${extension}`,
    query: id,
  });
}

/** A result's id; undefined for any other URI, including its parent folder. */
export function resultId({ scheme, path, query }: vscode.Uri): string | undefined {
  return scheme === resultScheme && path.endsWith(extension) && query !== '' ? query : undefined;
}
