import { addTo } from '../../../log/maps';
import type { Steps } from '../../../log/slices';
import { actsOf, involvedIn, isState, timeOf, type Finding } from '../detect/finding';
import type { Thresholds } from '../rules/rule';
import { distinct, endOf, visitInSteps } from '../series';

/**
 * Links findings that share a login or a cause, or a user or key within `pause`. Every finding happens on some
 * HSM, so an HSM links two only if one of them is about that HSM.
 * @param findings in time order
 */
export function* linkFindings(
  findings: readonly Finding[],
  { occasionPause: pause }: Thresholds,
): Steps<Finding[][]> {
  const parents = findings.map((_, index) => index);
  const rootOf = (index: number): number => {
    let at = index;
    while (parents[at] !== at) at = parents[at] = parents[parents[at] ?? 0] ?? 0;
    return at;
  };
  /** By login, user, key, HSM or cause: the findings that a later one would join, and until when. */
  const waiting = new Map<string, { readonly index: number; readonly until: number }[]>();
  const firstObserved = new Map<string, number>();
  const causes = new Set(distinct(findings.map(({ causedBy }) => causedBy)));
  const link = (finding: Finding, index: number): void => {
    const { anchor, joins, cause, causedBy, began, rows } = finding;
    const time = timeOf(finding);
    if (anchor !== undefined) {
      const subject = `${finding.rule.id} ${anchor.subject}`;
      parents[index] = firstObserved.get(subject) ?? index;
      if (!firstObserved.has(subject)) firstObserved.set(subject, index);
    }
    if (joins === 'none' || (isState(finding) && began === undefined)) return;
    const last = isState(finding) || joins === 'start' ? time : endOf(rows);
    const join = (subject: string): void => {
      const near = waiting.get(subject)?.filter(({ until }) => until >= time) ?? [];
      for (const other of near) parents[rootOf(other.index)] = rootOf(index);
      // They are one group now, so only the one that can be joined longest is kept.
      if (near.length > 0)
        waiting.set(subject, [
          near.reduce((one, other) => (other.until > one.until ? other : one)),
        ]);
      else waiting.delete(subject);
    };
    const share = (subject: string, until = last + pause): void => {
      join(subject);
      addTo(waiting, subject, { index, until });
    };
    const { logins, users, keys, hsms } = involvedIn(finding);
    for (const { event } of logins) share(`login ${event}`, Infinity);
    for (const user of users) share(`user ${user.toLowerCase()}`);
    const sender = finding.activity?.subject;
    if (typeof sender === 'symbol') share(sender.toString());
    for (const key of keys) share(`key ${key}`);
    for (const hsm of hsms) {
      if (joins === 'hsm') {
        join(`on ${hsm}`);
        share(`hsm ${hsm}`);
      } else {
        join(`hsm ${hsm}`);
        addTo(waiting, `on ${hsm}`, { index, until: last + pause });
      }
    }
    if (cause !== undefined) share(`cause ${cause.key}`, cause.until + pause);
    for (const event of distinct([causedBy, ...actsOf(finding).map((act) => act.event)]))
      if (causes.has(event)) share(`command ${event}`, Infinity);
  };
  yield* visitInSteps(findings, link, 64);
  const groups = new Map<number, Finding[]>();
  yield* visitInSteps(findings, (finding, index) => addTo(groups, rootOf(index), finding));
  return [...groups.values()];
}
