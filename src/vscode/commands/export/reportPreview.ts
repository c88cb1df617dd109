import * as vscode from 'vscode';
import type { CheckpointTest } from '../../../cluster/checkpoints/checkpointTest';
import type { Incident } from '../../../cluster/findings/wording/incident';
import type { Verdict } from '../../../cluster/findings/verdict';
import { claimVerification } from '../../../cluster/report/document/logIntegrity';
import { Calendar } from '../../../cluster/report/document/wording';
import { formatUtc } from '../../../log/time/moments';
import { baseName } from '../../addresses/tabName';
import { plainLabel } from '../../ui/plainLabel';
import { showVerificationResult } from '../record/verify';
import { pickItem } from '../../ui/prompts';
import { executeCommand } from '../../platform/commandIds';
import { formatKeepAdvice } from './reportCheckpoints';

/**
 * Says where a report and its checkpoint were saved, and offers to show the report rendered.
 * The message repeats the verification result from the report's first page.
 * @param checkpoint `unsaved` if another message offers to save it
 * @param missing sentences on what the logs lack, which make the message a warning
 */
export async function offerReport(
  target: vscode.Uri,
  html: Uint8Array,
  test: CheckpointTest | undefined,
  checkpoint: vscode.Uri | 'unsaved' | undefined,
  { incidents, facts }: Verdict,
  missing: readonly string[],
): Promise<void> {
  const open = vscode.l10n.t('Open');
  const print = printButton(target);
  // Only a browser prints, and it can only open local files.
  const isLocal =
    vscode.env.uiKind === vscode.UIKind.Desktop && vscode.env.remoteName === undefined;
  const calendar = new Calendar(facts.firstUsecs, facts.endUsecs);
  const [lead, , isSound] = claimVerification({ checkpoint: test, facts, calendar });
  const isFine = isSound && missing.length === 0;
  const result = isFine ? 'unchanged' : test?.result === 'changed' ? 'changed' : 'incomplete';
  const sentences = [
    ...(test === undefined ? [] : [lead.replace(/:$/, '.')]),
    ...missing,
    vscode.l10n.t('The report is in {0}.', baseName(target)),
  ];
  if (checkpoint === undefined)
    sentences.push(
      vscode.l10n.t(
        'There is no new checkpoint: that needs the complete, original text of the logs.',
      ),
    );
  else if (checkpoint !== 'unsaved') sentences.push(formatKeepAdvice(checkpoint));
  const unreviewed = incidents.filter(({ review }) => review === undefined);
  const mark = vscode.l10n.t('Review Incidents…');
  const buttons = [
    open,
    ...(isLocal ? [print.title] : []),
    ...(unreviewed.length > 0 ? [mark] : []),
  ];
  const chosen = await showVerificationResult(result, sentences.join(' '), ...buttons);
  if (chosen === print.title) await print.run();
  if (chosen === mark) await askForReviews(unreviewed);
  if (chosen !== open) return;
  const { webview } = vscode.window.createWebviewPanel(
    'cloudhsm.report',
    baseName(target),
    vscode.ViewColumn.Active,
    { enableScripts: false, enableFindWidget: true, localResourceRoots: [] },
  );
  webview.html = new TextDecoder().decode(html);
}

/** On Windows, VS Code cannot open a path outside ASCII: https://github.com/microsoft/vscode/issues/88273 */
export function printButton(report: vscode.Uri, platform = process.platform) {
  if (platform === 'win32' && /[^ -~]/.test(report.fsPath)) {
    const run = () => vscode.commands.executeCommand('revealFileInOS', report);
    return { title: vscode.l10n.t('Reveal in File Explorer to Print'), run };
  }
  const run = () => vscode.env.openExternal(report);
  return { title: vscode.l10n.t('Open in Browser to Print'), run };
}

/**
 * Lets the user review the report's open incidents. The Findings tab may lack some of them, because events after
 * the period make them routine.
 */
async function askForReviews(incidents: readonly Incident[]): Promise<void> {
  let items = incidents.map((incident) => ({
    label: plainLabel(incident.headline, 200),
    description: formatUtc(incident.timeUsecs),
    incident,
  }));
  while (items.length > 0) {
    const picked = await pickItem(items, {
      title: vscode.l10n.t('Open incidents of the report'),
      placeHolder: vscode.l10n.t('Choose one to review. Then write the report again.'),
    });
    if (picked === undefined) return;
    const { incident } = picked;
    const isDone = await executeCommand('cloudhsm.addException', [incident]);
    if (isDone === true) items = items.filter((item) => item !== picked);
  }
}
