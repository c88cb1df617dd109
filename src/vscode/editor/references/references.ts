import * as vscode from 'vscode';
import { findSubjectAt } from '../../../cluster/subjects/eventSubject';
import { unknownSessionMessage } from '../../../cluster/describe/describeHandle';
import { findSession } from '../../../cluster/subjects/relations';
import { findOpcodeSpan } from '../../../cluster/subjects/subjectSpans';
import { findSubjectRows } from '../../../cluster/subjects/subjectRows';
import type { ViewedLogs } from '../decoded/decodedViews';
import type { AuditDocuments } from '../reading/auditDocuments';
import { rangeOfSpan } from '../eventRange';
import type { FetchedLookup } from '../../streams/rawLogLenses';
import { showStatusNote } from '../../ui/statusNote';
import {
  noOpenLogs,
  readOtherClusterLogs,
  skippedLogMessages,
  unfetchedMessages,
} from './openLogs';

/**
 * Finds the events of a key, user or session in all open logs of the cluster. Results point at the
 * opcode, so the list shows what was done.
 */
export class References implements vscode.ReferenceProvider {
  constructor(
    private readonly documents: AuditDocuments,
    private readonly views: ViewedLogs,
    private readonly fetched: FetchedLookup,
  ) {}

  async provideReferences(
    document: vscode.TextDocument,
    position: vscode.Position,
  ): Promise<vscode.Location[]> {
    const own = await this.documents.readRecord(document);
    if (own === undefined) return [];
    const subject = findSubjectAt(own, document.offsetAt(position))?.subject;
    if (subject === undefined) return [];
    // This reads all over the log. VS Code has usually joined the lines by now, which beats loading
    // chunks.
    own.content.toString();
    const here = { uri: document.uri, log: own };
    // Session handles are local to an HSM.
    const others =
      subject.kind === 'session'
        ? noOpenLogs
        : await readOtherClusterLogs(this.documents, this.views, here.uri);
    const searched = [here, ...others.logs];
    const locations = searched.flatMap(({ uri, log }) =>
      findSubjectRows(log, subject).map(
        (row) => new vscode.Location(uri, rangeOfSpan(findOpcodeSpan(log, row))),
      ),
    );
    const notes = [...unfetchedMessages(searched, this.fetched), ...skippedLogMessages(others)];
    if (subject.kind === 'session') {
      const isKnown = findSession(own, subject.row) !== undefined;
      notes.push(isKnown ? inferredSessionMessage(locations.length) : unknownSessionMessage());
    }
    showStatusNote(notes);
    return locations;
  }
}

function inferredSessionMessage(events: number): string {
  return vscode.l10n.t(
    '{0} events of this session, inferred: same client connection, from its login on.',
    events,
  );
}
