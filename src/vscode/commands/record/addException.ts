import * as vscode from 'vscode';
import { withReview } from '../../../cluster/findings/incidents/reviews';
import {
  withException,
  withoutException,
  withoutReviews,
  type WrittenException,
} from '../../../cluster/findings/rules/editRules';
import { RulesError } from '../../../cluster/findings/rules/ruleReader';
import { isUrgent } from '../../../cluster/findings/rules/rule';
import type { ExceptionOffer } from '../../../cluster/findings/widerExceptions';
import type { DescribedFinding } from '../../../cluster/findings/wording/describedFinding';
import type { Incident } from '../../../cluster/findings/wording/incident';
import { proposeException } from '../../../cluster/findings/wording/proposedExceptions';
import { formatUtcDay } from '../../../log/time/moments';
import { escapeNonAscii } from '../../../sources/files/writing/editedJson';
import { HumanError } from '../../../sources/humanError';
import { withoutLinks } from '../../../log/text/withoutLinks';
import { msToUsecs } from '../../../log/time/units';
import { findOpenDocument } from '../../platform/openTexts';
import type { CommandFactory, CommandContext } from '../context';
import { withErrorReporting } from '../errorReporting';
import { proposeFolder, withLeftoverNote } from '../export/exportTarget';
import {
  defaultRulesFile,
  rulesReadError,
  rulesWriteError,
  type TeamRules,
} from '../../problems/teamRules';
import { askForAnswer, confirm, withFocus } from '../../ui/prompts';
import { askForExceptions } from './exceptionPrompts';

type RulesEdit = (text: string) => string;
type RulesEditRequest = Incident[] | ExceptionOffer | { readonly finding: DescribedFinding };

const reviewerKey = 'reviewer';

/**
 * Edits the rules file: reviews open incidents, reopens a closed one, or adds exceptions.
 * @returns whether it did
 */
export const addException: CommandFactory = (context) => async (request?: RulesEditRequest) => {
  const { teamRules } = context;
  if (request === undefined) {
    throw new HumanError(vscode.l10n.t('Select a finding in Problems and use its quick fix.'));
  }
  if (teamRules.uri === undefined && !vscode.workspace.isTrusted) {
    throw new HumanError(
      vscode.l10n.t(
        'The rules file of a folder is not used in Restricted Mode. Trust the folder to add an exception or a review.',
      ),
    );
  }
  await teamRules.read(); // a broken file is reported before anything is typed
  const review = async (incidents: readonly Incident[]): Promise<boolean> => {
    const edit = await askForReviews(context, incidents);
    return edit !== undefined && editRules(teamRules, edit);
  };
  if (Array.isArray(request)) return review(request);
  const isProblem = 'finding' in request;
  const chosen = await askForExceptions(context, isProblem ? offerOf(request.finding) : request);
  if (chosen === undefined) return false;
  if ('toReview' in chosen) return review([chosen.toReview]);
  const { exceptions, summary } = chosen;
  if (!(await editRules(teamRules, (text) => exceptions.reduce(withException, text), isProblem)))
    return false;
  const offerUndo = async (): Promise<void> => {
    const undo = vscode.l10n.t('Undo');
    if ((await vscode.window.showInformationMessage(summary, undo)) === undo)
      await editRules(teamRules, (text) => exceptions.reduce(removeException, text));
  };
  void withErrorReporting(offerUndo, (error) => context.log.warn(String(error)))();
  return true;
};

function removeException(text: string, exception: WrittenException): string {
  const rest = withoutException(text, exception);
  if (rest !== text) return rest;
  throw new HumanError(
    vscode.l10n.t('The exception has changed, so nothing was undone. Delete it in the rules file.'),
  );
}

/** @param isShown opens the file: an exception from Problems may need narrowing */
async function editRules(teamRules: TeamRules, edit: RulesEdit, isShown = false): Promise<boolean> {
  const uri = teamRules.uri ?? (await askForFile(teamRules));
  if (uri === undefined) return false;
  try {
    const document = findOpenDocument(uri);
    const isDirty = document?.isDirty === true;
    await (isDirty ? editDocument(document, edit) : teamRules.edit(uri, edit));
    const beside = { viewColumn: vscode.ViewColumn.Beside, preserveFocus: true };
    if (isShown || isDirty) await vscode.window.showTextDocument(uri, beside);
    return true;
  } catch (error) {
    throw error instanceof RulesError ? rulesReadError(uri, error) : error;
  }
}

