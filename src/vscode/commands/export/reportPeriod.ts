import * as vscode from 'vscode';
import type { ClusterRecord } from '../../../cluster/record/clusterRecord';
import { ambiguousTimeMessage } from '../../../log/time/ambiguousTimes';
import { parsePeriod, periodAt, type PeriodUnit } from '../../../log/time/calendarPeriods';
import { formatUtc, formatUtcDay } from '../../../log/time/moments';
import { parseTimeRange } from '../../../log/time/timeRange';
import type { InclusiveUsecsRange } from '../../../log/time/units';
import { askText, pickItem } from '../../ui/prompts';

export interface ReportPeriod extends InclusiveUsecsRange {
  /** The period as it appears in the report's file name. */
  readonly name: string;
}

type LogTimes = Pick<ClusterRecord, 'firstUsecs' | 'lastUsecs'>;

/** How many quarters, and how many months, are listed. Earlier ones can be typed. */
const maxOffered = 4;

/**
 * Offers the quarters and months of a log, or takes a typed period.
 * @returns undefined on Escape
 */
export async function askForPeriod(
  log: LogTimes,
  nowUsecs: number,
  title: string,
): Promise<ReportPeriod | undefined> {
  const whole = nameByDays({ from: log.firstUsecs, to: log.lastUsecs });
  const listPeriods = (unit: PeriodUnit, previous: string) =>
    Array.from({ length: maxOffered }, (_, back) => periodAt(log.lastUsecs, unit, back))
      .filter(({ to }) => to >= log.firstUsecs)
      .map((period) => ({
        label: period.name,
        description: period.name === periodAt(nowUsecs, unit, 1).name ? previous : '',
        period,
      }));
  const quarters = listPeriods('quarter', vscode.l10n.t('last quarter'));
  const items = [
    ...quarters.filter(({ description }) => description !== ''),
    {
      label: vscode.l10n.t('The whole log'),
      description: vscode.l10n.t(
        '{0} to {1}',
        formatUtcDay(log.firstUsecs),
        formatUtcDay(log.lastUsecs),
      ),
      period: whole,
    },
    ...quarters.filter(({ description }) => description === ''),
    ...listPeriods('month', vscode.l10n.t('last month')),
    { label: vscode.l10n.t('Another period…'), alwaysShow: true, period: undefined },
  ];
  const chosen = await pickItem(items, { title, matchOnDescription: true });
  return chosen && (chosen.period ?? askForTypedPeriod(log, nowUsecs, title));
}

async function askForTypedPeriod(
  { firstUsecs, lastUsecs }: LogTimes,
  now: number,
  title: string,
): Promise<ReportPeriod | undefined> {
  const periodOf = (text: string): ReportPeriod | undefined => {
    const span = parseTimeRange(text, { nearUsecs: lastUsecs, firstUsecs, lastUsecs });
    return parsePeriod(text, now) ?? (span && nameByDays(span));
  };
  const typed = await askText({
    title,
    prompt: vscode.l10n.t(
      'The log holds {0} to {1} (UTC). Type a year, a quarter, a month, a day or two times.',
      formatUtc(firstUsecs),
      formatUtc(lastUsecs),
    ),
    validateInput(text) {
      const period = periodOf(text);
      if (period === undefined) {
        return (
          ambiguousTimeMessage(text) ??
          vscode.l10n.t('Type a period such as 2026-Q1 or 2026-03, or two times with “to” between.')
        );
      }
      return period.from > lastUsecs || period.to < firstUsecs
        ? vscode.l10n.t('The log has no events in this period. Type another one.')
        : undefined;
    },
  });
  return typed === undefined ? undefined : periodOf(typed);
}

function nameByDays(span: InclusiveUsecsRange): ReportPeriod {
  return { ...span, name: [...new Set([span.from, span.to].map(formatUtcDay))].join('-to-') };
}
