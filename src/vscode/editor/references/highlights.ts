import * as vscode from 'vscode';
import { findSubjectAt } from '../../../cluster/subjects/eventSubject';
import { findSubjectSpans } from '../../../cluster/subjects/subjectSpans';
import { findSubjectRows, nearestRows } from '../../../cluster/subjects/subjectRows';
import type { AuditDocuments } from '../reading/auditDocuments';
import { rangeOfSpan } from '../eventRange';

/** Only this many events around the cursor are highlighted. */
const maxHighlights = 1000;

/**
 * Highlights the occurrences of the key, user or session at the cursor, and suppresses VS Code's
 * plain word matching.
 */
export class Highlights implements vscode.DocumentHighlightProvider {
  constructor(private readonly documents: AuditDocuments) {}

  async provideDocumentHighlights(
    document: vscode.TextDocument,
    position: vscode.Position,
  ): Promise<vscode.DocumentHighlight[]> {
    const log = await this.documents.readRecord(document);
    if (log === undefined) return [];
    const offset = document.offsetAt(position);
    const printed = findSubjectAt(log, offset);
    if (printed === undefined) return highlightWordOnly(document, position);
    const { subject } = printed;
    const at = log.rowAt(offset) ?? 0;
    return nearestRows(findSubjectRows(log, subject), at, maxHighlights)
      .flatMap((row) => findSubjectSpans(log, row, subject))
      .map((span) => new vscode.DocumentHighlight(rangeOfSpan(span)));
  }
}

/** An empty result would make VS Code fall back to word matching. */
function highlightWordOnly(
  document: vscode.TextDocument,
  position: vscode.Position,
): vscode.DocumentHighlight[] {
  const word = document.getWordRangeAtPosition(position);
  return word === undefined ? [] : [new vscode.DocumentHighlight(word)];
}
