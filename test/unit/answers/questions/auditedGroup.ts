/** A log group, its CloudTrail and its cache, without a network. Day 0 is 1 January 2026, and the audit is on day 97. */
import { LogSet } from '../../../../src/answers/logSet/logSet';
import { type NamedLog, withListings } from '../../../../src/answers/input/namedLog';
import { type AuditOptions, auditLogs } from '../../../../src/answers/questions/audit';
import { readRules } from '../../../../src/cluster/findings/rules/readRules';
import type { Verdict } from '../../../../src/cluster/findings/verdict';
import { atOnce } from '../../../../src/log/collections/slices';
import { AuditLog } from '../../../../src/log/table/auditLog';
import { dayMs, msToUsecs, usecsToMs } from '../../../../src/log/time/units';
import type { CallCache } from '../../../../src/sources/clusterHealth/cachedCalls';
import {
  type GroupSafety,
  readGroupSafety,
} from '../../../../src/sources/clusterHealth/groupSafety';
import { HumanError } from '../../../../src/sources/humanError';
import type { TrailOptions } from '../../../../src/sources/model/healthSource';
import { clusterFromLogGroup } from '../../../../src/sources/model/logGroup';
import type { LogSource } from '../../../../src/sources/model/logSource';
import { scriptedTexts } from '../../../fixtures/cluster/scriptedLog';
import { namedListings } from '../../../fixtures/listings';

const clusterId = 'cluster-abcdefghij2';
const logGroup = `/aws/cloudhsm/${clusterId}`;
export const groupArn = `arn:aws:logs:eu-west-1:111122223333:log-group:${logGroup}`;

export const dayToMs = (day: number): number => Date.UTC(2026, 0, 1) + Math.round(day * dayMs);
const dayToUsecs = (day: number): number => msToUsecs(dayToMs(day));
export const usecsToDay = (usecs: number): number => (usecsToMs(usecs) - dayToMs(0)) / dayMs;

export const quarter = { from: dayToUsecs(0), to: dayToUsecs(90) };
export const march = { from: dayToUsecs(59), to: dayToUsecs(90) };

export function trailRecord(day: number, action: string, request: object, more: object = {}) {
  const [service, eventName = ''] = action.split(':');
  return {
    eventVersion: '1.11',
    eventID: `${action} ${day} ${JSON.stringify(request)}`,
    eventTime: new Date(dayToMs(day)).toISOString(),
    eventSource: `${service}.amazonaws.com`,
    eventName,
    awsRegion: 'eu-west-1',
    userIdentity: { userName: 'mallory', accountId: '111122223333' },
    requestParameters: request,
    ...more,
  };
}

export type TrailRecord = ReturnType<typeof trailRecord>;

export const logCall = (day: number, name: string, request = {}, more = {}): TrailRecord =>
  trailRecord(day, `logs:${name}`, { logGroupName: logGroup, ...request }, more);

export const streamDeleted = (day: number, letter: string, more = {}): TrailRecord =>
  logCall(day, 'DeleteLogStream', { logStreamName: `hsm-${letter.repeat(11)}` }, more);

export const retentionSet = (day: number, retentionInDays: number): TrailRecord =>
  retentionInDays === Infinity
    ? logCall(day, 'DeleteRetentionPolicy')
    : logCall(day, 'PutRetentionPolicy', { retentionInDays });

/** @param days undefined to delete the policy */
export function policyCall(day: number, days?: number, more = {}): TrailRecord {
  const policy = { policyName: 'central', policyType: 'RETENTION_POLICY', ...more };
  if (days === undefined) return trailRecord(day, 'logs:DeleteAccountPolicy', policy);
  const policyDocument = JSON.stringify({ retentionInDays: days });
  return trailRecord(day, 'logs:PutAccountPolicy', { ...policy, policyDocument });
}

export function hsmCall(day: number, name: string, letter: string, more = {}): TrailRecord {
  const ids = { clusterId, hsmId: `hsm-${letter.repeat(11)}` };
  return trailRecord(day, `cloudhsm:${name}`, ids, { responseElements: { hsm: ids }, ...more });
}

export const backupDeleted = (day: number, more = {}): TrailRecord =>
  trailRecord(day, 'cloudhsm:DeleteBackup', { backupId: 'backup-aaaaaaaaa22' }, more);

