import * as l10n from '@vscode/l10n';
import type { Finding as RuleFinding } from '../findings/finding';
import type { ClusterRecord } from '../record/clusterRecord';
import { rowOf } from '../record/recordLog';
import type { Explored } from './explored';
import { areOfSeveralClusters } from './exploredLog';
import { gapFinding } from './gapFinding';
import { missingWithin } from './missingEvents';
import { failureFinding, repeatedFailures } from './repeatedFailures';
import type { Search } from './search/search';
import { withTerm } from './search/searchTerms';
import type { Selection } from './selection';
import type { Finding } from './shown';
import { subjectFinding, subjectOf } from './subjectFinding';
import { timeTerms } from './timeTerms';

/** No more sentences stand on top. */
const most = 3;

/** What matters in the events that are shown, the most important first. */
export function* whatMatters(
  { logs, events, record, ruleFindings, missing: all, clock }: Explored,
  { search, folds, found }: Selection,
): Generator<undefined, readonly Finding[], undefined> {
  const subject = subjectOf(search);
  const life =
    subject === undefined ||
    record === undefined ||
    folds.length === 0 ||
    areOfSeveralClusters(logs)
      ? undefined
      : subjectFinding(subject, record, folds, clock);
  const repeated = yield* repeatedFailures(events, found);
  const failures = repeated
    .slice(0, most)
    .map((one) => failureFinding(one, record, search.text, clock));
  const ofRules =
    subject === undefined && record !== undefined
      ? byRule(ruleFindings, search).map((all) => ruleFinding(all, record, search))
      : [];
  const missing = missingWithin(all, search.time);
  const [gap] = [...missing].sort((one, other) => other.count - one.count);
  const gaps = gap === undefined ? [] : [gapFinding(gap, events, clock)];
  const rank = { high: 0, medium: 1, low: 2 };
  const others = [...failures, ...gaps, ...ofRules].sort(
    (one, other) => rank[one.level] - rank[other.level],
  );
  return [...(life === undefined ? [] : [life]), ...others].slice(0, most);
}

/** The findings of each rule, where they are serious and within the time that is shown. */
function byRule(
  findings: readonly RuleFinding[],
  { time: { from, to } }: Search,
): readonly (readonly RuleFinding[])[] {
  const found = new Map<string, RuleFinding[]>();
  for (const one of findings) {
    const isSerious = one.level === 'high' || one.level === 'critical';
    if (!isSerious || one.exception !== undefined || one.time < from || one.time >= to) continue;
    const known = found.get(one.rule.id);
    if (known === undefined) found.set(one.rule.id, [one]);
    else known.push(one);
  }
  return [...found.values()];
}

/** What a rule has found, in the words of the latest case. */
function ruleFinding(
  all: readonly RuleFinding[],
  record: ClusterRecord,
  { text }: Search,
): Finding {
  const last = all.at(-1);
  const times = all.flatMap(({ time, events }) => [
    time,
    ...events.map((event) => record.tableOf(event).time(rowOf(event))),
  ]);
  const [from, to] = times.reduce(
    ([least, most], time) => [Math.min(least, time), Math.max(most, time)],
    [Infinity, -Infinity],
  );
  const others = all.length - 1;
  const more = others === 0 ? '' : ` ${l10n.t('And {0} more before.', others)}`;
  return {
    words: [
      { text: `${l10n.t(last?.rule.title ?? '')}: `, look: 'strong' },
      { text: `${last?.sentence ?? ''}${more}` },
    ],
    level: 'high',
    search: timeTerms(from, to).reduce<string>(
      (search, term) => withTerm(search, term, 'only'),
      text,
    ),
    link: l10n.t('Show this time'),
  };
}
