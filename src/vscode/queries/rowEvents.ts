import type * as vscode from 'vscode';
import { eventGoneError } from '../streams/fetchedLog';
import { streamUri } from '../addresses/streamAddress';
import type { FindSource, StreamDocuments } from '../streams/streamDocuments';
import { rangeAround } from '../../sources/model/timeRange';
import type { ResultRow } from './resultDocuments';
import { accountOf, logGroupNameOf } from '../../sources/model/arn';

export interface RowSources {
  readonly sourceOf: FindSource;
  readonly streams: StreamDocuments;
}

/** Where an event begins in the text of its stream. */
export interface EventLocation {
  readonly uri: vscode.Uri;
  readonly text: string;
  /** In UTF-16 code units. */
  readonly offset: number;
}

/**
 * Locates the event behind a result row in its stream, and fetches the events around it.
 * @returns undefined for an aggregated row
 */
export async function locateRowEvent(
  { sourceOf, streams }: RowSources,
  { result, index }: ResultRow,
  signal: AbortSignal,
): Promise<EventLocation | undefined> {
  const { query, table } = result;
  const pointer = table.pointers[index];
  const insights = sourceOf(query.connection).insights;
  if (pointer === undefined || insights === undefined) return undefined;
  const { logGroup, account, stream, event } = await insights.record(pointer, signal);
  const arn = query.logGroups.find(
    (one) => accountOf(one) === account && logGroupNameOf(one) === logGroup,
  );
  const uri = streamUri({
    connection: query.connection,
    logGroup: arn ?? logGroup ?? query.logGroups[0] ?? '',
    stream,
    range: rangeAround(event.timestamp),
  });
  const { text, missing } = await streams.openWith(uri, event.message, signal);
  const offset = text.indexOf(event.message);
  if (offset < 0) throw eventGoneError(missing);
  return { uri, text, offset };
}
