/**
 * A checkpoint cannot confirm lost events that it has not hashed. Forged ones could make a theft look routine, so the
 * rules are also applied without them.
 */
import * as l10n from '@vscode/l10n';
import { type Departure, isOpen } from '../../cluster/findings/detect/finding';
import { groupOfOne, type Observation } from '../../cluster/findings/detect/observations';
import { isSerious, type RuleSet } from '../../cluster/findings/rules/rule';
import type { Verdict } from '../../cluster/findings/verdict';
import type { DescribedFinding } from '../../cluster/findings/wording/describedFinding';
import type { StepRunner } from '../../log/collections/slices';
import { AuditLog } from '../../log/table/auditLog';
import { selectTableRows } from '../../log/table/selectedTable';
import type { NamedLog } from '../input/namedLog';
import { LogSet } from '../logSet/logSet';
import { auditLogs, type AuditOptions, auditWithHsmList } from './audit';

/** The findings that earlier work of the same kind can explain away. */
const unusualWork = new Set<Departure | undefined>(['new', 'more', 'off-hours', 'back']);

/** Like `auditWithHsmList`, with an incident for whatever is routine only by unconfirmed events. */
export async function auditWithUnprovedEvents(
  set: LogSet,
  rules: RuleSet,
  options: AuditOptions,
  run: StepRunner,
): Promise<Verdict> {
  const verdict = await auditWithHsmList(set, rules, options, run);
  const rows = new Set(options.checkpoint?.unprovedRows);
  if (rows.size === 0) return verdict;
  const proved = new LogSet(set.logs.map((log) => (log.input?.safety ? omitRows(log, rows) : log)));
  const { findings } = await run(auditLogs(proved, rules, options), l10n.t('Applying the rules'));
  const hidden = findings.filter(
    (one) => isUnusualWork(one) && isOpen(one.plain) && !isReported(one, verdict),
  );
  if (hidden.length === 0) return verdict;
  const check = { rules: [], groups: () => hidden.map(describeHidden).map(groupOfOne) };
  const observed = [...(options.observed ?? []), check];
  return auditWithHsmList(set, rules, { ...options, observed }, run);
}

function omitRows(named: NamedLog, omitted: ReadonlySet<number>): NamedLog {
  const { content, table, length } = named.log;
  const rows = Uint32Array.from({ length }, (_, row) => row).filter((row) => !omitted.has(row));
  const log = new AuditLog(content, selectTableRows(table, rows));
  return { ...named, log, locationOf: undefined };
}

function isUnusualWork({ plain }: DescribedFinding): boolean {
  return isSerious(plain.level) && unusualWork.has(plain.question);
}

/** Another HSM's copy of a command has a slightly different time, and another rule may have reported it. */
function isReported({ timeUsecs }: DescribedFinding, { findings, context }: Verdict): boolean {
  const { occasionPause } = context.thresholds;
  return findings.some(
    (one) =>
      isUnusualWork(one) &&
      one.timeUsecs - occasionPause <= timeUsecs &&
      timeUsecs <= one.lastUsecs + occasionPause,
  );
}

function describeHidden({
  rule,
  level,
  timeUsecs,
  headline,
  sentence,
}: DescribedFinding): Observation {
  return {
    rule: 'log-changed',
    subject: `${rule.id} ${timeUsecs}`,
    level,
    timeUsecs,
    headline,
    sentence,
    why: l10n.t(
      'This looks routine only because of cached events that CloudWatch has lost, and that the checkpoint cannot confirm.',
    ),
    guidance: {
      advice: l10n.t('Find out whether this was planned, and who could have changed the cache.'),
      innocent: l10n.t('Regular work that began after the checkpoint.'),
    },
  };
}
