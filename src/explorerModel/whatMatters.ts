import * as l10n from '@vscode/l10n';
import { clientFindings } from './client/clientFindings';
import type { Explored } from './explored';
import { areOfSeveralClusters } from './exploredLog';
import { gapFinding } from './gapFinding';
import { missingWithin } from './missingEvents';
import { failureFinding, repeatedFailures } from './repeatedFailures';
import type { Search } from '../audit/search/search';
import { withTerm } from '../audit/search/searchTerms';
import type { Selection } from './selection';
import type { SeriousFinding } from './seriousFindings';
import type { Finding } from './shown';
import { subjectFinding, subjectOf } from './subjectFinding';
import { timeTerms } from './timeTerms';

const most = 3;

/** Chooses the findings at the top of the page, most important first. */
export function* whatMatters(
  explored: Explored,
  { search, folds, found, counts, clientRows }: Selection,
): Generator<undefined, readonly Finding[], undefined> {
  const { logs, events, record, ruleFindings, missing: all, clock } = explored;
  const subject = subjectOf(search);
  const life =
    subject === undefined ||
    record === undefined ||
    folds.length === 0 ||
    areOfSeveralClusters(logs)
      ? undefined
      : subjectFinding(subject, record, events, clock);
  const repeated = yield* repeatedFailures(events, counts.failures);
  const failures = repeated
    .slice(0, most)
    .map((one) => failureFinding(one, search.text, { events, record, clock }));
  const ofRules = byRule(ruleFindings, search, found).map((all) => ruleFinding(all, search));
  const missing = missingWithin(all, search);
  const [gap] = [...missing].sort((one, other) => other.count - one.count);
  const gaps = gap === undefined ? [] : [gapFinding(gap, events, clock)];
  const rank = { high: 0, medium: 1, low: 2 };
  // Neither kind of log may crowd out the other.
  const ofClients = clientFindings(explored, clientRows, search.text);
  const others = [
    ...ofClients.slice(0, 1),
    ...failures,
    ...gaps,
    ...ofRules,
    ...ofClients.slice(1),
  ].sort((one, other) => rank[one.level] - rank[other.level]);
  return [...(life === undefined ? [] : [life]), ...others].slice(0, most);
}

/** Groups the findings that involve matching events by rule. */
function byRule(
  findings: readonly SeriousFinding[],
  { terms, time: { from, to } }: Search,
  found: Uint8Array,
): readonly (readonly SeriousFinding[])[] {
  const rules = new Map<string, SeriousFinding[]>();
  for (const one of findings) {
    const { time, rule } = one.finding;
    if (time < from || time >= to) continue;
    if (terms.length > 0 && !one.places.some((place) => found[place] === 1)) continue;
    const known = rules.get(rule.id);
    if (known === undefined) rules.set(rule.id, [one]);
    else known.push(one);
  }
  return [...rules.values()];
}

/** Sums up a rule's findings with the sentence of the latest. */
function ruleFinding(all: readonly SeriousFinding[], { text }: Search): Finding {
  const last = all.at(-1)?.finding;
  const from = all.reduce((least, one) => Math.min(least, one.from), Infinity);
  const to = all.reduce((latest, one) => Math.max(latest, one.to), -Infinity);
  const others = all.length - 1;
  const more = others === 0 ? '' : ` ${l10n.t('And {0} more earlier.', others)}`;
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
