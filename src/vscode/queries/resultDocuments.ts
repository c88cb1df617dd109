import * as l10n from '@vscode/l10n';
import * as vscode from 'vscode';
import { formatTimeForFileName } from '../../log/time/moments';
import type { FileContent, FileContents } from '../documents/files/readonlyFiles';
import { tabName } from '../documents/files/tabName';
import { LruCache } from '../documents/lruCache';
import { resultScheme } from '../documents/schemes';
import { HumanError } from '../../sources/humanError';
import type { QueryResultStore, QueryResult } from '../../sources/insights/queryResultStore';
import { resultText, type ResultText } from '../../sources/insights/resultText';

/** Older results are read from disk. */
const maxInMemory = 6;

interface Shown {
  readonly result: QueryResult;
  readonly shown: ResultText;
}

export interface ResultRow {
  readonly result: QueryResult;
  /** Zero-based. */
  readonly index: number;
}

/** Serves query results as `cloudhsm-result` files. Never reruns a query, which would cost money. */
export class ResultDocuments implements FileContents {
  /** By id. */
  private readonly inMemory = new LruCache<Shown>(maxInMemory);

  /**
   * @param openStore opens the storage that outlives the window
   * @param newId returns a unique id
   */
  constructor(
    private readonly kept: () => Promise<Pick<QueryResultStore, 'keep' | 'result'>>,
    private readonly locale: string,
    private readonly newId: () => string,
    private readonly report: (error: unknown) => void,
  ) {}

  /** Adds a result and returns its document's URI. */
  async add(result: QueryResult): Promise<vscode.Uri> {
    const id = this.newId();
    this.inMemory.set(id, { result, shown: resultText(result, this.locale) });
    try {
      await (await this.kept()).keep(id, result);
    } catch (error) {
      // The result stays usable in this window.
      this.report(error);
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
    const index = line - found.shown.firstRow;
    return index >= 0 && index < found.shown.rows ? { result: found.result, index } : undefined;
  }

  async read(uri: vscode.Uri): Promise<FileContent | undefined> {
    if (resultId(uri) === undefined) return undefined;
    const found = await this.find(uri);
    if (found !== undefined) return { text: found.shown.text, changed: found.result.asked };
    throw new HumanError(
      l10n.t('This result is no longer kept. Run its query again. AWS charges for each run.'),
    );
  }

  private async find(uri: vscode.Uri): Promise<Shown | undefined> {
    const id = resultId(uri);
    if (id === undefined) return undefined;
    const known = this.inMemory.get(id);
    if (known !== undefined) return known;
    const result = await (await this.kept()).result(id);
    if (result === undefined) return undefined;
    const found = { result, shown: resultText(result, this.locale) };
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
