import * as vscode from 'vscode';
import { withReview } from '../../../cluster/findings/incidents/reviews';
import { withException, withoutReviews } from '../../../cluster/findings/rules/editRules';
import { RulesError } from '../../../cluster/findings/rules/ruleReader';
import { distinct } from '../../../cluster/findings/series';
import type { DescribedFinding } from '../../../cluster/findings/words/describedFinding';
import type { Incident } from '../../../cluster/findings/words/incident';
import {
  exceptableFindings,
  formatSilenced,
} from '../../../cluster/findings/words/proposedExceptions';
import { formatUtcDay } from '../../../log/time/moments';
import { plainLabel } from '../../editor/plainLabel';
import { HumanError } from '../../../sources/humanError';
import { withoutLinks } from '../../../log/text/withoutLinks';
import { openDocument } from '../../openTexts';
import type { CommandFactory, Context } from '../context';
import { folderOf } from '../export/exportTarget';
import { defaultRulesFile, unusableRules, unwrittenRules, type TeamRules } from './teamRules';
import { askText, pickItems } from '../../prompts';

type RulesEdit = (text: string) => string;
type Subject = Incident[] | { readonly normal: Incident } | { readonly finding: DescribedFinding };

const reviewerKey = 'reviewer';

/**
 * Edits the rules file: reviews open incidents, reopens a closed one, or adds exceptions.
 * @returns whether it did
 */
export const addException: CommandFactory = (context) => async (subject?: Subject) => {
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
  const edit = await (Array.isArray(subject)
    ? askForReviews(context, subject)
    : askForExceptions('finding' in subject ? [subject.finding] : await pick(subject.normal)));
  if (edit === undefined) return false;
  const uri = teamRules.uri ?? (await askForFile(teamRules));
  if (uri === undefined) return false;
  try {
    // The editor keeps unsaved changes, and shows an exception from Problems, which may need narrowing.
    if (!('finding' in subject) && openDocument(uri)?.isDirty !== true)
      await teamRules.edit(uri, edit);
    else await editFile(uri, edit);
    return true;
  } catch (error) {
    throw error instanceof RulesError ? unusableRules(uri, error) : error;
  }
};

async function pick(incident: Incident): Promise<readonly DescribedFinding[]> {
  const items = exceptableFindings(incident).map((finding) => ({
    label: plainLabel(finding.headline, 200),
    detail: plainLabel(vscode.l10n.t('Silences {0}', formatSilenced(finding)), 500),
    finding,
  }));
  const title = vscode.l10n.t('Tick What Is Normal Here');
  const ticked = await pickItems(items, title);
  return ticked?.map(({ finding }) => finding) ?? [];
}

async function askForExceptions(all: readonly DescribedFinding[]): Promise<RulesEdit | undefined> {
  if (all.length === 0) return undefined;
  const title = vscode.l10n.t('Add an Exception');
  const prompt = vscode.l10n.t('Why is this expected? The reason appears in the audit report.');
  const reason = await askForText(title, prompt);
  const until = reason === undefined ? undefined : await askForLastDay(title, all);
  if (reason === undefined || until === undefined) return undefined;
  const add = (text: string, { rule, subject: where, time }: DescribedFinding): string =>
    withException(text, { rule: rule.id, where, reason, since: formatUtcDay(time), until });
  return (text) => all.reduce(add, text);
}

async function askForReviews(
  { memory, clock }: Context,
  incidents: readonly Incident[],
): Promise<RulesEdit | undefined> {
  const [first, second] = incidents;
  if (first === undefined) return undefined;
  if (first.review !== undefined) return askToReopen(first);
  const title = vscode.l10n.t('Mark as Reviewed');
  const what = second ? vscode.l10n.t('{0} changes', incidents.length) : first.headline;
  const question = vscode.l10n.t('What did the review find? The answer appears in the report.');
  const reason = await askForText(title, withoutLinks(`${what}. ${question}`));
  if (reason === undefined) return undefined;
  const who = vscode.l10n.t('Who reviewed it? The report prints the name with today’s date.');
  const name = await askForText(title, who, memory.get<string>(reviewerKey));
  if (name === undefined) return undefined;
  const signed = { by: name.trim(), date: formatUtcDay(clock() * 1000) };
  await memory.update(reviewerKey, signed.by);
  return (text) => incidents.reduce((all, one) => withReview(all, one, reason, signed), text);
}

async function askToReopen(incident: Incident): Promise<RulesEdit | undefined> {
  const reopen = vscode.l10n.t('Reopen');
  const chosen = await vscode.window.showWarningMessage(
    vscode.l10n.t('Reopen this incident and delete its review?'),
    { modal: true, detail: incident.headline },
    reopen,
  );
  const ids = [incident.id, ...incident.formerIds];
  return chosen === reopen ? (text) => withoutReviews(text, ids, incident.cluster) : undefined;
}

function askForText(title: string, prompt: string, value = ''): Thenable<string | undefined> {
  return askText({
    title,
    prompt,
    value,
    validateInput: (text) => (text.trim() === '' ? vscode.l10n.t('Type an answer.') : undefined),
  });
}

function askForLastDay(title: string, all: readonly DescribedFinding[]) {
  const times = all.map(({ time }) => time);
  const [since, first] = [formatUtcDay(Math.min(...times)), formatUtcDay(Math.max(...times))];
  const what = withoutLinks(distinct(all.map(formatSilenced)).join('; '));
  const effect = vscode.l10n.t('From {0} through this day (UTC), this silences {1}.', since, what);
  const also = vscode.l10n.t('That includes related findings, such as a burst or refused logins.');
  return askText({
    title,
    prompt: `${effect} ${also}`,
    value: formatUtcDay(Math.max(...all.map(({ last }) => last))),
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
  const folder = folderOf(vscode.window.activeTextEditor?.document.uri);
  const uri = await vscode.window.showSaveDialog({
    title: vscode.l10n.t('Choose the rules file'),
    defaultUri: vscode.Uri.joinPath(folder, defaultRulesFile),
    filters: { JSON: ['json'] },
  });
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
