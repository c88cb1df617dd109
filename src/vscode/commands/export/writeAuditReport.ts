import * as vscode from 'vscode';
import type { ClusterRecord } from '../../../cluster/record/clusterRecord';
import { hostSlicing, inSlices, type Run } from '../../../log/slices';
import { formatUtc } from '../../../log/time/moments';
import { ambiguousTimeMessage } from '../../../log/time/ambiguousTimes';
import { parseTimeRange, type TimeSpan } from '../../../log/time/timeRange';
import { writeFileAtomically } from '../../documents/files/atomicFiles';
import type { CommandFactory } from '../context';
import { withCancellableProgress } from '../progress';
import { shownRecord } from '../record/shownRecord';
import { shownSafety } from '../record/shownSafety';
import { addressOf, type Chosen } from '../views/explorerTarget';
import { askForTarget, folderOf } from './exportTarget';
import { offerReport } from './reportPreview';
import { verdictOf } from '../../../answers/questions/audit';
import { reportBytes, type ReportOptions } from '../../../answers/questions/report';

/** Asks for a period, writes the report on a cluster's row or the logs that are shown, and offers to show it. */
export const writeAuditReport: CommandFactory = (context) => async (chosen?: Chosen) => {
  const isRow = chosen !== undefined && 'kind' in chosen && chosen.kind === 'cluster';
  const [cluster] = isRow ? addressOf(chosen).sources : [];
  const { sources, set, record } = await shownRecord(context, cluster);
  const { rules, rulesFile } = await context.teamRules.read();
  const span = await askForPeriod(record);
  if (span === undefined) return;
  const target = await askForTarget(
    vscode.l10n.t('Write an audit report'),
    folderOf(sources[0]),
    'audit-report.html',
    { HTML: ['html'] },
  );
  if (target === undefined) return;
  const html = await withCancellableProgress(
    vscode.l10n.t('Writing the report'),
    async (signal) => {
      const run: Run = (steps) => inSlices(steps, hostSlicing, signal);
      const period =
        span.from <= record.first && span.to >= record.last
          ? {}
          : { from: span.from, to: span.to + 1 };
      const safety = await shownSafety(context, sources, set, signal);
      const options: ReportOptions = {
        verdict: await inSlices(verdictOf(set, rules, { ...period, safety }), hostSlicing, signal),
        format: 'html',
        nameOf: (log) => nameOf(sources[log]),
        rulesFile,
        version: context.version,
      };
      const bytes = await reportBytes(set, options, run);
      await writeFileAtomically(target, bytes);
      return bytes;
    },
  );
  await offerReport(target, html);
};

function nameOf(source: vscode.Uri | undefined): string {
  return source === undefined ? '' : vscode.workspace.asRelativePath(source);
}

/** The report's period in Unix µs, inclusive; undefined on Escape. */
async function askForPeriod({ first, last }: ClusterRecord): Promise<TimeSpan | undefined> {
  const all = { from: first, to: last };
  const period = (text: string): TimeSpan | undefined =>
    text.trim() === '' ? all : parseTimeRange(text, { near: last, first, last }, 'since');
  const typed = await vscode.window.showInputBox({
    title: vscode.l10n.t('Write Audit Report'),
    prompt: vscode.l10n.t(
      'The log holds {0} to {1} (UTC). Type a month, a day or two times. Leave empty for the whole log.',
      formatUtc(first),
      formatUtc(last),
    ),
    ignoreFocusOut: true,
    validateInput: (text) =>
      period(text) === undefined
        ? (ambiguousTimeMessage(text) ??
          vscode.l10n.t('Type a time such as 2026-03, or two with “to” between.'))
        : undefined,
  });
  return typed === undefined ? undefined : period(typed);
}
