import * as vscode from 'vscode';
import type { ShownEvents } from '../../audit/decoded/shownEvents';
import { searchOfTime } from '../../audit/search/filterSearch';
import { allOf, withoutTime } from '../../audit/search/search';
import { isoMicroseconds } from '../../audit/time/moments';
import { timeDoubt } from '../../audit/time/timeDoubt';
import { parsePastedTime, type TimeContext } from '../../audit/time/timeInput';
import { HumanError } from '../../sources/humanError';
import { activeLog } from '../activeLog';
import type { CommandFactory } from '../context';

/** Asks for a time and goes to the first event shown at or after it. */
export const goToTime: CommandFactory = (context) => async () => {
  const { events, at, show } = await activeLog(context);
  const ends = events.ends();
  if (ends === undefined) {
    throw new HumanError(vscode.l10n.t('No event here has a time. Choose one by its line.'));
  }
  const [first, last] = ends;
  const here = events.timeOf(at);
  const near = isNaN(here) ? events.timeOf(first) : here;
  const times: TimeContext = {
    near,
    first: events.timeOf(first),
    last: events.timeOf(last),
    now: context.clock() * 1000,
  };
  const tab = context.activeExplorer();
  const isUnread = (usecs: number): boolean =>
    tab?.document.explored.reading.soFar.unread?.some(
      ({ from, to }) => usecs >= from && usecs < to,
    ) === true;
  const typed = await askForTime(times, (usecs) =>
    isUnread(usecs)
      ? vscode.l10n.t('not read yet; the ten minutes from then on are fetched')
      : landing(events, usecs),
  );
  if (typed === undefined) return;
  if (!isUnread(typed)) show(events.atTime(typed) ?? last);
  else
    tab?.request({
      search: allOf(withoutTime(tab.search), searchOfTime({ from: typed, to: typed + 600e6 })),
    });
};

/** Previews where Enter would go. */
function landing(events: ShownEvents, usecs: number): string {
  const entry = events.atTime(usecs);
  return entry === undefined
    ? vscode.l10n.t('after the last event that is shown here')
    : vscode.l10n.t('the next event is at {0}', isoTime(events.timeOf(entry)));
}

/**
 * Asks for a time and shows how it is parsed.
 * @param what describes what is at a time
 * @returns Unix µs; undefined on Escape
 */
async function askForTime(
  context: TimeContext,
  what: (usecs: number) => string,
): Promise<number | undefined> {
  const typed = await vscode.window.showInputBox({
    title: vscode.l10n.t('Go to Event by Time'),
    prompt: vscode.l10n.t(
      'Shown here: {0} to {1}. Type or paste a time (03:12), a date, a line of a log, seconds since 1970, or how far it is from the cursor (-2h) or from now (2h ago). UTC; end with “local” for the time of this machine.',
      isoTime(context.first),
      isoTime(context.last),
    ),
    placeHolder: isoTime(context.near),
    ignoreFocusOut: true,
    validateInput: (text) => {
      if (text.trim() === '') return undefined;
      const usecs = parsePastedTime(text, context);
      if (usecs === undefined) {
        return (
          timeDoubt(text) ??
          vscode.l10n.t(
            'This is not read as a time. Try 03:12, 2026-03-12 03:12 +01:00, 12 March 2026, 1773285127 or -2h. A zone is written as +01:00.',
          )
        );
      }
      return {
        message: `${isoTime(usecs)}: ${what(usecs)}`,
        severity: vscode.InputBoxValidationSeverity.Info,
      };
    },
  });
  return typed === undefined ? undefined : parsePastedTime(typed, context);
}

function isoTime(usecs: number): string {
  return isoMicroseconds(BigInt(Math.trunc(usecs))) ?? String(usecs);
}
