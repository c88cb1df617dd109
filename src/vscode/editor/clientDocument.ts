import type * as vscode from 'vscode';
import { beginsClientLog } from '../../log/client/indexing/clientIndex';
import { hasClientMark } from '../../log/client/lines/looksLikeClientLog';
import { clientLanguage, detectionLength, jsonName } from '../platform/languageIds';
import { rangeBetween } from '../platform/openTexts';

/** Whether a document is a client log. A JSON file keeps its language, and needs a known wording of the client. */
export function isClientDocument(document: vscode.TextDocument | undefined): boolean {
  if (document?.languageId === clientLanguage) return true;
  if (document === undefined || !jsonName.test(document.uri.path)) return false;
  const head = document.getText(rangeBetween(document, 0, detectionLength));
  return hasClientMark(head) && beginsClientLog(head);
}
