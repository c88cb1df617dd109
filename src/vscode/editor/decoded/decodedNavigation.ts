import * as vscode from 'vscode';
import { findEnclosingArchive } from '../../../sources/files/archives/archives';
import type { DecodedView } from '../../../answers/decoded/decodedView';
import type { LogRow } from '../../../answers/input/namedLog';
import { VisibleEvents } from '../../../answers/decoded/visibleEvents';
import { logOf, rowOf } from '../../../cluster/record/recordLog';
import type { EventSubject } from '../../../cluster/subjects/eventSubject';
import { eventRange } from '../eventRange';
import { showStatusNote } from '../../ui/statusNote';
import { cellAt, type DecodedLookup } from './decodedViews';

/** The login that identifies an event's sender, unless it is the event itself. */
function loginOf(view: DecodedView, { log, row }: LogRow): LogRow | undefined {
  const actor = view.parts.records?.senderAt(log, row);
  if (actor?.name === undefined || actor.login === undefined) return undefined;
  const login = { log: logOf(actor.login), row: rowOf(actor.login) };
  return login.log === log && login.row === row ? undefined : login;
}

/** The line of an event; undefined if it is not in the view. */
export function exactLine(view: DecodedView, event: LogRow): number | undefined {
  const line = view.lineOf(event);
  const atLine = line === undefined ? undefined : view.eventAt(line);
  return atLine?.log === event.log && atLine.row === event.row ? line : undefined;
}

/** Go to Definition and Find References for keys, users and sessions in a decoded view. */
export class DecodedNavigation implements vscode.DefinitionProvider, vscode.ReferenceProvider {
  /** @param sourceOf returns the URI of one of a view's logs */
  constructor(
    private readonly lookup: DecodedLookup,
    private readonly sourceOf: (view: vscode.Uri, log: number) => vscode.Uri | undefined,
  ) {}

  /** Prefers a line in the view and falls back to the raw log. */
  provideDefinition(
    document: vscode.TextDocument,
    position: vscode.Position,
  ): vscode.Location | undefined {
    const atCursor = this.atCursor(document, position);
    if (atCursor === undefined) return undefined;
    const { view, events, event, column, subject } = atCursor;
    const target = column === 'by' ? loginOf(view, event) : events.findOrigin(subject, event);
    if (target === undefined) return undefined;
    const line = exactLine(view, target);
    if (line !== undefined) return new vscode.Location(document.uri, new vscode.Position(line, 0));
    const named = view.logs[target.log];
    const source = this.sourceOf(document.uri, target.log);
    // The events of an unwrapped document know their lines in it.
    const rawLine = named && 'rawOffset' in named ? named.locationOf?.(target.row).line : undefined;
    if (source !== undefined && rawLine !== undefined)
      return new vscode.Location(source, new vscode.Position(rawLine - 1, 0));
    // Positions in an unpacked or partly read log do not match its source, and no editor opens an archived file.
    if (
      named === undefined ||
      source === undefined ||
      named.locationOf !== undefined ||
      named.isPatchy === true ||
      (source.scheme === 'file' && findEnclosingArchive(source.fsPath) !== undefined)
    ) {
      showStatusNote([
        vscode.l10n.t('That event is not among those shown here. Widen the search.'),
      ]);
      return undefined;
    }
    return new vscode.Location(source, eventRange(named.log, target.row));
  }

  provideReferences(document: vscode.TextDocument, position: vscode.Position): vscode.Location[] {
    const atCursor = this.atCursor(document, position);
    if (atCursor === undefined) return [];
    const { view, events, event, subject } = atCursor;
    const isAbout = events.matchSubject(subject, event.log);
    const locations: vscode.Location[] = [];
    for (
      let entry = events.findNeighbour(-1, 'next', isAbout);
      entry !== undefined;
      entry = events.findNeighbour(entry, 'next', isAbout)
    ) {
      locations.push(
        new vscode.Location(
          document.uri,
          new vscode.Position(view.parts.lineOfEntry[entry] ?? 0, 0),
        ),
      );
    }
    return locations;
  }

  /** The event on a line and the subject of the cell at the cursor. */
  private atCursor(document: vscode.TextDocument, position: vscode.Position) {
    const view = this.lookup(document.uri);
    const event = view?.eventAt(position.line);
    if (view === undefined || event === undefined) return undefined;
    const events = VisibleEvents.fromView(view);
    const column = cellAt(view.columns, document, position)?.column;
    const name = view.parts.records?.senderAt(event.log, event.row).name;
    let subject: EventSubject | undefined;
    if (column === 'by') subject = name === undefined ? undefined : { kind: 'user', name };
    else if (column === 'session') subject = events.subject(event, 'session');
    else subject = events.subject(event, 'key') ?? events.subject(event, 'user');
    return subject && { view, events, event, column, subject };
  }
}
