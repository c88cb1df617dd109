import * as vscode from 'vscode';
import type { DecodedView, ShownEvent } from '../../audit/decoded/decodedView';
import { ShownEvents } from '../../audit/decoded/shownEvents';
import { logOf, rowOf } from '../../audit/record/recordLog';
import type { Subject } from '../../audit/subjects/subject';
import { eventRange } from '../eventRange';
import { notice } from '../notice';
import { cellsOf } from './decodedCells';
import type { DecodedLookup } from './decodedHover';

/** The login that the name of the one who sent an event's command rests on, where it is another event. */
function loginOf(view: DecodedView, { log, row }: ShownEvent): ShownEvent | undefined {
  const actor = view.parts.records?.by(log, row);
  if (actor?.name === undefined || actor.login === undefined) return undefined;
  const login = { log: logOf(actor.login), row: rowOf(actor.login) };
  return login.log === log && login.row === row ? undefined : login;
}

/** The line of that login; undefined where the view does not show it. */
export function loginLine(view: DecodedView, event: ShownEvent): number | undefined {
  const login = loginOf(view, event);
  return login && exactLine(view, login);
}

function exactLine(view: DecodedView, event: ShownEvent): number | undefined {
  const line = view.lineOf(event);
  const shown = line === undefined ? undefined : view.eventAt(line);
  return shown?.log === event.log && shown.row === event.row ? line : undefined;
}

/** `F12` and `Shift+F12` in a decoded view: to what made a key, a user or a login, and to every line on it. */
export class DecodedNavigation implements vscode.DefinitionProvider, vscode.ReferenceProvider {
  /** @param sourceOf the address of a log of a view */
  constructor(
    private readonly lookup: DecodedLookup,
    private readonly sourceOf: (view: vscode.Uri, log: number) => vscode.Uri | undefined,
  ) {}

  /** A line of the view, or else a place in the log itself. */
  provideDefinition(
    document: vscode.TextDocument,
    position: vscode.Position,
  ): vscode.Location | undefined {
    const asked = this.asked(document, position);
    if (asked === undefined) return undefined;
    const { view, events, event, column, subject } = asked;
    const target = column === 'by' ? loginOf(view, event) : events.origin(subject, event);
    if (target === undefined) return undefined;
    const line = exactLine(view, target);
    if (line !== undefined) return new vscode.Location(document.uri, new vscode.Position(line, 0));
    const [named, source] = [view.logs[target.log], this.sourceOf(document.uri, target.log)];
    // Places of a log that was taken out of JSON or CSV, or that lacks parts, are none in its source.
    if (
      named === undefined ||
      source === undefined ||
      named.placeOf !== undefined ||
      named.isPatchy === true
    ) {
      notice([vscode.l10n.t('That event is not among those shown here. Widen the search.')]);
      return undefined;
    }
    return new vscode.Location(source, eventRange(named.log, target.row));
  }

  provideReferences(document: vscode.TextDocument, position: vscode.Position): vscode.Location[] {
    const asked = this.asked(document, position);
    if (asked === undefined) return [];
    const { view, events, event, subject } = asked;
    const isAbout = events.about(subject, event.log);
    const locations: vscode.Location[] = [];
    for (
      let entry = events.neighbour(-1, 'next', isAbout);
      entry !== undefined;
      entry = events.neighbour(entry, 'next', isAbout)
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

  /** The event of a line, and what the cell at the cursor names of it. */
  private asked(document: vscode.TextDocument, { line, character }: vscode.Position) {
    const view = this.lookup(document.uri);
    const event = view?.eventAt(line);
    if (view === undefined || event === undefined) return undefined;
    const events = ShownEvents.ofView(view);
    const column = cellsOf(view.columns, document.lineAt(line).text).find(
      ({ start, text }) => character >= start && character <= start + text.length,
    )?.column;
    const name = view.parts.records?.by(event.log, event.row).name;
    let subject: Subject | undefined;
    if (column === 'by') subject = name === undefined ? undefined : { kind: 'user', name };
    else if (column === 'session') subject = events.subject(event, 'session');
    else subject = events.subject(event, 'key') ?? events.subject(event, 'user');
    return subject && { view, events, event, column, subject };
  }
}
