import * as l10n from '@vscode/l10n';
import { groupedBy } from '../../../../log/maps';
import { formatHex } from '../../../../log/text/exactNumber';
import { formatInteger } from '../../../../log/text/quantities';
import type { Place } from '../../../record/recordLog';
import { missingEvents, type Gap } from '../../../record/tables/hsms';
import type { FactRow } from '../../activity/tables/factRow';
import type { Wording } from '../../activity/wording';
import { formatLength, formatNames } from '../../phrases';
import { byTime, distinct, endOf, lengthOf, type Timed } from '../../series';
import type { Detector } from '../detector';

interface Absence extends Required<Timed> {
  readonly hsm?: string;
  readonly hsms?: readonly string[];
  readonly by?: string | undefined;
}

/** A stretch of time in which something is missing, with the events on either side. */
export function absence(
  { time, last, hsm, hsms = distinct([hsm]), by }: Absence,
  around: readonly (Place | undefined)[],
): FactRow {
  const events = distinct(around);
  const value = (column: string): string | undefined =>
    column === 'hsm' ? hsm : column === 'by' ? by : undefined;
  const involved = { users: [by], hsms };
  return { time, last, event: events[0], events, involved, value, sure: 'inferred' };
}

type GapRow = FactRow & { readonly gap: Gap };

export const gapsInLogs: Detector<GapRow> = {
  rules: ['events-missing'],
  needs: ['whole log', 'separate HSMs'],
  *find(context) {
    const { record, to: end } = context.facts;
    const expired = record.logs.flatMap((log) => log.expired ?? []);
    const hasExpired = (gap: Gap): boolean =>
      gap.isBeginning ||
      expired.some(({ hsm, time }) => hsm === gap.hsm && gap.from <= time && time <= gap.to);
    const gaps = record.gaps.filter((gap) => !hasExpired(gap) && Math.min(gap.from, gap.to) < end);
    for (const [hsm, own] of groupedBy(gaps, (gap) => gap.hsm)) {
      const all = own.map((gap): GapRow => {
        const time = Math.min(gap.from, gap.to);
        return {
          ...absence({ time, last: gap.to, hsm }, [gap.after, gap.before]),
          sure: 'recorded',
          amounts: { missing: Number(missingEvents([gap])) },
          gap,
        };
      });
      for (const rows of context.occasionsOf(all.sort(byTime))) {
        const size = Number(missingEvents(rows.map(({ gap }) => gap)));
        const measure = { unit: 'commands', measured: size } as const;
        yield {
          rule: 'events-missing',
          rows,
          measure,
          size,
          repeatKey: hsm,
          joins: 'hsm',
          cause: { key: 'gap', until: endOf(rows) },
          mergeKey: 'gaps',
          describe: describeGaps,
        };
      }
    }
  },
};

function describeGaps(rows: readonly GapRow[]): Wording {
  const gaps = rows.map(({ gap }) => gap);
  const count = missingEvents(gaps);
  const hsms = distinct(gaps.map(({ hsm }) => hsm));
  const logs =
    hsms.length === 1
      ? l10n.t('the log of {0}', formatNames(hsms))
      : l10n.t('the logs of {0} HSMs', hsms.length);
  const headline =
    count === 1n
      ? l10n.t('1 event is missing from {0}', logs)
      : l10n.t('{0} events are missing from {1}', formatInteger(Number(count)), logs);
  const numbers = distinct([gaps[0]?.first, gaps[0]?.last].map(formatHex)).join('–');
  const where =
    gaps.length === 1
      ? l10n.t('sequence {0}', numbers)
      : l10n.t('{0} gaps', formatInteger(gaps.length));
  return {
    headline,
    sentence: l10n.t('{0} ({1}), within {2}.', headline, where, formatLength(lengthOf(rows))),
  };
}
