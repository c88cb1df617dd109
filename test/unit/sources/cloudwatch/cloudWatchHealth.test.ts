import assert from 'node:assert/strict';
import { CloudWatchHealth } from '../../../../src/sources/cloudwatch/cloudWatchHealth';
import type { AwsConnection } from '../../../../src/sources/model/connection';
import { HumanError } from '../../../../src/sources/humanError';
import type { Cluster } from '../../../../src/sources/model/logGroup';
import { sampleNowMs } from '../../../../src/sources/sample/sampleHealth';
import { startEndpoint } from '../../../endpoint/server';
import { listedItems } from '../../../fixtures/listedItems';
import { cluster, lastDay, hourMs, ServedHealth } from './servedHealth';

describe('cluster health from CloudWatch', () => {
  const served = new ServedHealth();

  it('returns only the cluster’s alarms, with their state and last change', async () => {
    served.endpoint.surroundings.alarms.push({
      AlarmName: 'other-cluster',
      Namespace: 'AWS/CloudHSM',
      MetricName: 'HsmUnhealthy',
      Dimensions: [{ Name: 'ClusterId', Value: 'cluster-other' }],
    });

    const found = await served.source().alarms(cluster);

    const byName = (one: { name: string }, other: { name: string }): number =>
      one.name < other.name ? -1 : 1;
    const expected = await served.expected.alarms(cluster);
    assert.deepEqual([...found].sort(byName), [...expected].sort(byName));
  });

  it('returns when each alarm was in ALARM, and requests history only for alarms that changed', async () => {
    const alarms = await served.expected.alarms(cluster);
    const times = await served.source().alarmTimes(alarms, lastDay);

    assert.ok(times.length > 1, 'it is on every night');
    assert.deepEqual(times, await served.expected.alarmTimes(alarms, lastDay));
    assert.deepEqual(served.operations, ['DescribeAlarmHistory']);
  });

  it('skips alarm history that it cannot parse', async () => {
    const other = await startEndpoint({ clock: served.clock });
    const [alarm] = (await served.expected.alarms(cluster)).filter(
      ({ state }) => state === 'ALARM',
    );
    assert.ok(alarm);
    const item = {
      AlarmName: alarm.name,
      Timestamp: new Date(lastDay.from + hourMs),
      HistoryItemType: 'StateUpdate' as const,
    };
    other.surroundings.alarmHistory.push(
      { ...item, HistoryData: '{"newState"' },
      { ...item, HistoryData: 'null' },
      { ...item, HistoryItemType: 'ConfigurationUpdate' },
    );
    assert.deepEqual(await served.source({}, other.url).alarmTimes([alarm], lastDay), [
      { alarm: alarm.name, from: alarm.changedMs, to: lastDay.to },
    ]);
    await other.stop();
  });

  it('returns the metrics of a linked account’s cluster only if the connection includes linked accounts', async () => {
    const monitoring = await startEndpoint({ clock: served.clock });
    const account = '444455556666';
    const point = [sampleNowMs - 5 * 60_000, 1] as const;
    for (const HsmId of ['hsm-a', 'hsm-b']) {
      monitoring.surroundings.metrics.push({
        namespace: 'AWS/CloudHSM',
        name: 'HsmUnhealthy',
        dimensions: { ClusterId: cluster.name, HsmId },
        accountId: account,
        points: [point],
      });
    }
    const linked = { ...cluster, arn: `arn:aws:logs:eu-central-1:${account}:log-group:a` };
    const connection = { name: 'prod', region: 'eu-central-1', endpoint: monitoring.url };
    const options = { ...served.defaultOptions, hsms: () => Promise.resolve([]) };
    const seriesFor = async (one: AwsConnection, target: Cluster) => {
      const { notes, series } = await new CloudWatchHealth(one, options).metrics(target, lastDay);
      assert.deepEqual(notes, []);
      return series.map(({ hsm, values }) => [hsm, values]);
    };

    assert.deepEqual(await seriesFor({ ...connection, linkedAccounts: true }, linked), [
      ['hsm-a', [1]],
      ['hsm-b', [1]],
    ]);
    assert.deepEqual(await seriesFor(connection, linked), []);
    await monitoring.stop();
  });

  it('describes a cluster and its HSMs, and returns nothing for an unknown cluster', async () => {
    assert.deepEqual(await served.source().facts(cluster), await served.expected.facts(cluster));
    const unknown = { ...cluster, logGroup: '/aws/cloudhsm/cluster-unknown' };
    assert.equal(await served.source().facts(unknown), undefined);
    assert.equal((await listedItems(served.source().allFacts())).length, 1);
  });

  it('finds CloudHSM’s service-linked role, and returns nothing if it is missing', async () => {
    assert.equal(await served.source().serviceRole(), await served.expected.serviceRole());
    const [request] = served.endpoint.requests;
    assert.deepEqual(request?.input, {
      Action: 'GetRole',
      Version: '2010-05-08',
      RoleName: 'AWSServiceRoleForCloudHSM',
    });
    assert.equal(request.accessKeyId, 'AKIDEXAMPLE');
    assert.equal(request.region, 'us-east-1', 'IAM is signed for in one region of the partition');
    const other = await startEndpoint({ clock: served.clock });
    assert.equal(await served.source({}, other.url).serviceRole(), undefined);
    await other.stop();
  });

  it('reads CloudTrail page by page, newest first, at no more than two requests a second', async () => {
    // Source: CloudTrail API Reference, LookupEvents.
    const quotas = { LookupEvents: { perSecond: 2 } };
    const many = await startEndpoint({ clock: served.clock, quotas });
    for (let index = 0; index < 230; index++) {
      many.surroundings.trail.push({
        eventID: `id-${String(index).padStart(4, '0')}`,
        eventName: 'DescribeClusters',
        eventSource: 'cloudhsm.amazonaws.com',
        eventTime: new Date(sampleNowMs - index * 60_000).toISOString(),
      });
    }
    many.surroundings.trail.push({
      eventID: 'other',
      eventName: 'RunInstances',
      eventSource: 'ec2.amazonaws.com',
      eventTime: new Date(sampleNowMs - 1000).toISOString(),
    });

    const records: string[] = [];
    for await (const page of served.source({}, many.url).trail()) records.push(...page.records);

    const ids = records.map((record) => (JSON.parse(record) as { eventID: string }).eventID);
    assert.equal(ids.length, 230);
    assert.deepEqual(ids, [...ids].sort());
    const { requests } = many;
    assert.equal(requests.length, 5, 'a request was turned away and tried again');
    await many.stop();
  });

  it('rejects a range older than CloudTrail’s history without making a request', async () => {
    const pages = served.source().trail({ range: { from: 0, to: sampleNowMs - 91 * 24 * hourMs } });
    await assert.rejects(
      pages[Symbol.asyncIterator]().next(),
      /goes back 90 days, and this range is older/,
    );
    assert.equal(served.endpoint.requests.length, 0);
  });

  it('asks CloudTrail for no more than the 90 days that it has', async () => {
    const startTimes: number[] = [];
    const counting = served.source({
      apis: {
        trail: () =>
          Promise.resolve({
            LookupEvents: ({ StartTime }) => {
              startTimes.push(StartTime?.getTime() ?? 0);
              return Promise.resolve({ Events: [] });
            },
          }),
      },
    });
    for await (const page of counting.trail({ range: { from: 0, to: sampleNowMs } })) {
      assert.deepEqual(page, { records: [], hasMore: false });
    }
    assert.deepEqual(startTimes, [served.clock.time - 90 * 24 * hourMs]);
  });

  const parts: readonly (readonly [
    operation: string,
    action: string,
    ask: () => Promise<unknown>,
  ])[] = [
    ['ListMetrics', 'cloudwatch:ListMetrics', () => served.source().metrics(cluster, lastDay)],
    ['GetMetricData', 'cloudwatch:GetMetricData', () => served.source().metrics(cluster, lastDay)],
    ['DescribeAlarms', 'cloudwatch:DescribeAlarms', () => served.source().alarms(cluster)],
    [
      'DescribeAlarmHistory',
      'cloudwatch:DescribeAlarmHistory',
      async () => served.source().alarmTimes(await served.expected.alarms(cluster), lastDay),
    ],
    ['DescribeClusters', 'cloudhsm:DescribeClusters', () => served.source().facts(cluster)],
    ['GetRole', 'iam:GetRole', () => served.source().serviceRole()],
    ['LookupEvents', 'cloudtrail:LookupEvents', () => listedItems(pagesOf(served.source()))],
  ];

  async function* pagesOf(source: CloudWatchHealth) {
    for await (const { records, hasMore } of source.trail()) yield { items: records, hasMore };
  }

  for (const [operation, action, ask] of parts) {
    it(`reports that ${action} is denied, while the other calls still work`, async () => {
      served.endpoint.faults.add({ kind: 'accessDenied' }, { operation });

      await assert.rejects(ask(), (error: unknown) => {
        assert.ok(error instanceof HumanError);
        assert.match(error.message, new RegExp(`do not allow ${action} on `));
        assert.equal(error.remedy, 'editConnection');
        return true;
      });
      for (const [other, , works] of parts) {
        if (other !== operation && !(operation.includes('Metric') && other.includes('Metric'))) {
          await works();
        }
      }
    });

    it(`retries when ${operation} is throttled, and reports lasting throttling`, async () => {
      // The SDK's backoff has no injectable clock. Zero jitter removes the delay.
      Math.random = () => 0;
      served.endpoint.faults.add({ kind: 'throttling' }, { operation, next: 1 });
      await ask();
      served.endpoint.faults.add({ kind: 'throttling' }, { operation });
      await assert.rejects(ask(), /is throttling requests because this account sends too many/);
    });
  }

  it('blames an unknown host on the region for CloudHSM, and on the network for other services', async () => {
    const noAddress = (): Promise<never> =>
      Promise.reject(Object.assign(new Error('getaddrinfo ENOTFOUND'), { code: 'ENOTFOUND' }));
    const nowhere = new CloudWatchHealth(
      { name: 'prod', region: 'eu-central-1' },
      {
        ...served.defaultOptions,
        apis: {
          metrics: () =>
            Promise.resolve({
              ListMetrics: noAddress,
              GetMetricData: noAddress,
              DescribeAlarms: noAddress,
              DescribeAlarmHistory: noAddress,
            }),
          trail: () => Promise.resolve({ LookupEvents: noAddress }),
          clusters: () => Promise.resolve({ DescribeClusters: noAddress }),
          roles: () => Promise.resolve({ GetRole: noAddress }),
        },
      },
    );
    const noService = /^AWS CloudHSM has no address in region eu-central-1: the service may not be/;
    await assert.rejects(nowhere.facts(cluster), { message: noService });
    // These two exist in every region, so an unknown host means no network.
    for (const [service, ask] of [
      ['CloudWatch', () => nowhere.metrics(cluster, lastDay)],
      ['CloudWatch', () => nowhere.alarms(cluster)],
      ['CloudTrail', () => listedItems(pagesOf(nowhere))],
      ['IAM', () => nowhere.serviceRole()],
    ] as const) {
      const noNetwork = new RegExp(
        `^${service} in eu-central-1 cannot be reached. Check the network`,
      );
      await assert.rejects(ask(), { message: noNetwork });
    }
  });

  it('includes the cluster’s log alarms, and composite alarms that depend on its alarms', async () => {
    const { compositeAlarms, logAlarms, alarmHistory } = served.endpoint.surroundings;
    const { logGroup } = cluster;
    const query = (name: string, ...LogGroupIdentifiers: string[]) => ({
      AlarmName: name,
      StateValue: 'OK' as const,
      ComparisonOperator: 'GreaterThanOrEqualToThreshold' as const,
      Threshold: 3,
      ScheduledQueryConfiguration: {
        QueryString: 'fields @message',
        LogGroupIdentifiers,
        AggregationExpression: 'count(*)',
        ScheduledQueryRoleARN: 'arn:aws:iam::111122223333:role/queries',
        ScheduleConfiguration: { ScheduleExpression: 'rate(5 minutes)', StartTimeOffset: 300 },
      },
    });
    const arn = `arn:aws:logs:eu-central-1:111122223333:log-group:${logGroup}`;
    logAlarms.push(query('by-arn', arn), query('by-name', logGroup), query('other', '/other'));
    const rule = (AlarmName: string, AlarmRule: string) => ({ AlarmName, AlarmRule });
    compositeAlarms.push(
      { ...rule('all', 'ALARM("some thing") OR ALARM(inner)'), StateValue: 'ALARM' },
      rule('inner', `NOT OK(${arn.replace('logs', 'cloudwatch').split(':log')[0]}:alarm:by-arn)`),
      rule('foreign', 'ALARM(by-arnold) OR ALARM(other)'),
    );
    const time = new Date(sampleNowMs - hourMs);
    alarmHistory.push({
      AlarmName: 'all',
      AlarmType: 'CompositeAlarm',
      HistoryItemType: 'StateUpdate',
      Timestamp: time,
      HistoryData: '{"oldState":{"stateValue":"OK"},"newState":{"stateValue":"ALARM"}}',
    });
    const typedAlarms = (await served.source().alarms(cluster)).filter(
      ({ type }) => type !== undefined,
    );
    assert.deepEqual(
      typedAlarms.map(({ name, type, expression }) => [name, type, expression?.slice(0, 8)]),
      [
        ['by-arn', 'LogAlarm', 'count(*)'],
        ['by-name', 'LogAlarm', 'count(*)'],
        ['inner', 'CompositeAlarm', 'NOT OK(a'],
        ['all', 'CompositeAlarm', 'ALARM("s'],
      ],
    );
    const times = await served.source().alarmTimes(typedAlarms, lastDay);
    assert.deepEqual(times, [{ alarm: 'all', from: time.getTime(), to: sampleNowMs }]);
    compositeAlarms.length = 0;
    logAlarms.length = 0;
  });

  it('returns a cluster’s network type and the rollback deadline for its HSM type', async () => {
    const until = sampleNowMs + 24 * hourMs;
    const { clusters } = served.endpoint.surroundings;
    clusters.push({
      ClusterId: 'cluster-moved',
      State: 'ACTIVE',
      HsmType: 'hsm2m.medium',
      HsmTypeRollbackExpiration: new Date(until),
      NetworkType: 'DUALSTACK',
      CreateTimestamp: new Date(sampleNowMs),
      Hsms: [{ HsmId: 'hsm-a', State: 'ACTIVE', EniIpV6: '2001:db8::7' }],
    });
    const moved = { ...cluster, logGroup: '/aws/cloudhsm/cluster-moved' };
    const facts = await served.source().facts(moved);
    assert.equal(facts?.networkType, 'DUALSTACK');
    assert.equal(facts.typeRollbackUntilMs, until);
    assert.equal(facts.hsms[0]?.addressV6, '2001:db8::7');
    clusters.pop();
  });

  /** Fails a request before it connects, with its host as the message. */
  const refusingWithHost = {
    proxy:
      () =>
      ({ hostname }: URL): never => {
        throw new Error(hostname);
      },
  };

  it('calls IAM at the global endpoint of each partition', async () => {
    const { openRolesApi } = await import('../../../../src/sources/cloudwatch/health/rolesApi.js');
    for (const [region, host] of [
      ['eu-central-1', 'iam.amazonaws.com'],
      ['cn-northwest-1', 'iam.cn-north-1.amazonaws.com.cn'],
      ['us-gov-east-1', 'iam.us-gov.amazonaws.com'],
      ['us-iso-west-1', 'iam.us-iso-east-1.c2s.ic.gov'],
      ['us-isob-east-1', 'iam.us-isob-east-1.sc2s.sgov.gov'],
      ['us-isof-south-1', 'iam.us-isof-south-1.csp.hci.ic.gov'],
      ['eu-isoe-west-1', 'iam.eu-isoe-west-1.cloud.adc-e.uk'],
      ['eusc-de-east-1', 'iam.eusc-de-east-1.amazonaws.eu'],
    ] as const) {
      const { GetRole } = await openRolesApi({ name: 'a', region }, refusingWithHost);
      await assert.rejects(GetRole({ RoleName: 'role' }), { message: host });
    }
  });

  it('signs for IAM’s own region at a custom endpoint too', async () => {
    const { openRolesApi } = await import('../../../../src/sources/cloudwatch/health/rolesApi.js');
    for (const [region, signedFor] of [
      ['eu-central-1', 'us-east-1'],
      ['cn-northwest-1', 'cn-north-1'],
      ['us-gov-east-1', 'us-gov-west-1'],
    ] as const) {
      const { GetRole } = await openRolesApi({ name: 'a', region, endpoint: served.endpoint.url });
      await assert.rejects(GetRole({ RoleName: 'role' }), { name: 'NoSuchEntityException' });
      assert.equal(served.endpoint.requests.at(-1)?.region, signedFor);
    }
  });

  it('signs requests for CloudHSM and sends them to its endpoint in each partition', async () => {
    const { openClustersApi } =
      await import('../../../../src/sources/cloudwatch/health/clustersApi.js');
    for (const [region, host] of [
      ['eu-central-1', 'cloudhsmv2.eu-central-1.amazonaws.com'],
      ['cn-north-1', 'cloudhsmv2.cn-north-1.amazonaws.com.cn'],
      ['us-gov-west-1', 'cloudhsmv2.us-gov-west-1.amazonaws.com'],
    ] as const) {
      const { DescribeClusters } = await openClustersApi({ name: 'a', region }, refusingWithHost);
      await assert.rejects(DescribeClusters({}), { message: host });
    }
    await served.source().facts(cluster);
    const [request] = served.endpoint.requests;
    assert.equal(request?.service.actionPrefix, 'cloudhsm');
    assert.equal(request.accessKeyId, 'AKIDEXAMPLE');
  });
});
