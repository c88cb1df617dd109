import * as vscode from 'vscode';
import { unknownSessionMessage } from '../../../cluster/describe/describeHandle';
import { findSession } from '../../../cluster/subjects/relations';
import { findSubjectAt } from '../../../cluster/subjects/eventSubject';
import { findOpcodeSpan, findSubjectSpans } from '../../../cluster/subjects/subjectSpans';
import { originKinds, findSubjectOrigin } from '../../../cluster/subjects/subjectRows';
import type { ViewedLogs } from '../decoded/decodedViews';
import type { AuditDocuments } from '../reading/auditDocuments';
import { eventRange, rangeOfSpan } from '../eventRange';
import type { FetchedLookup } from '../../streams/rawLogLenses';
import { showStatusNote } from '../../ui/statusNote';
import {
  noOpenLogs,
  readOtherClusterLogs,
  skippedLogMessages,
  unfetchedMessages,
} from './openLogs';

/**
 * Goes from a key to its creation or import, from a user to their creation, and from a session to
 * its inferred login. Another open log wins if it has better evidence.
 */
export class Definitions implements vscode.DefinitionProvider {
  constructor(
    private readonly documents: AuditDocuments,
    private readonly views: ViewedLogs,
    private readonly fetched: FetchedLookup,
  ) {}

  async provideDefinition(
    document: vscode.TextDocument,
    position: vscode.Position,
  ): Promise<vscode.LocationLink[]> {
    const own = await this.documents.readRecord(document);
    if (own === undefined) return [];
    const offset = document.offsetAt(position);
    const printed = findSubjectAt(own, offset);
    if (printed === undefined) return [];
    const { subject } = printed;
    const asOf = own.table.timeUsecs(own.rowAt(offset) ?? 0);
    const here = { uri: document.uri, log: own };
    // Session handles are local to an HSM.
    const origin = findSubjectOrigin(own, subject, asOf);
    const isHere = subject.kind === 'session' || origin?.kind === 'made';
    const others = isHere
      ? noOpenLogs
      : await readOtherClusterLogs(this.documents, this.views, here.uri);
    const origins = [
      { open: here, origin },
      ...others.logs.map((open) => ({ open, origin: findSubjectOrigin(open.log, subject, asOf) })),
    ];
    const unfetched = unfetchedMessages([here, ...others.logs], this.fetched);
    const skipped = skippedLogMessages(others);
    for (const kind of originKinds) {
      const found = origins.find((one) => one.origin?.kind === kind);
      if (found?.origin === undefined) continue;
      if (subject.kind === 'session') {
        showStatusNote([vscode.l10n.t('Inferred: the last login of the same client connection.')]);
      } else showStatusNote(kind === 'made' ? skipped : [...unfetched, ...skipped]);
      const { uri, log } = found.open;
      const { row } = found.origin;
      const [span = findOpcodeSpan(log, row)] = findSubjectSpans(log, row, subject);
      return [
        {
          originSelectionRange: rangeOfSpan(printed.span),
          targetUri: uri,
          targetRange: eventRange(log, row),
          targetSelectionRange: rangeOfSpan(span),
        },
      ];
    }
    if (subject.kind === 'session' && findSession(own, subject.row) === undefined) {
      showStatusNote([...unfetched, unknownSessionMessage()]);
    } else showStatusNote([...unfetched, ...skipped]);
    return [];
  }
}
