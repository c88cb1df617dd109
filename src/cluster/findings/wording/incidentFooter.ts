import * as l10n from '@vscode/l10n';
import { formatInteger } from '../../../log/text/quantities';
import { formatUtc, formatUtcDay } from '../../../log/time/moments';
import { dayUsecs } from '../../../log/time/units';
import { distinct } from '../../series';
import type { Review } from '../rules/rule';
import { ruleText, formatLevel } from '../rules/ruleWording';
import type { Incident } from './incident';
import { isDatedOutsideLog } from './unreadEdges';

/** The text below the steps of an incident, which is the same in every front end. */
export interface IncidentFooter {
  /** What the steps leave out, or what could change them. */
  readonly remarks: readonly string[];
  readonly explanations: readonly { readonly label: string; readonly text: string }[];
}

/** Only this many findings of an incident are checked for gaps. */
const maxChecked = 20;
/** A rules file may have an exception for each of thousands of keys. */
const maxExceptions = 3;

export function buildIncidentFooter(incident: Incident): IncidentFooter {
  const { moreFindings, findings, review, lapsedReview, news, advice, innocent } = incident;
  const { part, unread } = incident;
  const gaps = findings.slice(0, maxChecked).flatMap((one) => one.gaps);
  const hasGaps = gaps.some(({ from, to }) => !unread.overlaps(from, to));
  const remarks = [
    ...describeEndedExceptions(incident),
    part !== undefined &&
      l10n.t(
        'This is the whole incident. Its part in the period or search counts as {0}: {1}.',
        formatLevel(part.level),
        part.headline,
      ),
    moreFindings === 1 && l10n.t('It has 1 more finding.'),
    moreFindings > 1 && l10n.t('It has {0} more findings.', formatInteger(moreFindings)),
    hasGaps && l10n.t('Missing events could change it.'),
    formatUnreadRemark(incident),
  ];
  const explanations = [
    { label: l10n.t('New since review'), text: lapsedReview ? formatNews(news) : '' },
    review === undefined
      ? { label: l10n.t('What to do'), text: advice }
      : { label: l10n.t('Reviewed'), text: formatReview(review) },
    { label: l10n.t('Could be innocent'), text: innocent },
    { label: l10n.t('If it is a new job'), text: review ? '' : incident.jobAdvice },
    { label: l10n.t('Earlier review'), text: lapsedReview ? formatReview(lapsedReview) : '' },
  ];
  return {
    remarks: remarks.filter((remark) => remark !== false),
    explanations: explanations.filter(({ text }) => text !== ''),
  };
}

/** Says why findings that an exception used to cover are back, the latest end first. */
export function describeEndedExceptions({ findings }: Incident): readonly string[] {
  const ended = distinct(findings.flatMap(({ plain }) => plain.endedExceptions ?? []));
  const sentences = ended
    .sort((one, other) => other.until - one.until)
    .map(({ rule, until, reason }) => {
      // A rules file gives the last day that is covered.
      const end = until % dayUsecs === 0 ? formatUtcDay(until - 1) : formatUtc(until);
      return l10n.t(
        'An exception ended on {0} UTC ({1}: {2}).',
        end,
        ruleText(rule),
        ruleText(reason),
      );
    });
  return distinct(sentences).slice(0, maxExceptions);
}

function formatUnreadRemark({ findings, unread, unreadEdges, timeUsecs, lastUsecs }: Incident) {
  // An incident about expired events already says that their time was not read, so the remark would only repeat it.
  if (findings.some(({ plain }) => plain.fault === 'expired-unseen')) return false;
  if (findings.every(isDatedOutsideLog)) return false;
  if (unreadEdges.mayBeOlder)
    return l10n.t('It may have begun earlier, in the time that was not read.');
  const isCut = unreadEdges.mayBeLonger || unread.overlaps(timeUsecs, lastUsecs);
  return isCut && l10n.t('The time that was not read may have more of it.');
}

/** `keys 7 and 8; user mallory.` */
export function formatNews(news: readonly string[]): string {
  return `${news.join('; ')}.`;
}

/** `Ticket 4711 (Security, 2026-04-02)` */
export function formatReview({ reason, by, date }: Review): string {
  const signed = [by === undefined ? [] : ruleText(by), date ?? []].flat().join(', ');
  return signed === '' ? ruleText(reason) : `${ruleText(reason)} (${signed})`;
}
