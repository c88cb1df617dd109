import * as headlines from '../../../../src/cluster/findings/wording/headlines';
import type { Activity, Act } from '../../../../src/cluster/findings/activity/activity';
import type { Finding } from '../../../../src/cluster/findings/detect/finding';
import { groupFindings } from '../../../../src/cluster/findings/incidents/grouping';
import type { Review } from '../../../../src/cluster/findings/rules/rule';
import { once } from '../../../../src/cluster/series';
import { rankFindings, type Verdict } from '../../../../src/cluster/findings/verdict';
import { DescribedFinding } from '../../../../src/cluster/findings/wording/describedFinding';
import { toEventRef } from '../../../../src/cluster/record/recordLog';
import { atOnce } from '../../../../src/log/collections/slices';
import { activity, atHour, finding } from './madeUpFindings';
import { auditScenario } from './scenarios/scenario';

export function describedFinding(...args: Parameters<typeof finding>): DescribedFinding {
  return new DescribedFinding(finding(...args));
}

/** An activity of alice with an act at each of these hours. */
export function actsAt(hours: readonly number[], verb: Act['verb'] = 'export'): Activity {
  const acts = activity('alice', verb, 'persistent keys');
  for (const one of hours) acts.add(toEventRef(0, 0), atHour(one));
  return acts;
}

const quietVerdict = once(() => auditScenario(() => undefined));

/** Groups and ranks findings that are written by hand. */
export function verdictOfFindings(
  findings: readonly Finding[],
  reviews: readonly Review[] = [],
): Verdict {
  const { context } = quietVerdict();
  const grouped = atOnce(groupFindings(findings, reviews, context));
  const all = grouped.findings.map((one) => new DescribedFinding(one));
  return {
    ...quietVerdict(),
    ...rankFindings(all, grouped.incidents, context),
    notTested: [],
    notes: [],
  };
}

/** The headline of topics that are all linked. */
export function headlineOf(topics: readonly DescribedFinding[]): string {
  return headlines.buildHeadline(topics, () => true);
}
