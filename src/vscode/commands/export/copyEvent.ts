import * as vscode from 'vscode';
import { type ShownEvent } from '../../../answers/namedLog';
import type { SenderLookup } from '../../../cluster/record/senderLookup';
import { hostSlicing, inSlices } from '../../../log/slices';
import { markdownText, oneLine } from '../../../log/export/markdown';
import { jsonText } from '../../../log/export/ndjson';
import { originOf, type EventList } from '../../documents/export/exportedEvents';
import { HumanError } from '../../../sources/humanError';
import { requireSelection } from '../activeLog';
import { chosenEvents } from './chosenEvents';
import type { CommandFactory } from '../context';
import { LogSet } from '../../../answers/logSet';

/** More events belong in a file, and overflow the clipboard on some systems. */
const maxCopiedEvents = 1000;

/** Creates a command that copies the selected events, or the one at the cursor. */
function copying(text: (events: readonly CopiedEvent[]) => string): CommandFactory {
  return (context) => async () => {
    requireSelection(context);
    const { logs, event, selected } = await chosenEvents(context);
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
    const list = { sources: logs.map(({ source }) => source), logs, who };
    await vscode.env.clipboard.writeText(text(events.map((one) => ({ list, event: one }))));
    const sentence =
      events.length === 1
        ? vscode.l10n.t('1 event copied.')
        : vscode.l10n.t('{0} events copied.', events.length);
    vscode.window.setStatusBarMessage(`$(check) ${sentence}`, 4000);
  };
}

interface CopiedEvent {
  readonly list: Pick<EventList, 'sources' | 'logs'> & { readonly who: SenderLookup };
  readonly event: ShownEvent;
}

/** Copies an object, or an array for several events. */
export const copyEventAsJson = copying((events) => {
  const objects = events.map(({ list, event }) => {
    const log = list.logs[event.log]?.log;
    return log === undefined
      ? ''
      : jsonText(log.eventAlone(event.row), log.eventText(event.row), originOf(list, event));
  });
  return `${objects.length === 1 ? objects.join('') : `[\n${objects.join(',\n')}\n]`}\n`;
});

export const copyEventAsMarkdown = copying((events) => eachEvent(events, markdownText).join('\n'));

export const copyEventAsLine = copying((events) =>
  eachEvent(events, (event, details) => `${oneLine(event, details)}\n`).join(''),
);

function eachEvent(events: readonly CopiedEvent[], write: typeof markdownText): readonly string[] {
  return events.map(({ list, event }) => {
    const log = list.logs[event.log]?.log;
    return log === undefined
      ? ''
      : write(log.eventAlone(event.row), {
          stream: originOf(list, event).stream,
          who: list.who.of(event.log, event.row),
        });
  });
}