/** A trail's file with a monitor's call on each of these days. */
export function savedTrail(first: number, last: number, more = {}): string {
  const calls = Array.from({ length: last - first + 1 }, (_, at) =>
    trailRecord(first + at, 'cloudhsm:DescribeClusters', {}, more),
  );
  return JSON.stringify({ Records: calls });
}

export class AuditedGroup {
  readonly calls: TrailRecord[];
  retentionDays: number | undefined;
  retentionPolicy: string | undefined;
  createdAtMs: number | undefined;
  /** The days from which, and before which, the audit has the events of each HSM. */
  readonly logged: Record<string, readonly [from: number, to: number]> = {
    a: [-5, 97],
    b: [-5, 97],
  };
  files: Readonly<Record<string, string>> = {};
  levels: object = {};
  thresholds: object = {};
  cache: CallCache | undefined;
  /** Matches `facts`, or `trail` and the name of the calls. */
  denied: RegExp | undefined;

  constructor(...calls: readonly TrailRecord[]) {
    this.calls = [...calls];
  }

  /** Leaves out the events of all HSMs before a day. */
  expireBefore(day: number): this {
    for (const [letter, [, to]] of Object.entries(this.logged)) this.logged[letter] = [day, to];
    return this;
  }

  async lookUp(day: number, asksTrail = true): Promise<GroupSafety> {
    const choices = { asksTrail, cache: this.cache };
    const cluster = clusterFromLogGroup(logGroup);
    return (await readGroupSafety(this.sourceOn(day), cluster, false, undefined, choices))!;
  }

  async audit(options: AuditOptions, asksTrail = true): Promise<Verdict> {
    return this.auditEvents({ safety: await this.lookUp(97, asksTrail), ...options });
  }

  /** Asks nothing. */
  auditEvents(options: AuditOptions, more: Partial<NamedLog> = {}): Verdict {
    const texts = scriptedTexts(this.listEvents(), dayToUsecs(0));
    const logs = Array.from(texts, ([name, text]) => ({ name, log: AuditLog.of(text), ...more }));
    const listings = namedListings(this.files);
    const set = new LogSet(logs.map((log, at) => withListings(log, at === 0 ? listings : [])));
    const rules = readRules(JSON.stringify({ levels: this.levels, thresholds: this.thresholds }));
    return atOnce(auditLogs(set, rules, options));
  }

  private listEvents(): readonly string[] {
    return Object.entries(this.logged).flatMap(([letter, [from, to]]) =>
      Array.from({ length: 2 * (to + 5) }, (_, at) => {
        const day = at / 2 - 5;
        return `${day * 86_400} ${letter} 1.${at + 1} ${day < from ? '-' : 'LOGIN signer'}`;
      }),
    );
  }

  private answer<Value>(request: string, value: Value): Promise<Value> {
    const isDenied = this.denied?.test(request) === true;
    return isDenied ? Promise.reject(new HumanError('Denied.')) : Promise.resolve(value);
  }

  private async *listPages(nowMs: number, { name }: TrailOptions) {
    const found = this.calls
      .filter(
        (call) => (name ?? 'cloudhsm.amazonaws.com') === (name ? call.eventName : call.eventSource),
      )
      .filter(({ eventTime }) => Date.parse(eventTime) >= nowMs - 90 * dayMs)
      .filter(({ eventTime }) => Date.parse(eventTime) <= nowMs)
      .sort((one, other) => other.eventTime.localeCompare(one.eventTime));
    do {
      const records = found.splice(0, 50).map((call) => JSON.stringify(call));
      yield await this.answer(`trail ${name}`, { records, hasMore: found.length > 0 });
    } while (found.length > 0);
  }

  private sourceOn(day: number): LogSource {
    const health = {
      nowMs: () => dayToMs(day),
      facts: () => this.answer('facts', { hsms: [] }),
      trail: (options: TrailOptions) => this.listPages(dayToMs(day), options),
    };
    const { retentionDays, retentionPolicy, createdAtMs } = this;
    const stream = { name: 'hsm-aaaaaaaaaaa', arn: `${groupArn}:log-stream:hsm-aaaaaaaaaaa` };
    return {
      health: () => Promise.resolve(health),
      settings: () => Promise.resolve({ retentionDays, retentionPolicy, createdAtMs }),
      async *streams() {
        yield await Promise.resolve({ items: [{ ...stream, lastEventTime: dayToMs(day) }] });
      },
    } as unknown as LogSource;
  }
}
