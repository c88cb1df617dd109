import assert from 'node:assert/strict';
import { defaultRules } from '../../../../src/cluster/findings/rules/rule';
import { hourMs } from '../../../../src/log/time/units';
import {
  type GroupSafety,
  hasUnreadParts,
} from '../../../../src/sources/clusterHealth/groupSafety';
import { lookUpTrailEvents } from '../../../../src/sources/clusterHealth/trailReading';
import { KeptSafety } from '../../../../src/sources/clusterHealth/keptSafety';
import { logGroupArnOf } from '../../../../src/sources/model/arn';
import { HumanError } from '../../../../src/sources/humanError';
import type { TrailOptions } from '../../../../src/sources/model/healthSource';
import { clusterFromLogGroup } from '../../../../src/sources/model/logGroup';
import type { LogSource } from '../../../../src/sources/model/logSource';
import { formatTrailWarning } from '../../../fixtures/cluster/trailWarnings';
import { kmsCall } from '../../../fixtures/listings';

const clusterName = 'cluster-abcdefghij2';
const cluster = clusterFromLogGroup(`/aws/cloudhsm/${clusterName}`);
const [own, other] = ['111122223333', '444455556666'];
const arnIn = (account: string, region = 'eu-west-1', stream = 'hsm-a'): string =>
  `arn:aws:logs:${region}:${account}:log-group:${cluster.logGroup}:log-stream:${stream}`;