function offerOf(finding: DescribedFinding): ExceptionOffer {
  return { findings: [{ headline: finding.headline, narrow: proposeException(finding) }] };
}

async function askForReviews(
  { globalState, nowMs }: CommandContext,
  incidents: readonly Incident[],
): Promise<RulesEdit | undefined> {
  const [first, second] = incidents;
  if (first === undefined) return undefined;
  if (first.review !== undefined) return askToReopen(first);
  const title = vscode.l10n.t('Mark as Reviewed');
  const urgent = incidents.filter(({ level }) => isUrgent(level)).length;
  const several =
    urgent > 0
      ? vscode.l10n.t('{0} incidents, {1} of them high or critical', incidents.length, urgent)
      : vscode.l10n.t('{0} incidents', incidents.length);
  const what = second ? several : first.headline;
  const question = vscode.l10n.t('What did the review find? The answer appears in the report.');
  const reason = await askForAnswer(title, withoutLinks(`${what}. ${question}`));
  if (reason === undefined) return undefined;
  const who = vscode.l10n.t('Who reviewed it? The report prints the name with today’s date.');
  const name = await askForAnswer(title, who, globalState.get<string>(reviewerKey));
  if (name === undefined) return undefined;
  const signature = { by: name.trim(), date: formatUtcDay(msToUsecs(nowMs())) };
  await globalState.update(reviewerKey, signature.by);
  return (text) => incidents.reduce((all, one) => withReview(all, one, reason, signature), text);
}

async function askToReopen(incident: Incident): Promise<RulesEdit | undefined> {
  const question = vscode.l10n.t('Reopen this incident and delete its review?');
  if (!(await confirm(question, incident.headline, vscode.l10n.t('Reopen')))) return undefined;
  const ids = [incident.id, ...incident.formerIds];
  return (text) => withoutReviews(text, ids, incident.cluster);
}

/** Asks where to keep the rules file, in a window that has no folder for the default one. */
async function askForFile(teamRules: TeamRules): Promise<vscode.Uri | undefined> {
  const folder = proposeFolder(vscode.window.activeTextEditor?.document.uri);
  const uri = await withFocus(() =>
    vscode.window.showSaveDialog({
      title: vscode.l10n.t('Choose the rules file'),
      defaultUri: vscode.Uri.joinPath(folder, defaultRulesFile),
      filters: { JSON: ['json'] },
    }),
  );
  if (uri === undefined) return undefined;
  // The setting holds a path, which is always read on this computer.
  if (uri.scheme === 'file') {
    await teamRules.use(uri);
    return uri;
  }
  const refusal = vscode.l10n.t(
    'Nothing was saved: the rules file must be on a disk of the computer that runs this extension.',
  );
  const message = withoutLinks(withLeftoverNote(refusal, uri));
  const again = vscode.l10n.t('Choose Another File…');
  const chosen = await vscode.window.showErrorMessage(message, again);
  return chosen === again ? askForFile(teamRules) : undefined;
}

/** Edits through the editor, which keeps unsaved changes. */
async function editDocument(document: vscode.TextDocument, change: RulesEdit): Promise<void> {
  const { uri, encoding, lineCount } = document;
  const text = document.getText();
  if (text.includes('\ufffd')) {
    const sentence =
      'The rules file is open in the wrong encoding, so saving would damage it. Revert it, and try again.';
    throw new HumanError(vscode.l10n.t(sentence));
  }
  const changed = encoding.startsWith('utf') ? change(text) : escapeNonAscii(change(text), text);
  const edit = new vscode.WorkspaceEdit();
  edit.replace(uri, new vscode.Range(0, 0, lineCount, 0), changed);
  if (!(await vscode.workspace.applyEdit(edit)) || !(await document.save()))
    throw rulesWriteError(uri);
}
