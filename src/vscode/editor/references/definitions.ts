import * as vscode from 'vscode';
import { unknownSessionMessage } from '../../../cluster/describe/describeHandle';
import { sessionOf } from '../../../cluster/subjects/relations';
import { subjectAt } from '../../../cluster/subjects/eventSubject';
import { opcodePlace, subjectPlaces } from '../../../cluster/subjects/subjectPlaces';
import { originKinds, originOf } from '../../../cluster/subjects/subjectRows';
import type { ViewedLogs } from '../decoded/decodedViews';
import type { AuditDocuments } from '../reading/auditDocuments';
import { eventRange, rangeOf } from '../eventRange';
import { notice } from '../statusBar/notice';
import { noOthers, othersOfCluster, reportSkippedLogs } from './openLogs';

/**
 * Goes from a key to its creation or import, from a user to their creation, and from a session to
 * its inferred login. Another open log wins if it has better evidence.
 */
export class Definitions implements vscode.DefinitionProvider {
  constructor(
    private readonly documents: AuditDocuments,
    private readonly views: ViewedLogs,
  ) {}

  async provideDefinition(
    document: vscode.TextDocument,
    position: vscode.Position,
  ): Promise<vscode.LocationLink[]> {
    const own = await this.documents.readRecord(document);
    if (own === undefined) return [];
    const offset = document.offsetAt(position);
    const printed = subjectAt(own, offset);
    if (printed === undefined) return [];
    const { subject } = printed;
    const asOf = own.table.time(own.rowAt(offset) ?? 0);
    const here = { uri: document.uri, log: own };
    // Session handles are local to an HSM.
    const origin = originOf(own, subject, asOf);
    const isHere = subject.kind === 'session' || origin?.kind === 'made';
    const others = isHere ? noOthers : await othersOfCluster(this.documents, this.views, here.uri);
    const origins = [
      { open: here, origin },
      ...others.logs.map((open) => ({ open, origin: originOf(open.log, subject, asOf) })),
    ];
    for (const kind of originKinds) {
      const found = origins.find((one) => one.origin?.kind === kind);
      if (found?.origin === undefined) continue;
      if (subject.kind === 'session') {
        notice([vscode.l10n.t('Inferred: the last login of the same client connection.')]);
      } else reportSkippedLogs(others);
      const { uri, log } = found.open;
      const { row } = found.origin;
      const [place = opcodePlace(log, row)] = subjectPlaces(log, row, subject);
      return [
        {
          originSelectionRange: rangeOf(printed.span),
          targetUri: uri,
          targetRange: eventRange(log, row),
          targetSelectionRange: rangeOf(place),
        },
      ];
    }
    if (subject.kind === 'session' && sessionOf(own, subject.row) === undefined) {
      notice([unknownSessionMessage()]);
    } else reportSkippedLogs(others);
    return [];
  }
}
