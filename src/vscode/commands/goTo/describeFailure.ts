import * as vscode from 'vscode';
import { hasFailed, type VisibleEvents } from '../../../answers/decoded/visibleEvents';
import { describeFieldBriefly } from '../../../cluster/describe/shortMeaning';
import { fieldOf } from '../../../log/syntax/auditEvent';
import { formatEventCell } from '../../../log/export/decodedCell';
import { formatUtc } from '../../../log/time/moments';
import { EventNames } from '../../editor/symbols/eventName';

/** Says which of the failures an event is, what failed and why, and when. */
export function describeFailure(events: VisibleEvents, entry: number): string {
  const reached = events.at(entry);
  if (reached === undefined) return '';
  const { auditLog, row } = reached;
  const event = auditLog.eventAlone(row);
  const usecs = events.usecsOf(entry);
  const response = event.kind === 'audit' ? fieldOf(event, 'response') : undefined;
  const context = { stream: undefined };
  const facts = [
    formatEventCell(event, 'meaning', context),
    new EventNames(auditLog).subject(row),
    (response && describeFieldBriefly(response)) ?? formatEventCell(event, 'response', context),
    isNaN(usecs) ? '' : vscode.l10n.t('{0} UTC', formatUtc(usecs)),
  ];
  return vscode.l10n.t(
    'Failure {0} of {1}: {2}',
    events.count(hasFailed, entry + 1),
    events.count(hasFailed),
    facts.filter(Boolean).join(', '),
  );
}
