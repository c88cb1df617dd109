import * as l10n from '@vscode/l10n';
import type { NotTested } from '../../cluster/findings/detect/needs';
import { formatNames } from '../../cluster/findings/phrases';
import { day, distinct } from '../../cluster/findings/series';
import type { Verdict } from '../../cluster/findings/verdict';

/**
 * Adds the rules that are not tested where backups were copied to. A copy is shared or restored in
 * its destination, and CloudTrail's history holds one region.
 * Source: CloudTrail User Guide, view-cloudtrail-events.
 */
export function withUnaskedRegions(verdict: Verdict): Verdict {
  const { facts, rules, notTested } = verdict;
  const { all = [], sources = [] } = facts.record.names.calls ?? {};
  const copies = all.filter(
    ({ name, event, time }) =>
      name === 'CopyBackupToRegion' && !event.rejection && !(time >= facts.to),
  );
  const isRead = (region: string): boolean => {
    const saved = sources.map(({ calls }) => calls).filter((one) => one.regions?.has(region));
    const first = copies.find(({ recipients }) => recipients.includes(region))?.time ?? NaN;
    return (
      saved.some(({ from }) => from <= first + day) && saved.some(({ to }) => to + day >= facts.end)
    );
  };
  const unread = distinct(copies.flatMap((one) => one.recipients)).filter((one) => !isRead(one));
  if (unread.length === 0) return verdict;
  const reason = l10n.t(
    'Backups were copied to {0}, and calls there may be missing. Add the saved CloudTrail events of each region.',
    formatNames(unread),
  );
  const byId = new Map<string, NotTested>(notTested.map((one) => [one.rule.id, one]));
  for (const rule of rules.rules.filter(({ id }) =>
    ['backup-shared', 'cluster-cloned'].includes(id),
  )) {
    const other = byId.get(rule.id) ?? { rule, cause: 'log', reason: '' };
    byId.set(rule.id, { ...other, reason: `${other.reason} ${reason}`.trim() });
  }
  return { ...verdict, notTested: [...byId.values()] };
}
