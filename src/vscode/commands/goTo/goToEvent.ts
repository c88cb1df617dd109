import * as vscode from 'vscode';
import {
  type SequenceQuery,
  hasFailed,
  VisibleEvents,
} from '../../../answers/decoded/visibleEvents';
import { searchOfTime } from '../../../log/search/searchText';
import { type EventSubject, findSubjectAt } from '../../../cluster/subjects/eventSubject';
import type { AuditLog } from '../../../log/table/auditLog';
import { isoMicroseconds } from '../../../log/time/moments';
import { ambiguousTimeMessage } from '../../../log/time/ambiguousTimes';
import { parsePastedUsecs, type TimeContext } from '../../../log/time/timeInput';
import { HumanError } from '../../../sources/humanError';
import { type ActiveLog, getActiveLog, requireSelection } from '../activeLog';
import type { CommandContext, CommandFactory } from '../context';
import { formatHex } from '../../../log/text/exactNumber';
import { askText } from '../../ui/prompts';
import { withTime } from '../../../log/search/searchEdits';
import { minuteUsecs, msToUsecs } from '../../../log/time/units';
import { showStatusNote } from '../../ui/statusNote';
import { tellScreenReader } from '../../ui/screenReader';
import { describeFailure } from './describeFailure';
import { canFetchOlder, fetchUntilReached, goToOrOffer } from './unfetchedEvents';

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
    const mayBeOlder = direction === 'previous';
    const absence = mayBeOlder
      ? vscode.l10n.t('No failure above')
      : vscode.l10n.t('No failure below');
    const tab = context.activeExplorer();
    if (tab !== undefined) {
      // The explorer's table has client lines as well as events.
      const failure = tab.findFailure(direction);
      if (failure !== undefined) {
        const { line, number, count } = failure;
        tab.reveal(line.id);
        tellScreenReader(() => vscode.l10n.t('Failure {0} of {1}: {2}', number, count, line.label));
      } else showStatusNote([`${absence}.`]);
      return;
    }
    const reach = ({ events, at, offset, show }: ActiveLog): boolean => {
      // From the very start of a raw log, its first event is still ahead.
      const from = offset === 0 ? -1 : at;
      const target =
        events.findNeighbour(from, direction, hasFailed) ??
        (options?.wraps === true ? events.findNeighbour(-1, direction, hasFailed) : undefined);
      if (target === undefined) return false;
      show(target, 'response');
      tellScreenReader(() => describeFailure(events, target));
      return true;
    };
    goToOrOffer(context, await getActiveLog(context), { reach, mayBeOlder, absence });
    // A click in the status bar takes the focus, which the keys of this command need.
    if (options?.wraps === true)
      await vscode.commands.executeCommand('workbench.action.focusActiveEditorGroup');
  };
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
      const active = await getActiveLog(context);
      const { events, at, offset } = active;
      const event = events.at(at);
      if (event === undefined) {
        showStatusNote([vscode.l10n.t('Put the cursor on an event first.')]);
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
        showStatusNote([noSubjectMessages[kind]()]);
        return;
      }
      const reach = ({ events: shown, at: from, show }: ActiveLog): boolean => {
        // A session is known by a row, which moves when older events are added.
        const wanted =
          subject.kind === 'session' ? { ...subject, row: shown.at(from)?.row ?? row } : subject;
        const target = shown.findNeighbour(from, direction, shown.matchSubject(wanted, event.log));
        const reached = target === undefined ? undefined : shown.at(target);
        if (target === undefined || reached === undefined) return false;
        last = { log: reached.auditLog, row: reached.row, subject: wanted };
        show(target);
        return true;
      };
      const mayBeOlder = direction === 'previous';
      const absence = (mayBeOlder ? noneAboveMessages : noneBelowMessages)[kind]();
      goToOrOffer(context, active, { reach, mayBeOlder, absence });
    };
  };
}

const noSubjectMessages: Readonly<Record<Kind, () => string>> = {
  key: () => vscode.l10n.t('This event names no key.'),
  user: () => vscode.l10n.t('This event names no user.'),
  session: () => vscode.l10n.t('This event names no session.'),
};

const noneBelowMessages: Readonly<Record<Kind, () => string>> = {
  key: () => vscode.l10n.t('No event below on this key'),
  user: () => vscode.l10n.t('No event below names this user'),
  session: () => vscode.l10n.t('No event below in this session (inferred)'),
};

const noneAboveMessages: Readonly<Record<Kind, () => string>> = {
  key: () => vscode.l10n.t('No event above on this key'),
  user: () => vscode.l10n.t('No event above names this user'),
  session: () => vscode.l10n.t('No event above in this session (inferred)'),
};

/** Asks for a sequence number: `0x1d`, `29`, or `0xe8:0x1d` with the reboot counter. */
export const goToSequence: CommandFactory = (context) => async () => {
  const active = await getActiveLog(context);
  const { events, at } = active;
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
      if (events.findBySequence(asked, at) !== undefined) return undefined;
      if (!canFetchOlder(context, active))
        return vscode.l10n.t('No event that is shown here has this sequence number.');
      return {
        message: vscode.l10n.t(
          'No fetched event has this sequence number. Enter fetches older events.',
        ),
        severity: vscode.InputBoxValidationSeverity.Info,
      };
    },
  });
  const asked = typed === undefined ? undefined : parseSequence(typed);
  if (asked === undefined) return;
  const reach = (log: ActiveLog): boolean => {
    const found = log.events.findBySequence(asked, log.at);
    if (found !== undefined) log.show(found);
    return found !== undefined;
  };
  const absence = vscode.l10n.t('No event has this sequence number');
  await fetchUntilReached(context, active, { reach, mayBeOlder: true, absence });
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
  const active = await getActiveLog(context);
  const { events, at } = active;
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
      : describeDestination(context, active, usecs),
  );
  if (typed === undefined) return;
  const reach = (log: ActiveLog): boolean => {
    if (isBeforeFetched(context, log, typed)) return false;
    log.show(log.events.findByTime(typed) ?? log.events.findTimeEnds()?.[1] ?? last);
    return true;
  };
  const absence = vscode.l10n.t('No event is as old as {0}', isoTime(typed));
  if (!isUnread(typed))
    await fetchUntilReached(context, active, { reach, mayBeOlder: true, absence });
  else
    tab?.request({
      search: withTime(tab.typedText, searchOfTime({ from: typed, to: typed + 10 * minuteUsecs })),
      timeUsecs: typed,
      view: 'events',
    });
};

/** Whether a stream of the tab may have events from this time on that precede its fetched ones. */
function isBeforeFetched({ streams }: CommandContext, { logs }: ActiveLog, usecs: number): boolean {
  return logs.some(({ source, log, isExplored }) => {
    const fetched = isExplored === true ? undefined : streams.get(source);
    if (fetched?.hasOlder !== true) return false;
    const { range } = fetched.address;
    if (range !== undefined) return usecs < msToUsecs(range.from);
    const own = new VisibleEvents([log]);
    const [first] = own.findTimeEnds() ?? [];
    return first === undefined || usecs < own.usecsOf(first);
  });
}

/** Previews where Enter would go. */
function describeDestination(context: CommandContext, log: ActiveLog, usecs: number): string {
  if (isBeforeFetched(context, log, usecs))
    return canFetchOlder(context, log)
      ? vscode.l10n.t('before the fetched events; Enter fetches older events')
      : vscode.l10n.t('before the time range of this tab');
  const { events } = log;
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
