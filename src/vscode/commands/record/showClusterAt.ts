import * as vscode from 'vscode';
import { type NamedState, namedStateAt } from '../../../cluster/names/namedState';
import { stateDocument } from '../../../cluster/report/stateText';
import { formatUtc } from '../../../log/time/moments';
import { ambiguousTimeMessage } from '../../../log/time/ambiguousTimes';
import { type LogTimes, parseMoment } from '../../../log/time/timeInput';
import { parseTimeRange } from '../../../log/time/timeRange';
import { scratchText } from '../../documents/files/scratchTexts';
import type { CommandFactory, Context } from '../context';
import { shownRecord } from './shownRecord';
import { type LogSet, unreadOf } from '../../../answers/logSet';
import { noteText } from '../../../answers/note';
import { atOnce } from '../../../log/slices';

/** The moment to show, and an earlier one to compare it with. Unix µs. */
interface Moments {
  readonly from?: number;
  readonly to: number;
}

interface Question {
  readonly title: string;
  readonly hint: string;
  readonly parse: (text: string, log: LogTimes) => Moments | undefined;
}

/** Lists the users, keys, open logins and HSMs at one time, or compares two times. */
export const showClusterAt: CommandFactory = (context) => () =>
  showStates(context, {
    title: vscode.l10n.t('Show the Cluster at a Time'),
    hint: vscode.l10n.t(
      'Type a time, or two with “to” between them to compare. Leave empty for the end of the log.',
    ),
    parse: (text, log) => {
      const to = text === '' ? log.last : parseMoment(text, log.last / 1000, log);
      return to === undefined ? twoMoments(text, log) : { to };
    },
  });

/** Opens the cluster's state at two times in the diff editor. */
export const compareTwoTimes: CommandFactory = (context) => () =>
  showStates(context, {
    title: vscode.l10n.t('Compare Two Times'),
    hint: vscode.l10n.t(
      'Type two times with “to” between them, a day or a month. Leave empty for the whole log.',
    ),
    parse: twoMoments,
  });

function twoMoments(text: string, { first, last }: LogTimes): Moments | undefined {
  if (text === '') return { from: first, to: last };
  const span = parseTimeRange(text, { near: last, first, last }, 'since');
  return span && { from: Math.max(span.from, first), to: span.to };
}

async function showStates(context: Context, question: Question): Promise<void> {
  const { set, record } = await shownRecord(context);
  const moments = await askForMoments(question, record);
  if (moments === undefined) return;
  const warnings = warningsOf(set);
  const write = (state: NamedState, other?: NamedState): Promise<vscode.Uri> =>
    scratchText(
      `${vscode.l10n.t('Cluster at {0}', formatUtc(state.at).replaceAll(':', '.'))}.txt`,
      warnings + stateDocument(state, record, other),
      (error) => context.log.error(error),
    );
  const after = namedStateAt(record, moments.to);
  if (moments.from === undefined) {
    await vscode.window.showTextDocument(await write(after), { preview: false });
  } else {
    const before = namedStateAt(record, moments.from);
    const sides = await Promise.all([write(before, after), write(after, before)]);
    const title = `${formatUtc(before.at)} ↔ ${formatUtc(after.at)}`;
    await vscode.commands.executeCommand('vscode.diff', ...sides, title, { preview: false });
  }
  // Anything typed into the scratch file would be deleted with it.
  await vscode.commands.executeCommand('workbench.action.files.setActiveEditorReadonlyInSession');
}

/** What the state lacks and how its listings fit, as lines that begin with `!`. */
function warningsOf(set: LogSet): string {
  const unread = set.logs.flatMap((log) =>
    unreadOf(log).map((sentence) => noteText({ file: log.fileName ?? log.name, sentence })),
  );
  const notes = atOnce(set.recordNotes()).map(noteText);
  return Array.from(new Set([...unread, ...notes]), (text) => `! ${text}\n`).join('');
}

async function askForMoments(
  { title, hint, parse }: Question,
  log: LogTimes,
): Promise<Moments | undefined> {
  const span = vscode.l10n.t(
    'The log holds {0} to {1} (UTC).',
    formatUtc(log.first),
    formatUtc(log.last),
  );
  const typed = await vscode.window.showInputBox({
    title,
    prompt: `${span} ${hint}`,
    ignoreFocusOut: true,
    validateInput: (text) => {
      const moments = parse(text.trim(), log);
      if (moments === undefined) return ambiguousTimeMessage(text) ?? hint;
      return moments.to < log.first ? `${span} ${vscode.l10n.t('Type a later time.')}` : undefined;
    },
  });
  return typed === undefined ? undefined : parse(typed.trim(), log);
}
