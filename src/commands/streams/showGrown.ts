import type * as vscode from 'vscode';
import { keepingCursors } from '../../documents/readingPlaces';
import type { Context } from '../context';

/** Updates a stream's document and decoded views, keeping cursors on their events. */
export function showGrown(
  { decoded, streams }: Pick<Context, 'decoded' | 'streams'>,
  uri: vscode.Uri,
): Promise<void> {
  return keepingCursors([uri, ...decoded.ownViewsOf(uri)], () => streams.announce(uri));
}