describe('what was read of a log group, when a later reading fails', () => {
  let kept: KeptSafety;
  let source: LogSource;
  let nowMs: number;
  let account: string;
  let streamName: string;
  let retentionDays: number | undefined;
  let isClusterListed: boolean;
  let records: { readonly eventName: string; readonly eventSource: string }[];
  /** Matches `settings`, `streams`, `facts`, or `trail` and the name of the calls. */
  let failing: RegExp | undefined;
  let failure: HumanError;
  /** Holds back the answer to the next look-up of all CloudHSM calls. */
  let held: { readonly onAsked: () => void; readonly until: Promise<void> } | undefined;

  function answer<Value>(request: string, value: Value): Promise<Value> {
    return failing?.test(request) === true ? Promise.reject(failure) : Promise.resolve(value);
  }

  function createSource(): LogSource {
    const health = {
      nowMs: () => nowMs,
      facts: () => answer('facts', isClusterListed ? { hsms: [] } : undefined),
      async *trail({ name }: TrailOptions) {
        const found = records.filter(({ eventName, eventSource }) =>
          name === undefined ? eventSource.startsWith('cloudhsm') : eventName === name,
        );
        if (name === undefined && held !== undefined) {
          const { onAsked, until } = held;
          held = undefined;
          onAsked();
          await until;
        }
        yield await answer(`trail ${name}`, { records: found.map((one) => JSON.stringify(one)) });
      },
    };
    return {
      health: () => Promise.resolve(health),
      settings: () => answer('settings', { retentionDays }),
      async *streams() {
        yield await answer('streams', { items: [{ name: streamName, arn: arnIn(account) }] });
      },
    } as unknown as LogSource;
  }

  function addCall(
    userName: string,
    eventName: 'DeleteBackup' | 'DeleteLogStream',
    caller = {},
  ): void {
    const isOnLog = eventName === 'DeleteLogStream';
    const record = {
      eventID: `${userName} ${eventName}`,
      eventTime: new Date(nowMs).toISOString(),
      eventSource: `${isOnLog ? 'logs' : 'cloudhsm'}.amazonaws.com`,
      eventName,
      userIdentity: { userName, accountId: account, ...caller },
      requestParameters: isOnLog
        ? { logGroupName: cluster.logGroup, logStreamName: 'hsm-b' }
        : { backupId: 'backup-a' },
    };
    records.push(record);
  }

  async function read(eventsArn = arnIn(own), hasKeyStore = false): Promise<GroupSafety> {
    return (await kept.read(source, cluster, hasKeyStore, () => eventsArn))!;
  }

  const callersOf = ({ deletions, clusterCalls }: GroupSafety) =>
    [...deletions.value, ...clusterCalls.value].map(({ who }) => who).sort();
  const warningOf = (safety: GroupSafety, { rules } = defaultRules) =>
    formatTrailWarning(rules, { safety });

  beforeEach(async () => {
    kept = new KeptSafety();
    source = createSource();
    nowMs = Date.UTC(2026, 2, 2, 9, 30);
    account = own;
    streamName = 'hsm-a';
    retentionDays = 7;
    isClusterListed = true;
    records = [];
    failing = undefined;
    failure = new HumanError('Expired.', 'signIn', { nature: 'signIn' });
    addCall('eve', 'DeleteLogStream');
    addCall('mallory', 'DeleteBackup');
    await read();
  });

  it('stays, and lacks the time since the last good reading until AWS answers again', async () => {
    failing = /./;
    for (let hour = 0; hour < 2; hour++) {
      nowMs += hourMs;
      const safety = await read(arnIn(own, 'eu-west-1', 'hsm-b'));
      const { settings, streams, deletions, clusterCalls } = safety;
      assert.deepEqual(callersOf(safety), ['eve', 'mallory']);
      assert.deepEqual([settings.value?.retentionDays, streams.value.length], [7, 1]);
      for (const { unread } of [settings, streams, deletions, clusterCalls])
        assert.equal(unread, 'Expired. Changes after 2026-03-02 09:30 UTC may be missing.');
    }
    failing = retentionDays = undefined;
    const recovered = await read();
    assert.deepEqual(callersOf(recovered), ['eve', 'mallory']);
    assert.deepEqual(recovered.settings, { value: { retentionDays: undefined } });
    assert.deepEqual([hasUnreadParts(recovered), warningOf(recovered)], [false, '']);
  });

  it('tells a later window what had expired before the retention was raised', async () => {
    const memory = new Map();
    const readInNewWindow = async () => {
      kept = new KeptSafety(memory);
      return (await read()).expiredBeforeMs;
    };
    await readInNewWindow();
    retentionDays = undefined;
    const expiredBeforeMs = (nowMs += hourMs) - 7 * 24 * hourMs;
    assert.equal(await readInNewWindow(), expiredBeforeMs);
    nowMs += hourMs;
    assert.equal(await readInNewWindow(), expiredBeforeMs);
    account = other;
    assert.equal((await read(arnIn(other))).expiredBeforeMs, 0);
  });

  it('does not extend an earlier retention to a stream that was deleted', async () => {
    const { expiredBeforeMs } = await read();
    retentionDays = undefined;
    nowMs += hourMs;
    assert.equal((await read()).expiredBeforeMs, expiredBeforeMs! + hourMs);
    streamName = 'hsm-b';
    nowMs += hourMs;
    assert.equal((await read()).expiredBeforeMs, expiredBeforeMs);
  });

  it('gains the new call of a reading that fails halfway, and has each call once', async () => {
    addCall('trudy', 'DeleteLogStream');
    for (failing of [/DeleteLogGroup/, /./])
      assert.deepEqual(callersOf(await read()), ['eve', 'mallory', 'trudy']);
  });

  it('keeps the creations of KMS keys through a reading that does not ask for them', async () => {
    records.push(kmsCall('CreateKey', 1, nowMs, clusterName));
    await read(arnIn(own), true);
    assert.equal((await read()).keyStore.value.length, 1);
  });

  it('keeps the doubt that the log group is a copy', async () => {
    isClusterListed = false;
    await read();
    failing = /./;
    assert.equal((await read()).clusterCalls.mayBeCopy, true);
    [failing, isClusterListed] = [undefined, true];
    assert.equal((await read()).clusterCalls.mayBeCopy, undefined);
  });

  it('is not given to the events of another account or region, or to an edited connection', async () => {
    failing = /./;
    for (const arn of [arnIn(other), arnIn(own, 'us-east-1')])
      assert.deepEqual(callersOf(await read(arn)), []);
    source = createSource();
    assert.deepEqual(callersOf(await read()), []);
  });

  it('is not replaced by what credentials of another account read', async () => {
    [account, retentionDays, records] = [other, 400, []];
    addCall('stranger', 'DeleteBackup');
    for (failing of [undefined, /streams/]) {
      const safety = await read();
      assert.deepEqual(callersOf(safety), ['eve', 'mallory']);
      assert.equal(safety.settings.value?.retentionDays, 7);
      assert.match(warningOf(safety), /another account or region/);
    }
    records = [];
    assert.deepEqual(callersOf(await read()), ['eve', 'mallory']);
  });

  it('gains the call of another account’s caller while the streams cannot be listed', async () => {
    records = [];
    addCall('trudy', 'DeleteLogStream', { type: 'AWSAccount', accountId: other });
    failing = /streams/;
    const safety = await read();
    assert.deepEqual([safety.deletions.value.length, warningOf(safety)], [2, '']);
  });

  it('has covered the time up to 15 minutes before the last good reading', async () => {
    const readAtMs = nowMs;
    failing = /trail/;
    for (let hour = 0; hour < 2; hour++) {
      nowMs += hourMs;
      const { covered } = (await read()).deletions;
      assert.deepEqual(covered, [{ from: readAtMs - 90 * 24 * hourMs, to: readAtMs - hourMs / 4 }]);
    }
  });

  /** Begins a reading whose answer on backups is on its way. The result lets it end. */
  async function beginSlowReading(): Promise<() => Promise<GroupSafety>> {
    const asked = Promise.withResolvers<undefined>();
    const answered = Promise.withResolvers<undefined>();
    held = { onAsked: () => asked.resolve(undefined), until: answered.promise };
    const reading = read();
    await asked.promise;
    return () => {
      answered.resolve(undefined);
      return reading;
    };
  }

  for (const late of [undefined, /trail/]) {
    it(`is not replaced by an older reading that ${late ? 'fails' : 'ends'} later`, async () => {
      const finish = await beginSlowReading();
      addCall('trudy', 'DeleteBackup');
      retentionDays = 400;
      await read();
      failing = late;
      const safety = await finish();
      assert.deepEqual(callersOf(safety), ['eve', 'mallory', 'trudy']);
      assert.deepEqual([safety.settings.value?.retentionDays, warningOf(safety)], [400, '']);
    });
  }

  async function showHealth(streamArn = arnIn(own)): Promise<void> {
    const { events } = await lookUpTrailEvents(await source.health!(), {}, 1);
    kept.addCalls(source, streamArn, events);
  }

  it('gains a call from Health with its record, even during a reading that has passed it', async () => {
    const finish = await beginSlowReading();
    addCall('trudy', 'DeleteBackup');
    await showHealth();
    const safety = await finish();
    assert.deepEqual(callersOf(safety), ['eve', 'mallory', 'trudy']);
    assert.ok(safety.clusterCalls.value.every(({ record }) => record?.includes('DeleteBackup')));
  });

  it('is passed on to the listeners of its log group, until they leave', async () => {
    const heard: string[] = [];
    const listening = kept.listen({
      shows: (from, arn) => from === source && arn === logGroupArnOf(arnIn(own)),
      onReading: (safety) => heard.push(`reading ${callersOf(safety).join()}`),
      onCalls: (calls) => heard.push(`calls ${calls.map(({ who }) => who).join()}`),
    });
    for (const arn of [arnIn(own), arnIn(other)]) {
      await read(arn);
      await showHealth(arn);
    }
    listening.dispose();
    await read();
    assert.deepEqual(heard, ['reading eve,mallory', 'calls mallory']);
  });

  describe('the warning of a report', () => {
    it('names the service that failed and the cause, without advice on the rules', async () => {
      failing = /trail/;
      assert.match(warningOf(await read()), /^CloudTrail could not.*missing\. Expired\.$/);
      failing = /facts/;
      assert.match(warningOf(await read()), /^CloudHSM could not.*missing\. Expired\.$/);
    });

    it('says how to end it after a denial', async () => {
      const summary = { cause: 'No permission', missingAction: 'cloudtrail:LookupEvents' };
      [failing, failure] = [/trail/, new HumanError('Denied.', undefined, { summary })];
      assert.match(warningOf(await read()), /^CloudTrail could not.*Denied.*rules file\.$/);
    });

    it('has no such advice after another lasting failure, such as a dismissed MFA prompt', async () => {
      [failing, failure] = [/trail/, new HumanError('No code was entered. Try again.', 'retry')];
      assert.match(warningOf(await read()), /^CloudTrail could not.*No code was entered\.$/);
    });

    it('is left out if only CloudHSM refuses, or if no rule needs CloudTrail', async () => {
      [failing, failure] = [/facts/, new HumanError('Denied.')];
      assert.equal(warningOf(await read()), '');
      failing = /trail/;
      const rules = { ...defaultRules.rules, rules: [] };
      assert.equal(warningOf(await read(), { ...defaultRules, rules }), '');
    });
  });
});
