import { buildVerdict } from '../../../../../src/cluster/findings/findings';
import { readRules } from '../../../../../src/cluster/findings/rules/readRules';
import type { Verdict } from '../../../../../src/cluster/findings/verdict';
import { ClusterRecord } from '../../../../../src/cluster/record/clusterRecord';
import { atOnce } from '../../../../../src/log/collections/slices';
import { daySeconds } from '../../../../../src/log/time/units';
import { atSecond, type Scope } from './contexts';
import { hsmIdOf, logsOf, type Script } from './scripts';

export type Days = readonly [from: number, to: number];

export const atDay = (day: number): number => atSecond(day * daySeconds);

/** A login every two hours, the first after one hour. */
export function logins(hsm: string, [from, to]: Days, user = 'signer'): string[] {
  return Array.from({ length: (to - from) * 12 }, (_, at) => {
    const hour = from * 24 + 2 * at + 1;
    return `${hour * 3600} ${hsm} ${2 * hour + user.length}.1 LOGIN ${user}`;
  });
}

/** Logins that use up their sequence numbers, but are not in the log. */
export function lost(hsm: string, days: Days): string[] {
  return logins(hsm, days).map((line) => line.replace(/LOGIN.*/, '-'));
}

/** Thirty days of an HSM's logins, without those of some days. */
export function withGap(hsm: string, [from, to]: Days): Script {
  return [logins(hsm, [0, from]), lost(hsm, [from, to]), logins(hsm, [to, 30])];
}

/** The same, but it restarts as those days end, which leaves no gap. */
export function withRestart(hsm: string, [from, to]: Days): Script {
  return [logins(hsm, [0, from]), `${to * daySeconds} ${hsm} RESTART`, logins(hsm, [to, 30])];
}

/** @param hsms those whose events of these days have expired unseen */
export function audit(
  script: Script,
  hsms: string,
  lapses: readonly Days[],
  scope: Scope = {},
): Verdict {
  const logs = logsOf(script);
  const { gaps } = new ClusterRecord(logs);
  const expired = Array.from(hsms, hsmIdOf).flatMap((hsm) =>
    lapses.map(([first, last]) => {
      const [from, to] = [atDay(first), atDay(last)];
      const gap = gaps.find((one) => one.hsm === hsm && one.from <= from && one.to >= to);
      return { cause: 'lapse', hsm, from, to, inGapUsecs: gap && (gap.from + gap.to) / 2 } as const;
    }),
  );
  const record = new ClusterRecord(logs.map((log) => ({ ...log, leftOut: expired })));
  return atOnce(buildVerdict(record, readRules(JSON.stringify(scope.rules ?? {})), scope));
}
