import * as vscode from 'vscode';
import {
  type SequenceQuery,
  hasFailed,
  type VisibleEvents,
} from '../../../answers/decoded/visibleEvents';
import { searchOfTime } from '../../../log/search/searchText';
import { type EventSubject, findSubjectAt } from '../../../cluster/subjects/eventSubject';
import type { AuditLog } from '../../../log/table/auditLog';
import { isoMicroseconds } from '../../../log/time/moments';
import { ambiguousTimeMessage } from '../../../log/time/ambiguousTimes';
import { parsePastedUsecs, type TimeContext } from '../../../log/time/timeInput';
import { HumanError } from '../../../sources/humanError';
import { getActiveLog, requireSelection } from '../activeLog';
import type { CommandFactory } from '../context';
import { formatHex } from '../../../log/text/exactNumber';
import { askText } from '../../ui/prompts';
import { withTime } from '../../../log/search/searchEdits';
import { minuteUsecs, msToUsecs } from '../../../log/time/units';

type Kind = EventSubject['kind'];

export const goToNextFailure = createGoToFailure('next');
export const goToPreviousFailure = createGoToFailure('previous');
export const goToNextOfKey = createGoToRelated('key', 'next');
export const goToPreviousOfKey = createGoToRelated('key', 'previous');
export const goToNextOfUser = createGoToRelated('user', 'next');
export const goToPreviousOfUser = createGoToRelated('user', 'previous');
export const goToNextOfSession = createGoToRelated('session', 'next');
export const goToPreviousOfSession = createGoToRelated('session', 'previous');

/** The lens and the status bar pass `wraps`: a click should lead somewhere, even after the last failure. */
function createGoToFailure(direction: 'next' | 'previous'): CommandFactory {
  return (context) => async (options?: { readonly wraps?: boolean }) => {
    const { events, at, offset, show } = await getActiveLog(context);
    // From the very start of a raw log, its first event is still ahead.
    const from = offset === 0 ? -1 : at;
    const target =
      events.findNeighbour(from, direction, hasFailed) ??
      (options?.wraps === true ? events.findNeighbour(-1, direction, hasFailed) : undefined);
    if (target !== undefined) show(target, 'response');
    else if (direction === 'next') showStatus(vscode.l10n.t('No later failure.'));
    else showStatus(vscode.l10n.t('No earlier failure.'));
    // A click in the status bar takes the focus, which the keys of this command need.
    if (options?.wraps === true)
      await vscode.commands.executeCommand('workbench.action.focusActiveEditorGroup');
  };
}

/** Having nowhere to go is not an error, so it only shows in the status bar. */
function showStatus(sentence: string): void {
  vscode.window.setStatusBarMessage(`$(info) ${sentence}`, 5000);
}

/** Goes to the next or previous event shown for the key, user or session at the cursor. */
function createGoToRelated(kind: Kind, direction: 'next' | 'previous'): CommandFactory {
  return (context) => {
    // An event can name two keys. Keep following the same one unless the cursor picks another.
    let last:
      | { readonly log: AuditLog; readonly row: number; readonly subject: EventSubject }
      | undefined;
    return async () => {
      requireSelection(context);
      const { events, at, offset, show } = await getActiveLog(context);
      const event = events.at(at);
      if (event === undefined) {
        showStatus(vscode.l10n.t('Put the cursor on an event first.'));
        return;
      }
      const { auditLog: log, row } = event;
      const here = offset === undefined ? undefined : findSubjectAt(log, offset)?.subject;
      const subject =
        here?.kind === kind
          ? here
          : last?.log === log && last.row === row
            ? last.subject
            : events.subject(event, kind);
      if (subject === undefined) {
        showStatus(noSubjectMessages[kind]());
        return;
      }
      const target = events.findNeighbour(at, direction, events.matchSubject(subject, event.log));
      const reached = target === undefined ? undefined : events.at(target);
      if (target === undefined || reached === undefined) {
        showStatus(direction === 'next' ? noLaterMessages[kind]() : noEarlierMessages[kind]());
        return;
      }
      last = { log: reached.auditLog, row: reached.row, subject };
      show(target);
    };
  };
}

const noSubjectMessages: Readonly<Record<Kind, () => string>> = {
  key: () => vscode.l10n.t('This event names no key.'),
  user: () => vscode.l10n.t('This event names no user.'),
  session: () => vscode.l10n.t('This event names no session.'),
};

const noLaterMessages: Readonly<Record<Kind, () => string>> = {
  key: () => vscode.l10n.t('No later event on this key.'),
  user: () => vscode.l10n.t('No later event names this user.'),
  session: () => vscode.l10n.t('No later event in this session (inferred).'),
};

