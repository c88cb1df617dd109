import * as vscode from 'vscode';
import { withReview } from '../../../cluster/findings/incidents/reviews';
import { withException, withoutReviews } from '../../../cluster/findings/rules/editRules';
import { RulesError } from '../../../cluster/findings/rules/ruleReader';
import type { Incident } from '../../../cluster/findings/words/incident';
import { formatUtcDay } from '../../../log/time/moments';
import type { FindingCase } from '../../editor/problems/findingDiagnostic';
import { HumanError } from '../../../sources/humanError';
import { withoutLinks } from '../../../log/text/withoutLinks';
import { openDocument } from '../../openTexts';
import type { CommandFactory, Context } from '../context';
import { askForTarget, folderOf } from '../export/exportTarget';
import { defaultRulesFile, unusableRules, unwrittenRules, type TeamRules } from './teamRules';

type RulesEdit = (text: string) => string;

const reviewerKey = 'reviewer';

/**
 * Edits the rules file: adds an exception for a finding, reviews an open incident or reopens a closed one.
 * @returns whether it did
 */
export const addException: CommandFactory =
  (context) => async (subject?: FindingCase | { readonly incident: Incident }) => {
    const { teamRules } = context;
    if (subject === undefined) {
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
    const edit = await ('incident' in subject
      ? subject.incident.review === undefined
        ? askForReview(context, subject.incident)
        : askToReopen(subject.incident)
      : askForException(subject));
    if (edit === undefined) return false;
    const uri = teamRules.uri ?? (await askForFile(teamRules));
    if (uri === undefined) return false;
    try {
      // The editor keeps unsaved changes, and shows an exception, which may need narrowing.
      if ('incident' in subject && openDocument(uri)?.isDirty !== true)
        await teamRules.edit(uri, edit);
      else await editFile(uri, edit);
      return true;
    } catch (error) {
      throw error instanceof RulesError ? unusableRules(uri, error) : error;
    }
  };

async function askForException({ rule, where, time }: FindingCase): Promise<RulesEdit | undefined> {
  const title = vscode.l10n.t('Add an Exception to “{0}”', rule);
  const reason = await askForReason(
    title,
    vscode.l10n.t('Why is this expected? The reason appears in the audit report.'),
  );
  if (reason === undefined) return undefined;
  const since = formatUtcDay(time);
  const until = await askForLastDay(title, since);
  if (until === undefined) return undefined;
  return (text) => withException(text, { rule, where, reason, since, until });
}

async function askForReview(
  { memory, clock }: Context,
  incident: Incident,
): Promise<RulesEdit | undefined> {
  const title = vscode.l10n.t('Mark as Reviewed');
  const reason = await askForReason(
    title,
    withoutLinks(
      vscode.l10n.t(
        '{0}. What did the review find? The answer appears in the report.',
        incident.headline,
      ),
    ),
  );
  if (reason === undefined) return undefined;
  const name = await vscode.window.showInputBox({
    title,
    prompt: vscode.l10n.t('Who reviewed it? The report prints the name with today’s date.'),
    value: memory.get<string>(reviewerKey) ?? '',
    ignoreFocusOut: true,
    validateInput: (text) => (text.trim() === '' ? vscode.l10n.t('Type a name.') : undefined),
  });
  if (name === undefined) return undefined;
  const signed = { by: name.trim(), date: formatUtcDay(clock() * 1000) };
  await memory.update(reviewerKey, signed.by);
  return (text) => withReview(text, incident, reason, signed);
}

async function askToReopen(incident: Incident): Promise<RulesEdit | undefined> {
  const reopen = vscode.l10n.t('Reopen');
  const chosen = await vscode.window.showWarningMessage(
    vscode.l10n.t('Reopen this incident and delete its review?'),
    { modal: true, detail: incident.headline },
    reopen,
  );
  return chosen === reopen ? (text) => withoutReviews(text, incident) : undefined;
}

function askForReason(title: string, prompt: string): Thenable<string | undefined> {
  return vscode.window.showInputBox({
    title,
    prompt,
    ignoreFocusOut: true,
    validateInput: (text) => (text.trim() === '' ? vscode.l10n.t('Type a reason.') : undefined),
  });
}

function askForLastDay(title: string, first: string): Thenable<string | undefined> {
  return vscode.window.showInputBox({
    title,
    prompt: vscode.l10n.t('The exception covers events from {0} through this day (UTC).', first),
    value: first,
    ignoreFocusOut: true,
    validateInput: (text) => {
      const ms = Date.parse(text);
      const isValid = ms >= Date.parse(first) && formatUtcDay(ms * 1000) === text;
      return isValid
        ? undefined
        : vscode.l10n.t('Type {0} or a later day in the same form.', first);
    },
  });
}

/** For a window without a folder. */
async function askForFile(teamRules: TeamRules): Promise<vscode.Uri | undefined> {
  const uri = await askForTarget(
    vscode.l10n.t('Choose the rules file'),
    folderOf(vscode.window.activeTextEditor?.document.uri),
    defaultRulesFile,
    { JSON: ['json'] },
  );
  if (uri !== undefined) await teamRules.use(uri);
  return uri;
}

/** Edits through the editor, which keeps unsaved changes and undo. Creates a missing file. */
async function editFile(uri: vscode.Uri, change: RulesEdit): Promise<void> {
  const creation = new vscode.WorkspaceEdit();
  creation.createFile(uri, { ignoreIfExists: true, contents: new TextEncoder().encode('{}\n') });
  const unwritten = unwrittenRules(uri);
  if (!(await vscode.workspace.applyEdit(creation))) throw unwritten;
  const document = await vscode.workspace.openTextDocument(uri);
  await vscode.window.showTextDocument(document, {
    viewColumn: vscode.ViewColumn.Beside,
    preserveFocus: true,
  });
  const edit = new vscode.WorkspaceEdit();
  edit.replace(uri, new vscode.Range(0, 0, document.lineCount, 0), change(document.getText()));
  if (!(await vscode.workspace.applyEdit(edit)) || !(await document.save())) throw unwritten;
}
