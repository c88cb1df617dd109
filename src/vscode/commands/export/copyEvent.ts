import * as vscode from 'vscode';
import { hostSlicing, inSlices } from '../../../log/collections/slices';
import { formatEventMarkdown, formatEventLine } from '../../../log/export/markdown';
import { formatEventJson } from '../../../log/export/ndjson';
import { exportOriginOf } from '../../../answers/export/exportedEvents';
import { toExportSource } from '../../export/exportSource';
import { HumanError } from '../../../sources/humanError';
import { requireSelection } from '../activeLog';
import { getChosenEvents } from './chosenEvents';
import type { CommandFactory } from '../context';
import { LogSet } from '../../../answers/logSet/logSet';
import type { CellContext } from '../../../log/export/decodedCell';
import type { EventOrigin } from '../../../log/export/exportedEvent';
import type { LogEvent } from '../../../log/syntax/auditEvent';

/** More events belong in a file, and overflow the clipboard on some systems. */
const maxCopiedEvents = 1000;

/** Creates a command that copies the selected events, or the one at the cursor. */
function createCopyCommand(text: (events: readonly CopiedEvent[]) => string): CommandFactory {
  return (context) => async () => {
    requireSelection(context);
    const { logs, event, selected } = await getChosenEvents(context);
    const events = selected.length > 0 || event === undefined ? selected : [event];
    if (events.length === 0) {
      throw new HumanError(vscode.l10n.t('There is no event here. Put the cursor on one.'));
    }
    if (events.length > maxCopiedEvents) {
      throw new HumanError(
        vscode.l10n.t(
          '{0} events are selected, too many to copy. Use Export Events, or select fewer.',
          events.length,
        ),
      );
    }
    const who = await inSlices(new LogSet(logs).senderLookup(), hostSlicing);
    const list = { sources: logs.map(({ source }) => toExportSource(source)), logs };
    const copied = events.flatMap(({ log: number, row }) => {
      const log = logs[number]?.log;
      const origin = exportOriginOf(list, { log: number, row });
      const known = { origin, stream: origin.stream, who: who.find(number, row) };
      return log ? { ...known, event: log.eventAlone(row), text: log.eventText(row) } : [];
    });
    await vscode.env.clipboard.writeText(text(copied));
    const sentence =
      events.length === 1
        ? vscode.l10n.t('1 event copied.')
        : vscode.l10n.t('{0} events copied.', events.length);
    vscode.window.setStatusBarMessage(`$(check) ${sentence}`, 4000);
  };
}

interface CopiedEvent extends CellContext {
  readonly event: LogEvent;
  readonly text: string;
  readonly origin: EventOrigin;
}

/** Copies an object, or an array for several events. */
export const copyEventAsJson = createCopyCommand((events) => {
  const objects = events.map(({ event, text, origin }) => formatEventJson(event, text, origin));
  return `${objects.length === 1 ? objects.join('') : `[\n${objects.join(',\n')}\n]`}\n`;
});

export const copyEventAsMarkdown = createCopyCommand((events) =>
  events.map((one) => formatEventMarkdown(one.event, one)).join('\n'),
);

export const copyEventAsLine = createCopyCommand((events) =>
  events.map((one) => `${formatEventLine(one.event, one)}\n`).join(''),
);
