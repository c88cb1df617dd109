/** Asks which findings are normal, for whom, how long and why. */
import * as vscode from 'vscode';
import { formatNames, formatSome } from '../../../cluster/findings/phrases';
import { withException } from '../../../cluster/findings/rules/editRules';
import { readRules } from '../../../cluster/findings/rules/readRules';
import { distinct, firstOfEach } from '../../../cluster/findings/series';
import type { ExceptionOffer } from '../../../cluster/findings/widerExceptions';
import { formatSilenced, type Proposal } from '../../../cluster/findings/words/proposedExceptions';
import { withoutLinks } from '../../../log/text/withoutLinks';
import { formatUtcDay } from '../../../log/time/moments';
import { plainLabel } from '../../editor/plainLabel';
import { askForAnswer, askText, pickItem, pickItems } from '../../prompts';
import type { Context } from '../context';
import { rulesText } from './teamRules';

export type RulesEdit = (text: string) => string;

/** @returns undefined on Escape */
export async function askForExceptions(
  { teamRules, clock }: Context,
  { findings, effectsOf }: ExceptionOffer,
): Promise<RulesEdit | undefined> {
  const ticked = findings.length === 1 ? findings : ((await askForFindings(findings)) ?? []);
  if (ticked.length === 0) return undefined;
  const text = (await rulesText(teamRules.uri)).trim() || '{}';
  const effects = async (until: string, ...choices: readonly (readonly Proposal[])[]) =>
    effectsOf?.(
      readRules(text),
      choices.map((one) => readRules(editOf(one, until, '-')(text))),
    );
  const narrow = ticked.map((one) => one.narrow);
  // The future is silenced only if someone types a later day.
  const today = formatUtcDay(Math.max(clock() * 1000, ...narrow.map(({ since }) => since)));
  const wide = ticked.map((one) => one.wide ?? one.narrow);
  const hasFamily = wide.some(({ family }) => family !== undefined);
  const chosen = hasFamily ? await askForScope(narrow, wide, effects(today, narrow, wide)) : narrow;
  const title = vscode.l10n.t('Add an Exception');
  const until = chosen && (await askForLastDay(title, chosen, today));
  if (chosen === undefined || until === undefined) return undefined;
  const progress = { location: vscode.ProgressLocation.Window, title };
  const [effect = ''] =
    (await vscode.window.withProgress(progress, () => effects(until, chosen))) ?? [];
  const question = vscode.l10n.t('Why is this expected? The reason appears in the audit report.');
  const reason = await askForAnswer(title, withoutLinks(`${effect} ${question}`.trim()));
  return reason === undefined ? undefined : editOf(chosen, until, reason);
}

function editOf(all: readonly Proposal[], until: string, reason: string): RulesEdit {
  const add = (text: string, { rule, where, since }: Proposal): string =>
    withException(text, { rule: rule.id, where, reason, since: formatUtcDay(since), until });
  const earliest = all.toSorted((one, other) => one.since - other.since);
  return (text) =>
    firstOfEach(earliest, ({ rule, where }) => JSON.stringify([rule.id, where])).reduce(add, text);
}

function askForFindings(findings: ExceptionOffer['findings']) {
  const items = findings.map((finding) => ({
    ...finding,
    label: plainLabel(finding.headline, 200),
    detail: plainLabel(vscode.l10n.t('Silences {0}', formatSilenced(finding.narrow)), 500),
    picked: true,
  }));
  return pickItems(items, vscode.l10n.t('Untick What Is Not Normal Here'));
}

async function askForScope(
  narrow: readonly Proposal[],
  wide: readonly Proposal[],
  counting: Promise<readonly string[] | undefined>,
): Promise<readonly Proposal[] | undefined> {
  const families = distinct(wide.map(({ family }) => family));
  const labels = distinct(families.map(({ label }) => label)).join(', ');
  const strangers = formatNames(distinct(families.flatMap((one) => one.strangers)));
  const description =
    strangers === ''
      ? vscode.l10n.t('including any that gets such a name later')
      : vscode.l10n.t('including {0}, and any that gets such a name later', strangers);
  const items = counting.then(([ofNarrow = '', ofWide = ''] = []) => [
    { label: vscode.l10n.t('Only these accounts'), detail: plainLabel(ofNarrow, 500), all: narrow },
    {
      label: vscode.l10n.t('All of {0}', labels),
      description: plainLabel(description, 500),
      detail: plainLabel(ofWide, 500),
      all: wide,
    },
  ]);
  return (await pickItem(items, { title: vscode.l10n.t('For whom is this normal?') }))?.all;
}

function askForLastDay(title: string, all: readonly Proposal[], value: string) {
  const times = all.map(({ since }) => since);
  const [since, first] = [formatUtcDay(Math.min(...times)), formatUtcDay(Math.max(...times))];
  const what = withoutLinks(formatSome(distinct(all.map(formatSilenced)), String));
  const effect = vscode.l10n.t('From {0} through this day (UTC), this silences {1}.', since, what);
  const also = vscode.l10n.t('That includes related findings, such as a burst or refused logins.');
  return askText({
    title,
    prompt: `${effect} ${also}`,
    value,
    validateInput: (text) => {
      const ms = Date.parse(text);
      const isValid = ms >= Date.parse(first) && formatUtcDay(ms * 1000) === text;
      return isValid
        ? undefined
        : vscode.l10n.t('Type {0} or a later day in the same form.', first);
    },
  });
}