const noEarlierMessages: Readonly<Record<Kind, () => string>> = {
  key: () => vscode.l10n.t('No earlier event on this key.'),
  user: () => vscode.l10n.t('No earlier event names this user.'),
  session: () => vscode.l10n.t('No earlier event in this session (inferred).'),
};

/** Asks for a sequence number: `0x1d`, `29`, or `0xe8:0x1d` with the reboot counter. */
export const goToSequence: CommandFactory = (context) => async () => {
  const { events, at, show } = await getActiveLog(context);
  const here = events.at(at);
  const typed = await askText({
    title: vscode.l10n.t('Go to Event by Sequence Number'),
    prompt: vscode.l10n.t(
      'Hexadecimal (0x1d) or decimal (29). You can prefix the reboot counter: 0xe8:0x1d',
    ),
    value: formatHex(here?.auditLog.table.sequence(here.row)) ?? '',
    validateInput: (text) => {
      const asked = parseSequence(text);
      if (asked === undefined) return vscode.l10n.t('Type a number such as 0x1d or 29.');
      return events.findBySequence(asked, at) === undefined
        ? vscode.l10n.t('No event that is shown here has this sequence number.')
        : undefined;
    },
  });
  const asked = typed === undefined ? undefined : parseSequence(typed);
  const found = asked === undefined ? undefined : events.findBySequence(asked, at);
  if (found !== undefined) show(found);
};

function parseSequence(text: string): SequenceQuery | undefined {
  const parts =
    /^\s*(?:(0x[0-9a-f]{1,16}|\d{1,20})\s*[:/ ]\s*)?(0x[0-9a-f]{1,16}|\d{1,20})\s*$/i.exec(text);
  if (parts?.[2] === undefined) return undefined;
  return {
    sequence: BigInt(parts[2]),
    reboot: parts[1] === undefined ? undefined : BigInt(parts[1]),
  };
}

/** Asks for a time and goes to the first event shown at or after it. */
export const goToTime: CommandFactory = (context) => async () => {
  const { events, at, show } = await getActiveLog(context);
  const ends = events.findTimeEnds();
  if (ends === undefined) {
    throw new HumanError(vscode.l10n.t('No event here has a time. Choose one by its line.'));
  }
  const [first, last] = ends;
  const here = events.usecsOf(at);
  const nearUsecs = isNaN(here) ? events.usecsOf(first) : here;
  const times: TimeContext = {
    nearUsecs,
    firstUsecs: events.usecsOf(first),
    lastUsecs: events.usecsOf(last),
    nowUsecs: msToUsecs(context.nowMs()),
  };
  const tab = context.activeExplorer();
  const isUnread = (usecs: number): boolean =>
    tab?.document.source.loading.loaded.unread?.some(
      ({ from, to }) => usecs >= from && usecs < to,
    ) === true;
  const typed = await askForTime(times, (usecs) =>
    isUnread(usecs)
      ? vscode.l10n.t('not read yet; Enter fetches ten minutes from this time')
      : describeDestination(events, usecs),
  );
  if (typed === undefined) return;
  if (!isUnread(typed)) show(events.findByTime(typed) ?? last);
  else
    tab?.request({
      search: withTime(tab.typedText, searchOfTime({ from: typed, to: typed + 10 * minuteUsecs })),
    });
};

/** Previews where Enter would go. */
function describeDestination(events: VisibleEvents, usecs: number): string {
  const entry = events.findByTime(usecs);
  return entry === undefined
    ? vscode.l10n.t('after the last event that is shown here')
    : vscode.l10n.t('the next event is at {0}', isoTime(events.usecsOf(entry)));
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
  const typed = await askText({
    title: vscode.l10n.t('Go to Event by Time'),
    prompt: vscode.l10n.t(
      'Shown here: {0} to {1}. Type or paste a time (03:12), a date, a line of a log, seconds since 1970, or how far it is from the cursor (-2h) or from now (2h ago). UTC; end with “local” for the time of this machine.',
      isoTime(context.firstUsecs),
      isoTime(context.lastUsecs),
    ),
    placeHolder: isoTime(context.nearUsecs),
    validateInput: (text) => {
      if (text.trim() === '') return undefined;
      const usecs = parsePastedUsecs(text, context);
      if (usecs === undefined) {
        return (
          ambiguousTimeMessage(text) ??
          vscode.l10n.t(
            'This time is not recognised. Try 03:12, 2026-03-12 03:12 +01:00, 12 March 2026, 1773285127 or -2h. A zone is written as +01:00.',
          )
        );
      }
      return {
        message: `${isoTime(usecs)}: ${what(usecs)}`,
        severity: vscode.InputBoxValidationSeverity.Info,
      };
    },
  });
  return typed === undefined ? undefined : parsePastedUsecs(typed, context);
}

function isoTime(usecs: number): string {
  return isoMicroseconds(usecs) ?? String(usecs);
}
