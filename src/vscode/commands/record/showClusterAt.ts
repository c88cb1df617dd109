import * as vscode from 'vscode';
import { buildStateAnswer } from '../../../answers/questions/state';
import type { ClusterInventory } from '../../../cluster/findings/activity/inventory/inventory';
import { renderStateDocument } from '../../../cluster/report/stateText';
import { formatUtc } from '../../../log/time/moments';
import { ambiguousTimeMessage } from '../../../log/time/ambiguousTimes';
import { type LogTimes, parseMomentUsecs } from '../../../log/time/timeInput';
import { parseTimeRange } from '../../../log/time/timeRange';
import { writeScratchFile } from '../../files/scratchTexts';
import type { CommandFactory, CommandContext } from '../context';
import { replayActiveLogs } from './activeRecord';
import { searchOfTime } from '../../../log/search/searchText';
import { updateExplorer } from '../views/explore';
import { LogSet, listUnreadReasons } from '../../../answers/logSet/logSet';
import { noteText } from '../../../answers/input/note';
import { atOnce } from '../../../log/collections/slices';
import { askText } from '../../ui/prompts';
import { withTime } from '../../../log/search/searchEdits';
import { usecsToMs } from '../../../log/time/units';

/** The moment to show, and an earlier one to compare it with. Unix µs. */
interface Moments {
  readonly from?: number;
  readonly to: number;
}

interface TimePrompt {
  /** The view of the explorer that shows one time; undefined for a text. */
  readonly view?: 'users' | 'keys' | undefined;
  readonly title: string;
  readonly hint: string;
  readonly parse: (text: string, log: LogTimes) => Moments | undefined;
}

/**
 * Shows the users, keys, open logins and HSMs at one time, or compares two times. The views that
 * ask for a time pass their own id.
 */
export const showClusterAt: CommandFactory = (context) => (view?: unknown) =>
  showStates(context, {
    view: view === 'keys' || view === 'users' ? view : context.prefersText() ? undefined : 'users',
    title: vscode.l10n.t('Show the Cluster at a Time'),
    hint: vscode.l10n.t(
      'Type a time, or two with “to” between them to compare. Leave empty for the end of the log.',
    ),
    parse: (text, log) => {
      const to =
        text === '' ? log.lastUsecs : parseMomentUsecs(text, usecsToMs(log.lastUsecs), log);
      return to === undefined ? parseTwoMoments(text, log) : { to };
    },
  });

/** Opens the cluster's state at two times in the diff editor. */
export const compareTwoTimes: CommandFactory = (context) => () =>
  showStates(context, {
    title: vscode.l10n.t('Compare Two Times'),
    hint: vscode.l10n.t(
      'Type two times with “to” between them, a day or a month. Leave empty for the whole log.',
    ),
    parse: parseTwoMoments,
  });

function parseTwoMoments(text: string, { firstUsecs, lastUsecs }: LogTimes): Moments | undefined {
  if (text === '') return { from: firstUsecs, to: lastUsecs };
  const span = parseTimeRange(text, { nearUsecs: lastUsecs, firstUsecs, lastUsecs });
  return span && { from: Math.max(span.from, firstUsecs), to: span.to };
}

async function showStates(context: CommandContext, question: TimePrompt): Promise<void> {
  const tab = context.activeExplorer();
  // An explorer has replayed its logs already, and may still be reading.
  const times = tab && new LogSet(tab.logs).times;
  const replayed = Number.isFinite(times?.firstUsecs) ? undefined : await replayActiveLogs(context);
  const log = replayed?.record ?? times;
  const moments =
    log && (await askForMoments(question, log, tab?.document.source.loading.loaded.unread));
  if (log === undefined || moments === undefined) return;
  const { view } = question;
  if (view !== undefined && moments.from === undefined) {
    const until = searchOfTime({
      from: -Infinity,
      to: moments.to === log.lastUsecs ? Infinity : moments.to + 1,
    });
    const search = withTime(tab?.typedText ?? '', until);
    await updateExplorer(context, () => ({ view, search }));
  } else await showAsText(context, replayed ?? (await replayActiveLogs(context)), moments);
}

async function showAsText(
  context: CommandContext,
  { set, record }: Awaited<ReturnType<typeof replayActiveLogs>>,
  moments: Moments,
): Promise<void> {
  const warnings = formatWarnings(set);
  const write = (state: ClusterInventory, other?: ClusterInventory): Promise<vscode.Uri> =>
    writeScratchFile(
      `${vscode.l10n.t('Cluster at {0}', formatUtc(state.at).replaceAll(':', '.'))}.txt`,
      warnings + renderStateDocument(state, record, other),
      (error) => context.log.error(error),
    );
  const after = atOnce(buildStateAnswer(set, { atUsecs: moments.to })).state;
  if (moments.from === undefined) {
    await vscode.window.showTextDocument(await write(after), { preview: false });
  } else {
    const before = atOnce(buildStateAnswer(set, { atUsecs: moments.from })).state;
    const sides = await Promise.all([write(before, after), write(after, before)]);
    const title = `${formatUtc(before.at)} ↔ ${formatUtc(after.at)}`;
    await vscode.commands.executeCommand('vscode.diff', ...sides, title, { preview: false });
  }
  // Anything typed into the scratch file would be deleted with it.
  await vscode.commands.executeCommand('workbench.action.files.setActiveEditorReadonlyInSession');
}

/** Formats warnings about unread input and about the listings, as lines that begin with `!`. */
function formatWarnings(set: LogSet): string {
  const unread = set.logs.flatMap((log) =>
    listUnreadReasons(log).map((sentence) =>
      noteText({ file: log.fileName ?? log.name, sentence }),
    ),
  );
  const notes = atOnce(set.recordNotes()).map(noteText);
  return Array.from(new Set([...unread, ...notes]), (text) => `! ${text}\n`).join('');
}

async function askForMoments(
  { title, hint, parse }: TimePrompt,
  log: LogTimes,
  unread: readonly unknown[] = [],
): Promise<Moments | undefined> {
  const span = vscode.l10n.t(
    'The log holds {0} to {1} (UTC).',
    formatUtc(log.firstUsecs),
    formatUtc(log.lastUsecs),
  );
  const typed = await askText({
    title,
    prompt: `${span} ${hint}`,
    validateInput: (text) => {
      const moments = parse(text.trim(), log);
      if (moments === undefined) return ambiguousTimeMessage(text) ?? hint;
      return moments.to < log.firstUsecs && unread.length === 0
        ? `${span} ${vscode.l10n.t('Type a later time.')}`
        : undefined;
    },
  });
  return typed === undefined ? undefined : parse(typed.trim(), log);
}
