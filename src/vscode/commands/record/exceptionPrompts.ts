/** The prompts for adding an exception: its duration, optionally its findings and a reason, and what it covers. */
import * as vscode from 'vscode';
import { formatNames } from '../../../cluster/phrases';
import { withException, type WrittenException } from '../../../cluster/findings/rules/editRules';
import { readRules } from '../../../cluster/findings/rules/readRules';
import { distinct, firstOfEach } from '../../../cluster/series';
import type { ExceptionOffer } from '../../../cluster/findings/widerExceptions';
import {
  formatSilenced,
  type ExceptionProposal,
} from '../../../cluster/findings/wording/proposedExceptions';
import type { Incident } from '../../../cluster/findings/wording/incident';
import { formatUtcDay } from '../../../log/time/moments';
import { dayUsecs, msToUsecs } from '../../../log/time/units';
import { plainLabel } from '../../ui/plainLabel';
import { askForAnswer, confirm, pickItem, pickItems } from '../../ui/prompts';
import type { CommandContext } from '../context';
import { readRulesText } from '../../problems/teamRules';

type ExceptionAnswer =
  | { readonly exceptions: readonly WrittenException[]; readonly summary: string }
  | { readonly toReview: Incident };

/** A dialog cannot scroll, so it lists only this many exceptions. */
const maxListed = 12;

/** @returns undefined on Escape */
export async function askForExceptions(
  context: CommandContext,
  offer: ExceptionOffer,
  reason?: string,
): Promise<ExceptionAnswer | undefined> {
  const { findings, incident } = offer;
  const isSpent =
    findings.some(({ narrow }) => narrow.isSpent) &&
    findings.every(({ narrow, isMinor }) => narrow.isSpent === true || isMinor);
  const toReview = isSpent ? incident : undefined;
  const review = {
    label: vscode.l10n.t('Mark as reviewed…'),
    detail: vscode.l10n.t('The exception would name only keys that no longer exist.'),
    until: undefined,
  };
  const own = vscode.l10n.t('Choose findings and give a reason…');
  const label = findings.length > 1 ? own : vscode.l10n.t('Give a reason…');
  const more = reason === undefined ? [{ label, until: undefined }] : [];
  const items = buildChoices(context, offer).then((choices) =>
    toReview === undefined
      ? [...choices, ...more]
      : [review, ...choices.filter(({ all }) => all.some(({ family }) => family))],
  );
  const chosen = await pickItem(items, {
    title: toReview
      ? vscode.l10n.t('An exception would silence nothing new')
      : vscode.l10n.t('How long is this normal?'),
  });
  if (chosen === undefined) return undefined;
  if (chosen.until === undefined) return toReview ? { toReview } : askInDetail(context, offer);
  const { all, until } = chosen;
  if (!(await confirmExceptions(all, until))) return undefined;
  const unexplained = vscode.l10n.t(
    'Marked as normal on {0}',
    formatUtcDay(msToUsecs(context.nowMs())),
  );
  return {
    exceptions: buildExceptions(all, until, reason ?? unexplained),
    summary: vscode.l10n.t('Marked as normal through {0}.', until),
  };
}

/** Says what exceptions cover, in a dialog, because a quick pick cuts off long lines. */
function confirmExceptions(all: readonly ExceptionProposal[], until: string): Promise<boolean> {
  const covered = distinct(all.map(formatSilenced));
  const rest = covered.length - maxListed;
  const lines = [
    ...covered.slice(0, maxListed).map((one) => `• ${one}`),
    ...(rest > 0 ? [vscode.l10n.t('And {0} more, which the rules file will list.', rest)] : []),
    '',
    vscode.l10n.t('That includes related findings, such as a burst.'),
  ];
  const question = vscode.l10n.t('Silence such findings through {0}?', until);
  return confirm(question, lines.join('\n'), vscode.l10n.t('Silence'));
}

/** Builds the durations to offer, each with its exceptions. The first is the default. */
async function buildChoices(
  { teamRules, nowMs }: CommandContext,
  { findings, effectsOf }: ExceptionOffer,
) {
  const narrow = findings.map((one) => one.narrow);
  const wide = findings.map((one) => one.wide ?? one.narrow);
  const families = distinct(wide.map(({ family }) => family));
  const today = Math.max(msToUsecs(nowMs()), ...narrow.map(({ sinceUsecs }) => sinceUsecs));
  const dayAfter = (days: number): string => formatUtcDay(today + days * dayUsecs);
  const text = (await readRulesText(teamRules.uri)).trim() || '{}';
  const changed = (families.length > 0 ? [narrow, wide] : [narrow]).map((all) =>
    readRules(buildExceptions(all, dayAfter(90), '-').reduce(withException, text)),
  );
  const [narrowEffect = '', wideEffect = ''] = (await effectsOf?.(readRules(text), changed)) ?? [];
  const choice = (label: string, days: number, all = narrow, detail = '') => {
    const until = dayAfter(days);
    const description = vscode.l10n.t('through {0}', until);
    return { label, description, detail: plainLabel(detail, 500), all, until };
  };
  const choices = [
    choice(vscode.l10n.t('For 90 days'), 90, narrow, narrowEffect),
    choice(vscode.l10n.t('For a year'), 365),
    choice(vscode.l10n.t('Until the end of today'), 0),
  ];
  if (families.length === 0) return choices;
  const labels = plainLabel(distinct(families.map(({ label }) => label)).join(', '));
  const strangers = formatNames(distinct(families.flatMap((one) => one.strangers)));
  const description =
    strangers === ''
      ? vscode.l10n.t('including any that gets such a name later')
      : vscode.l10n.t('including {0}, and any that gets such a name later', strangers);
  const family = choice(vscode.l10n.t('For 90 days, for all of {0}', labels), 90, wide, wideEffect);
  return [...choices, { ...family, description: plainLabel(description, 500) }];
}

async function askInDetail(context: CommandContext, offer: ExceptionOffer) {
  const items = offer.findings.map((finding) => ({
    ...finding,
    label: plainLabel(finding.headline, 200),
    detail: plainLabel(vscode.l10n.t('Silences {0}', formatSilenced(finding.narrow)), 500),
    picked: true,
  }));
  const title = vscode.l10n.t('Untick What Is Not Normal Here');
  const findings = items.length === 1 ? items : ((await pickItems(items, title)) ?? []);
  if (findings.length === 0) return undefined;
  const question = vscode.l10n.t('Why is this expected? The reason appears in the audit report.');
  const reason = await askForAnswer(vscode.l10n.t('Add an Exception'), question);
  if (reason === undefined) return undefined;
  return askForExceptions(context, { ...offer, findings }, reason);
}

function buildExceptions(
  all: readonly ExceptionProposal[],
  until: string,
  reason: string,
): WrittenException[] {
  const earliest = all.toSorted((one, other) => one.sinceUsecs - other.sinceUsecs);
  return firstOfEach(earliest, ({ rule, where }) => JSON.stringify([rule.id, where])).map(
    ({ rule, where, sinceUsecs }) => ({
      rule: rule.id,
      where,
      reason,
      since: formatUtcDay(sinceUsecs),
      until,
    }),
  );
}
