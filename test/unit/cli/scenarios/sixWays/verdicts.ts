/** What an audit by one way has found, beside the facts that it knew. */
import { type Call, formatCall } from './calls';
import type { History } from './history';
import type { AuditRun } from './playHistory';
import { type Facts, listFacts, type Way } from './ways';

const levels = ['informational', 'low', 'medium', 'high', 'critical'] as const;

interface PrintedFinding {
  readonly rule: string;
  readonly level: (typeof levels)[number];
  readonly incident: string | null;
  readonly time: string | null;
  readonly last?: string | null;
  readonly hsms: readonly string[];
  readonly sentence: string;
}

interface PrintedReport {
  readonly findings: readonly PrintedFinding[];
  readonly hsms: readonly {
    readonly name: string;
    readonly first: string;
    readonly last: string;
  }[];
}

export interface Finding extends PrintedFinding {
  /** The call that it reports. A finding about several counts as one for each. */
  readonly call: Call | undefined;
  /** What it is about, in words that are the same for all ways. */
  readonly subject: string;
}

export interface Verdict extends Facts {
  readonly way: Way;
  readonly name: string;
  readonly code: number;
  /** Undefined if the audit has printed no report. */
  readonly findings: readonly Finding[] | undefined;
  /** Each HSM, with the times of its first and last event. */
  readonly spans: readonly string[];
}

export function readVerdict({ way, code, stdout }: AuditRun, history: History): Verdict {
  const report = stdout === '' ? undefined : (JSON.parse(stdout) as PrintedReport);
  const findings = report?.findings.flatMap((finding) => identify(finding, history));
  const spans =
    report?.hsms.map(({ name, first, last }) => `${name} from ${first} to ${last}`) ?? [];
  return { way, name: way.join(' + '), code, findings, spans, ...listFacts(way, history) };
}

function identify(finding: PrintedFinding, history: History): readonly Finding[] {
  const { rule, time, last, hsms } = finding;
  const fromMs = Date.parse(time ?? '');
  const toMs = Date.parse(last ?? time ?? '');
  const calls = history.calls.filter(
    (call) => call.rule === rule && fromMs <= call.timeMs && call.timeMs <= toMs,
  );
  if (calls.length > 0)
    return calls.map((call) => ({ ...finding, call, subject: formatCall(call) }));
  const subject = [rule, ...hsms.toSorted(), time?.slice(0, 'YYYY-MM-DD'.length) ?? '']
    .join(' ')
    .trim();
  return [{ ...finding, call: undefined, subject }];
}

/** Lowest for no finding. */
export function rankOf(finding: Finding | undefined): number {
  return finding === undefined ? -1 : levels.indexOf(finding.level);
}

/** Whether it fails `--fail-on medium`. */
export function isSerious(finding: Finding | undefined): boolean {
  return rankOf(finding) >= levels.indexOf('medium');
}

/** Whether it is about the log group's present settings, which only AWS can tell. */
export function isOnSettings({ rule }: Finding): boolean {
  return ['short-retention', 'no-deletion-protection', 'stream-created-late'].includes(rule);
}
