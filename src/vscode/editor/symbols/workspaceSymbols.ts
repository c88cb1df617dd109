import * as vscode from 'vscode';
import { findOpcodeSpan, findSubjectSpans } from '../../../cluster/subjects/subjectSpans';
import { findSubjectOrigin, findSubjectRows } from '../../../cluster/subjects/subjectRows';
import type { EventSubject } from '../../../cluster/subjects/eventSubject';
import type { ViewedLogs, ViewedLog } from '../decoded/decodedViews';
import type { AuditDocuments } from '../reading/auditDocuments';
import { rangeOfSpan } from '../eventRange';
import { readOpenLogs, skippedTabMessages } from '../references/openLogs';
import { showStatusNote } from '../../ui/statusNote';
import { plainLabel } from '../../ui/plainLabel';

const maxSymbols = 500;

/** The keys and users of all open logs as workspace symbols, each located at its origin. */
export class WorkspaceSymbols implements vscode.WorkspaceSymbolProvider {
  constructor(
    private readonly documents: AuditDocuments,
    private readonly views: ViewedLogs,
  ) {}

  async provideWorkspaceSymbols(query: string): Promise<vscode.SymbolInformation[]> {
    const wanted = query.trim().toLowerCase();
    const { logs, unread } = await readOpenLogs(this.documents, this.views);
    // Bucket by rank, so that the limit drops the worst matches.
    const found: Found[][] = Array.from({ length: noMatch + 1 }, () => []);
    for (const one of subjects(logs)) found[rankMatch(one.text.toLowerCase(), wanted)]?.push(one);
    const fitting = found.slice(0, noMatch).flat();
    reportOmitted(fitting.length, unread);
    return fitting.slice(0, maxSymbols).map(symbol);
  }
}

function reportOmitted(count: number, unread: number): void {
  const messages: string[] = [];
  if (count > maxSymbols) {
    messages.push(
      vscode.l10n.t(
        '{0} of {1} keys and users are listed: keep typing to narrow the list.',
        maxSymbols,
        count.toLocaleString(vscode.env.language),
      ),
    );
  }
  showStatusNote([...messages, ...skippedTabMessages(unread)]);
}

/** A key or user and its label. */
interface Found {
  readonly open: ViewedLog;
  readonly subject: EventSubject;
  readonly text: string;
}

/** Users come first: there are few, and one log's keys could crowd them out. */
function* subjects(logs: readonly ViewedLog[]): Generator<Found> {
  for (const open of logs) {
    for (const name of open.log.lookups.users())
      yield { open, subject: { kind: 'user', name }, text: name };
  }
  for (const open of logs) {
    for (const handle of open.log.lookups.keys()) {
      yield { open, subject: { kind: 'key', handle }, text: String(handle) };
    }
  }
}

/** No match. */
const noMatch = 4;

/**
 * Ranks a match from 0 (exact) to `noMatch`. Includes subsequences, because VS Code matches
 * fuzzily.
 */
function rankMatch(text: string, wanted: string): number {
  if (text === wanted) return 0;
  if (text.startsWith(wanted)) return 1;
  if (text.includes(wanted)) return 2;
  let at = 0;
  for (const letter of wanted) {
    at = text.indexOf(letter, at) + 1;
    if (at === 0) return noMatch;
  }
  return 3;
}

function symbol({ open: { uri, log }, subject, text }: Found): vscode.SymbolInformation {
  const rows = findSubjectRows(log, subject);
  const row = findSubjectOrigin(log, subject)?.row ?? rows[0] ?? 0;
  const [span = findOpcodeSpan(log, row)] = findSubjectSpans(log, row, subject);
  const events =
    rows.length === 1 ? vscode.l10n.t('1 event') : vscode.l10n.t('{0} events', rows.length);
  return new vscode.SymbolInformation(
    plainLabel(text),
    subject.kind === 'key' ? vscode.SymbolKind.Field : vscode.SymbolKind.Class,
    // VS Code appends the path, which names the cluster and stream.
    subject.kind === 'key' ? vscode.l10n.t('key, {0}', events) : vscode.l10n.t('user, {0}', events),
    new vscode.Location(uri, rangeOfSpan(span)),
  );
}
