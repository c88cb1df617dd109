import type * as vscode from 'vscode';
import { beginsClientLog } from '../../log/client/indexing/clientIndex';
import { hasClientMark } from '../../log/client/lines/looksLikeClientLog';
import { isPlainList } from '../../log/listings/listing';
import { readListing } from '../../log/listings/readListing';
import { clientLanguage, detectionLength, jsonName } from '../platform/languageIds';
import { rangeBetween } from '../platform/openTexts';

/** Whether a document is a client log. A JSON file keeps its language, and needs a wording of the client outside a list of keys or users. */
export function isClientDocument(document: vscode.TextDocument | undefined): boolean {
  if (document?.languageId === clientLanguage) return true;
  if (document === undefined || !jsonName.test(document.uri.path)) return false;
  const head = document.getText(rangeBetween(document, 0, detectionLength));
  if (!hasClientMark(head) || !beginsClientLog(head)) return false;
  const listing = readListing(head, head.length >= detectionLength);
  return listing === undefined || !isPlainList(listing);
}
